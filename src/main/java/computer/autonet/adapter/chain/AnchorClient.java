package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.adapter.chain.contract.DisputeManager;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.BridgeChain;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.RefereeVerdict;
import computer.autonet.protocol.bridge.SignerSet;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Checkpoints, seats and disputes on an EVM chain. Closing it closes its connection. */
public final class AnchorClient implements BridgeChain {
    /** {@code Phase.Closed} of the contracts. */
    private static final int DISPUTE_CLOSED = 6;

    /** A watcher's depth. More would only shorten its time, since a challenge of a replaced checkpoint costs nothing but gas. */
    private static final int MAX_WATCH_DEPTH = 12;

    /** Fifty of Ethereum's slots. */
    static final Duration MAX_BLOCK_AGE = Duration.ofMinutes(10);

    private final BridgeConnection link;
    private final AnchorBridge anchor;
    private final AnchorEvents events;
    private @Nullable List<ChainEvent> snapshot;

    public AnchorClient(BridgeConnection link, int confirmations) {
        this(link, new AnchorEvents(link, confirmations, OptionalInt.empty(), Optional.empty()));
    }

    private AnchorClient(BridgeConnection link, AnchorEvents events) {
        this.link = link;
        this.anchor = link.anchor;
        this.events = events;
    }

    /** Sees finalized events, and saves them in the folder. */
    public static AnchorClient forSigner(BridgeConnection link, int confirmations, Path folder) {
        return new AnchorClient(link, new AnchorEvents(link, confirmations, OptionalInt.empty(), Optional.of(folder)));
    }

    /** BRIDGE-13: also sees events that are deep but not finalized, because a challenge window does not wait for finality. */
    public static AnchorClient forWatcher(BridgeConnection link, int confirmations, Path folder) {
        OptionalInt depth = OptionalInt.of(Math.min(confirmations, MAX_WATCH_DEPTH));
        return new AnchorClient(link, new AnchorEvents(link, confirmations, depth, Optional.of(folder)));
    }

    /** Allows the default age. The local chain is exempt: it may mine on demand, and has its own clock. */
    public void requireRecentBlock() {
        if (!link.isLocal()) {
            requireRecentBlock(MAX_BLOCK_AGE);
        }
    }

    /** BRIDGE-18: throws if the newest block is older than this by the machine's clock. */
    public void requireRecentBlock(Duration maxAge) {
        ChainConnection.Head head = link.chain.head();
        if (head.isOlderThan(maxAge)) {
            throw AnchorEvents.stale(head, "over " + maxAge.toSeconds() + " s ago by this machine's clock");
        }
    }

    @Override
    public List<ChainEvent> events() {
        return snapshot != null ? snapshot : events.read();
    }

    /** Reads the events once for all of {@code work}, which therefore cannot see a checkpoint and then miss an earlier deposit. */
    public <T> T withOneRead(Supplier<T> work) {
        snapshot = events.read();
        try {
            return work.get();
        } finally {
            snapshot = null;
        }
    }

    /** The newest block's number on the local chain, where one block can skip days; empty elsewhere, without a request. */
    public OptionalLong localHeight() {
        return link.isLocal() ? OptionalLong.of(link.chain.height()) : OptionalLong.empty();
    }

    @Override
    public Optional<AnchorRoots> roots(Hash checkpoint) {
        return events.roots(checkpoint);
    }

    @Override
    public long nowSeconds() {
        return link.chain.timestampSeconds();
    }

    @Override
    public long challengeSeconds() {
        return link.number(anchor.challengeSeconds());
    }

    @Override
    public long lastEpoch() {
        return link.number(anchor.lastEpoch());
    }

    @Override
    public long lastFinalEpoch() {
        return link.number(anchor.lastFinalEpoch());
    }

    @Override
    public Hash checkpointAt(long epoch) {
        return Hash.of(link.call(anchor.checkpointAt(BigInteger.valueOf(epoch))));
    }

    public Hash withdrawalRootAt(long epoch) {
        return Hash.of(link.call(anchor.recordOf(checkpointAt(epoch).toArray())).withdrawalRoot);
    }

    public long openChallenges() {
        return link.number(anchor.openChallenges());
    }

    @Override
    public Optional<AnchorStatus> status(Hash checkpoint) {
        return switch (link.call(anchor.statusOf(checkpoint.toArray())).intValue()) {
            case 1 -> Optional.of(AnchorStatus.PENDING);
            case 2 -> Optional.of(AnchorStatus.CHALLENGED);
            case 3 -> Optional.of(AnchorStatus.FINAL);
            case 4 -> Optional.of(AnchorStatus.REJECTED);
            default -> Optional.empty();
        };
    }

    @Override
    public long signerSetNumber() {
        return link.number(anchor.committeeNumber());
    }

    public SignerSet signers() {
        List<?> seats = link.call(anchor.committeeSeats());
        return new SignerSet(
                signerSetNumber(),
                seats.stream()
                        .map(AnchorBridge.Seat.class::cast)
                        .map(seat -> BridgeAbi.signer(seat.signer, seat.stakeWei))
                        .toList());
    }

    @Override
    public boolean isBonded(Bytes signer, Amount stake) {
        return link.call(anchor.isBonded(EvmWords.hex(signer), stake.units()));
    }

    /** Looked up each time, because the DAO can replace it. */
    private DisputeManager disputes() {
        return link.load(DisputeManager::load, link.call(anchor.disputes()));
    }

    @Override
    public boolean wasDisputed(Hash checkpoint) {
        return link.call(disputes().disputeAbout(anchor.getContractAddress(), checkpoint.toArray()))
                .component1();
    }

    @Override
    public OpenDispute dispute(Hash checkpoint) {
        DisputeManager disputes = disputes();
        BigInteger number = link.call(disputes.disputeAbout(anchor.getContractAddress(), checkpoint.toArray()))
                .component2();
        var dispute = link.call(disputes.disputeOf(number));
        return new OpenDispute(
                number.longValueExact(),
                dispute.openedAt.longValueExact() + dispute.terms.refereeSeconds.longValueExact() / 2);
    }

    @Override
    public SignerSet referees() {
        List<?> seats = link.call(disputes().refereeSeats());
        return new SignerSet(
                0,
                seats.stream()
                        .map(DisputeManager.Seat.class::cast)
                        .map(seat -> BridgeAbi.signer(seat.signer, seat.stakeWei))
                        .toList());
    }

    /** The contract's verdicts are about the challenge: undecided, upheld, dismissed. */
    private static BigInteger code(RefereeVerdict verdict) {
        return switch (verdict) {
            case UNAVAILABLE -> BigInteger.ZERO;
            case FALSE -> BigInteger.ONE;
            case TRUE -> BigInteger.TWO;
        };
    }

    @Override
    public Hash rulingDigest(long dispute, RefereeVerdict verdict) {
        return Hash.of(link.call(disputes().rulingDigest(BigInteger.valueOf(dispute), code(verdict))));
    }

    @Override
    public void submit(AnchorRoots roots, SignerSet signers, Map<Bytes, Bytes> signatures) {
        link.call(anchor.submit(
                new AnchorBridge.Checkpoint(
                        BigInteger.valueOf(roots.epoch()),
                        roots.parent().toArray(),
                        roots.logRoot().toArray(),
                        roots.stateRoot().toArray(),
                        roots.withdrawalRoot().toArray(),
                        roots.batchHash().toArray()),
                BridgeAbi.committee(signers).anchorCertificate(BridgeAbi.raw(signatures))));
    }

    @Override
    public void finalizeEpoch(long epoch) {
        link.call(anchor.finalize(BigInteger.valueOf(epoch)));
    }

    /** Finalizes every checkpoint whose window is over, so that users need no relayer. */
    public void finalizeDue() {
        for (long epoch = lastFinalEpoch() + 1; epoch <= lastEpoch() && !link.call(anchor.closed()); epoch++) {
            var record = link.call(anchor.recordOf(checkpointAt(epoch).toArray()));
            if (record.openChallenges.signum() > 0
                    || nowSeconds() <= record.acceptedAt.longValueExact() + challengeSeconds()) {
                return;
            }
            try {
                finalizeEpoch(epoch);
            } catch (ChainException e) {
                // A relayer may have been faster.
                if (lastFinalEpoch() < epoch) {
                    throw e;
                }
            }
        }
    }

    @Override
    public void rotate(SignerSet next, SignerSet signers, Map<Bytes, Bytes> signatures) {
        link.call(anchor.rotate(
                BridgeAbi.committee(next).anchorSeats(),
                BridgeAbi.committee(signers).anchorCertificate(BridgeAbi.raw(signatures))));
    }

    public Amount challengeBond() {
        return new Amount(link.call(disputes().termsOf(anchor.getContractAddress())).bondWei);
    }

    @Override
    public void challenge(Hash checkpoint) {
        DisputeManager disputes = disputes();
        link.approve(disputes.getContractAddress(), challengeBond().units());
        link.call(disputes.challenge(anchor.getContractAddress(), checkpoint.toArray()));
    }

    @Override
    public void rule(long dispute, RefereeVerdict verdict, Map<Bytes, Bytes> signatures) {
        link.call(disputes()
                .rule(
                        BigInteger.valueOf(dispute),
                        code(verdict),
                        BridgeAbi.committee(referees()).ruling(BridgeAbi.raw(signatures))));
    }

    @Override
    public Amount collectBonds() {
        DisputeManager disputes = disputes();
        if (openChallenges() > 0) {
            rejectedCheckpoints().forEach(id -> settleMoot(disputes, id));
        }
        var owed = new Amount(link.call(disputes.owed(EvmWords.hex(link.address()))));
        if (!owed.isZero()) {
            link.call(disputes.claim());
        }
        return owed;
    }

    private List<Hash> rejectedCheckpoints() {
        Map<Long, Hash> ids = new HashMap<>();
        List<Hash> rejected = new ArrayList<>();
        for (ChainEvent event : events()) {
            if (event instanceof ChainEvent.Anchored anchored) {
                ids.put(anchored.epoch(), anchored.id());
            } else if (event instanceof ChainEvent.StatusChanged changed && changed.status() == AnchorStatus.REJECTED) {
                Optional.ofNullable(ids.get(changed.epoch())).ifPresent(rejected::add);
            }
        }
        return rejected;
    }

    /** Until then the challenger's bond is held and the signers' bonds are frozen. */
    private void settleMoot(DisputeManager disputes, Hash rejected) {
        var about = link.call(disputes.disputeAbout(anchor.getContractAddress(), rejected.toArray()));
        if (about.component1()) {
            var dispute = link.call(disputes.disputeOf(about.component2()));
            if (dispute.phase.intValue() != DISPUTE_CLOSED && nowSeconds() > dispute.deadline.longValueExact()) {
                link.call(disputes.settleMoot(about.component2()));
            }
        }
    }

    @Override
    public void close() {
        link.close();
    }
}
