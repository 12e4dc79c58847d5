package computer.autonet.engine.governance;

import computer.autonet.audit.LogSource;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.CheckpointVerifier;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Replica;
import computer.autonet.client.Timer;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.sync.CommitteeStart;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Follows the validators' log with a {@link LightClient}, from a trusted checkpoint to one that covers an entry (WORK-01). */
public final class CoveringCheckpoint implements CheckpointVerifier {
    /** An idle network notices an entry after up to a minute, and a busy one may need as long to certify it. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final long POLL_MILLIS = 1_000;
    private static final int PAGE_ENTRIES = 256;

    @Override
    public CompletionStage<Optional<LogHead>> awaitHead(NetworkClient network, Hash trusted, SealedEntry entry) {
        return CompletableFuture.supplyAsync(
                () -> new Search(network, trusted, entry).run(),
                work -> DaemonThreads.start("autonet-checkpoint", work));
    }

    private static final class Search {
        private final NetworkClient network;
        private final Hash trusted;
        private final SealedEntry wanted;
        private final Genesis genesis;
        private final ProcessId committee;
        private final LightClient light;
        private final DepartedValidators departed;
        private Replica replica;

        /** From the first batch that covers the entry. Any trusted checkpoint from then on confirms it through its parents. */
        private Optional<LogHead> head = Optional.empty();

        private boolean confirmed;

        Search(NetworkClient network, Hash trusted, SealedEntry wanted) {
            this.network = network;
            this.trusted = trusted;
            this.wanted = wanted;
            this.genesis = NetworkLogs.await(network, network.genesis());
            this.committee = ProcessId.committee(genesis.networkId());
            this.light = new LightClient(Optional.of(trusted));
            this.departed = new DepartedValidators(genesis);
            this.replica = Replica.of(committee, genesis);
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
            return NetworkLogs.await(network, CommitteeStart.fetch(network, genesis, checkpoint))
                    .filter(start -> !mayCover(start.checkpoint()));
        }

        private boolean mayCover(SignedCertificate made) {
            return made.atMillis() >= wanted.draft().timestampMillis();
        }

        private void skipTo(CommitteeStart start) {
            light.skipTo(start.checkpoint().certificate());
            replica = Replica.from(start.state(), genesis);
            show();
            for (SealedEntry entry : start.entries()) {
                replica.take(entry);
                departed.take(entry);
                show();
            }
            judge();
        }

        /** Returns whether the log has grown. */
        private boolean readPage() {
            long from = replica.nextSlot();
            List<Bytes> page =
                    NetworkLogs.await(network, network.stored(committee, from, PAGE_ENTRIES, LogSource.PART_BYTES));
            for (Bytes stored : page) {
                SealedEntry entry = EntryCodec.read(committee, stored);
                if (!confirmed && replica.take(entry)) {
                    departed.take(entry);
                    show();
                    if (entry.draft().events().stream().anyMatch(CommitteeEvent.Certified.class::isInstance)) {
                        judge();
                    }
                }
            }
            return replica.nextSlot() > from;
        }

        private void judge() {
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

        private void show() {
            light.shown(replica.nextSlot() - 1, replica.process().head(), state());
        }

        private CommitteeState state() {
            return (CommitteeState) replica.state();
        }
    }
}
