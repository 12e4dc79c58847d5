package computer.autonet.client;

import computer.autonet.base.Causes;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CertifiedAnswers;
import computer.autonet.codec.CertifiedAnswers.State;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.v1.CertifiedAnswer;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import computer.autonet.v1.ProofQuery;
import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;

/** Asks a gateway's sources for proofs until one is new enough, and checks them (PROOF-04). Thread-safe. */
final class ProofReader {
    /** Several times the lag of checkpoints under load. */
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    /** Without any recent checkpoint, only a source or validator that is just starting is worth waiting for. */
    private static final Duration START_PATIENCE = Duration.ofSeconds(20);

    private static final long POLL_MILLIS = 500;

    /** The shortest pause between checkpoints that a law can set. */
    private static final long REUSE_MILLIS = 1_000;

    private static final int MAX_SOURCES = 16;
    private static final int CACHED_STATES = 64;

    private record Cached(State state, VerifiedCheckpoint checkpoint, long fetchedMillis) {}

    private final NetworkClient live;
    private final Verification verification;
    private final Timer timer;
    private final CheckpointTracker checkpoints;
    private final Map<ProofQuery, Cached> cached = Collections.synchronizedMap(new LruMap<>(CACHED_STATES));
    private volatile int preferredSource;

    ProofReader(NetworkClient live, Verification verification) {
        this.live = live;
        this.verification = verification;
        this.timer = live.timer();
        this.checkpoints = new CheckpointTracker(live, verification);
    }

    /** The gateway's newest checkpoint, on its word alone; empty if it has none or serves no proofs. */
    static CompletionStage<Optional<VerifiedCheckpoint>> onFirstUse(NetworkClient live, Verification verification) {
        var request = GetCertifiedStateRequest.newBuilder()
                .setProof(ProofQuery.getDefaultInstance())
                .build();
        CompletionStage<Optional<VerifiedCheckpoint>> none = CompletableFuture.completedFuture(Optional.empty());
        return live.certifiedState(request)
                .thenCompose(response -> response.getServesProofs()
                                && response.getProof().isEmpty()
                        ? live.committee()
                                .thenApply(seen ->
                                        seen.state().certification().last().isPresent())
                        : CompletableFuture.completedFuture(response.getServesProofs()))
                .thenCompose(expected -> expected
                        ? new ProofReader(live, verification)
                                .checkpoint(Freshness.FIXED)
                                .thenApply(Optional::of)
                        : none)
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof RefusedException refused
                                && !refused.code().equals("GATEWAY_LIED")
                        ? none
                        : CompletableFuture.failedFuture(failure));
    }

    CompletionStage<VerifiedCheckpoint> checkpoint(Freshness freshness) {
        return new Poll<VerifiedCheckpoint>(
                        "the network", ProofQuery.getDefaultInstance(), freshness, (answer, at) -> Optional.of(at))
                .start();
    }

    Optional<VerifiedCheckpoint> lastVerified() {
        return checkpoints.newest();
    }

    /** The head of a log and its state with the fewest rows. */
    static ProofQuery head(ProcessId process) {
        return page(process, 0, 1);
    }

    static ProofQuery page(ProcessId process, int fromRow, int maxRows) {
        return ProofQuery.newBuilder()
                .setProcess(Ids.toProto(process))
                .setFromRow(fromRow)
                .setMaxRows(maxRows)
                .build();
    }

    /**
     * The certified state of a process, or its initial state if it provably has no entry.
     *
     * @param liveEntries the log's length when the read began; it stays the goal, so a busy log cannot prolong the wait
     */
    CompletionStage<State> state(ProofQuery query, long liveEntries, Freshness freshness) {
        long needed = freshness == Freshness.NEXT ? liveEntries : Math.min(1, liveEntries);
        Cached known = cached.get(query);
        if (known != null && isUsable(known.checkpoint(), freshness)) {
            boolean justFetched = Math.abs(timer.millis() - known.fetchedMillis()) < REUSE_MILLIS;
            long entries = known.state().head().getNextSlot();
            if (entries == liveEntries || (justFetched && entries >= needed)) {
                return CompletableFuture.completedFuture(known.state());
            }
        }
        ProcessId process = Ids.fromProto(query.getProcess());
        return live.genesis()
                .thenCompose(genesis -> new Poll<Cached>(
                                process.brief(),
                                query.toBuilder().setMinEntries(needed).build(),
                                freshness,
                                (answer, at) -> Optional.of(answer)
                                        .filter(covering -> covering.getRootsCount() > 0)
                                        .map(covering -> CertifiedAnswers.state(covering, query, at.stateRoot())
                                                .orElseGet(() -> State.of(
                                                        Replica.of(process, genesis)
                                                                .process(),
                                                        query)))
                                        .filter(state -> state.head().getNextSlot() >= needed)
                                        .map(state -> new Cached(state, at, timer.millis())))
                        .start())
                .thenApply(found -> {
                    cached.put(query, found);
                    return found.state();
                });
    }

    /** All certified ids that a query matches, once they include the listed ones. */
    CompletionStage<Set<ProcessId>> ids(ProofQuery query, Set<ProcessId> listed, Freshness freshness) {
        return new Poll<Set<ProcessId>>(
                        "the id " + query.getIdPrefix(),
                        query,
                        freshness,
                        (answer, at) -> Optional.of(CertifiedAnswers.roots(answer, query, at.stateRoot())
                                        .keySet())
                                .filter(ids -> ids.containsAll(listed)))
                .start();
    }

    private boolean isUsable(VerifiedCheckpoint checkpoint, Freshness freshness) {
        return freshness == Freshness.FIXED || checkpoint.isRecent(timer.millis());
    }

    /** One read. It makes one request at a time, each to the next source, since any of them may lag or stand still. */
    private final class Poll<T> {
        private final String subject;
        private final ProofQuery query;
        private final Freshness freshness;
        private final BiFunction<CertifiedAnswer, VerifiedCheckpoint, Optional<T>> reader;
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final long beganMillis = timer.millis();
        private int source = preferredSource;
        private int sources = 1;
        private int emptyAnswers;
        private boolean waiting;
        private Duration patience = START_PATIENCE;
        private String obstacle = "serves no proofs";

        /** @param reader gives nothing while the checkpoint is too early, and throws if the answer is false */
        Poll(
                String subject,
                ProofQuery query,
                Freshness freshness,
                BiFunction<CertifiedAnswer, VerifiedCheckpoint, Optional<T>> reader) {
            this.subject = subject;
            this.query = query;
            this.freshness = freshness;
            this.reader = reader;
        }

        CompletionStage<T> start() {
            ask();
            return result;
        }

        private void ask() {
            Optional<VerifiedCheckpoint> known = checkpoints.newest();
            var request =
                    GetCertifiedStateRequest.newBuilder().setSource(source).setProof(query);
            known.ifPresent(checkpoint -> request.getProofBuilder().setKnownCheckpoint(Ids.bytes(checkpoint.id())));
            var unused = verification
                    .evidence("a proof", live.certifiedState(request.build()))
                    .thenCompose(response -> examine(response, known))
                    .thenAccept(found -> found.ifPresentOrElse(this::finish, this::askAgain))
                    .exceptionally(failure -> {
                        result.completeExceptionally(Causes.of(failure));
                        return null;
                    });
        }

        private CompletionStage<Optional<T>> examine(
                GetCertifiedStateResponse response, Optional<VerifiedCheckpoint> known) {
            sources = Math.max(1, Math.min(MAX_SOURCES, response.getSources()));
            if (response.getProof().isEmpty()) {
                emptyAnswers++;
                return CompletableFuture.completedFuture(Optional.empty());
            }
            emptyAnswers = 0;
            CertifiedAnswer answer = verification.check("proof", () -> CertifiedAnswers.parse(response.getProof()));
            CompletionStage<Optional<VerifiedCheckpoint>> checkpoint =
                    answer.getCheckpoint().isEmpty() && known.isPresent()
                            ? CompletableFuture.completedFuture(known)
                            : checkpoints.verify(Ids.bytes(answer.getCheckpoint()));
            return checkpoint.thenApply(verified -> {
                obstacle = "shows only checkpoints from before the trusted one";
                return verified.flatMap(at -> read(answer, at));
            });
        }

        private Optional<T> read(CertifiedAnswer answer, VerifiedCheckpoint at) {
            Optional<T> found = verification.check("proof for " + subject, () -> reader.apply(answer, at));
            if (at.isRecent(timer.millis())) {
                patience = PATIENCE.plusMillis(at.law().get(Parameter.CERTIFICATE_PAUSE));
                obstacle = "showed no checkpoint within " + patience.toMinutes()
                        + " minutes that covers its answer about " + subject;
            } else {
                obstacle = "shows no checkpoint from the last "
                        + Duration.ofMillis(timer.millis() - at.atMillis()).toMinutes()
                        + " minutes by this machine's clock";
            }
            return found.filter(any -> isUsable(at, freshness));
        }

        private void finish(T found) {
            preferredSource = source;
            result.complete(found);
        }

        private void askAgain() {
            source = (source + 1) % sources;
            if (emptyAnswers > 0 && emptyAnswers < sources) {
                ask();
                return;
            }
            if (timer.millis() - beganMillis >= patience.toMillis()) {
                throw verification.unavailable(obstacle);
            }
            if (!waiting) {
                waiting = true;
                var unused = live.proofContext.waits.during(result);
                verification.listener().waiting(subject);
            }
            timer.after(POLL_MILLIS).execute(this::ask);
        }
    }
}
