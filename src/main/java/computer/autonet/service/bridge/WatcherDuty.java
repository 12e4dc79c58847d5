package computer.autonet.service.bridge;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.LagRetries;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.engine.bridge.BridgeWatcher;
import computer.autonet.engine.bridge.ConfirmedEvents;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.RefereeVerdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Decides when a watcher or referee takes a turn (BRIDGE-21), and checks its endpoint afterwards (BRIDGE-18). */
public final class WatcherDuty {
    private static final int MAX_IDLE_TICKS = 10;

    /** Leaves 16 turns in the last eighth of a window, in which BRIDGE-13 may have to challenge. */
    private static final int MIN_TURNS_PER_WINDOW = 128;

    private final BridgeLog log;
    private final BridgeConnection link;
    private final AnchorClient contract;
    private final Optional<Duration> maxBlockAge;
    private final Supplier<List<BridgeWatcher.Assessment>> work;

    private long ticksToSkip;
    private OptionalLong seenHeight = OptionalLong.empty();
    private OptionalLong windowSeconds = OptionalLong.empty();
    private volatile boolean sound;

    /** @param work assesses the pending checkpoints of {@code contract}, and acts on them */
    public WatcherDuty(
            BridgeLog log,
            BridgeConnection link,
            AnchorClient contract,
            Optional<Duration> maxBlockAge,
            Supplier<List<BridgeWatcher.Assessment>> work) {
        this.log = log;
        this.link = link;
        this.contract = contract;
        this.maxBlockAge = maxBlockAge;
        this.work = work;
    }

    /** To be called after each {@link BridgeService#pause}. It skips turns only after one that found everything true. */
    public void tick() {
        OptionalLong height = contract.localHeight();
        if (ticksToSkip-- > 0 && height.equals(seenHeight)) {
            return;
        }
        seenHeight = height;
        ticksToSkip = 0;
        turn();
        if (sound) {
            windowSeconds = OptionalLong.of(windowSeconds.orElseGet(contract::challengeSeconds));
            long ticksPerWindow =
                    windowSeconds.getAsLong() / BridgeService.pause(log.last()).toSeconds();
            ticksToSkip = Math.min(MAX_IDLE_TICKS, ticksPerWindow / MIN_TURNS_PER_WINDOW) - 1;
        }
    }

    /** Whether the last complete turn found all pending checkpoints true. */
    public boolean isSound() {
        return sound;
    }

    private record Checked(List<BridgeWatcher.Assessment> results, List<ChainEvent> events) {}

    /** Takes a turn now, and repeats it while the endpoint catches up with the signers. Returns how many checkpoints it checked. */
    public int turn() {
        Checked checked = check();
        // Afterwards, so that neither a wrong clock nor signers that report false events can prevent a challenge.
        maxBlockAge.ifPresentOrElse(contract::requireRecentBlock, contract::requireRecentBlock);
        BridgeState state = log.read();
        var lag = new LagRetries(link);
        while (checked.events().size() < state.nextEvent() && lag.pause()) {
            checked = check();
        }
        ConfirmedEvents.requireIn(state, checked.events());
        sound = checked.results().stream().allMatch(result -> result.verdict() == RefereeVerdict.TRUE);
        return checked.results().size();
    }

    private Checked check() {
        link.finishPending();
        return contract.withOneRead(() -> new Checked(work.get(), contract.events()));
    }
}
