package computer.autonet.protocol.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;

/**
 * A weighted set of chain keys, of which two thirds are a quorum.
 *
 * @param number how many sets the contract had before this one
 * @param seats in ascending order of address
 */
public record SignerSet(long number, List<Signer> seats) {
    /** The contracts accept no more. */
    public static final int MAX_SEATS = 100;

    /** A chain address and the weight of its signature. */
    public record Signer(Bytes address, Amount weight) {}

    public SignerSet {
        seats = List.copyOf(seats);
    }

    /** A set with equal weights. */
    public static SignerSet of(long number, Collection<Bytes> addresses, Amount weight) {
        return new SignerSet(
                number,
                addresses.stream()
                        .sorted()
                        .map(address -> new Signer(address, weight))
                        .toList());
    }

    public List<Bytes> addresses() {
        return seats.stream().map(Signer::address).toList();
    }

    public boolean isQuorum(Collection<Bytes> signers) {
        BigInteger margin = BigInteger.ZERO;
        for (Signer seat : seats) {
            BigInteger weight = seat.weight().units();
            margin = signers.contains(seat.address()) ? margin.add(weight) : margin.subtract(weight.shiftLeft(1));
        }
        return !seats.isEmpty() && margin.signum() >= 0;
    }

    /** The hash under which the contracts store the seats. */
    public Hash hash() {
        Commitment fields = Commitment.tagged("autonet/committee/1").with(seats.size());
        seats.forEach(seat -> fields.with(seat.address()).with(seat.weight().units()));
        return fields.hash();
    }

    boolean isWellFormed() {
        return number >= 0
                && areAddresses(addresses())
                && seats.stream().map(Signer::weight).allMatch(SignerSet::isWeight);
    }

    static boolean isWeight(Amount weight) {
        return !weight.isZero() && weight.units().bitLength() <= 96;
    }

    static boolean areAddresses(List<Bytes> addresses) {
        return !addresses.isEmpty()
                && addresses.size() <= MAX_SEATS
                && addresses.stream().allMatch(EvmWords::isAddress)
                && addresses.equals(addresses.stream().distinct().sorted().toList());
    }
}
