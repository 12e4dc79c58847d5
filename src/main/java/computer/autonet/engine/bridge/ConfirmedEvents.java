package computer.autonet.engine.bridge;

import computer.autonet.port.BridgeChain;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.ChainEvent;
import java.util.List;

/** BRIDGE-18: compares an endpoint with the signers' reports, which shows that it is behind without any clock. */
public final class ConfirmedEvents {
    private ConfirmedEvents() {}

    /** Returns the chain's events, which must be at least as many as the process has applied. */
    public static List<ChainEvent> require(BridgeState state, BridgeChain chain) {
        List<ChainEvent> events = chain.events();
        requireIn(state, events);
        return events;
    }

    /** The same check for events that were read already. */
    public static void requireIn(BridgeState state, List<ChainEvent> events) {
        if (events.size() < state.nextEvent()) {
            throw new ChainException(
                    ChainException.Reason.CHAIN_STALE,
                    "the signers have confirmed " + state.nextEvent() + " events, but the endpoint has "
                            + events.size(),
                    "compare with another RPC endpoint: this one is behind, or the signers reported a false event;"
                            + " if it has all logs, move events-*.json out of the bridge folder and restart");
        }
    }
}
