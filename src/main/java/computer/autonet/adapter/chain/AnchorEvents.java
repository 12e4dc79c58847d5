package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.AnchorArchive.SavedLog;
import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.SignerSet;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.web3j.abi.EventEncoder;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;

/** Reads the events of {@code AnchorBridge}: old finalized ones once, and newer ones at each read, because they can still change. */
final class AnchorEvents {
    /** Blocks per step, so that a failed request does not lose a long scan. */
    private static final long STEP = 100_000;

    /** Without new logs the archive is saved after this many blocks, far fewer than a pruned node keeps. */
    private static final long SAVE_EVERY_BLOCKS = 100;

    private final BridgeConnection link;
    private final ChainConnection chain;
    private final BridgeContracts contracts;
    private final int confirmations;
    private final OptionalInt depth;
    private final Optional<AnchorArchive> archive;
    private final Map<String, Function<Log, ChainEvent>> decoders = new HashMap<>();
    private final Map<Hash, Hash> parents = new HashMap<>();
    private final Map<Hash, AnchorRoots> roots = new HashMap<>();

    // Of the finalized blocks before nextBlock.
    private final List<SavedLog> logs = new ArrayList<>();
    private final List<ChainEvent> events = new ArrayList<>();
    private long nextBlock;

    /** Negative before the first read. */
    private long deployedSeconds = -1;

    private long savedBlock;
    private int savedLogs;

    /**
     * @param depth at which an event is returned although it is not finalized; empty for never
     * @param folder for the archive, which is kept only where blocks become final
     */
    AnchorEvents(BridgeConnection link, int confirmations, OptionalInt depth, Optional<Path> folder) {
        this.link = link;
        this.chain = link.chain;
        this.contracts = link.contracts;
        this.confirmations = confirmations;
        this.depth = depth;
        this.archive = folder.filter(any -> confirmations > 1 && !link.isLocal())
                .map(path -> AnchorArchive.in(path, link.contracts));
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
        long finalized = chain.finalizedHeight(confirmations);
        AnchorCounters counters = AnchorCounters.read(link);
        var lag = new LagRetries(link);
        // The counters are not read again, or the logs of a busy contract would never catch up with them.
        while (true) {
            Scanned history = scan(finalized, counters);
            Optional<String> missing = counters.missingFrom(history.all(), parents);
            if (missing.isEmpty()) {
                save();
                // The process does not follow the others, such as the finality of epoch 0.
                return history.all().stream()
                        .limit(history.visible())
                        .filter(ChainEvent::isWellFormed)
                        .toList();
            }
            if (history.isPruned() || !lag.pause()) {
                restore();
                throw incomplete(missing.get());
            }
        }
    }

    /** @param visible how many of the events are deep enough to be returned */
    private record Scanned(List<ChainEvent> all, int visible) {
        /** Whether it lacks the seating of the deployment, which no lag explains. */
        boolean isPruned() {
            return all.stream()
                    .noneMatch(event -> event instanceof ChainEvent.Seated seated
                            && seated.signers().number() == 0);
        }
    }

    private Scanned scan(long finalized, AnchorCounters counters) {
        ChainConnection.Head head = chain.head();
        // A recent block may predate the state: a restart of the local chain forgets the time that it has skipped.
        if (head.timestampSeconds() < counters.activeSeconds() && head.isOlderThan(AnchorClient.MAX_BLOCK_AGE)) {
            throw stale(head, "before the contract's last activity");
        }
        if (counters.deployedSeconds() != deployedSeconds) {
            deployedSeconds = counters.deployedSeconds();
            restore();
        }
        // BRIDGE-20: no counter would show a claim or challenge that a lagging node left out.
        scanTo(Math.min(finalized, head.number() - LogPager.MAX_LAG_BLOCKS));
        long visible = depth.isPresent() ? head.number() - depth.getAsInt() + 1 : finalized;
        List<ChainEvent> all = new ArrayList<>(events);
        int returned = all.size();
        for (Log log : chain.logsToHead(EvmWords.hex(contracts.anchor()), nextBlock, head.number())) {
            decode(log).ifPresent(all::add);
            if (log.getBlockNumber().longValueExact() <= visible) {
                returned = all.size();
            }
        }
        return new Scanned(all, returned);
    }

    /** BRIDGE-18. */
    static ChainException stale(ChainConnection.Head head, String when) {
        return new ChainException(
                ChainException.Reason.CHAIN_STALE,
                "the endpoint's newest block, " + head.number() + " of "
                        + Instant.ofEpochSecond(head.timestampSeconds()) + ", was made " + when,
                "wait until the chain node has synced, or use another RPC endpoint");
    }

    private void scanTo(long height) {
        // The local chain restarts from an older snapshot after a crash. Elsewhere a lower height is a node that lags.
        if (height + 1 < nextBlock && link.isLocal()) {
            restore();
        }
        while (nextBlock <= height) {
            long last = Math.min(height, nextBlock + STEP);
            append(chain.logs(EvmWords.hex(contracts.anchor()), nextBlock, last), last + 1);
        }
    }

    private void append(List<Log> added, long next) {
        events.addAll(added.stream().flatMap(log -> decode(log).stream()).toList());
        added.forEach(log -> logs.add(SavedLog.of(log)));
        nextBlock = next;
    }

    /** BRIDGE-17: some nodes answer for pruned blocks with an empty list instead of an error. */
    private ChainException incomplete(String missing) {
        return new ChainException(
                ChainException.Reason.HISTORY_INCOMPLETE,
                "the contract has " + missing + ", but the endpoint does not serve its event",
                "use a synced RPC endpoint that keeps all logs from block " + nextBlock
                        + archive.filter(any -> savedLogs > 0)
                                .map(kept -> ", and if that fails too, move " + kept.file() + " away")
                                .orElse(""));
    }

    /** Forgets all but the archive, which has only histories that were found complete. */
    private void restore() {
        AnchorArchive.Content saved = archive.flatMap(AnchorArchive::load)
                .filter(content -> content.deployedSeconds() == deployedSeconds)
                .orElseGet(() -> new AnchorArchive.Content(deployedSeconds, contracts.firstBlock(), List.of()));
        logs.clear();
        events.clear();
        append(saved.logs().stream().map(SavedLog::toLog).toList(), saved.nextBlock());
        savedBlock = nextBlock;
        savedLogs = logs.size();
    }

    private void save() {
        if (archive.isPresent() && (logs.size() > savedLogs || nextBlock - savedBlock >= SAVE_EVERY_BLOCKS)) {
            archive.get().save(new AnchorArchive.Content(deployedSeconds, nextBlock, logs));
            savedBlock = nextBlock;
            savedLogs = logs.size();
        }
    }

    Optional<AnchorRoots> roots(Hash checkpoint) {
        return Optional.ofNullable(roots.get(checkpoint));
    }

    /** Empty for a log that is no {@link ChainEvent}. */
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
        return Optional.ofNullable(decoders.get(signature)).map(decoder -> decoder.apply(log));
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
