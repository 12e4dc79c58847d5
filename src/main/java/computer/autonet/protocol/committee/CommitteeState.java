package computer.autonet.protocol.committee;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.RulesFeature;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * Who makes the network's beacons, and who waits for one.
 *
 * @param beacon the last one
 * @param waiting one request of each process
 * @param collection while outputs for the next beacon come in
 * @param certification of all logs
 * @param pay present from the first fee or checkpoint under rules that pay validators
 */
public record CommitteeState(
        SortedMap<Identity, Member> members,
        Beacon beacon,
        SortedMap<ProcessId, Waiting> waiting,
        Optional<Collection> collection,
        Certification certification,
        Optional<PayPeriod> pay) {
    /** COMM-15: an idle network's last checkpoint can be one heartbeat old already, and clients accept one of three (PROOF-04). */
    private static final int RESTART_HEARTBEATS = 2;

    public CommitteeState {
        members = Tables.copyOf(members);
        waiting = Tables.copyOf(waiting);
    }

    /**
     * A member and its stake.
     *
     * @param owner to whom the seat belongs: the address of the registered root identity, or the member's own
     * @param key of its verifiable random function, as it was registered at the enrolment
     * @param chain address of the key that signs certificates, as it was registered then
     * @param lock number of the stake in its account
     * @param stake what is left of it
     * @param freeMillis before this the stake does not return, even if the member has left
     * @param untilMillis from then on the stake may be gone: its owner can have it back
     * @param fromEpoch the first epoch in which it counts
     * @param toEpoch the first in which it counts no more
     * @param leaving as soon as this epoch is over
     */
    public record Member(
            Hash owner,
            Bytes key,
            Bytes chain,
            long lock,
            Amount stake,
            long freeMillis,
            long untilMillis,
            long fromEpoch,
            long toEpoch,
            boolean leaving) {
        /** The end of who stays. */
        static final long NEVER = Long.MAX_VALUE;

        /** Whether it is asked for its output in this epoch. */
        public boolean countsIn(long epoch) {
            return fromEpoch <= epoch && epoch < toEpoch;
        }

        /** Whether it takes part from some epoch on. */
        public boolean present() {
            return toEpoch == NEVER;
        }

        Member counting(long from, long to, boolean leaves) {
            return new Member(owner, key, chain, lock, stake, freeMillis, untilMillis, from, to, leaves);
        }

        Member charge(Amount amount) {
            return new Member(
                    owner, key, chain, lock, stake.minus(amount), freeMillis, untilMillis, fromEpoch, toEpoch, leaving);
        }
    }

    /**
     * What a process waits for.
     *
     * @param epoch whose beacon it gets
     * @param answer a {@link Seeded} command for it; of an account what it sent ({@link CommitteeCommand.Settle})
     */
    public record Waiting(long epoch, Command answer) {}

    /**
     * An epoch's outputs so far.
     *
     * @param outputs the hash of each member's output
     * @param late a deadline has passed, and who was silent then was charged
     */
    public record Collection(long openedMillis, long deadlineMillis, SortedMap<Identity, Hash> outputs, boolean late) {
        public Collection {
            outputs = Tables.copyOf(outputs);
        }

        Collection until(long deadline, boolean isLate) {
            return new Collection(openedMillis, deadline, outputs, isLate);
        }
    }

    /** The epoch of the next beacon. */
    public long epoch() {
        return beacon.epoch() + 1;
    }

    /** Those who count in the present epoch, by ascending address. */
    public List<Identity> electorate() {
        return members.entrySet().stream()
                .filter(member -> member.getValue().countsIn(epoch()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** CERT-11: who judges a process's log before it is certified; another beacon draws others. */
    public List<Identity> judges(ProcessId process, int count) {
        var places = new TreeMap<Hash, Identity>();
        for (Identity who : electorate()) {
            places.put(
                    Commitment.tagged("autonet/judge/1")
                            .with(beacon.value())
                            .with(process.hash())
                            .with(who.address())
                            .hash(),
                    who);
        }
        return places.values().stream().limit(count).toList();
    }

    /** CERT-06: whether these hold two thirds of the stake of those who count: the quorum of the contracts. */
    public boolean isQuorum(Iterable<Identity> some) {
        return stake(some)
                        .multiply(BigInteger.valueOf(3))
                        .compareTo(stake(electorate()).multiply(BigInteger.TWO))
                >= 0;
    }

    /** COMM-14: the first epoch that a validator can enter without having seen any of its outputs. */
    long nextUnseenEpoch() {
        return epoch() + (collection.isPresent() ? 1 : 0);
    }

    /** COMM-14: whether this validator signed the last checkpoint, and is inactive only because it announced an absence. */
    boolean isRestarting(Identity validator, Law law) {
        Member member = members.get(validator);
        return RulesFeature.VALIDATOR_RESTARTS.isEnacted(law)
                && member != null
                && !member.leaving()
                && !member.countsIn(epoch())
                && member.fromEpoch() <= nextUnseenEpoch()
                && certification
                        .last()
                        .filter(last -> last.signatures().containsKey(validator))
                        .isPresent();
    }

    /** COMM-15: whether a checkpoint by only these validators has to wait, because clients of the last one would refuse it. */
    public boolean awaitsRestart(Iterable<Identity> signers, long nowMillis, Law law) {
        BigInteger restarting = members.entrySet().stream()
                .filter(row -> isRestarting(row.getKey(), law))
                .map(row -> row.getValue().stake().units())
                .reduce(BigInteger.ZERO, BigInteger::add);
        return restarting.signum() > 0
                && nowMillis
                        < certification.last().orElseThrow().atMillis()
                                + RESTART_HEARTBEATS * law.get(Parameter.HEARTBEAT)
                && stake(signers)
                                .multiply(BigInteger.valueOf(3))
                                .compareTo(stake(electorate()).add(restarting))
                        <= 0;
    }

    /** CERT-06: whether the chain keys of two thirds of the stake have signed it. */
    public boolean isSigned(SignedCertificate made) {
        Hash id = made.certificate().id();
        return isQuorum(made.signatures().entrySet().stream()
                .filter(signature -> members.containsKey(signature.getKey())
                        && Secp256k1Key.signer(id, signature.getValue())
                                .equals(Optional.of(
                                        Tables.at(members, signature.getKey()).chain())))
                .map(Map.Entry::getKey)
                .toList());
    }

    private BigInteger stake(Iterable<Identity> some) {
        BigInteger sum = BigInteger.ZERO;
        for (Identity who : some) {
            Member member = members.get(who);
            if (member != null && member.countsIn(epoch())) {
                sum = sum.add(member.stake().units());
            }
        }
        return sum;
    }

    /** Those whose output is still missing in the present epoch; none while nothing is collected. */
    public List<Identity> awaited() {
        return collection
                .map(open -> electorate().stream()
                        .filter(member -> !open.outputs().containsKey(member))
                        .toList())
                .orElse(List.of());
    }

    CommitteeState with(Identity identity, Member member) {
        return new CommitteeState(
                Tables.with(members, identity, member), beacon, waiting, collection, certification, pay);
    }

    CommitteeState without(Identity member) {
        return new CommitteeState(Tables.without(members, member), beacon, waiting, collection, certification, pay);
    }

    CommitteeState with(ProcessId process, Waiting request) {
        return new CommitteeState(
                members, beacon, Tables.with(waiting, process, request), collection, certification, pay);
    }

    CommitteeState with(Collection open) {
        return new CommitteeState(members, beacon, waiting, Optional.of(open), certification, pay);
    }

    CommitteeState with(Certification certificates) {
        return new CommitteeState(members, beacon, waiting, collection, certificates, pay);
    }

    CommitteeState withPay(UnaryOperator<PayPeriod> change) {
        return new CommitteeState(
                members, beacon, waiting, collection, certification, Optional.of(change.apply(payPeriod())));
    }

    PayPeriod payPeriod() {
        return pay.orElse(PayPeriod.FIRST);
    }

    /** Whether a validator has joined or returned, and is not active yet. */
    boolean hasNewcomers() {
        return members.values().stream().anyMatch(member -> member.present() && member.fromEpoch() > epoch());
    }

    /** COMM-12: an active validator's part of what one checkpoint earned at the last payout. */
    Amount checkpointPay(Identity validator) {
        return payPeriod()
                .checkpointPay()
                .share(stake(List.of(validator)), stake(electorate()).max(BigInteger.ONE));
    }

    /** The stakes of the active validators that approve the open proposal. */
    SortedMap<Identity, Amount> approvingStakes() {
        var stakes = new TreeMap<Identity, Amount>();
        certification.open().orElseThrow().opinions().forEach((who, opinion) -> {
            Member member = members.get(who);
            if (opinion.broken().isEmpty() && member != null && member.countsIn(epoch())) {
                stakes.put(who, member.stake());
            }
        });
        return stakes;
    }
}
