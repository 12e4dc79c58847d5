package computer.autonet.client;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/** The test vector of docs/programming/sdk.md: its last code block, with a name and a value in each line. */
record ClientPage(Map<String, String> values) {
    private static final String FENCE = "```";

    static ClientPage read() throws IOException {
        String page = Files.readString(Path.of("docs/programming/sdk.md")).strip();
        int end = page.lastIndexOf(FENCE);
        int start = page.lastIndexOf(FENCE, end - 1) + FENCE.length();
        var values = new HashMap<String, String>();
        page.substring(start, end).strip().lines().forEach(line -> {
            String[] pair = line.split(" +", 2);
            values.put(pair[0], pair[1]);
        });
        return new ClientPage(values);
    }

    String get(String name) {
        return Objects.requireNonNull(values.get(name), name);
    }
}
