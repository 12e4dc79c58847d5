package computer.autonet.app.demo;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.terminal.CliException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** The attempts at rounds, in order, as read from a project's log. */
final class Attempts {
    /**
     * An attempt that has ended.
     *
     * @param earnings who was paid for it
     * @param charges who was charged since the one before
     * @param roundOpenedMillis when the first attempt at its round was opened, by the log's time
     */
    record Attempt(
            RoundSummary summary,
            List<Earning> earnings,
            SortedMap<MemberKey, Amount> charges,
            List<ProjectEvent.StampSlashed> stamps,
            long roundOpenedMillis,
            long endedMillis) {}

    /** What a member has earned after the network fee, and was charged in all. The project's state forgets that when the member leaves. */
    record Balance(Amount earned, Amount charged) {
        static final Balance NONE = new Balance(Amount.ZERO, Amount.ZERO);

        Balance plus(Balance more) {
            return new Balance(earned.plus(more.earned), charged.plus(more.charged));
        }
    }

    private sealed interface Item {}

    private record Ended(Attempt attempt) implements Item {}

    private record Over(String why) implements Item {}

    private final LinkedBlockingQueue<Item> items = new LinkedBlockingQueue<>();
    private final SortedMap<MemberKey, Amount> charges = new TreeMap<>();
    private final Map<MemberKey, Balance> balances = new ConcurrentHashMap<>();
    private final List<ProjectEvent.StampSlashed> stamps = new ArrayList<>();
    private final Set<Identity> stampers = ConcurrentHashMap.newKeySet();
    private NetworkFee fee = NetworkFee.NONE;
    private int round;
    private long roundOpenedMillis;

    /** Called for one entry at a time, in order. */
    void follow(SealedEntry entry) {
        for (Event event : entry.draft().events()) {
            if (event instanceof ProjectEvent.Founded founded) {
                fee = new NetworkFee(founded.networkFee());
            } else if (event instanceof ProjectEvent.RoundOpened opened) {
                if (opened.round() != round) {
                    round = opened.round();
                    roundOpenedMillis = entry.draft().timestampMillis();
                }
            } else if (event instanceof ProjectEvent.Charged charged) {
                charges.merge(charged.member(), charged.amount(), Amount::plus);
                balances.merge(charged.member(), new Balance(Amount.ZERO, charged.amount()), Balance::plus);
            } else if (event instanceof ProjectEvent.AttemptEnded ended) {
                for (Earning earning : ended.earnings()) {
                    balances.merge(
                            earning.member(), new Balance(fee.net(earning.amount()), Amount.ZERO), Balance::plus);
                }
                items.add(new Ended(new Attempt(
                        ended.summary(),
                        ended.earnings(),
                        new TreeMap<>(charges),
                        List.copyOf(stamps),
                        roundOpenedMillis,
                        entry.draft().timestampMillis())));
                charges.clear();
                stamps.clear();
            } else if (event instanceof ProjectEvent.StampSlashed stamp) {
                stamps.add(stamp);
                stampers.add(stamp.seat());
            } else if (event instanceof ProjectEvent.Completed) {
                items.add(new Over(""));
            } else if (event instanceof ProjectEvent.Paused paused) {
                items.add(new Over(paused.reason()));
            }
        }
    }

    boolean missedAForcedError(Identity seat) {
        return stampers.contains(seat);
    }

    /** It has all attempts that {@link #next} has given. */
    Balance balance(MemberKey member) {
        return balances.getOrDefault(member, Balance.NONE);
    }

    /**
     * Waits for the next attempt to end; nothing when the project is complete.
     *
     * @throws CliException PROJECT_PAUSED if the project has paused, with its reason
     */
    Optional<Attempt> next() throws InterruptedException {
        Item item = items.take();
        if (item instanceof Ended ended) {
            return Optional.of(ended.attempt());
        }
        String why = ((Over) item).why();
        if (!why.isEmpty()) {
            throw CliException.ours(
                    "PROJECT_PAUSED",
                    "the demo's project has paused: " + RefusalWording.plain(why),
                    "start a demo in another folder, with fewer adversaries or another --seed");
        }
        return Optional.empty();
    }
}
