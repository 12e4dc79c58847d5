package computer.autonet.port.file;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** File formats, recognised by their first bytes. Readers choose a decoder by them, and errors say what a file really is. */
public enum FileFormat {
    /** First, because it starts with a file name, which may look like any signature. */
    TAR("a tar archive", "[^\\x00].{256}ustar(\\x00|  \\x00)"),
    GZIP("a gzip archive", "\\x1f\\x8b"),
    ZIP("a zip archive", "PK(\\x03\\x04|\\x05\\x06)"),
    ZSTANDARD("a Zstandard archive", "\\x28\\xb5\\x2f\\xfd|[P-_]\\x2a\\x4d\\x18"),
    BZIP2("a bzip2 archive", "BZh[1-9]1AY&SY"),
    XZ("an xz archive", "\\xfd7zXZ\\x00"),
    LZ4("an LZ4 archive", "\\x04\\x22\\x4d\\x18"),
    SEVEN_ZIP("a 7z archive", "7z\\xbc\\xaf"),
    RAR("a RAR archive", "Rar!\\x1a"),
    PARQUET("a Parquet file", "PAR1[\\x00-\\x08\\x0e-\\x1f\\x26]|PARE\\x15|PAR[1E]...\\x00"),
    ARROW("an Arrow or Feather file", "ARROW1\\x00"),
    OLE("an xls workbook or a password-protected Office file", "\\xd0\\xcf\\x11\\xe0"),
    NUMPY("a NumPy array", "\\x93NUMPY"),
    HDF5("an HDF5 file", "\\x89HDF"),
    SQLITE("an SQLite database", "SQLite format 3\\x00"),
    WASM("a WebAssembly module", "\\x00asm"),
    PNG("a PNG image", "\\x89PNG"),
    JPEG("a JPEG image", "\\xff\\xd8\\xff"),
    BMP("a BMP image", "BM.{12}[\\x0c\\x28\\x34\\x38\\x40\\x6c\\x7c]\\x00{3}"),
    TIFF("a TIFF image", "II[*+]\\x00|MM\\x00[*+]"),
    WEBP("a WebP image", "RIFF.{4}WEBP"),
    GIF("a GIF image", "GIF8[79]a"),
    HEIF("a HEIC or AVIF image", "\\x00.{3}ftyp(hei[cx]|mif1|avi[fs])"),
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
    JSON("a JSON document", "\\s*(\\[\\s*)?\\{\\s*\""),
    ORC("an ORC file", "ORC.{0,2}[\\x00-\\x08]"),
    AVRO("an Avro file", "Obj\\x01"),
    ARROW_STREAM("an Arrow stream", "\\xff{4}...\\x00"),
    PICKLE("a Python pickle", "\\x80[\\x02-\\x05]"),
    R_DATA("an R data file", "(RDX[23]\\n)?X\\n\\x00{3}[\\x02\\x03]"),
    SPSS("an SPSS file", "\\$FL[23]@"),
    STATA("a Stata file", "<stata_dta>");

    /** The number of leading bytes that decide the format. */
    public static final int HEAD_BYTES = 265;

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

    /** Whether it is text that may hold a table or a request. */
    public boolean isText() {
        return this == JSON || this == UTF_16 || this == UTF_32;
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
