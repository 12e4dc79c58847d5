package computer.autonet.service.cloud;

import computer.autonet.base.Hash;
import computer.autonet.engine.governance.checkpoint.CertifiedPast;
import java.util.function.Consumer;

/**
 * Passes on what a provider learns from the validators' checkpoints.
 *
 * @param onCertified receives each trusted checkpoint
 * @param onUnreliable receives why the gateway can no longer be followed
 */
public record CheckpointFindings(Consumer<Hash> onCertified, Consumer<String> onUnreliable, Consumer<String> events)
        implements CertifiedPast.Findings {
    @Override
    public void certified(Hash certificate) {
        onCertified.accept(certificate);
    }

    @Override
    public void differs(String why) {
        onUnreliable.accept(why);
    }

    @Override
    public void lostTrack(String why) {
        onUnreliable.accept(why);
    }

    @Override
    public void unconfirmed(long sinceMillis, String why) {
        events.accept("the gateway's entries are unconfirmed, so no new replica starts: " + why);
    }

    @Override
    public void stale(String why, String remedy, boolean fatal) {
        if (fatal) {
            onUnreliable.accept(why + "; " + remedy);
        } else {
            events.accept("warning: " + why + "; " + remedy);
        }
    }

    @Override
    public void confirmed() {
        events.accept("the gateway's entries are confirmed again");
    }
}
