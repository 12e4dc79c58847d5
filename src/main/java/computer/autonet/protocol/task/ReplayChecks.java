package computer.autonet.protocol.task;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.crypto.Salt;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A solver's check value for each seat: the seat's witness or, by a secret coin, a hash of it (FORCE-01). That hash is the forced
 * error. Its preimage proves it false, and a true witness has no such preimage unless SHA-256 collides.
 *
 * @param nonce fresh for each committee, because a second committee has seen the first one's witnesses
 */
public record ReplayChecks(Hash nonce, SortedMap<Identity, Hash> bySeat) {
    public ReplayChecks {
        bySeat = Tables.copyOf(bySeat);
    }

    /**
     * Makes a solver's checks.
     *
     * @param secret known only to the solver; gives the nonce and the coins
     * @param losses digest of the losses of the steps that the committee replays
     */
    public static ReplayChecks of(Salt secret, Hash losses, List<Identity> seats) {
        Hash nonce = secret.hash();
        var checks = new TreeMap<Identity, Hash>();
        for (Identity seat : seats) {
            Hash witness = witness(nonce, losses, seat);
            checks.put(seat, secret.bound(seat.address()).toArray()[0] < 0 ? forcedError(witness) : witness);
        }
        return new ReplayChecks(nonce, checks);
    }

    public Hash witness(Hash losses, Identity seat) {
        return witness(nonce, losses, seat);
    }

    private static Hash witness(Hash nonce, Hash losses, Identity seat) {
        return Commitment.tagged("autonet/witness/1")
                .with(nonce)
                .with(seat.address())
                .with(losses)
                .hash();
    }

    /** The witnesses of all seats, in the order of their addresses. */
    public List<Hash> witnesses(Hash losses) {
        return bySeat.keySet().stream().map(seat -> witness(losses, seat)).toList();
    }

    /** Whether there is one witness for each seat, and each fits its check. */
    public boolean areOpenedBy(List<Hash> witnesses) {
        List<Identity> seats = List.copyOf(bySeat.keySet());
        return witnesses.size() == seats.size()
                && IntStream.range(0, seats.size()).allMatch(i -> fits(seats.get(i), witnesses.get(i)));
    }

    boolean fits(Identity seat, Hash witness) {
        Hash check = Tables.at(bySeat, seat);
        return witness.equals(check) || forcedError(witness).equals(check);
    }

    static Hash forcedError(Hash witness) {
        return Commitment.tagged("autonet/forced-error/1").with(witness).hash();
    }
}
