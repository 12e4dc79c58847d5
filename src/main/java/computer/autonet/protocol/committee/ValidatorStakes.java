package computer.autonet.protocol.committee;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.committee.CommitteeState.Member;
import computer.autonet.protocol.crypto.Secp256k1Key;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;

/**
 * The stakes of validators, under the addresses of chain keys.
 *
 * @param counting of those who count
 * @param coming of these, and of those who will count in a later epoch
 */
public record ValidatorStakes(Map<Bytes, BigInteger> counting, Map<Bytes, BigInteger> coming) {
    public static ValidatorStakes of(SortedMap<Identity, Member> members, long epoch) {
        return new ValidatorStakes(
                of(members, member -> member.countsIn(epoch)),
                of(members, member -> member.countsIn(epoch) || member.present()));
    }

    private static Map<Bytes, BigInteger> of(SortedMap<Identity, Member> members, Predicate<Member> which) {
        Map<Bytes, BigInteger> stakes = new HashMap<>();
        members.values().stream()
                .filter(which)
                .forEach(member -> stakes.merge(member.chain(), member.stake().units(), BigInteger::add));
        return Map.copyOf(stakes);
    }

    /** CERT-15: whether more than a third of either stake has signed it. */
    public boolean vouchFor(SignedCertificate made) {
        Hash id = made.certificate().id();
        Set<Bytes> signers = new HashSet<>();
        for (Bytes signature : made.signatures().values()) {
            Secp256k1Key.signer(id, signature).ifPresent(signers::add);
            if (exceedThird(signers, counting) || exceedThird(signers, coming)) {
                return true;
            }
        }
        return false;
    }

    private static boolean exceedThird(Set<Bytes> signers, Map<Bytes, BigInteger> stakes) {
        BigInteger all = stakes.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        BigInteger signed = signers.stream()
                .map(signer -> stakes.getOrDefault(signer, BigInteger.ZERO))
                .reduce(BigInteger.ZERO, BigInteger::add);
        return signed.multiply(BigInteger.valueOf(3)).compareTo(all) > 0;
    }
}
