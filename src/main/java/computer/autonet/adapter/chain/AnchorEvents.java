package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.SignerSet;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/** Reads the finalized events of {@code AnchorBridge} incrementally, and keeps them in memory. */
final class AnchorEvents {
    /** Blocks per step, so that a failed request does not lose a long scan. */
    private static final long STEP = 100_000;

    private final ChainConnection chain;
    private final BridgeContracts contracts;
    private final int confirmations;
    private final Map<String, Function<Log, ChainEvent>> decoders = new HashMap<>();
    private final Map<Hash, Hash> parents = new HashMap<>();
    private final Map<Hash, AnchorRoots> roots = new HashMap<>();
    private List<ChainEvent> events = List.of();
    private long nextBlock;

    AnchorEvents(ChainConnection chain, BridgeContracts contracts, int confirmations) {
        this.chain = chain;
        this.contracts = contracts;
        this.confirmations = confirmations;
        this.nextBlock = contracts.firstBlock();
        on(AnchorBridge.DEPOSITED_EVENT, this::deposited);
        on(AnchorBridge.COMMITTEESEATED_EVENT, AnchorEvents::seated);
        on(AnchorBridge.CHECKPOINTACCEPTED_EVENT, this::accepted);
        on(AnchorBridge.WITHDRAWN_EVENT, log -> new ChainEvent.Claimed(topic(log, 1)));
        on(AnchorBridge.CLOSED_EVENT, log -> new ChainEvent.Closed());
        Map.of(
                        AnchorBridge.CHECKPOINTCHALLENGED_EVENT,
                        AnchorStatus.CHALLENGED,
                        AnchorBridge.CHALLENGEDISMISSED_EVENT,
                        AnchorStatus.PENDING,
                        AnchorBridge.CHECKPOINTFINALIZED_EVENT,
                        AnchorStatus.FINAL,
                        AnchorBridge.CHECKPOINTREJECTED_EVENT,
                        AnchorStatus.REJECTED)
                .forEach((event, status) -> on(event, log -> new ChainEvent.StatusChanged(topic(log, 2), status)));
    }

    private void on(Event event, Function<Log, ChainEvent> decoder) {
        decoders.put(EventEncoder.encode(event), decoder);
    }

    List<ChainEvent> read() {
        long height = chain.finalizedHeight(confirmations);
        // The local chain restarts from an older snapshot after a crash. Elsewhere a lower height is a node that lags.
        if (height + 1 < nextBlock && contracts.chainId() == AnvilSettings.LOCAL_CHAIN) {
            events = List.of();
            nextBlock = contracts.firstBlock();
        }
        while (nextBlock <= height) {
            long last = Math.min(height, nextBlock + STEP);
            List<ChainEvent> added = chain.logs(EvmWords.hex(contracts.anchor()), nextBlock, last).stream()
                    .flatMap(log -> decode(log).stream())
                    .toList();
            if (!added.isEmpty()) {
                events = Stream.concat(events.stream(), added.stream()).toList();
            }
            nextBlock = last + 1;
        }
        return events;
    }

    Optional<AnchorRoots> roots(Hash checkpoint) {
        return Optional.ofNullable(roots.get(checkpoint));
    }

    /** Empty for events that the process does not follow, such as the finality of epoch 0. */
    private Optional<ChainEvent> decode(Log log) {
        String signature = log.getTopics().get(0);
        if (signature.equals(EventEncoder.encode(AnchorBridge.CHECKPOINTROOTS_EVENT))) {
            var event = AnchorBridge.getCheckpointRootsEventFromLog(log);
            Hash id = Hash.of(event.id);
            roots.put(
                    id,
                    new AnchorRoots(
                            event.epoch.longValueExact(),
                            Tables.at(parents, id),
                            Hash.of(event.logRoot),
                            Hash.of(event.stateRoot),
                            Hash.of(event.withdrawalRoot),
                            Hash.of(event.batchHash)));
        }
        return Optional.ofNullable(decoders.get(signature))
                .map(decoder -> decoder.apply(log))
                .filter(ChainEvent::isWellFormed);
    }

    /** A deposit of another token uses up its number, and credits nothing. */
    private ChainEvent deposited(Log log) {
        var event = AnchorBridge.getDepositedEventFromLog(log);
        boolean atn = BridgeAbi.address(event.asset).equals(contracts.token());
        return new ChainEvent.Deposited(
                event.number.longValueExact(), Hash.of(event.identity), atn ? new Amount(event.amount) : Amount.ZERO);
    }

    private static ChainEvent seated(Log log) {
        var event = AnchorBridge.getCommitteeSeatedEventFromLog(log);
        return new ChainEvent.Seated(new SignerSet(
                event.number.longValueExact(),
                event.seats.stream()
                        .map(seat -> BridgeAbi.signer(seat.signer, seat.stakeWei))
                        .toList()));
    }

    private ChainEvent accepted(Log log) {
        var event = AnchorBridge.getCheckpointAcceptedEventFromLog(log);
        parents.put(Hash.of(event.id), Hash.of(event.parent));
        return new ChainEvent.Anchored(
                event.epoch.longValueExact(), Hash.of(event.id), event.challengeableUntil.longValueExact());
    }

    private static long topic(Log log, int index) {
        return new BigInteger(log.getTopics().get(index).substring(2), 16).longValue();
    }
}
