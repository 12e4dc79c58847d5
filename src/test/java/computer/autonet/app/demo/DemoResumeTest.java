package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Verifier;
import computer.autonet.testkit.Forked;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A demo that was killed goes on from its journal. */
@Tag("faults")
class DemoResumeTest {
    private static final long LIMIT_SECONDS = 120;

    @TempDir
    private Path folder;

    /** @param told by SIGTERM, as Ctrl-C does; else killed */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDemoStoppedAfterItsFirstRoundFinishesWhenItIsStartedAgainAndNobodyIsCharged(boolean told) throws Exception {
        String[] flags = {"demo", "--rounds", "3", "--seed", "1", "--json", "--data-dir", folder.resolve("demo") + ""};
        String firstRound;
        try (Forked first = Forked.start(folder.resolve("first.txt"), List.of(), flags)) {
            firstRound = first.await("    1 ", LIMIT_SECONDS);
            if (told) {
                first.terminate();
                first.status(LIMIT_SECONDS);
                assertThat(first.text()).contains("nothing acknowledged is lost");
            } else {
                first.kill();
            }
        }
        try (Forked second = Forked.start(folder.resolve("second.txt"), List.of(), flags)) {
            assertThat(second.status(LIMIT_SECONDS)).as(second.text()).isZero();
            assertThat(second.text()).contains("resuming from the journal").contains(firstRound);
            JsonNode result = result(second.text());
            assertThat(result.get("rounds")).hasSize(3);
            assertThat(result.get("rounds").findValuesAsText("round")).containsExactly("1", "2", "3");
            assertThat(result.get("participants"))
                    .isNotEmpty()
                    .allSatisfy(
                            participant -> assertThat(participant.get("slashed").decimalValue())
                                    .as("%s", participant)
                                    .isZero());
            assertThat(result.get("participants").findValues("earned").stream()
                            .map(JsonNode::decimalValue)
                            .reduce(BigDecimal.ZERO, BigDecimal::add))
                    .as("what three rounds pay at most")
                    .isLessThanOrEqualTo(BigDecimal.valueOf(3_000));
            Path export = Path.of(result.get("log").get("path").asText());
            assertThat(new Verifier(new ExportFolder(export)).verify().holds()).isTrue();
        }
    }

    private static JsonNode result(String output) throws Exception {
        return new ObjectMapper().readTree(output.substring(output.indexOf("\n{") + 1));
    }
}
