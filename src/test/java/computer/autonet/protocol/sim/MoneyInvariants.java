package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Three invariants for every kind that holds money: every lock can be released in the end, nobody is slashed for another's fault, and
 * state and work per entry stay bounded. The checks read only accounts and journals, and change nothing.
 */
record MoneyInvariants(World world) {
    /** Longer than any term of a stake or budget. */
    private static final Duration LONGEST_LOCK = Duration.ofDays(10 * 365);

    /** A lock and the account that has it. */
    record Held(ProcessId account, long number, Lock lock) {}

    /** A payment from a lock. */
    record Charge(Identity owner, ProcessId holder, String purpose, Amount amount) {}

    /** No lock depends on its holder any more: each has an end, after which anybody can free it (ACC-05). */
    void assertEveryLockEnds() {
        assertLocksEnd(held -> true);
    }

    void assertLocksEnd(Predicate<Held> which) {
        long latest = world.nowMillis() + LONGEST_LOCK.toMillis();
        assertThat(locks().filter(which).filter(held -> held.lock().untilMillis() > latest))
                .as("locks that never end")
                .isEmpty();
    }

    /** After its users have left, a process holds no lock, and nothing is stranded in its own account. */
    void assertReleasedBy(ProcessId holder) {
        assertHoldsNoLock(holder);
        world.read(world.account(new Identity(holder.hash())), AccountState.class)
                .ifPresent(escrow -> assertThat(escrow.totals().values())
                        .as("money left in the account of %s", holder)
                        .allMatch(Amount::isZero));
    }

    void assertHoldsNoLock(ProcessId holder) {
        assertThat(locks().filter(held ->
                        held.lock().holder().equals(holder) && !held.lock().released()))
                .as("locks that %s still holds", holder)
                .isEmpty();
    }

    /** No account refused a payment that this process ordered from a lock. */
    void assertPaymentsCovered(ProcessId holder) {
        assertThat(world.host(holder).journal.stream()
                        .map(stored -> stored.draft().input())
                        .filter(input -> input instanceof Input.FromProcess from
                                && from.payload() instanceof Payload.Bounce bounce
                                && bounce.command() instanceof AccountCommand.Pay))
                .as("payments of %s that bounced", holder)
                .isEmpty();
    }

    /**
     * Nothing was ever taken from these parties' stakes.
     *
     * @param purposes of the locks from which every payment is a penalty, such as {@code solver} or {@code bond}
     */
    void assertNotSlashed(Collection<Identity> blameless, String... purposes) {
        assertThat(blameless.stream()
                        .flatMap(owner -> charges(owner).stream())
                        .filter(charge -> List.of(purposes).contains(charge.purpose())))
                .as("penalties of parties that did nothing wrong")
                .isEmpty();
    }

    private List<Charge> charges(Identity owner) {
        Map<Long, AccountEvent.Locked> locks = new HashMap<>();
        List<Charge> charges = new ArrayList<>();
        world.host(world.account(owner)).journal.stream()
                .flatMap(stored -> stored.draft().events().stream())
                .forEach(event -> {
                    if (event instanceof AccountEvent.Locked locked) {
                        locks.put(locked.lock(), locked);
                    } else if (event instanceof AccountEvent.Paid paid
                            && !paid.amount().isZero()) {
                        AccountEvent.Locked from = Objects.requireNonNull(locks.get(paid.lock()));
                        charges.add(new Charge(owner, from.holder(), from.purpose(), paid.amount()));
                    }
                });
        return charges;
    }

    /**
     * No state of the process was larger, and no entry had more events and messages together. Rules read only their state and input, so
     * these limits also bound the work of an entry.
     */
    void assertBounded(ProcessId process, int maxStateBytes, int maxEffects) {
        assertThat(Collections.max(stateBytes(process)))
                .as("bytes of the largest state of %s", process)
                .isLessThanOrEqualTo(maxStateBytes);
        assertThat(world.host(process).journal.stream()
                        .mapToInt(stored -> stored.draft().events().size()
                                + stored.draft().outbox().size())
                        .max()
                        .orElse(0))
                .as("events and messages of the largest entry of %s", process)
                .isLessThanOrEqualTo(maxEffects);
    }

    /** Under a steady load, the largest state in the second half of the log exceeds that of the first by at most this much. */
    void assertGrowsAtMost(ProcessId process, int bytes) {
        List<Integer> sizes = stateBytes(process);
        assertThat(Collections.max(sizes) - Collections.max(sizes.subList(0, (sizes.size() + 1) / 2)))
                .as("bytes that %s gained in the second half of its %s entries", process, sizes.size() - 1)
                .isLessThanOrEqualTo(bytes);
    }

    /** The encoded size of each state that the process has had. */
    private List<Integer> stateBytes(ProcessId process) {
        KindCodec<?, ?, ?> codec = KindCodec.of(process.kind());
        Host<?, ?, ?> host = world.host(process);
        List<Integer> sizes = new ArrayList<>();
        host.replay(
                (state, next) -> sizes.add(codec.stateToProto(state.domain()).getSerializedSize()));
        sizes.add(codec.stateToProto(host.domain()).getSerializedSize());
        return sizes;
    }

    private Stream<Held> locks() {
        return world.all().stream()
                .flatMap(host -> world.read(host.id, AccountState.class).stream()
                        .flatMap(account -> account.locks().entrySet().stream())
                        .map(lock -> new Held(host.id, lock.getKey(), lock.getValue())));
    }
}
