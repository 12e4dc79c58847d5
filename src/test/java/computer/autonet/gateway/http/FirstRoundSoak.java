package computer.autonet.gateway.http;

import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.Forked;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new JVM starts a node and publishes a project's first round. Seeds only number the trials: keys are fixed, and timing varies. */
@Tag("soak")
public class FirstRoundSoak {
    private static final String PUBLISHED = "first round published";

    /** Longer than the trial itself waits, so that its own report is printed. */
    private static final long SECONDS = 120;

    @Test
    void theFirstRoundIsPublishedInEveryNewJvm(@TempDir Path folder) throws Exception {
        Campaign.run("firstround", seed -> {
            Path own = Files.createTempDirectory(folder, "trial");
            try (Forked trial = Forked.start(own.resolve("output"), FirstRoundSoak.class, own.toString())) {
                trial.await(PUBLISHED, SECONDS);
                return "participants' errors: " + trial.await("errors:", SECONDS);
            }
        });
    }

    /** One trial, in the given folder. */
    public static void main(String[] arguments) throws Exception {
        FirstRound.publish(Path.of(arguments[0]), (node, project, rounds) -> System.out.println(PUBLISHED));
    }
}
