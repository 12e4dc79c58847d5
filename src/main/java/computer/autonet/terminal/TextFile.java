package computer.autonet.terminal;

import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.UnusableFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads text files in UTF-8, with or without a byte order mark, and refuses other encodings and formats by name. */
public final class TextFile {
    private static final int MAX_TOKEN_BYTES = 1 << 20;

    /** The limit for a file that has none of its own. */
    public static final int MAX_BYTES = 16 << 20;

    private static final int HEAP_PER_JSON_VALUE = 500;
    private static final char MARK = '\uFEFF';

    private TextFile() {}

    /** @throws NoTextException if it is a folder, is larger than 16 MiB, or is not in UTF-8 */
    public static String read(Path file) throws IOException {
        try {
            return read(file, MAX_BYTES, "a text file");
        } catch (UnusableFileException e) {
            throw new NoTextException(e.found(), e.remedy());
        }
    }

    /**
     * Reads at most {@code limit} bytes.
     *
     * @param what the expected content, for the error: {@code a charter}
     * @throws UnusableFileException if it is a folder, is too large, or is not in UTF-8
     */
    public static String read(Path file, long limit, String what) throws IOException {
        return decode(BoundedInput.read(file, limit, what), file.toString());
    }

    /** Also refuses a file with more JSON values than the heap can hold as a tree. */
    public static String readJson(Path file, long limit, String what) throws IOException {
        String text = read(file, limit, what);
        Optional<FileFormat> other = FileFormat.of(file).filter(format -> format != FileFormat.JSON);
        if (other.isPresent()) {
            throw new NoTextException(file + " is " + other.get().description(), "name " + what + " in JSON");
        }
        long maxValues = Runtime.getRuntime().maxMemory() / HEAP_PER_JSON_VALUE;
        if (text.chars().filter(c -> c == ',' || c == '[' || c == '{').count() > maxValues) {
            throw new NoTextException(
                    file + " has more than " + maxValues + " values, the limit with this heap",
                    "check that it is " + what + ", or raise AUTONET_HEAP");
        }
        return text;
    }

    /** The one word in a file, if one is named. */
    public static Optional<String> token(@Nullable Path file) throws IOException {
        return file == null
                ? Optional.empty()
                : Optional.of(read(file, MAX_TOKEN_BYTES, "a key file").strip());
    }

    /**
     * @param name the source of the bytes, for the error
     * @throws NoTextException if they are not UTF-8
     */
    public static String decode(byte[] content, String name) throws NoTextException {
        Optional<FileFormat> format = FileFormat.of(content);
        // Without a byte order mark, UTF-16 can also be valid UTF-8.
        if (format.equals(Optional.of(FileFormat.UTF_16))) {
            throw new NoTextException(name + " is in UTF-16", "save it as UTF-8");
        }
        try {
            String text = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(content))
                    .toString();
            return !text.isEmpty() && text.charAt(0) == MARK ? text.substring(1) : text;
        } catch (CharacterCodingException e) {
            throw format.filter(known -> known != FileFormat.JSON)
                    .map(known ->
                            new NoTextException(name + " is " + known.description(), "name a plain text file in UTF-8"))
                    .orElseGet(() -> new NoTextException(name + " is not in UTF-8", "save it as UTF-8"));
        }
    }

    /**
     * Also accepts UTF-16, whose byte order mark is kept, and takes other text for Windows-1252.
     *
     * @throws NoTextException if the bytes have a known binary format
     */
    public static String decodeGuessing(byte[] content, String name) throws NoTextException {
        if (content.length >= 2) {
            if ((content[0] == (byte) 0xFF && content[1] == (byte) 0xFE) || content[1] == 0) {
                return new String(content, StandardCharsets.UTF_16LE);
            }
            if ((content[0] == (byte) 0xFE && content[1] == (byte) 0xFF) || content[0] == 0) {
                return new String(content, StandardCharsets.UTF_16BE);
            }
        }
        try {
            return decode(content, name);
        } catch (NoTextException e) {
            if (FileFormat.of(content).isPresent()) {
                throw e;
            }
            return new String(content, Charset.forName("windows-1252"));
        }
    }

    /** Says what the file is instead, and what to do. */
    public static final class NoTextException extends UnusableFileException {
        private static final long serialVersionUID = 1;

        NoTextException(String found, String remedy) {
            super(found, remedy);
        }
    }
}
