package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Command prefixes that advance the clock of a forked node with libfaketime. */
public final class FakeTime {
    private FakeTime() {}

    /** The recorded genesis fixes the notice at a week. The library is preloaded directly, so that a kill reaches the JVM. */
    public static List<String> afterTheEnactmentNotice() throws InterruptedException {
        try {
            return List.of(
                    "env",
                    "LD_PRELOAD=" + output("faketime", "-m", "-f", "+0", "printenv", "LD_PRELOAD"),
                    "FAKETIME=+8d",
                    "FAKETIME_DONT_FAKE_MONOTONIC=1",
                    "FAKETIME_FORCE_MONOTONIC_FIX=0");
        } catch (IOException e) {
            return abort("faketime is not installed");
        }
    }

    private static String output(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(text).isZero();
        return text.strip();
    }
}
