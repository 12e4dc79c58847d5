package computer.autonet.service.exam;

import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.llm.EvidenceImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The picture of a case, which is decoded when the case is asked.
 *
 * @param file empty for a built-in picture
 */
record ExamPicture(String name, Optional<Path> file) {
    /** Checks the file now, so that an exam does not fail after an hour. */
    static ExamPicture ofFile(Path file) {
        var picture = new ExamPicture(file.toString(), Optional.of(file));
        picture.decode();
        return picture;
    }

    EvidenceImage decode() {
        try {
            return EvidenceImage.decode(
                    name,
                    file.isPresent()
                            ? BoundedInput.read(file.get(), EvidenceImage.MAX_FILE_BYTES, "a picture")
                            : ExamCase.resource(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
