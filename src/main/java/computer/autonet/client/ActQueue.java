package computer.autonet.client;

import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.support.Anchors;
import computer.autonet.v1.GetNonceRequest;
import computer.autonet.v1.GetNonceResponse;
import computer.autonet.v1.SubmitRequest;
import computer.autonet.v1.SubmitResponse;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The acts of one sender for one process, sent one after the other, because nonces leave no gaps.
 *
 * <p>A gateway can apply a message and report a refusal. So a command keeps its nonce until there is evidence that another message has
 * used it (WORK-01).
 */
final class ActQueue {
    /** Acts that wait for those before them; more shows that the caller does not wait for answers. */
    private static final int MAX_WAITING = 64;

    /** Others with the same key may take a nonce in between, but not for ever. */
    private static final int MAX_SIGNINGS = 5;

    /** Long enough for all retries, and half of what is allowed. */
    private static final long LIFE_MILLIS = 5 * 60 * 1000;

    /** A receipt omits the outbox index of a created process. The search for it ends here, far beyond any real outbox. */
    private static final int MAX_OUTBOX = 1 << 16;

    /** Messages of one intent with one nonce. None may be forgotten, or it could pass for another program's. */
    private static final int MAX_ATTEMPTS = 1_024;

    /** Outcomes of earlier commands; several times as many as can be queued. */
    private static final int REMEMBERED = 256;

    /** After a receipt, the next nonce is used for this long without a query. */
    private static final long FRESH_MILLIS = 10_000;

    private final GatewayApi gateway;
    private final NetworkClient network;
    private final SigningKey key;
    private final ProcessId target;

    private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
    private int waiting;
    private volatile long nextNonce;
    private volatile @Nullable Receipted latest;
    private volatile KeyUse keyUse = KeyUse.UNKNOWN;
    private List<Intent.Attempt> resumed = List.of();

    /** Messages without a receipt. The gateway has their signatures, so these prove no collision. */
    private final Set<Hash> failed = Collections.newSetFromMap(new LruMap<>(REMEMBERED));

    /** Nonces whose latest message got a receipt. Like {@link #failed}, only used by the command whose turn it is. */
    private final Set<Long> acknowledged = Collections.newSetFromMap(new LruMap<>(REMEMBERED));

    /** The latest message sent, if it got a receipt. */
    private record Receipted(long nonce, long atMillis) {}

    /** Whether another program signs with the same key, judging by the nonces. */
    private enum KeyUse {
        UNKNOWN,
        EXCLUSIVE,
        SHARED
    }

    ActQueue(GatewayApi gateway, NetworkClient network, SigningKey key, ProcessId target) {
        this.gateway = gateway;
        this.network = network;
        this.key = key;
        this.target = target;
    }

    synchronized boolean idle() {
        return waiting == 0;
    }

    synchronized void resume(List<Intent.Attempt> attempts) {
        resumed = List.copyOf(attempts);
    }

    synchronized CompletionStage<Receipt> submit(Command command, Intent intent) {
        if (waiting >= MAX_WAITING) {
            return CompletableFuture.failedFuture(new RejectedExecutionException(
                    MAX_WAITING + " commands for " + target.brief() + " are already queued: wait for their answers"));
        }
        boolean queued = waiting++ > 0;
        List<Intent.Attempt> earlier = resumed;
        resumed = List.of();
        CompletableFuture<Receipt> mine = last.handle((value, failure) -> value)
                .thenCompose(ignored -> new Submission(command, intent).begin(earlier, queued))
                .toCompletableFuture();
        last = mine;
        return mine.whenComplete((receipt, failure) -> done());
    }

    private synchronized void done() {
        waiting--;
    }

    private CompletionStage<Long> nonce() {
        if (nextNonce > 0) {
            return CompletableFuture.completedFuture(nextNonce);
        }
        var request = GetNonceRequest.newBuilder()
                .setProcess(Ids.toProto(target))
                .setSender(Ids.bytes(key.identity().address()))
                .build();
        return Retries.CALL
                .run(network.timer(), "asking for the nonce", () -> gateway.getNonce(request))
                .thenApply(GetNonceResponse::getNextNonce)
                .thenApply(this::observe);
    }

    private long observe(long next) {
        Receipted before = latest;
        if (before != null && keyUse != KeyUse.SHARED) {
            keyUse = next > before.nonce() + 1 ? KeyUse.SHARED : KeyUse.EXCLUSIVE;
        }
        return next;
    }

    /**
     * Whether the remembered nonce is worth trying without a query. A wrong guess is safe, but costs the proof of a collision. Where that
     * waits for a checkpoint, one query must first have shown that nobody else uses the key.
     */
    private boolean isNonceFresh() {
        Receipted before = latest;
        return before != null
                && Math.abs(network.timer().millis() - before.atMillis()) < FRESH_MILLIS
                && (keyUse == KeyUse.EXCLUSIVE
                        || (keyUse == KeyUse.UNKNOWN && !network.proofs().confirmsCollisions()));
    }

    /** One command's turn. */
    private final class Submission {
        private final Command command;
        private final Intent intent;
        private final boolean repeatable;
        private final List<Hash> signed = new ArrayList<>();
        private long nonceSinceMillis = network.timer().millis();

        Submission(Command command, Intent intent) {
            this.command = command;
            this.intent = intent;
            this.repeatable = RepeatableCommands.includes(command);
        }

        /** @param queued whether it directly follows another command, so that the remembered nonce is fresh */
        CompletionStage<Receipt> begin(List<Intent.Attempt> earlier, boolean queued) {
            intent.attempts.addAll(earlier);
            if (!intent.attempts.isEmpty() && acknowledged.contains(intent.nonce())) {
                // This client has since got a receipt for that nonce.
                intent.attempts.clear();
            }
            if (!repeatable && !queued && !isNonceFresh()) {
                nextNonce = 0;
            }
            return repeatable || intent.attempts.isEmpty() ? signAnew() : reconcile();
        }

        private CompletionStage<Receipt> signAnew() {
            intent.attempts.clear();
            nonceSinceMillis = network.timer().millis();
            return nonce().thenCombine(network.description.forSigning(), this::sign)
                    .thenCompose(this::send);
        }

        private Message sign(long nonce, NetworkInfo info) {
            return MessageCodec.sign(key, info.id(), target, command, nonce, info.nowMillis() + LIFE_MILLIS, anchor());
        }

        private Optional<Bytes> anchor() {
            return repeatable || network.timer().isSimulated() ? Optional.empty() : Optional.of(Anchors.random());
        }

        /** Continues an intent whose earlier messages may have been applied. */
        private CompletionStage<Receipt> reconcile() {
            nextNonce = 0;
            return orUnknown(network.description.forSigning())
                    .thenCompose(info -> orUnknown(nonce())
                            .thenCompose(next -> next <= intent.nonce()
                                    ? renew(info)
                                    : orUnknown(new NonceSearch(network, info.id(), target, key.identity(), intent)
                                                    .run())
                                            .thenCompose(this::settle)));
        }

        /** PROC-18: a later message could outlive the process's memory of the nonce. */
        private CompletionStage<Receipt> renew(NetworkInfo info) {
            if (network.timer().millis() - nonceSinceMillis >= LIFE_MILLIS || intent.attempts.size() >= MAX_ATTEMPTS) {
                throw unknown("it has been refused for too long to be signed again safely", null);
            }
            return send(sign(intent.nonce(), info));
        }

        /** @param entry has the signed message that used the nonce, according to the gateway */
        private CompletionStage<Receipt> settle(SealedEntry entry) {
            Hash id = ((Input.Signed) entry.draft().input()).id();
            if (intent.includes(id) && signed.contains(id)) {
                intent.attempts.clear();
                return CompletableFuture.completedFuture(Receipt.of(target, entry.draft(), entry.hash()));
            }
            CompletionStage<Boolean> confirmation = intent.includes(id)
                    ? CompletableFuture.completedFuture(false)
                    : orUnknown(
                            CompletableFuture.completedFuture(entry).thenCompose(network.proofs()::confirmCollision));
            return confirmation.thenCompose(confirmed -> {
                if (!confirmed && (intent.includes(id) || failed.contains(id))) {
                    throw unknown("the gateway's log shows an earlier message that got no receipt", null);
                }
                return signAnew();
            });
        }

        /** WORK-01: a failed transport is answered with the same bytes, so that nothing is applied twice. */
        private CompletionStage<Receipt> send(Message message) {
            Consumer<Message> log = network.beforeSending;
            if (log != null) {
                log.accept(message);
            }
            latest = null;
            signed.add(message.id());
            intent.attempts.add(Intent.Attempt.of(message));
            acknowledged.remove(message.nonce());
            var request = SubmitRequest.newBuilder()
                    .setMessage(UnsafeByteOperations.unsafeWrap(message.raw().toArray()))
                    .build();
            var tries = new AtomicInteger();
            var refusals = new AtomicInteger();
            return Retries.CALL
                    .run(network.timer(), "submitting " + message, () -> {
                        tries.incrementAndGet();
                        return gateway.submit(request).whenComplete((response, failure) -> {
                            if (failure != null && Failures.refusal(failure).isPresent()) {
                                refusals.incrementAndGet();
                            }
                        });
                    })
                    .<CompletionStage<Receipt>>handle((response, failure) -> failure == null
                            ? CompletableFuture.completedFuture(accepted(message, response))
                            : again(failure, message, tries.get() > Math.max(1, refusals.get())))
                    .thenCompose(next -> next);
        }

        private Receipt accepted(Message message, SubmitResponse response) {
            nextNonce = message.nonce() + 1;
            Receipt receipt = receipt(response, target);
            latest = new Receipted(message.nonce(), network.timer().millis());
            network.proofContext.received(receipt, message.id());
            acknowledged.add(message.nonce());
            intent.attempts.clear();
            return receipt;
        }

        /** @param doubtful an earlier try of these bytes got no answer, so that it may be they that have the nonce */
        private CompletionStage<Receipt> again(Throwable failure, Message message, boolean doubtful) {
            failed.add(message.id());
            var refusal = Failures.refusal(failure);
            if (refusal.isEmpty()) {
                nextNonce = 0;
                return CompletableFuture.failedFuture(Causes.of(failure));
            }
            RefusedException refused = refusal.get();
            boolean nonceTaken = refused.is(Code.NONCE_USED) || refused.is(Code.NONCE_GAP);
            boolean clockWrong = refused.is(Code.EXPIRED) || refused.is(Code.EXPIRES_TOO_LATE);
            nextNonce = nonceTaken || clockWrong ? 0 : message.nonce();
            if (refused.is(Code.NONCE_USED) && !doubtful) {
                keyUse = KeyUse.SHARED;
            }
            if (clockWrong) {
                network.forgetClock();
            }
            // A gateway refuses an expired message, or any when it is full, without looking for a receipt.
            if (doubtful && (nonceTaken || clockWrong || refused.is(Code.FULL))) {
                nextNonce = 0;
                String since = refused.is(Code.NONCE_USED)
                        ? "its nonce has been used since, perhaps by this command"
                        : "may have been applied before a repetition got " + refused.code();
                throw new UnreachableException("submitting " + message + " got no answer, and " + since, refused);
            }
            if ((nonceTaken || clockWrong) && signed.size() < MAX_SIGNINGS) {
                return repeatable ? signAnew() : reconcile();
            }
            throw nonceTaken && !repeatable
                    ? unknown("the gateway keeps answering " + refused.code(), refused)
                    : refused;
        }
    }

    /** A failed query must not pass for a refusal of the command. */
    private <T> CompletionStage<T> orUnknown(CompletionStage<T> query) {
        return query.exceptionally(failure -> {
            Throwable cause = Causes.of(failure);
            throw unknown(String.valueOf(cause.getMessage()), cause);
        });
    }

    private UnreachableException unknown(String why, @Nullable Throwable cause) {
        return new UnreachableException(
                "the command for " + target.brief() + " may have been applied: " + why, cause, true);
    }

    /** GATE-04: callers fund what a receipt names, so its ids must follow from the message's target. */
    static Receipt receipt(SubmitResponse response, ProcessId target) {
        Receipt receipt = decode(response);
        boolean derived = receipt.created().stream()
                .allMatch(child -> IntStream.range(0, MAX_OUTBOX)
                        .anyMatch(index -> ProcessId.created(child.kind(), target, receipt.slot(), index)
                                .equals(child)));
        if (!derived || !receipt.process().equals(target)) {
            throw new RefusedException(
                    "OUTCOME_UNKNOWN",
                    "the gateway's receipt does not belong to the command for " + target.brief(),
                    "check through another gateway whether it was applied");
        }
        return receipt;
    }

    private static Receipt decode(SubmitResponse response) {
        var receipt = response.getReceipt();
        Hash entry = Ids.hash(receipt.getEntryHash());
        return new Receipt(
                Ids.fromProto(receipt.getProcess()),
                receipt.getSlot(),
                receipt.getTimestampMillis(),
                entry,
                receipt.getCreatedList().stream().map(Ids::fromProto).toList());
    }
}
