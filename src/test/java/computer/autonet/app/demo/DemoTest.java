package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Verifier;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The demo at reduced length: a real node, real training, the real journal. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class DemoTest {
    @TempDir
    Path folder;

    private DemoOptions options(int rounds, String... adversaries) {
        var options = new DemoOptions();
        options.rounds = rounds;
        options.dataDir = folder;
        options.adversaries = List.of(adversaries);
        return options;
    }

    @Test
    void theDefaultDemoTrainsPaysAndPublishesAndTellsItAgainFromItsJournal() throws Exception {
        Ran ran = Ran.demo(options(3));
        DemoResult result = ran.result();
        assertThat(result.rounds()).extracting(DemoResult.Round::round).containsExactly(1, 2, 3);
        assertThat(result.rounds())
                .allSatisfy(round -> assertThat(round.accepted() + round.rejected() + round.silent())
                        .as("every solver of round %d", round.round())
                        .isEqualTo(3));
        JsonNode json = new ObjectMapper().valueToTree(result);
        assertThat(json.get("rounds").get(0).has("silent")).isTrue();
        assertThat(json.get("participants").get(0).get("earned").isNumber()).isTrue();
        assertThat(json.get("ledger").get("held").isNumber()).isTrue();
        assertThat(result.finalAccuracy()).isGreaterThan(0.93);
        assertThat(result.centralAccuracy() - result.finalAccuracy()).isLessThan(0.03);
        assertThat(result.participants()).hasSize(10).allSatisfy(p -> {
            assertThat(p.behaviour()).isEqualTo("honest");
            assertThat(p.earned()).isPositive();
            assertThat(p.slashed()).isZero();
        });
        assertThat(ran.earned())
                .as("what the rounds say was earned, less the network fee")
                .isCloseTo(
                        result.rounds().stream()
                                .map(DemoResult.Round::earned)
                                .reduce(BigDecimal.ZERO, BigDecimal::add)
                                .multiply(new BigDecimal("0.98")),
                        within(new BigDecimal("1e-12")))
                .isBetween(new BigDecimal(3 * 400), new BigDecimal(3_000));
        assertThat(result.ledger().held()).isEqualByComparingTo(result.ledger().issued());
        assertThat(new Verifier(new ExportFolder(Path.of(result.log().path())))
                        .verify()
                        .holds())
                .isTrue();
        assertThat(ran.screen().lines().filter(line -> line.matches(" +\\d+ +\\d+\\.\\d\\d%.*")))
                .as("a line per round")
                .hasSize(3);
        String shown = ran.all(folder).replace(folder.toString(), "FOLDER");
        assertThat(ShownDemo.form(shown))
                .as("its form, and that of docs/demo.md")
                .isEqualTo(ShownDemo.form(ShownDemo.inGuide()));
        assertThat(ShownDemo.rounds(ShownDemo.inGuide()))
                .as("docs/demo.md has the rounds of this seed, to the last digit")
                .hasSize(new DemoOptions().rounds)
                .startsWith(ShownDemo.rounds(shown).toArray(String[]::new));

        Ran again = Ran.demo(options(3));
        assertThat(again.result().rounds()).isEqualTo(result.rounds());
        assertThat(again.result().participants()).isEqualTo(result.participants());
        // The first log was written when the last round was over, with messages of it still on their way.
        assertThat(again.result().log().entries())
                .isGreaterThanOrEqualTo(result.log().entries());
        assertThat(Ran.demo(options(3)).exportedLogs())
                .as("told again no log grows but the validators', which go on until all heads are certified")
                .isEqualTo(again.exportedLogs());
    }

    /** So two runs of a seed pay the same for the same models, on whatever machine and in whatever folder. */
    @Tag("models")
    @Test
    void theWholeDemoPrintsWhatReadmeShowsToTheLastDigit() throws Exception {
        String shown = Ran.demo(options(new DemoOptions().rounds)).all(folder).replace(folder.toString(), "FOLDER");
        assertThat(ShownDemo.ofTheSeed(shown)).isEqualTo(ShownDemo.ofTheSeed(ShownDemo.inGuide()));
    }

    /** Short runs: adversaries of different roles do not disturb one another, so they share one. */
    static List<String> kinds() {
        return List.of(
                "solver:copycat solver:silent solver:forge",
                "coordinator:lazy proposer:insider",
                "coordinator:copy solver:idle",
                "coordinator:stamp",
                "proposer:withhold solver:signflip solver:lazy",
                "solver:random coordinator:liar proposer:huge",
                "solver:pair coordinator:cartel aggregator:copy",
                "solver:trio coordinator:rubbish proposer:mislabel",
                "solver:scaled solver:near-copy solver:poison",
                "proposer:late-joiner solver:late-joiner coordinator:late-joiner aggregator:late-joiner",
                // Beside a clock that is ahead, the deadline for a withheld output must pass all the same.
                "committee:withhold host:clock");
    }

    @Test
    void eachKindOfAdversaryIsPlayed() {
        assertThat(kinds())
                .flatMap(kinds -> List.of(kinds.split(" ")))
                .containsExactlyInAnyOrderElementsOf(AdversaryMatrixTest.adversaries());
    }

    @Tag("models")
    @ParameterizedTest
    @MethodSource("kinds")
    void besideAnAdversaryAllRoundsFinishAndWhoCheatsNetsNothing(String kinds) throws Exception {
        var options = options(2, kinds.split(" "));
        Ran ran = Ran.demo(options);
        DemoResult result = ran.result();
        assertThat(result.rounds()).hasSize(options.rounds);
        assertThat(result.finalAccuracy()).isGreaterThan(0.93);
        assertThat(result.ledger().held()).isEqualByComparingTo(result.ledger().issued());
        if (kinds.contains("coordinator:stamp")) {
            assertThat(ran.screen()).contains("missed by coordinator-4: slashed 125 ATN");
        }
        if (kinds.contains("solver:poison")) {
            assertThat(ran.screen()).as("without a terminal").contains("(rejected: solver-");
        }
        assertThat(ran.adversaries()).hasSizeGreaterThanOrEqualTo(options.adversaries.size());
        assertThat(result.participants())
                .filteredOn(p -> p.behaviour().equals("honest"))
                .allSatisfy(honest -> assertThat(honest.slashed()).isZero());
        for (DemoResult.Participant adversary : ran.adversaries()) {
            assertThat(ran.honest(adversary.role()))
                    .as("the honest")
                    .isNotEmpty()
                    .allSatisfy(honest -> assertThat(Ran.net(honest)).isPositive());
            assertThat(Ran.net(adversary))
                    .as("the net of %s", adversary)
                    .isLessThanOrEqualTo(ran.lowestNet(adversary.role()).multiply(Ran.mostOfHonest(adversary)));
            if (Ran.breaksCommitments(adversary)) {
                assertThat(adversary.slashed())
                        .as("what a broken commitment costs %s", adversary)
                        .isPositive();
            }
        }
    }
}
