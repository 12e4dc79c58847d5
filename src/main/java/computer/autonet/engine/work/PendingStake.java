package computer.autonet.engine.work;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.RefusedException;
import computer.autonet.codec.RefusalWording;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.Refusal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Follows a stake from its lock until its holder accepts or returns it (WORK-32). Only the account's log tells a returned stake from
 * one whose owner has left and withdrawn it. Calls must not overlap.
 */
final class PendingStake {
    private static final long POLL_MILLIS = 1_000;

    /** @param fromSlot of the account's log; no bounce of this stake is earlier */
    private record Sent(ProcessId account, ProcessId holder, long fromSlot) {}

    private final NetworkClient network;
    private final Hash owner;
    private final String purpose;
    private final AtomicBoolean polling = new AtomicBoolean();
    private volatile @Nullable Sent sent;

    PendingStake(ParticipantContext context, String purpose) {
        this.network = context.network();
        this.owner = context.me().address();
        this.purpose = purpose;
    }

    /** Records that the stake was locked before this slot of the account's log. */
    void sent(NetworkInfo info, ProcessId holder, long fromSlot) {
        sent = new Sent(info.owned(Kind.ACCOUNT, owner), holder, fromSlot);
    }

    void accepted() {
        sent = null;
    }

    /** Whether the account has a stake that the holder has neither released nor returned. */
    boolean isLocked(AccountState account, ProcessId holder) {
        return account.locks().values().stream()
                .anyMatch(lock -> lock.holder().equals(holder) && lock.purpose().equals(purpose) && !lock.released());
    }

    /**
     * The holder's reason for returning the stake. It is given once, when the money is back in the account.
     *
     * @param wake asks for another call while the stake is in transit, since nobody watches the account
     */
    CompletionStage<Optional<RefusedException>> refusal(Runnable wake) {
        Sent stake = sent;
        if (stake == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return network.account(owner).thenCompose(account -> {
            if (!isLocked(account.state(), stake.holder())) {
                return readBounce(stake);
            }
            if (polling.compareAndSet(false, true)) {
                network.timer().after(POLL_MILLIS).execute(() -> {
                    polling.set(false);
                    if (sent != null) {
                        wake.run();
                    }
                });
            }
            return CompletableFuture.completedFuture(Optional.empty());
        });
    }

    private CompletionStage<Optional<RefusedException>> readBounce(Sent stake) {
        var found = new AtomicReference<Refusal>();
        return network.entries(stake.account(), stake::fromSlot, entry -> {
                    if (entry.draft().input() instanceof Input.FromProcess message
                            && message.source().equals(stake.holder())
                            && message.payload() instanceof Payload.Bounce bounce
                            && bounce.command() instanceof Backed backed
                            && backed.backing()
                                    .filter(lock -> lock.purpose().equals(purpose))
                                    .isPresent()) {
                        found.set(bounce.refusal());
                    }
                })
                .thenApply(done -> {
                    sent = null;
                    return Optional.ofNullable(found.get())
                            .map(refusal -> new RefusedException(
                                    refusal.code().name(),
                                    "the stake was returned: " + RefusalWording.plain(refusal.detail()),
                                    RefusalWording.plain(refusal.remedy())));
                });
    }
}
