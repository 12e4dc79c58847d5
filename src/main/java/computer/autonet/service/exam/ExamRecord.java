package computer.autonet.service.exam;

import computer.autonet.adapter.llm.RulingPrompt;
import computer.autonet.base.Commitment;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.UserCache;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The last grade of one model, local or at one endpoint. It reminds the operator, and proves nothing to others. */
public record ExamRecord(Path file, String candidate) {
    private static final int MAX_BYTES = 100;

    /** A grade holds until the prompts or the cases change. The URL may hold a secret, so only its hash is stored. */
    public static ExamRecord ofUser(URI endpoint, String model) {
        Commitment name = tagged().with(endpoint.toString().replaceFirst("(/chat/completions)?/*$", ""))
                .with(model);
        return named(
                name.with(RulingPrompt.edition()),
                model + " at " + endpoint.getHost() + (endpoint.getPort() < 0 ? "" : ":" + endpoint.getPort()));
    }

    /** A local model's grade, which holds for its weights and prompts under any name. */
    public static ExamRecord ofUser(ReplayableModel local, String model) {
        return named(tagged().with(local.name()), model);
    }

    private static Commitment tagged() {
        return Commitment.tagged("autonet/judge-exam/1").with(ExamCase.edition());
    }

    private static ExamRecord named(Commitment name, String candidate) {
        return new ExamRecord(
                UserCache.folder().resolve("judge-exams").resolve(name.hash().toHex()), candidate);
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
                + (grade.isPresent() ? "use a better model" : "run judge exam with the same model options"));
    }
}
