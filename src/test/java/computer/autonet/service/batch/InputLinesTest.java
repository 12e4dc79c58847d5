package computer.autonet.service.batch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class InputLinesTest {
    @Test
    void aLineComesBackWithEveryCharacterAndItsColumnsInOrder() {
        Map<String, String> kept = new LinkedHashMap<>();
        kept.put("z", "half a pair: \ud83d");
        kept.put("", "");
        kept.put("a", "größe \0 😀".repeat(20_000));
        var line = new InputLines.Line("7", "true", kept, 0, "an error", "a warning");
        List<InputLines.Line> read = new ArrayList<>();

        try (var lines = new InputLines()) {
            lines.add(line);
            lines.add(new InputLines.Line("", "", Map.of(), 0, ""));
            lines.join(Collections.emptyIterator(), (each, none) -> read.add(each));
        }

        assertThat(read).containsExactly(line, new InputLines.Line("", "", Map.of(), 0, ""));
        assertThat(read.get(0).kept().keySet()).containsExactly("z", "", "a");
    }
}
