package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Hash;
import computer.autonet.client.CheckpointVerifier.Succession;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import java.time.Duration;
import java.util.Optional;

/** Follows the changes of the validator set from a trusted checkpoint, until it vouches for a target (PROOF-02). */
final class ValidatorSuccession extends CommitteeWalk {
    private final SignedCertificate target;
    private Optional<Succession> found = Optional.empty();
    private boolean done;

    ValidatorSuccession(NetworkClient network, Hash trusted, SignedCertificate target) {
        super(network, trusted);
        this.target = target;
    }

    Optional<Succession> run(Duration patience) {
        long deadline = network.timer().millis() + patience.toMillis();
        fetch(Optional.of(trusted)).or(this::startOfLaggingSource).ifPresent(this::skipTo);
        boolean more = true;
        while (more && !done && network.timer().millis() < deadline) {
            more = readPage();
        }
        return found;
    }

    /** A source may not have reached a checkpoint that is only seconds old. Without a start, the whole log is read. */
    private Optional<CommitteeStart> startOfLaggingSource() {
        CommitteeState live = NetworkLogs.await(network, network.committee()).state();
        return fetch(Optional.empty()).filter(start -> start.precedes(trusted, live));
    }

    @Override
    boolean isDone() {
        return done;
    }

    @Override
    void judge() {
        Certificate made = state().certification().last().orElseThrow().certificate();
        if (light.judge(state(), false) == LightClient.Standing.TRUSTED) {
            Batches.read(network, made.batch()).ifPresent(this::learn);
        }
        done |= light.problem().isPresent()
                || (found.isPresent() && made.number() >= target.certificate().number());
    }

    private void learn(Batch batch) {
        if (light.learn(Optional.ofNullable(batch.logs().get(committee)))) {
            var last = light.validatorsAt(batch);
            found = Optional.of(new Succession(found.map(Succession::first).orElse(last), last));
            done = light.vouchesFor(target);
        }
    }
}
