package computer.autonet.engine.work;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Observed;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.stake.StakeRenewal;
import computer.autonet.engine.stake.ValidatorPosition;
import computer.autonet.engine.sync.CommitteeFeed;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyHistory;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.VrfKey;
import computer.autonet.protocol.law.Parameter;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The seat of a coordinator's identity on the network's committee (WORK-16): it registers a key, enrols once, and hands in its
 * output whenever an epoch collects.
 */
final class CommitteeSeat implements AutoCloseable {
    /** Pauses after a refused stake. A full validator set may stay full for months, and every validator reads each attempt. */
    private static final long FIRST_RETRY_MILLIS = 10_000;

    private static final long LONGEST_RETRY_MILLIS = Duration.ofDays(1).toMillis();

    private final ParticipantContext context;
    private final boolean givesOutputs;
    private final AtomicBoolean open = new AtomicBoolean(true);
    private final Routine routine;
    private final StakeRenewal renewal;
    private final StakeNotice notice;
    private final PendingStake pending;
    private final FollowedLog committee;
    private final CommitteeFeed feed;
    private final CompletableFuture<Void> settled = new CompletableFuture<>();

    /** Set once it is to stop; completes when no epoch waits for it. */
    private volatile @Nullable CompletableFuture<Void> leaving;

    /** Whether it has staked, or was seen to have. A former member enrols again only to renew its stake. */
    private boolean entered;

    private volatile boolean awaitsCertifier;
    private volatile boolean awaitsRetry;
    private long retryMillis = FIRST_RETRY_MILLIS;

    private @Nullable VrfKey key;

    /**
     * @param context of one of the identity's participants
     * @param givesOutputs false of one that cheats
     */
    CommitteeSeat(ParticipantContext context, boolean givesOutputs, SharedLogs logs, BooleanSupplier fresh) {
        this.context = context;
        this.givesOutputs = givesOutputs;
        this.routine = new Routine(
                "committee " + context.me().brief(),
                context.network().timer(),
                context.executor(),
                open::get,
                fresh,
                this::step,
                this::troubled);
        this.renewal = RenewalEvents.renewal(context, CommitteeCommand.Enrol.PURPOSE, routine::wake);
        this.notice = new StakeNotice(context);
        this.pending = new PendingStake(context, CommitteeCommand.Enrol.PURPOSE);
        this.feed = logs.committee();
        this.committee = new FollowedLog(logs, routine::wake, routine::wakeLater);
    }

    void wake() {
        routine.wake();
    }

    /** Completes when the identity is a member, or when it is known that it cannot become one now. */
    CompletionStage<Void> settled() {
        return settled.copy();
    }

    /** A coordinator works without the seat, too, and stops without having said so: it does not wait until the trouble is over. */
    private void troubled(WorkEvent event) {
        context.tell(
                event instanceof WorkEvent.Troubled trouble
                        ? new WorkEvent.Troubled("committee: " + trouble.what())
                        : event);
        settled.complete(null);
        CompletableFuture<Void> owing = leaving;
        if (owing != null) {
            owing.complete(null);
        }
    }

    /**
     * WORK-15: says that later epochs need not wait for it, and hands in what the present one waits for.
     *
     * @return completes when nothing waits for it
     */
    synchronized CompletableFuture<Void> leave() {
        CompletableFuture<Void> before = leaving;
        if (before != null) {
            return before;
        }
        var owing = new CompletableFuture<Void>();
        leaving = owing;
        routine.wake();
        return owing;
    }

    @Override
    public void close() {
        open.set(false);
        committee.close();
        settled.complete(null);
        CompletableFuture<Void> owing = leaving;
        if (owing != null) {
            owing.complete(null);
        }
    }

    private CompletionStage<Void> step() {
        return context.network()
                .network()
                .thenCompose(info -> committee
                        .follow(ProcessId.committee(info.id()))
                        .thenComposeAsync(
                                seen -> {
                                    var state = (CommitteeState) seen.state();
                                    return step(info, state).thenCompose(done -> renew(info, state));
                                },
                                context.executor()));
    }

    /** STAKE-05. */
    private CompletionStage<Void> renew(NetworkInfo info, CommitteeState state) {
        if (leaving != null) {
            return Duty.NOTHING;
        }
        var position = new ValidatorPosition(ProcessId.committee(info.id()), state, context.me());
        return renewal.step(position)
                .thenCompose(done -> renewal.hasRenewed() ? skipWait(info, position) : Duty.NOTHING);
    }

    /** Epochs pass only when a beacon is needed, which on an idle network is never. The next step says that it is back. */
    private CompletionStage<Void> skipWait(NetworkInfo info, ValidatorPosition position) {
        return context.network()
                .law()
                .thenCompose(law -> position.waitsNeedlessly(law)
                        ? submit(info, new CommitteeCommand.Attend(false))
                        : Duty.NOTHING);
    }

    private CompletionStage<Void> step(NetworkInfo info, CommitteeState state) {
        Identity me = context.me();
        CommitteeState.Member member = state.members().get(me);
        CompletableFuture<Void> owing = leaving;
        if (member == null) {
            if (owing != null && !entered) {
                owing.complete(null);
                return Duty.NOTHING;
            }
            return awaitsRetry || (!entered && isBehind(state))
                    ? Duty.NOTHING
                    : context.network().account(me.address()).thenCompose(account -> enrol(info, account));
        }
        entered = true;
        pending.accepted();
        settled.complete(null);
        if (givesOutputs && state.awaited().contains(me)) {
            return handIn(info, state, member);
        }
        boolean present = owing == null;
        if (!member.leaving() && member.present() != present) {
            return present && isBehind(state) ? Duty.NOTHING : submit(info, new CommitteeCommand.Attend(present));
        }
        if (owing != null) {
            owing.complete(null);
        }
        return Duty.NOTHING;
    }

    /** SYNC-08: every checkpoint would wait for a validator that counts and cannot check it yet. */
    private boolean isBehind(CommitteeState state) {
        if (state.certification().last().isEmpty() || feed.caughtUp().isDone()) {
            return false;
        }
        if (!awaitsCertifier) {
            awaitsCertifier = true;
            var unused = feed.caughtUp().thenRun(() -> {
                awaitsCertifier = false;
                routine.wake();
            });
        }
        return true;
    }

    private CompletionStage<Void> submit(NetworkInfo info, CommitteeCommand act) {
        return Duty.done(context.submit(ProcessId.committee(info.id()), act));
    }

    private CompletionStage<Void> handIn(NetworkInfo info, CommitteeState state, CommitteeState.Member member) {
        Bytes input = state.beacon().nextInput(info.id());
        return key(info, member.key())
                .thenCompose(vrf -> submit(
                        info,
                        new CommitteeCommand.HandIn(
                                state.epoch(), vrf.prove(input).proof())));
    }

    /** KEY-06: the key is derived again, by its place among those that the account has had. */
    private CompletionStage<VrfKey> key(NetworkInfo info, Bytes registered) {
        VrfKey known = key;
        if (known != null && known.publicKey().equals(registered)) {
            return CompletableFuture.completedFuture(known);
        }
        Hash address = context.me().address();
        return context.network().account(address).thenApply(account -> {
            int changes = account.state().keys(KeyUse.VRF).changes().size();
            for (int i = 0; i < changes; i++) {
                VrfKey derived = DerivedKeys.vrf(context.key(), info.owned(Kind.ACCOUNT, address), i);
                if (derived.publicKey().equals(registered)) {
                    key = derived;
                    return derived;
                }
            }
            throw new IllegalStateException("the key " + registered.toHex()
                    + " was not derived from this identity: leave the committee and enrol again with one that is");
        });
    }

    private CompletionStage<Void> enrol(NetworkInfo info, Observed<AccountState> seen) {
        AccountState account = seen.state();
        ProcessId committeeId = ProcessId.committee(info.id());
        if (pending.isLocked(account, committeeId)) {
            // The committee will know of it soon, or it is on its way back.
            if (!entered) {
                pending.sent(info, committeeId, seen.nextSlot());
            }
            entered = true;
            routine.wakeLater();
            return Duty.NOTHING;
        }
        if (entered) {
            settled.complete(null);
            CompletableFuture<Void> owing = leaving;
            if (owing != null) {
                owing.complete(null);
            }
            return pending.refusal(routine::wake).thenAccept(refusal -> refusal.ifPresent(this::retryLater));
        }
        ProcessId own = info.owned(Kind.ACCOUNT, context.me().address());
        return register(info, own, KeyUse.VRF, account.keys(KeyUse.VRF))
                .thenCompose(done -> register(info, own, KeyUse.CHAIN, account.keys(KeyUse.CHAIN)))
                .thenCompose(done -> context.network().at(Freshness.FIXED).law())
                .thenCompose(law -> {
                    var stake = CommitteeCommand.Enrol.stake(
                            committeeId, law.amount(Parameter.COMMITTEE_STAKE), info.nowMillis());
                    notice.announce(stake, info, law);
                    return context.submit(own, stake).thenAccept(receipt -> {
                        entered = true;
                        pending.sent(info, committeeId, receipt.slot() + 1);
                    });
                });
    }

    /** WORK-32. */
    private void retryLater(RefusedException refusal) {
        entered = false;
        awaitsRetry = true;
        context.network().timer().after(retryMillis).execute(() -> {
            awaitsRetry = false;
            routine.wake();
        });
        retryMillis = Math.min(LONGEST_RETRY_MILLIS, 4 * retryMillis);
        troubled(new WorkEvent.Troubled(String.valueOf(refusal.getMessage())));
    }

    /** Unless it has a key for this use. */
    private CompletionStage<Void> register(NetworkInfo info, ProcessId account, KeyUse use, KeyHistory keys) {
        return keys.now().isPresent()
                ? Duty.NOTHING
                : Duty.done(context.submit(
                        account,
                        AccountCommand.RegisterKey.derived(
                                use, context.key(), info.id(), keys.changes().size())));
    }
}
