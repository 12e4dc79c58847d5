package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.testkit.LocalModels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** DATA-30 to DATA-32 through {@code train}, whose checkers replay every update. */
@Tag("integration")
class WeightedTrainingTest {
    @Test
    void weightsRanksAndMeansReachTheSavedModelAndItsSuccessor(@TempDir Path folder) throws IOException {
        // A third of the rows follow the rule, and outweigh the others, which contradict it.
        Path data = Files.write(
                folder.resolve("t.csv"),
                Stream.concat(
                                Stream.of("shop,p,w,y"),
                                IntStream.range(0, 3_600)
                                        .mapToObj(
                                                i -> "shop " + i % 300 + ",1e-" + i % 31 + (i < 1_200 ? ",50," : ",1,")
                                                        + ((i % 2 == 0 && i % 31 > 10) == (i < 1_200) ? "yes" : "no")))
                        .toList());
        Path inputs =
                Files.writeString(folder.resolve("new.csv"), "shop,p\nshop 98,1e-20\nshop 99,1e-20\nshop 98,1e-9\n");
        var runs = new TrainRuns(folder);
        List<Object> common = List.of(data, "--weight=w", "--rounds=1", "--solvers=1");

        runs.train("first", common, "--label=y", "--model=auto");
        JsonNode second = runs.train("second", common, "--from", folder.resolve("first"));

        assertThat(second.at("/rounds/0/accepted").asInt()).isEqualTo(1);
        assertThat(folder.resolve("second/config.json")).content().contains("row_weights", "knots", "means");
        assertThat(LocalModels.predict(folder.resolve("second"), inputs)
                        .get("predictions")
                        .findValuesAsText("class"))
                .containsExactly("yes", "no", "no");
    }
}
