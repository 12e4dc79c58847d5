package computer.autonet.cli.common;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads UTF-8 text files, with or without a byte order mark, and names any other encoding in its error. */
public final class TextFile {
    private static final char MARK = '\uFEFF';

    private TextFile() {}

    /** @throws NoTextException if it is a folder, or not in UTF-8 */
    public static String read(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new NoTextException(file + " is a folder", "name a file");
        }
        return decode(Files.readAllBytes(file), file.toString());
    }

    /** The one word in a file, if one is named. */
    public static Optional<String> token(@Nullable Path file) throws IOException {
        return file == null ? Optional.empty() : Optional.of(read(file).strip());
    }

    /**
     * @param name of what holds the bytes, for the error
     * @throws NoTextException if they are not UTF-8
     */
    public static String decode(byte[] content, String name) throws NoTextException {
        if (content.length >= 2 && (content[0] == -1 && content[1] == -2 || content[0] == -2 && content[1] == -1)) {
            throw new NoTextException(name + " is in UTF-16", "save it as UTF-8");
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
            return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw new NoTextException(name + " is not in UTF-8", "save it as UTF-8");
        }
    }

    /** Says what the file is instead, and what to do. */
    public static final class NoTextException extends IOException {
        private static final long serialVersionUID = 1;

        private final String found;
        private final String remedy;

        NoTextException(String found, String remedy) {
            super(found + "; " + remedy);
            this.found = found;
            this.remedy = remedy;
        }

        public String found() {
            return found;
        }

        public String remedy() {
            return remedy;
        }
    }
}
