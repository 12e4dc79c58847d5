package computer.autonet.protocol.crypto;

import computer.autonet.testkit.Campaign;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changed Ed25519 signatures by the native library and by Bouncy Castle, ten thousand a trial. */
@Tag("soak")
class SignaturesSoak {
    private static final int TRIAL = 10_000;

    @Test
    void bothLibrariesGiveOneVerdict() throws Exception {
        var test = new SameVerdictTest();
        test.loaded();
        Campaign.run("signatures", seed -> test.mutated(seed, TRIAL) + " of " + TRIAL + " valid, the same ones");
    }
}
