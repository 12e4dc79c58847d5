package computer.autonet.app;

import computer.autonet.app.ClusterTest.Moment;
import computer.autonet.testkit.Campaign;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node of three killed in the middle of a beacon, a replay or a certificate, one of them a seed, in turn. */
@Tag("soak")
class MomentsSoak {
    private static final List<Moment> MOMENTS = List.of(Moment.BEACON, Moment.REPLAY, Moment.CERTIFICATE);

    @TempDir
    private Path folder;

    @Test
    void workGoesOnAndNobodyIsConvictedWheneverANodeIsKilled() throws Exception {
        Campaign.run("moments", seed -> {
            Moment moment = MOMENTS.get(Math.floorMod(seed - 1, MOMENTS.size()));
            Duration answered = ClusterTest.run(folder.resolve(seed + ""), "moments" + seed, moment);
            return String.format(
                    Locale.ROOT,
                    "killed in a %s, all answered after %.1f s",
                    moment.name().toLowerCase(Locale.ROOT),
                    answered.toMillis() / 1_000.0);
        });
    }
}
