package computer.autonet.service.exam;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.UserCache;
import computer.autonet.port.file.WholeFile;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The last grade of one model at one endpoint. It reminds the operator, and proves nothing to others. */
public record ExamRecord(Path file, String candidate) {
    private static final int MAX_BYTES = 100;

    /** A grade holds for one way of asking, and until the cases change. The URL may hold a secret, so only its hash is stored. */
    public static ExamRecord ofUser(URI endpoint, String model, boolean probabilities) {
        Hash name = Commitment.tagged("autonet/judge-exam/1")
                .with(ExamCase.edition())
                .with(endpoint.toString().replaceFirst("(/chat/completions)?/*$", ""))
                .with(model)
                .with(probabilities ? 1 : 0)
                .hash();
        return new ExamRecord(
                UserCache.folder().resolve("judge-exams").resolve(name.toHex()),
                model + " at " + endpoint.getHost() + (endpoint.getPort() < 0 ? "" : ":" + endpoint.getPort()));
    }

    public void save(ExamGrade grade) {
        try {
            Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
            WholeFile.replaceShared(file, StandardCharsets.UTF_8.encode(grade.name()));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", file, e);
        }
    }

    private Optional<ExamGrade> load() {
        try {
            return Optional.of(ExamGrade.valueOf(
                    new String(BoundedInput.read(file, MAX_BYTES, "a grade"), StandardCharsets.UTF_8)));
        } catch (IOException | IllegalArgumentException absentOrDamaged) {
            return Optional.empty();
        }
    }

    /** Empty if the grade suffices for a court. */
    public Optional<String> warning(boolean admitsImages) {
        Optional<ExamGrade> grade = load();
        if (grade.filter(last -> admitsImages ? last == ExamGrade.PASSED : last != ExamGrade.FAILED)
                .isPresent()) {
            return Optional.empty();
        }
        String problem = grade.map(
                        last -> last == ExamGrade.FAILED ? "has failed the exam" : "has not passed the exam's pictures")
                .orElse("has not taken the exam");
        return Optional.of(candidate + " " + problem + ", so it may rule wrongly and lose its bonds; "
                + (grade.isPresent() ? "use a better model" : "run judge exam with the same endpoint options"));
    }
}
