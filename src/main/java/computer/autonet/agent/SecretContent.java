package computer.autonet.agent;

import computer.autonet.ml.data.ArchiveExtractor;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ScratchFolder;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.port.file.FileFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognises secrets by their first bytes, so that a renamed, compressed or archived copy is refused too. */
final class SecretContent {
    /** Leaves room for the headers and text of a mail around an invitation. */
    private static final int HEAD_BYTES = 32 << 10;

    private static final List<String> MARKERS =
            List.of("BEGIN AUTONET INVITATION", "PRIVATE KEY-----", "\"kdfparams\"");
    private static final Pattern PROFILE =
            Pattern.compile("\\{\\s*\"gateway\"\\s*:\\s*\"(https://[^\"]+|[^\"]+:\\d+)\"[^{]*");
    private static final Pattern JSON_WEB_KEY = Pattern.compile("\"kty\"\\s*:\\s*\"");
    private static final Pattern WORD = Pattern.compile("[^\\s,]{8,}");
    private static final int MAX_PASSWORD_CHARS = 256;

    private SecretContent() {}

    /** @param alone whether the file is the whole input. One short line is then no data set, and may be a passphrase. */
    static boolean isIn(Path file, boolean alone) throws IOException {
        DataFile data = DataFile.of(file);
        byte[] head = head(data);
        // PyTorch's files beside a model's weights are zip archives that no reader opens.
        if (!isArchive(head)
                || (!alone
                        && Files.exists(file.resolveSibling(ModelHub.CONFIG))
                        && file.toString().matches(".*\\.(bin|pth?)"))) {
            return matches(head, alone);
        }
        try (var scratch = ScratchFolder.create()) {
            return isInArchive(data, new ArchiveExtractor(data, scratch));
        }
    }

    /** Unpacks as the readers do, with their limits. */
    private static boolean isInArchive(DataFile archive, ArchiveExtractor extractor) throws IOException {
        DataFile unpacked = extractor.extract(archive);
        if (!unpacked.isFolder()) {
            return false;
        }
        List<Path> entries;
        try (Stream<Path> walk = Files.walk(unpacked.path())) {
            entries = walk.filter(Files::isRegularFile).toList();
        }
        for (Path entry : entries) {
            DataFile data = DataFile.of(entry);
            byte[] head = head(data);
            if (SecretFiles.hasSecretName(entry.getFileName().toString())
                    || (isArchive(head) ? isInArchive(data, extractor) : matches(head, entries.size() == 1))) {
                return true;
            }
        }
        return false;
    }

    private static byte[] head(DataFile file) throws IOException {
        try (InputStream in = file.open()) {
            return in.readNBytes(HEAD_BYTES);
        }
    }

    private static boolean isArchive(byte[] head) {
        return FileFormat.of(head)
                .filter(format -> format == FileFormat.ZIP || format == FileFormat.TAR)
                .isPresent();
    }

    private static boolean matches(byte[] head, boolean alone) {
        Optional<FileFormat> format = FileFormat.of(head);
        if (format.isPresent()
                && !format.get().isText()
                && format.get() != FileFormat.PEM
                && format.get() != FileFormat.HTML) {
            return format.get() == FileFormat.PKCS12 || format.get() == FileFormat.JKS;
        }
        // The markers are ASCII, which UTF-16 only pads with zeros.
        String text = new String(head, StandardCharsets.ISO_8859_1)
                .replace("\0", "")
                .replaceFirst("^(\u00ef\u00bb\u00bf|\u00ff\u00fe|\u00fe\u00ff)", "")
                .strip();
        return MARKERS.stream().anyMatch(text::contains)
                || PROFILE.matcher(text).matches()
                || (JSON_WEB_KEY.matcher(text).find() && text.contains("\"d\""))
                || (isOneShortLine(text) && (alone || WORD.matcher(text).matches()));
    }

    private static boolean isOneShortLine(String text) {
        return !text.isEmpty()
                && text.length() <= MAX_PASSWORD_CHARS
                && text.chars().allMatch(c -> c >= ' ')
                && !text.matches("\\{.*}|\\[.*]|<.*>");
    }
}
