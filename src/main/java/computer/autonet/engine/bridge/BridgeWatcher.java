package computer.autonet.engine.bridge;

import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.audit.bridge.UnverifiedException;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.port.BridgeChain;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.RefereeVerdict;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** BRIDGE-13: checks each pending checkpoint against the logs, and challenges the first that does not follow from them. */
public final class BridgeWatcher {
    /** The result for one checkpoint; {@code reason} is empty if it is true. */
    public record Assessment(long epoch, Hash id, RefereeVerdict verdict, String reason) {}

    private final BridgeChain chain;
    private final CheckpointAuditor auditor;
    private final boolean challenges;
    private final Consumer<String> news;
    private final Map<Hash, Assessment> assessed = new LruMap<>(256);

    /** @param challenges false to only report */
    public BridgeWatcher(BridgeChain chain, CheckpointAuditor auditor, boolean challenges, Consumer<String> news) {
        this.chain = chain;
        this.auditor = auditor;
        this.challenges = challenges;
        this.news = news;
    }

    /** Returns the pending checkpoints up to the first that is challenged as false, with which its descendants fall. */
    public List<Assessment> turn() {
        // First, because the next challenge may need the money.
        Amount returned = challenges ? chain.collectBonds() : Amount.ZERO;
        if (!returned.isZero()) {
            news.accept("collected " + returned.brief() + " ATN of challenge bonds");
        }
        List<Assessment> results = new ArrayList<>();
        boolean ancestorChallenged = false;
        for (ChainEvent.Anchored anchored : pending()) {
            Assessment result = assess(anchored);
            results.add(result);
            if (result.verdict() != RefereeVerdict.TRUE && challenge(anchored, result, ancestorChallenged)) {
                if (result.verdict() == RefereeVerdict.FALSE) {
                    break;
                }
                ancestorChallenged = true;
            }
        }
        return results;
    }

    /** Read from the chain, because dishonest signers would not report their checkpoint to the process. */
    private Collection<ChainEvent.Anchored> pending() {
        var pending = new TreeMap<Long, ChainEvent.Anchored>();
        for (ChainEvent event : chain.events()) {
            if (event instanceof ChainEvent.Anchored anchored) {
                pending.put(anchored.epoch(), anchored);
            } else if (event instanceof ChainEvent.StatusChanged changed
                    && (changed.status() == AnchorStatus.FINAL || changed.status() == AnchorStatus.REJECTED)) {
                pending.remove(changed.epoch());
            }
        }
        return pending.values();
    }

    private Assessment assess(ChainEvent.Anchored anchored) {
        Assessment known = assessed.get(anchored.id());
        if (known != null && known.verdict() != RefereeVerdict.UNAVAILABLE) {
            return known;
        }
        Assessment result = verify(anchored);
        assessed.put(anchored.id(), result);
        if (!result.equals(known)) {
            news.accept("checkpoint " + anchored.epoch() + " is "
                    + result.verdict().name().toLowerCase(Locale.ROOT)
                    + (result.reason().isEmpty() ? "" : ": " + result.reason()));
        }
        return result;
    }

    private Assessment verify(ChainEvent.Anchored anchored) {
        try {
            auditor.verify(anchored.id());
            return new Assessment(anchored.epoch(), anchored.id(), RefereeVerdict.TRUE, "");
        } catch (ChainException e) {
            throw e;
        } catch (RuntimeException e) {
            // A node that is down or serves garbage must not let a checkpoint pass.
            RefereeVerdict verdict =
                    e instanceof UnverifiedException failed ? failed.verdict() : RefereeVerdict.UNAVAILABLE;
            return new Assessment(anchored.epoch(), anchored.id(), verdict, String.valueOf(e.getMessage()));
        }
    }

    /**
     * Returns whether the checkpoint is under challenge afterwards. Missing logs get half of the window to appear. Behind a challenged
     * ancestor they get seven eighths: it will probably fall, but if its logs appear late, it must not have shielded this checkpoint.
     */
    private boolean challenge(ChainEvent.Anchored anchored, Assessment result, boolean ancestorChallenged) {
        long left = anchored.untilSeconds() - chain.nowSeconds();
        boolean due = left > 0
                && (result.verdict() == RefereeVerdict.FALSE
                        || left <= chain.challengeSeconds() / (ancestorChallenged ? 8 : 2));
        if (challenges && due && !chain.wasDisputed(anchored.id())) {
            chain.challenge(anchored.id());
            news.accept("challenged checkpoint " + anchored.epoch());
        }
        return chain.status(anchored.id()).equals(Optional.of(AnchorStatus.CHALLENGED));
    }
}
