package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Column names that look like flags or lists. */
class OptionValuesTest {
    @Test
    void cli21AColumnMayStartLikeAFlagOrHaveAComma(@TempDir Path folder) throws IOException {
        Path table = Files.writeString(
                folder.resolve("table.csv"),
                IntStream.range(0, 40)
                        .mapToObj(i -> "%d,%d,%d,%d%n".formatted(i % 2, i % 3, i % 5, i % 7))
                        .collect(Collectors.joining("", "-height,\"a,b\",c,d\n", "")));

        assertThat(Printed.by("data", "inspect", table.toString(), "--label=-height", "--ignore=a\\,b,c"))
                .containsPattern("-height.*label")
                .containsPattern("a,b.*named in --ignore")
                .containsPattern("\\bc .*named in --ignore");
    }

    @Test
    void cli21AFlagIsNeverTakenForAMissingValue() {
        assertThat(SingleNode.refused("train", "--label=-1", "--out", "--estimate"))
                .contains("Expected parameter for option '--out'");
    }

    @Test
    void anUnknownOptionIsRefusedWithSimilarOnes() {
        assertThat(SingleNode.refused("train", "--lable=y")).contains("USAGE: ", "did you mean --label?");
    }
}
