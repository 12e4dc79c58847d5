package computer.autonet.cli.governance;

import computer.autonet.base.BlobId;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Reads the files of exhibits, and refuses images that a court's judges would not take (TRIAL-14). */
final class ExhibitFiles {
    /** The largest blob that jurors' clients read whole. */
    private static final int MAX_BYTES = 256 << 20;

    /** A file's bytes, and whether it is an image for judges. */
    @SuppressWarnings("ArrayRecordComponent") // Files have megabytes; one copy is enough.
    record Attachment(byte[] content, boolean image) {}

    private ExhibitFiles() {}

    /** Only a court that admits images limits them. Any other takes every file, which people open with their own programs. */
    static Attachment read(Matter matter, Path file, Consumer<String> warnings) throws IOException {
        byte[] content = matter.admitsImages() && EvidenceImage.isImage(FileFormat.of(file))
                ? readImage(file)
                : BoundedInput.read(file, MAX_BYTES, "an exhibit");
        boolean image = EvidenceImage.isImage(FileFormat.of(content));
        if (image && matter.admitsImages()) {
            EvidenceImage.decode(file.toString(), content);
        } else if (image && matter.terms().models() > 0) {
            warnings.accept("warning: this court admits no images, so its judges rule without " + file
                    + "; describe it in a text");
        }
        return new Attachment(content, image && matter.admitsImages());
    }

    /** Checks all images of a claim, and only then stores them. */
    static List<BlobId> storeImages(Session session, SigningKey key, CourtTerms terms, @Nullable List<Path> files) {
        if (files == null) {
            return List.of();
        }
        session.require(RulesFeature.JUDGED_IMAGES);
        if (!terms.images()) {
            throw CliException.users(
                    "COURT_UNFIT",
                    "this court admits no images for judges",
                    terms.models() == 0 ? "give people files with jury evidence" : "use a court created with --images");
        }
        if (files.size() > Matter.MAX_IMAGES) {
            throw CliException.users(
                    "INVALID_ARGUMENT",
                    "too many images: " + files.size() + ", where judges take " + Matter.MAX_IMAGES,
                    "combine related pictures in one image");
        }
        List<byte[]> images = new ArrayList<>();
        try {
            for (Path file : files) {
                byte[] content = readImage(file);
                EvidenceImage.decode(file.toString(), content);
                images.add(content);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return images.stream()
                .map(image -> session.await(session.client().putBlob(key, image)))
                .toList();
    }

    private static byte[] readImage(Path file) throws IOException {
        return BoundedInput.read(file, EvidenceImage.MAX_FILE_BYTES, "an image");
    }
}
