package computer.autonet.port.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Formats that users pass by mistake, recognised by their first bytes, so that an error can say what a file really is. */
public enum FileFormat {
    GZIP("a gzip archive", "\\x1f\\x8b"),
    ZIP("a zip archive", "PK\\x03\\x04"),
    ZSTANDARD("a Zstandard archive", "\\x28\\xb5\\x2f\\xfd"),
    WASM("a WebAssembly module", "\\x00asm"),
    PNG("a PNG image", "\\x89PNG"),
    JPEG("a JPEG image", "\\xff\\xd8\\xff"),
    PDF("a PDF document", "%PDF-"),
    RTF("a rich text document", "\\{\\\\rtf"),
    HTML("a web page", "(?i)\\s*<(!doctype html|html)"),
    LFS_POINTER("a Git LFS pointer", "version https://git-lfs"),
    PEM("a PEM key or certificate", "\\s*-----BEGIN "),
    PKCS12("a PKCS#12 keystore", "\\x30(\\x82..|\\x83...|.)\\x02\\x01\\x03"),
    JKS("a JKS keystore", "\\xfe\\xed\\xfe\\xed"),
    ENCRYPTED_BLOB("an encrypted blob", "autonet/sealed/"),
    UTF_32("text in UTF-32", "\\xff\\xfe\\x00\\x00|\\x00\\x00\\xfe\\xff"),
    UTF_16("text in UTF-16", "\\xff\\xfe|\\xfe\\xff|([\\s -~]\\x00){4}|(\\x00[\\s -~]){4}"),
    JSON("a JSON document", "\\s*(\\[\\s*)?\\{\\s*\"");

    private static final int HEAD_BYTES = 64;

    private final String description;
    private final Pattern signature;

    FileFormat(String description, String signature) {
        this.description = description;
        this.signature = Pattern.compile(signature, Pattern.DOTALL);
    }

    /** Completes the sentence "the file is ...". */
    public String description() {
        return description;
    }

    /** The format of content that starts with these bytes. */
    public static Optional<FileFormat> of(byte[] content) {
        String head = new String(content, 0, Math.min(content.length, HEAD_BYTES), StandardCharsets.ISO_8859_1);
        return Arrays.stream(values())
                .filter(format -> format.signature.matcher(head).lookingAt())
                .findFirst();
    }

    /** Empty also for anything but a readable regular file. */
    public static Optional<FileFormat> of(Path file) {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (InputStream in = Files.newInputStream(file)) {
            return of(in.readNBytes(HEAD_BYTES));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
