package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each demo ends soon, and without a trace, when it is interrupted or when nobody reads it any more. */
@Tag("faults")
class DemoEndTest {
    private static final long SECONDS = 60;

    /** 128 and the number of the signal, as shells have it. */
    private static final int INTERRUPTED = 130;

    private static final int UNREAD = 141;

    @TempDir
    private Path folder;

    private Forked start(List<String> prefix, String kind) throws Exception {
        return Forked.start(
                folder.resolve("said.txt"), prefix, "demo", kind, "--data-dir", folder.resolve("demo") + "");
    }

    private static void requireEnd(Forked demo, int status) throws Exception {
        assertThat(demo.status(SECONDS)).as(demo.text()).isEqualTo(status);
        assertThat(demo.text()).contains("stopped; ").doesNotContain("\tat ", "Exception", "INTERNAL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--rounds=3", "--governance", "--programs"})
    void aDemoEndsWhenNobodyReadsItAnyMore(String kind) throws Exception {
        var reader = List.of("bash", "-c", "set -o pipefail; \"$@\" | head -n 1", "bash");
        try (Forked demo = start(reader, kind)) {
            requireEnd(demo, UNREAD);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--rounds=3", "--governance", "--programs"})
    void aDemoEndsWhenItIsInterrupted(String kind) throws Exception {
        // A shell that runs this in the background has its children ignore Ctrl-C.
        try (Forked demo = start(List.of("env", "--default-signal=INT"), kind)) {
            demo.awaitWords("", 3, SECONDS);
            Forked.signal(demo.pid(), "INT");
            requireEnd(demo, INTERRUPTED);
        }
    }
}
