package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Forked;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Ctrl-C in each part of a demo, from the start of its JVM to the check at its end: it stops soon and without a trace, goes on when it
 * is started again, and has charged nobody. Twenty seeds in a row
 * go through all moments; later ones come a little after them.
 */
@Tag("soak")
class InterruptsSoak {
    /** What its status line says at each moment, in the order in which they come. */
    private static final List<String> MOMENTS = List.of(
            "",
            "Autonet demo: ",
            "starting the node",
            "watch it at ",
            "creating and funding the project",
            "project project:",
            "locks its stake",
            "round 1  proposer-1 proposes",
            "round 1  solver-1 trains",
            "has committed its update",
            "reveals the held-out set",
            "reveals its update",
            "evaluates model",
            "reveals its vote",
            "attests the average",
            "  paid: ",
            "round 2  solver-2 trains",
            "round 3  ",
            "training centrally",
            "exporting the log");

    /** It has no factor in common with their number, so that also a few seeds meet different parts of a demo. */
    private static final int STRIDE = 7;

    private static final int LATER_MILLIS = 1_000;
    private static final long MOMENT_SECONDS = 120;
    private static final long STOP_SECONDS = 60;

    /** What a shell tells of a program that Ctrl-C ended. */
    private static final int STOPPED = 130;

    /** A shell that runs this in the background has its children ignore Ctrl-C. The status line is shown on terminals alone. */
    private static final List<String> HEARS =
            List.of("env", "--default-signal=INT", "JAVA_TOOL_OPTIONS=-Dautonet.terminal=true");

    @TempDir
    private Path folder;

    @Test
    void aDemoStopsAtOnceWheneverItIsInterrupted() throws Exception {
        Campaign.run("interrupts", this::interrupt);
    }

    private String interrupt(long seed) throws Exception {
        String moment = MOMENTS.get((int) (seed * STRIDE % MOMENTS.size()));
        int millis = seed <= MOMENTS.size() ? 0 : new SplittableRandom(seed).nextInt(LATER_MILLIS);
        String data = folder.resolve(seed + "").toString();
        try (Forked demo =
                Forked.start(folder.resolve(seed + ".txt"), HEARS, "demo", "--rounds", "3", "--data-dir", data)) {
            demo.awaitWords(moment, MOMENT_SECONDS);
            boolean ended = demo.ends(millis, TimeUnit.MILLISECONDS);
            if (!ended) {
                Forked.signal(demo.pid(), "INT");
            }
            int status = demo.status(STOP_SECONDS);
            // Whoever interrupts a demo that has said its last line finds it on its way out.
            boolean over = demo.text().contains("query the model");
            assertThat(status).as(demo.text()).isIn(ended ? 0 : STOPPED, over ? 0 : STOPPED);
            assertThat(demo.text()).doesNotContain("\tat ", "Exception");
        }
        try (Forked again = Forked.start(
                folder.resolve(seed + "-again.txt"),
                List.of(),
                "demo",
                "--rounds",
                "3",
                "--data-dir",
                data,
                "--json")) {
            assertThat(again.status(MOMENT_SECONDS)).as(again.text()).isZero();
            JsonNode result = new ObjectMapper()
                    .readTree(again.text().substring(again.text().indexOf("\n{") + 1));
            assertThat(result.get("rounds").findValuesAsText("round"))
                    .as(again.text())
                    .containsExactly("1", "2", "3");
            assertThat(result.get("participants").findValues("slashed"))
                    .as(again.text())
                    .isNotEmpty()
                    .allSatisfy(slashed -> assertThat(slashed.decimalValue()).isZero());
        }
        return millis + " ms after '" + moment.strip() + "'";
    }
}
