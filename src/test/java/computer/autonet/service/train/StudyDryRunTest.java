package computer.autonet.service.train;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.api.Autonet;
import computer.autonet.api.StudyDryRun;
import computer.autonet.api.TrainOptions;
import computer.autonet.base.Hash;
import computer.autonet.service.local.LocalFederation;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StudyDryRunTest {
    private static final String PROFILES = "autonet.profiles";
    private static final String ROWS = IntStream.range(0, 200)
            .mapToObj(row -> (20 + row % 60) + ",ward " + row % 3 + "," + (row % 60 > 30 ? "yes" : "no"))
            .collect(Collectors.joining("\n", "age,note,y\n", "\n"));

    @TempDir
    Path folder;

    @BeforeEach
    void useOwnProfiles() {
        System.setProperty(PROFILES, folder.resolve("profiles").toString());
    }

    @AfterEach
    void restoreProfiles() {
        System.clearProperty(PROFILES);
    }

    private TrainOptions member(String settings) throws IOException {
        String study = "name=s\nlabel=y\nclasses=[no, yes]\nmembers=" + LocalFederation.identities(3) + "\n" + settings;
        return TrainOptions.of(Files.writeString(folder.resolve("rows.csv"), ROWS))
                .federation(Files.writeString(folder.resolve("study.conf"), study));
    }

    private static StudyDryRun dryRun(TrainOptions options) {
        return Autonet.dryRun(options, event -> {});
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.sorted().toList();
        }
    }

    @Test
    void fed21ADryRunNeedsNoKeyOrGatewayAndWritesNothing() throws IOException {
        TrainOptions options = member("epsilon=3\nignore=[note]").out(folder.resolve("model"));
        List<Path> before = files();
        StudyDryRun result = dryRun(options);
        assertThat(result.epsilonBefore()).isZero();
        assertThat(result.epsilonAfter()).isCloseTo(3, within(1e-9));
        assertThat(result.json()).contains("\"age\"", "\"note\"", "\"sums\"");
        assertThat(files()).isEqualTo(before);
    }

    @Test
    void theLedgerOfAnotherProfileCountsTowardsTheCeiling() throws IOException {
        TrainOptions options = member("epsilon=3").maxEpsilon(3);
        assertThat(dryRun(options).epsilonBefore()).isZero();
        Files.writeString(
                Files.createDirectories(folder.resolve("profiles/earlier/privacy-ledger"))
                        .resolve("run.json"),
                "{\"study\":\"s\",\"content\":\"" + Hash.digest(ROWS).toHex() + "\",\"rho\":0.1}");
        assertThatThrownBy(() -> dryRun(options)).hasMessageContainingAll("EPSILON_EXCEEDED", "2 studies");
    }

    @Test
    void fed17ANewStudyMustSetEpsilonOrDeclineIt() throws IOException {
        TrainOptions silent = member("");
        assertThatThrownBy(() -> dryRun(silent)).hasMessageContainingAll("STUDY_INVALID", "epsilon=none");

        assertThat(dryRun(member("epsilon=none")).epsilonAfter()).isInfinite();
        TrainOptions withDelta = member("epsilon=none\ndelta=1e-7");
        assertThatThrownBy(() -> dryRun(withDelta)).hasMessageContaining("delta has no effect");
    }

    @Test
    void aMembersOptionIsNeverIgnored() throws IOException {
        TrainOptions alone = TrainOptions.of(folder.resolve("rows.csv"));
        assertThatThrownBy(() -> dryRun(alone)).hasMessageContaining("--dry-run applies only to --federation");
        assertThatThrownBy(() -> Autonet.train(alone.maxEpsilon(1)))
                .hasMessageContaining("applies only to --federation");
        TrainOptions options = member("evaluate=" + Hash.digest("model").toHex());
        assertThatThrownBy(() -> dryRun(options.maxEpsilon(Double.NaN))).hasMessageContaining("out of range");

        assertThatThrownBy(() -> dryRun(options)).hasMessageContaining("--from");
    }

    @Test
    void fed20ASavedCeilingHoldsForEveryStudyAndAnOptionOnlyLowersIt() throws IOException {
        TrainOptions options = member("epsilon=3");
        Path ceiling = Files.createDirectories(folder.resolve("profiles")).resolve(".max-epsilon");
        Files.writeString(ceiling, "2.5\r\n", StandardCharsets.UTF_16);
        assertThatThrownBy(() -> dryRun(options)).hasMessageContaining("ceiling is epsilon 2.5");
        assertThatThrownBy(() -> dryRun(options.maxEpsilon(9))).hasMessageContaining("ceiling is epsilon 2.5");
        Files.writeString(ceiling, "3\n");
        assertThat(dryRun(options).json()).contains("maxEpsilon");
        assertThatThrownBy(() -> dryRun(options.maxEpsilon(1))).hasMessageContaining("ceiling is epsilon 1");
        Files.writeString(ceiling, "five");
        assertThatThrownBy(() -> dryRun(options)).hasMessageContaining("does not hold a ceiling");
    }
}
