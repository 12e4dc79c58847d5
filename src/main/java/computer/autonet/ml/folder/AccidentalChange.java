package computer.autonet.ml.folder;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.port.file.FileFormat;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognises what a checkout or an editor has done to a file of a model, mostly by undoing it. The file fails all the same (PROV-02). */
final class AccidentalChange {
    /** Bounds the tree that a stranger's file is parsed into. */
    private static final int MAX_JSON_CHARS = 1 << 20;

    private AccidentalChange() {}

    /** Why the content does not have the recorded digest; empty if no usual accident explains it. */
    static Optional<String> explain(byte[] content, Hash recorded) {
        Optional<FileFormat> format = FileFormat.of(content);
        if (format.equals(Optional.of(FileFormat.LFS_POINTER))) {
            return Optional.of("it is a Git LFS pointer; run git lfs pull");
        }
        if (format.equals(Optional.of(FileFormat.UTF_16))) {
            return Optional.of("it was saved as UTF-16");
        }
        if (IntStream.range(0, content.length).anyMatch(i -> content[i] == 0)) {
            return Optional.empty();
        }
        String text = new String(content, StandardCharsets.UTF_8)
                .replace("\r\n", "\n")
                .replace('\r', '\n');
        if (Hash.digest(text).equals(recorded)) {
            return Optional.of("its line ends were converted");
        }
        String unmarked = text.startsWith("\uFEFF") ? text.substring(1) : text;
        if (Hash.digest(unmarked).equals(recorded)) {
            return Optional.of("an editor added a byte order mark");
        }
        String trimmed = unmarked.replaceAll("(?<! ) ++\n", "\n");
        return Stream.of(unmarked, trimmed, reformatted(unmarked))
                .map(String::strip)
                .flatMap(body -> Stream.of("", "\n", "\n\n").map(end -> Hash.digest(body + end)))
                .filter(recorded::equals)
                .findFirst()
                .map(same -> "an editor changed its white space or formatting");
    }

    /** JSON as Autonet writes it; other text as it is. */
    private static String reformatted(String text) {
        try {
            return text.length() > MAX_JSON_CHARS
                    ? text
                    : JsonMappers.pretty(JsonMappers.JSON
                            .readerFor(JsonNode.class)
                            .with(
                                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS,
                                    DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
                            .readTree(text));
        } catch (IOException notJson) {
            return text;
        }
    }
}
