package computer.autonet.client.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.codec.RefusalWording;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backed;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtEvent;
import computer.autonet.protocol.court.Fund;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Refusal;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicLong;

/** Sends a case to a court, and waits until its trial opens. Other processes may still refuse it after the court has taken it. */
public record CourtFiling(NetworkClient client, SigningKey key, ProcessId court) {
    private static final long POLL_MILLIS = 200;
    private static final long PATIENCE_MILLIS = 120_000;

    /**
     * Locks the amount, and blocks until it can return the trial.
     *
     * @param pendingCode the error code if the court does not answer in time
     * @throws RefusedException with the refusal of the court or of a process that it asked; the lock is then released
     */
    public ProcessId file(Backed request, Amount amount, String pendingCode) {
        NetworkClient live = client.live().accept(Risk.RECEIPT);
        NetworkInfo network = await(client.network());
        var next = new AtomicLong(await(live.process(court, 0, 1)).nextSlot());
        Receipt locked = await(client.submit(
                key,
                network.owned(Kind.ACCOUNT, key.identity().address()),
                CourtCommand.lock(court, CourtCommand.Claim.PURPOSE, amount, network.nowMillis(), request)));
        var follower = new Follower(locked);
        long end = client.timer().millis() + PATIENCE_MILLIS;
        while (!follower.trial.isDone()) {
            if (client.timer().millis() > end) {
                throw new RefusedException(
                        pendingCode,
                        "the bond is locked, and the court has not answered yet",
                        "do not file again; look for the trial with court show " + court.brief());
            }
            await(CompletableFuture.runAsync(() -> {}, client.timer().after(POLL_MILLIS)));
            await(live.entries(court, next::get, entry -> {
                next.set(entry.draft().slot() + 1);
                follower.take(entry.draft());
            }));
        }
        return await(follower.trial);
    }

    /** Follows one lock through the court's log. */
    private static final class Follower {
        final CompletableFuture<ProcessId> trial = new CompletableFuture<>();
        private final Receipt locked;
        private Optional<Fund> fund = Optional.empty();

        Follower(Receipt locked) {
            this.locked = locked;
        }

        void take(Draft entry) {
            if (!(entry.input() instanceof Input.FromProcess from)) {
                return;
            }
            if (from.source().equals(locked.process())
                    && from.slot() == locked.slot()
                    && from.payload().command() instanceof Backed filing) {
                fund = filing.backing().map(lock -> new Fund(lock.owner(), lock.lock()));
                entry.bounced().ifPresent(this::refuse);
            }
            if (fund.isEmpty()) {
                return;
            }
            if (from.payload() instanceof Payload.Bounce bounce && releases(entry, fund.get())) {
                refuse(bounce.refusal());
            }
            for (Event event : entry.events()) {
                if (event instanceof CourtEvent.Claimed claimed
                        && claimed.docket().funds().contains(fund.get())) {
                    trial.complete(claimed.docket().trial());
                }
            }
        }

        private boolean releases(Draft entry, Fund own) {
            return entry.outbox().stream()
                    .anyMatch(sent -> sent.receiver().equals(locked.process())
                            && sent.payload().command() instanceof AccountCommand.Release release
                            && release.lock() == own.lock());
        }

        private void refuse(Refusal refusal) {
            trial.completeExceptionally(new RefusedException(
                    refusal.code().name(),
                    RefusalWording.plain(refusal.detail()),
                    RefusalWording.plain(refusal.remedy())));
        }
    }

    private <T> T await(CompletionStage<T> answer) {
        try {
            return client.timer().await(answer.toCompletableFuture());
        } catch (CompletionException e) {
            throw Causes.of(e) instanceof RefusedException refused ? refused : e;
        }
    }
}
