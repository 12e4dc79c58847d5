package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.SingleNode;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FederationFlagsTest {
    @TempDir
    Path folder;

    /** Each of these fails before any connection is made. */
    private String refusal(String flags) {
        return SingleNode.refused(Stream.concat(
                        Stream.of(
                                "train",
                                "--federation=" + folder.resolve("study.conf"),
                                "--gateway=127.0.0.1:1",
                                "--out=" + folder.resolve("model")),
                        Stream.of(flags.split(" ", -1)))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--seed=1",
                "--budget=5",
                "--publish-data",
                "--search=4",
                "--estimate",
                "--validation=0.2",
                "--task=tags",
                "--refit"
            })
    void anOptionWithoutMeaningIsRefusedByName(String flag) {
        assertThat(refusal("rows.csv --as=clinic " + flag))
                .startsWith("FLAG_INVALID: " + flag.replaceFirst("=.*", "") + " cannot be used with --federation");
    }

    @Test
    void aSharedSettingIsSentToTheStudyFile() {
        assertThat(refusal("rows.csv --as=clinic --label=y")).contains("write label=... in the study file");
    }

    @Test
    void whatIsMissingIsNamed() {
        assertThat(refusal("rows.csv")).startsWith("FLAG_MISSING: --federation needs --as");
        assertThat(refusal("--as=clinic")).startsWith("FLAG_MISSING: --federation needs your data");
        assertThat(refusal("rows.csv --as=clinic")).contains("study.conf");
    }
}
