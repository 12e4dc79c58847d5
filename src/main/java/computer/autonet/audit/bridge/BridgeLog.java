package computer.autonet.audit.bridge;

import computer.autonet.audit.LogCursor;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.protocol.bridge.BridgeEvent;
import computer.autonet.protocol.bridge.BridgeRules;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.RefereeVerdict;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.ProcessState;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The complete state of one bridge, read from its log on a node or in an export. For one thread. */
public final class BridgeLog {
    private final LogSource source;
    private final Genesis genesis;
    private final LogCursor cursor;
    private BridgeState complete = BridgeState.NONE;

    /** A second reader, which stays at the last certified state. */
    private @Nullable BridgeLog behind;

    public BridgeLog(LogSource source, ProcessId id) {
        this.source = source;
        this.genesis = GenesisCodec.fromJson(source.genesisJson());
        this.cursor = new LogCursor(source, genesis, id);
    }

    private static List<BridgeLog> startingWith(LogSource source, String digits) {
        return source.processes(BridgeRules.KIND, digits).stream()
                .map(id -> new BridgeLog(source, id))
                .filter(log -> log.read().terms().isPresent())
                .toList();
    }

    /**
     * The bridges that a user may mean. Anybody can create a bridge to a worthless token, so only a guardian's is taken by default.
     *
     * @param id an id or its first eight or more digits; empty for the default
     */
    public static List<BridgeLog> matching(LogSource source, String id) {
        String digits = id.toLowerCase(Locale.ROOT).replaceFirst("^bridge:", "");
        return startingWith(source, digits).stream()
                .filter(log -> id.isEmpty()
                        ? log.genesis.guardians().contains(log.last().owner().orElseThrow())
                        : digits.length() >= 8)
                .toList();
    }

    public ProcessId id() {
        return cursor.state().id();
    }

    public LogSource source() {
        return source;
    }

    public Genesis genesis() {
        return genesis;
    }

    /** Reads new entries and returns the state after them. */
    public BridgeState read() {
        return readUpTo(Long.MAX_VALUE);
    }

    /** BRIDGE-19: proofs and audits need the rows that the process has removed. */
    private BridgeState readUpTo(long entries) {
        var rules = new BridgeRules();
        cursor.advance(
                entries,
                (before, entry) -> entry.events().stream()
                        .filter(event -> !(event instanceof BridgeEvent.Pruned))
                        .forEach(event -> complete = rules.evolve(complete, (BridgeEvent) event)));
        return complete;
    }

    /**
     * A certified state of this bridge with all its rows.
     *
     * @throws UnverifiedException if the log does not lead to that state
     */
    BridgeState completed(ProcessState<?> certified) {
        var state = (BridgeState) certified.domain();
        if (state.pruned().isEmpty()) {
            return state;
        }
        if (behind == null || behind.cursor.state().nextSlot() > certified.nextSlot()) {
            behind = new BridgeLog(source, id());
        }
        BridgeState read = behind.readUpTo(certified.nextSlot());
        if (!behind.cursor.state().head().equals(certified.head())) {
            behind = null;
            throw new UnverifiedException(
                    RefereeVerdict.UNAVAILABLE, "the bridge's log does not lead to its certified state");
        }
        return read;
    }

    /** The state at the last {@link #read}. */
    public BridgeState last() {
        return complete;
    }

    /** The withdrawal tree at the size at which it had this root, if it ever had. */
    public Optional<MerkleTree> treeWithRoot(Hash root) {
        return MerkleTree.of(read().leaves()).prefixWithRoot(root);
    }
}
