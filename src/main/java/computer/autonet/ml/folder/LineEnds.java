package computer.autonet.ml.folder;

import java.nio.charset.StandardCharsets;

/** Undoes what Git for Windows does to a model's text files in a checkout (PROV-02). */
final class LineEnds {
    private LineEnds() {}

    static boolean isText(String name) {
        return name.endsWith(".json") || name.endsWith(".md") || name.endsWith(".html");
    }

    /** With LF for each CRLF, and every other byte as it is. */
    static byte[] restore(byte[] content) {
        return new String(content, StandardCharsets.ISO_8859_1)
                .replace("\r\n", "\n")
                .getBytes(StandardCharsets.ISO_8859_1);
    }
}
