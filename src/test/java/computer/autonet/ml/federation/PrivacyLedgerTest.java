package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Hash;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudySettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PrivacyLedgerTest {
    @TempDir
    Path folder;

    private Optional<String> cohort = Optional.empty();
    private Optional<Double> ceiling = Optional.empty();
    private List<Path> others = List.of();

    private static StudySettings study(double epsilon) {
        return StudySettings.ofTable(
                "study", "y", List.of(), Optional.of(epsilon).filter(Double::isFinite));
    }

    private PrivacyLedger ledger(StudySettings study, String file, String content) throws IOException {
        var options =
                new LedgerOptions(folder.resolve("user"), folder.resolve("mirror"), others, cohort, ceiling, false);
        return PrivacyLedger.of(
                options,
                study,
                Files.writeString(folder.resolve(file), content),
                Hash.digest("read " + content.strip()));
    }

    @Test
    void fedl09DataIsFollowedThroughAnyChainOfRenamesEditsAndExports() throws IOException {
        ledger(study(Double.POSITIVE_INFINITY), "export", "a").charge(Hash.digest("1"));
        ledger(study(3), "patients", "a").charge(Hash.digest("2"));
        ledger(study(3), "patients", "ab").charge(Hash.digest("3"));
        ledger(study(3), "strangers", "z").charge(Hash.digest("4"));
        assertThat(ledger(study(3), "resaved", "ab\r\n").spending().lines().get(0))
                .contains("4 studies", "no bound");
    }

    @Test
    void aRunThatResumesFromAnotherPathCountsOnceAndKeepsBothPaths() throws IOException {
        ledger(study(3), "first", "a").charge(Hash.digest("1"));
        ledger(study(3), "second", "a").charge(Hash.digest("1"));
        assertThat(ledger(study(3), "first", "ab").entries()).hasSize(1);
        assertThat(ledger(study(3), "second", "ac").entries()).hasSize(1);
    }

    @Test
    void aCohortLinksFilesThatShareNothingElse() throws IOException {
        cohort = Optional.of("ICU");
        ledger(study(3), "labs", "a").charge(Hash.digest("1"));
        cohort = Optional.of("icu ");
        assertThat(ledger(study(3), "notes", "b").entries()).hasSize(1);
        cohort = Optional.of("ward");
        assertThat(ledger(study(3), "notes", "b").entries()).isEmpty();
    }

    @Test
    void fed20AReleasedLedgerIsMergedOnceAndThenNoLongerNeeded() throws IOException {
        Path old = Files.createDirectory(folder.resolve("old"));
        Files.writeString(
                old.resolve("run.json"),
                "{\"study\":\"old\",\"path\":\"\",\"content\":\""
                        + Hash.digest("a").toHex() + "\",\"rho\":0.1}");
        others = List.of(old);
        ledger(study(3), "rows", "a").charge(Hash.digest("1"));
        assertThat(ledger(study(3), "rows", "a").entries()).hasSize(2);
        others = List.of();
        assertThat(ledger(study(3), "rows", "a").entries()).hasSize(2);
    }

    @Test
    void fed20OfTwoStudiesThatFitTheCeilingAloneOnlyOneIsCharged() throws IOException {
        ceiling = Optional.of(3.0);
        PrivacyLedger first = ledger(study(3), "rows", "a");
        PrivacyLedger second = ledger(study(1), "rows", "a");
        second.spending().requireAllowed();
        first.charge(Hash.digest("1"));
        assertThatThrownBy(() -> second.charge(Hash.digest("2"))).hasMessageStartingWith("EPSILON_EXCEEDED");
        first.charge(Hash.digest("1"));
        assertThat(first.entries()).hasSize(1);
    }

    @Test
    void neitherALargeDeltaNorAMissingEpsilonPassesTheCeiling() {
        for (double rho : new double[] {0, PrivacyAccountant.rho(3, 1e-3)}) {
            var entry = new PrivacyLedger.Entry("study", "", "a", rho, "", List.of());
            assertThatThrownBy(new PrivacySpending(List.of(), entry, 1e-3, Optional.of(3.0))::requireAllowed)
                    .hasMessageStartingWith("EPSILON_EXCEEDED");
        }
    }

    @Test
    void studiesOfPersonsAndOfRowsTogetherProtectOnlyRows() throws IOException {
        PrivacyLedger persons = ledger(study(1).withOptions(StudyOptions.NONE.withPerson("patient")), "rows", "a");
        persons.charge(Hash.digest("1"));
        assertThat(PrivacyLedger.describe(persons.entries(), 1e-6)).contains("epsilon 1.00", "patient");
        ledger(study(1), "rows", "a").charge(Hash.digest("2"));
        assertThat(PrivacyLedger.describe(persons.entries(), 1e-6)).contains("for one row only");
        assertThat(PrivacyLedger.epsilon(persons.entries(), 1e-6))
                .isCloseTo(PrivacyAccountant.epsilon(5 * PrivacyAccountant.rho(1, 1e-6), 1e-6), within(1e-9));
    }
}
