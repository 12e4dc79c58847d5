package computer.autonet.protocol.draw;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * A way to pick participants by stake that anybody can repeat from the seed.
 *
 * <p>Where the seed comes from: {@link Seeds}.
 */
public interface Draw {
    /**
     * The members drawn, first drawn first. Each place goes to one of those whose owner has no place yet, with a probability
     * of its weight over the weight of all such. There are fewer than {@code count} places if there are fewer owners, so that
     * a large {@code count} gives a permutation where nobody has two members.
     *
     * @throws IllegalArgumentException if {@code count} is negative
     */
    default List<Identity> draw(Hash seed, Roster roster, int count) {
        return draw(seed, roster, anybody -> true, count);
    }

    /**
     * The same draw without those who cannot take a place: they are drawn and passed over, so that nobody changes the order of
     * the others by being able or not.
     */
    List<Identity> draw(Hash seed, Roster roster, Predicate<Identity> able, int count);

    /**
     * At most {@code bound} members, with weights that stand for the stake of the whole roster, however it is divided among
     * identities and owners. If the roster has no more members than that, these are all with their own weights. Otherwise
     * {@code bound} lots are drawn by weight, with replacement, and a member weighs one token for each of its lots.
     */
    SortedMap<Identity, Amount> poll(Hash seed, Roster roster, int bound);
}
