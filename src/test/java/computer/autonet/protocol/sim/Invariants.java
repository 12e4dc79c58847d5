package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.agreement.AgreementEvent;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.bounty.BountyStatus;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** What must hold after every entry of every log. */
final class Invariants {
    private final Map<Asset, BigInteger> issued = new HashMap<>();
    private final Map<Asset, BigInteger> onAccounts = new HashMap<>();
    private final Map<Asset, BigInteger> inFlight = new HashMap<>();
    private final Set<Object> once = new HashSet<>();
    /** What each lock should still have, by account and number. */
    private final Map<Object, Amount> left = new HashMap<>();

    Invariants(Map<Asset, Amount> issued) {
        issued.forEach((asset, amount) -> this.issued.put(asset, amount.units()));
        issued.keySet().forEach(asset -> {
            onAccounts.put(asset, BigInteger.ZERO);
            inFlight.put(asset, BigInteger.ZERO);
        });
    }

    /** An account that begins with an allocation. */
    void opened(Object domain) {
        if (domain instanceof AccountState account) {
            count(onAccounts, account.totals(), 1);
        }
    }

    private static void count(Map<Asset, BigInteger> sums, Map<Asset, Amount> amounts, int sign) {
        amounts.forEach((asset, amount) -> {
            BigInteger units = amount.units().multiply(BigInteger.valueOf(sign));
            sums.merge(asset, units, BigInteger::add);
        });
    }

    Map<Asset, BigInteger> inFlight() {
        return inFlight;
    }

    void afterEntry(
            ProcessState<?> before,
            OptionalLong dueBefore,
            Draft draft,
            Hash hash,
            ProcessState<?> after,
            OptionalLong dueAfter) {
        assertThat(draft.slot()).isEqualTo(before.nextSlot());
        assertThat(after.nextSlot()).isEqualTo(before.nextSlot() + 1);
        assertThat(after.timestampMillis()).isGreaterThanOrEqualTo(before.timestampMillis());
        assertThat(after.head()).isEqualTo(hash);
        assertThat(after.applied().byMessage().size()).isLessThanOrEqualTo(Kernel.MAX_APPLIED);
        steps(before, draft, after);
        deadlines(dueBefore, draft, dueAfter);
        money(before.id(), before.domain(), draft, after.domain());
        projects(before.id(), before.domain(), draft, after.domain());
    }

    private void steps(ProcessState<?> before, Draft draft, ProcessState<?> after) {
        ProcessId id = before.id();
        if (draft.input() instanceof Input.Signed signed) {
            long nonce = signed.turn().orElseThrow().nonce();
            assertThat(nonce).isEqualTo(Kernel.lastNonce(before, signed.sender()) + 1);
            assertThat(Kernel.lastNonce(after, signed.sender())).isEqualTo(nonce);
            onlyOnce("message", id, signed.id());
        } else if (draft.input() instanceof Input.FromProcess from) {
            assertThat(from.sequence()).isEqualTo(before.received().getOrDefault(from.source(), 0L) + 1);
            onlyOnce("parcel", id, from.source(), from.sequence());
            onlyOnce("position", id, from.source(), from.slot(), from.index());
        }
        for (Parcel parcel : draft.outbox()) {
            onlyOnce("sent", id, parcel.receiver(), parcel.sequence());
        }
    }

    private void onlyOnce(Object... what) {
        assertThat(once.add(List.of(what)))
                .as(() -> "happened twice: " + List.of(what))
                .isTrue();
    }

    private static void deadlines(OptionalLong before, Draft draft, OptionalLong after) {
        if (draft.extendedMillis() > 0) {
            assertThat(draft.events()).isEmpty();
            assertThat(after.orElseThrow()).isEqualTo(before.orElseThrow() + draft.extendedMillis());
            assertThat(after.getAsLong())
                    .as("after an outage a participant has time to act")
                    .isGreaterThanOrEqualTo(draft.timestampMillis() + Law.FIRST.get(Parameter.TICK_GRACE));
        } else if (draft.events().stream().anyMatch(AgreementEvent.PeriodBegun.class::isInstance)) {
            // AGREE-08: a period begins when the last one was over, so a late tick may find it over, too.
            assertThat(after).isPresent();
        } else if (after.isPresent() && !after.equals(before)) {
            assertThat(after.getAsLong())
                    .as(() -> "the deadline after " + draft)
                    .isGreaterThan(draft.timestampMillis());
        }
    }

    private void money(ProcessId id, Object before, Draft draft, Object after) {
        if (!(before instanceof DaoState.Founded) && after instanceof DaoState.Founded dao) {
            dao.issue().ifPresent(own -> {
                assertThat(own.asset().token()).isEqualTo(id.hash());
                issued.put(own.asset(), own.amount().units());
                onAccounts.put(own.asset(), BigInteger.ZERO);
                inFlight.put(own.asset(), BigInteger.ZERO);
            });
        }
        if (draft.input() instanceof Input.FromProcess from) {
            count(inFlight, carried(from.payload()), -1);
        }
        for (Parcel parcel : draft.outbox()) {
            count(inFlight, carried(parcel.payload()), 1);
        }
        if (before instanceof AccountState a && after instanceof AccountState b) {
            count(onAccounts, a.totals(), -1);
            count(onAccounts, b.totals(), 1);
            for (Event event : draft.events()) {
                locks(id, a, event);
            }
        }
        assertThat(onAccounts.keySet()).as("no asset from nowhere").isEqualTo(issued.keySet());
        assertThat(inFlight.keySet()).as("no asset from nowhere").isEqualTo(issued.keySet());
        issued.forEach((asset, units) -> {
            assertThat(onAccounts.get(asset).add(inFlight.get(asset)))
                    .as("issued = accounts + in flight, of asset %s", asset)
                    .isEqualTo(units);
            assertThat(inFlight.get(asset).signum()).isNotNegative();
        });
    }

    /** A lock is made once, pays no more than it had, and ends once; none of it goes anywhere else. */
    private void locks(ProcessId id, AccountState before, Event event) {
        if (event instanceof AccountEvent.Locked locked) {
            onlyOnce("locked", id, locked.lock());
            left.put(List.of(id, locked.lock()), locked.amount());
        } else if (event instanceof AccountEvent.Paid paid) {
            left.computeIfPresent(List.of(id, paid.lock()), (key, amount) -> amount.minus(paid.amount()));
        } else if (event instanceof AccountEvent.Reduced reduced) {
            left.computeIfPresent(List.of(id, reduced.lock()), (key, amount) -> amount.minus(reduced.amount()));
        } else if (event instanceof AccountEvent.Unlocked unlocked) {
            onlyOnce("unlocked", id, unlocked.lock());
            assertThat(left.remove(List.of(id, unlocked.lock())))
                    .as("what was not paid returns")
                    .isEqualTo(before.locks().get(unlocked.lock()).amount());
        }
    }

    private static Map<Asset, Amount> carried(Payload payload) {
        if (payload instanceof Payload.Done) {
            return Map.of();
        }
        return payload.command() instanceof AccountCommand.Credit credit
                ? Map.of(credit.asset(), credit.amount())
                : payload.command() instanceof AccountCommand.Issue issue
                        ? Map.of(issue.asset(), issue.amount())
                        : Map.of();
    }

    private void projects(ProcessId id, Object before, Draft draft, Object after) {
        for (Event event : draft.events()) {
            if (event instanceof ProjectEvent.RoundOpened opened) {
                onlyOnce("attempt", id, opened.round(), opened.attempt());
            } else if (event instanceof ProjectEvent.RoundSettled settled) {
                onlyOnce("settled", id, settled.round());
            } else if (event instanceof ProjectEvent.TruthSpent spent) {
                onlyOnce("truth", id, spent.truth());
            } else if (event instanceof ProjectEvent.AttemptEnded ended) {
                onlyOnce("ended", id, ended.summary().reference());
                if (ended.summary().model().isPresent()) {
                    onlyOnce("paid", id, ended.summary().round());
                }
                BigInteger paid = BigInteger.ZERO;
                for (Earning earning : ended.earnings()) {
                    paid = paid.add(earning.amount().units());
                }
                var terms = ((ProjectState.Founded) before).terms();
                Amount bounty = BountyStatus.of((ProjectState.Founded) before)
                        .map(BountyStatus::remainder)
                        .orElse(Amount.ZERO);
                assertThat(paid).isLessThanOrEqualTo(terms.reward().plus(bounty).units());
            }
        }
        if (before instanceof ProjectState.Founded a && after instanceof ProjectState.Founded b) {
            assertThat(b.round()).isGreaterThanOrEqualTo(a.round());
            assertThat(b.models().size()).isEqualTo(b.round() - 1);
            assertThat(b.truths().size()).isLessThanOrEqualTo(ProjectState.Founded.MAX_TRUTHS);
        }
    }
}
