package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Hash;
import computer.autonet.client.CheckpointVerifier;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Timer;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Follows the validators' log with a {@link LightClient}, from a trusted checkpoint to one that covers an entry (WORK-01). */
public final class CoveringCheckpoint implements CheckpointVerifier {
    /** An idle network of an earlier release notices an entry after up to a minute, and a busy one may need as long to certify it. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final long POLL_MILLIS = 1_000;

    @Override
    public CompletionStage<Optional<LogHead>> awaitHead(NetworkClient network, Hash trusted, SealedEntry entry) {
        return CompletableFuture.supplyAsync(
                () -> new Search(network, trusted, entry).run(),
                work -> DaemonThreads.start("autonet-checkpoint", work));
    }

    @Override
    public CompletionStage<Optional<Succession>> follow(NetworkClient network, Hash trusted, SignedCertificate target) {
        return CompletableFuture.supplyAsync(
                () -> new ValidatorSuccession(network, trusted, target).run(PATIENCE),
                network.timer().blocking());
    }

    private static final class Search extends CommitteeWalk {
        private final SealedEntry wanted;
        private final DepartedValidators departed;

        /** From the first batch that covers the entry. Any trusted checkpoint from then on confirms it through its parents. */
        private Optional<LogHead> head = Optional.empty();

        private boolean confirmed;

        Search(NetworkClient network, Hash trusted, SealedEntry wanted) {
            super(network, trusted);
            this.wanted = wanted;
            this.departed = new DepartedValidators(genesis);
        }

        Optional<LogHead> run() {
            Timer timer = network.timer();
            long deadline = timer.millis() + PATIENCE.toMillis();
            start(Optional.of(trusted)).ifPresent(this::skipTo);
            Optional<CommitteeStart> newest = start(Optional.empty());
            while (!confirmed) {
                if (timer.millis() >= deadline) {
                    throw new IllegalStateException("no trusted checkpoint confirmed within " + PATIENCE.toMinutes()
                            + " minutes that another command used its nonce");
                }
                newest.filter(start -> head.isEmpty()
                                && start.number() > state().certification().number()
                                && light.vouchesFor(start.checkpoint()))
                        .ifPresent(this::skipTo);
                if (!readPage()) {
                    if (departed.leaveTooFewOf(light.validators())) {
                        return Optional.empty();
                    }
                    timer.await(CompletableFuture.runAsync(() -> {}, timer.after(POLL_MILLIS)));
                }
            }
            return head;
        }

        /** A batch names only the logs that grew, so a start must not skip the entry's. */
        private Optional<CommitteeStart> start(Optional<Hash> checkpoint) {
            return fetch(checkpoint).filter(start -> !mayCover(start.checkpoint()));
        }

        private boolean mayCover(SignedCertificate made) {
            return made.atMillis() >= wanted.draft().timestampMillis();
        }

        @Override
        void taken(SealedEntry entry) {
            departed.take(entry);
        }

        @Override
        boolean isDone() {
            return confirmed;
        }

        @Override
        void judge() {
            SignedCertificate made = state().certification().last().orElseThrow();
            boolean genuine =
                    light.judge(state(), mayCover(made) && light.knowsValidators()) == LightClient.Standing.TRUSTED;
            if (genuine || (head.isEmpty() && mayCover(made))) {
                Batches.read(network, made.certificate().batch()).ifPresent(batch -> take(batch, genuine));
            }
            light.problem().ifPresent(problem -> {
                throw new IllegalStateException("the gateway's checkpoints cannot be verified: " + problem.why());
            });
            confirmed = genuine && head.isPresent();
        }

        private void take(Batch batch, boolean genuine) {
            if (genuine) {
                light.learn(Optional.ofNullable(batch.logs().get(committee)));
            }
            head = head.or(() -> Optional.ofNullable(batch.logs().get(wanted.process()))
                    .filter(named -> named.entries() > wanted.draft().slot()));
        }
    }
}
