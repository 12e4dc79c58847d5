package computer.autonet.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.charter.Count;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Votes that are counted again: the weight of equal rankings, and for whom each member votes besides itself (VOTE-05, VOTE-06). */
final class Ballots {
    private final TreeMap<String, Amount> piles = new TreeMap<>();
    private final Map<Identity, Ballot> cast = new HashMap<>();
    private final Map<Identity, Given> given = new HashMap<>();
    private Amount own = Amount.ZERO;

    /** @param carried what others have given */
    private record Ballot(String ranking, Amount own, Amount carried) {
        Amount whole() {
            return own.plus(carried);
        }

        Ballot carrying(Amount changed) {
            return new Ballot(ranking, own, changed);
        }
    }

    private record Given(Identity to, Amount weight) {}

    boolean has(Identity member) {
        return cast.containsKey(member);
    }

    /** Of those who have voted themselves. */
    Amount own() {
        return own;
    }

    Count count(int alternatives) {
        return Count.of(piles, alternatives);
    }

    private void put(Identity member, Ballot next) {
        Ballot before = cast.put(member, next);
        if (before != null) {
            piles.merge(before.ranking(), before.whole(), Amount::minus);
        }
        piles.merge(next.ranking(), next.whole(), Amount::plus);
    }

    private void takeBack(Identity member) {
        Given before = given.remove(member);
        if (before != null) {
            Ballot by = ballot(before.to());
            put(before.to(), by.carrying(by.carried().minus(before.weight())));
        }
    }

    private Ballot ballot(Identity member) {
        Ballot ballot = cast.get(member);
        if (ballot == null) {
            throw new IllegalStateException(member + " has not voted");
        }
        return ballot;
    }

    void vote(Identity member, Amount weight, String ranking) {
        takeBack(member);
        Ballot before = cast.getOrDefault(member, new Ballot(ranking, Amount.ZERO, Amount.ZERO));
        own = own.minus(before.own()).plus(weight);
        put(member, new Ballot(ranking, weight, before.carried()));
    }

    /** VOTE-16: removes a key's ballot, its delegated weight, and the weight delegated to it. */
    void exclude(Identity member) {
        takeBack(member);
        Ballot before = cast.remove(member);
        if (before != null) {
            piles.merge(before.ranking(), before.whole(), Amount::minus);
            own = own.minus(before.own());
            given.values().removeIf(weight -> weight.to().equals(member));
        }
    }

    /** One who has not voted is represented by one who has. */
    void give(Identity member, Amount weight, Identity to) {
        takeBack(member);
        Ballot by = ballot(to);
        given.put(member, new Given(to, weight));
        put(to, by.carrying(by.carried().plus(weight)));
    }
}
