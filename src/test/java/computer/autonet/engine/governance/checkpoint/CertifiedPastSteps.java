package computer.autonet.engine.governance.checkpoint;

import computer.autonet.client.NetworkClient;
import computer.autonet.engine.sync.CommitteeFeed;

/** Lets simulations in other packages step a {@link CertifiedPast} without its thread. */
public final class CertifiedPastSteps {
    private CertifiedPastSteps() {}

    public static Runnable begin(CertifiedPast past, NetworkClient client, CommitteeFeed feed) {
        return past.begin(client, feed);
    }
}
