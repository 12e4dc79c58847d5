package computer.autonet.client;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.CheckpointVerifier.Succession;
import computer.autonet.client.CheckpointVerifier.Validators;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.CheckpointProof;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.ValidatorStakes;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Advances a client's trusted checkpoint to the ones that come with proofs, and never back (PROOF-02). */
final class CheckpointTracker {
    /** Bounds the download of a batch at about 64 MiB. */
    private static final int MAX_BATCH_LOGS = 250_000;

    private final NetworkClient live;
    private final Verification verification;
    private volatile @Nullable VerifiedCheckpoint newest;
    private final AtomicReference<CompletableFuture<?>> last =
            new AtomicReference<>(CompletableFuture.completedFuture(null));

    // Used by one verification at a time.
    private Optional<TrustedCheckpoint> trusted;
    private Optional<Validators> validators = Optional.empty();
    private boolean stale;

    /** If the verification has no checkpoint, the first one shown is trusted. */
    CheckpointTracker(NetworkClient live, Verification verification) {
        this.live = live;
        this.verification = verification;
        this.trusted = verification.checkpoint();
    }

    static CheckpointVerifier lightClient() {
        return ServiceLoader.load(CheckpointVerifier.class, CheckpointVerifier.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("this jar lacks Autonet's META-INF/services"));
    }

    Optional<VerifiedCheckpoint> newest() {
        return Optional.ofNullable(newest);
    }

    /** Empty if the checkpoint is older than the trusted one, as that of a lagging source is. */
    CompletionStage<Optional<VerifiedCheckpoint>> verify(Bytes encoded) {
        var done = new CompletableFuture<Void>();
        return last.getAndSet(done)
                .thenCompose(turn -> live.network())
                .thenCompose(network -> verifyInTurn(network.id(), encoded))
                .whenComplete((checkpoint, failure) -> {
                    // Waiting verifications start from the timer, or a long queue would overflow the stack.
                    if (!last.compareAndSet(done, CompletableFuture.completedFuture(null))) {
                        live.timer().after(0).execute(() -> done.complete(null));
                    }
                });
    }

    private CompletionStage<Optional<VerifiedCheckpoint>> verifyInTurn(Hash network, Bytes encoded) {
        if (newest().filter(known -> known.trusted().validators().equals(encoded))
                .isPresent()) {
            return CompletableFuture.completedFuture(newest());
        }
        CheckpointProof proof = verification.check("checkpoint", () -> CheckpointProof.decode(network, encoded));
        Certificate shown = proof.signed().certificate();
        if (trusted.isEmpty() || trusted.get().id().equals(shown.id())) {
            return accept(proof);
        }
        validators = validators.or(() -> cached(network, trusted.orElseThrow()));
        if (isBehind(shown)) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return validators.filter(known -> vouchFor(known, proof)).isPresent()
                ? accept(proof)
                : followValidators(trusted.get().id(), proof);
    }

    private boolean isBehind(Certificate shown) {
        return validators.filter(known -> shown.number() < known.number()).isPresent()
                || newest().filter(known -> shown.number() < known.number()).isPresent();
    }

    private boolean vouchFor(Validators known, CheckpointProof proof) {
        return proof.signed().certificate().number() > validators.orElseThrow().number()
                && verification.check("signature", () -> known.stakes().vouchFor(proof.signed()));
    }

    private static Optional<Validators> cached(Hash network, TrustedCheckpoint saved) {
        try {
            return Optional.of(CheckpointProof.decode(network, saved.validators()))
                    .filter(proof -> proof.signed().certificate().id().equals(saved.id()))
                    .map(proof -> validatorsOf(proof, proof.committee().timestampMillis()));
        } catch (RuntimeException e) {
            // A missing or damaged cache only costs time.
            return Optional.empty();
        }
    }

    private static Validators validatorsOf(CheckpointProof proof, long atMillis) {
        CommitteeState state = proof.validators();
        return new Validators(
                proof.signed().certificate().number(),
                atMillis,
                state.members().values().stream()
                        .map(CommitteeState.Member::chain)
                        .collect(Collectors.toSet()),
                ValidatorStakes.of(state.members(), state.epoch()));
    }

    private CompletionStage<Optional<VerifiedCheckpoint>> followValidators(Hash from, CheckpointProof proof) {
        Certificate shown = proof.signed().certificate();
        return live.proofContext
                .waits
                .during(lightClient().follow(live, from, proof.signed()))
                .exceptionally(failure -> {
                    Throwable cause = Causes.of(failure);
                    throw cause instanceof UnreachableException lost
                            ? lost
                            : verification.untrusted(
                                    "shows no valid log of the validators (" + cause.getMessage() + ")");
                })
                .thenCompose(found -> {
                    validators = validators.or(() -> found.map(Succession::first));
                    if (isBehind(shown)) {
                        return CompletableFuture.completedFuture(Optional.empty());
                    }
                    if (found.isEmpty() || !vouchFor(found.get().last(), proof)) {
                        throw verification.untrusted("shows checkpoint " + shown.number()
                                + ", which does not follow from the trusted checkpoint " + from.brief());
                    }
                    return accept(proof);
                });
    }

    /** Time and law come from the batch, because the signatures do not cover the time beside them. */
    private CompletionStage<Optional<VerifiedCheckpoint>> accept(CheckpointProof proof) {
        Certificate shown = proof.signed().certificate();
        long maxBytes = BatchCodec.mostBytes((int) Math.min(MAX_BATCH_LOGS, shown.entries()));
        return verification
                .evidence("the batch of checkpoint " + shown.number(), live.getBlob(shown.batch(), maxBytes))
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Causes.of(failure).getCause() instanceof BlobCalls.MismatchException
                                ? verification.lie("sent a false batch for checkpoint " + shown.number())
                                : failure))
                .thenApply(bytes ->
                        Optional.of(advance(proof, verification.check("batch", () -> BatchCodec.decodeHeader(bytes)))));
    }

    private VerifiedCheckpoint advance(CheckpointProof proof, Batch batch) {
        Certificate shown = proof.signed().certificate();
        var saved = new TrustedCheckpoint(shown.id(), proof.encoded());
        var checkpoint = new VerifiedCheckpoint(
                shown.number(), shown.stateRoot(), batch.atMillis(), batch.law(), proof.validators(), saved);
        Validators next = validatorsOf(proof, batch.atMillis());
        validators.ifPresent(before -> reportIfStale(before, next, batch.law()));
        newest = checkpoint;
        if (!next.stakes().coming().isEmpty()) {
            boolean changed = trusted.filter(before -> !before.equals(saved)).isPresent();
            validators = Optional.of(next);
            trusted = Optional.of(saved);
            if (changed && !stale) {
                verification.listener().advanced(shown.number(), saved);
            }
        }
        return checkpoint;
    }

    /** SYNC-10. */
    private void reportIfStale(Validators before, Validators next, Law law) {
        long age = live.timer().millis() - before.atMillis();
        if (!stale
                && age > law.get(Parameter.COMMITTEE_LOCK)
                && !before.chainKeys().equals(next.chainKeys())) {
            stale = true;
            verification
                    .listener()
                    .stale("the trusted checkpoint is " + Duration.ofMillis(age).toDays()
                            + " days old and the validators have changed, so its signers may have no stake left");
        }
    }
}
