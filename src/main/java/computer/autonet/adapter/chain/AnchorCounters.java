package computer.autonet.adapter.chain;

import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.base.Hash;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.ChainEvent;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * BRIDGE-17: the part of the contract's current state that tells which events exist. A pruned node still has it. Each value stays
 * true of every later history, so they need not be read in one block, only before the events.
 *
 * @param lastCheckpoint zero if it was rejected between two reads
 * @param discredited whether a checkpoint was rejected since the last seating; read after {@code signerSet}
 * @param activeSeconds the time of a block that the chain is known to have
 * @param deployedSeconds tells this contract from one at the same address of a chain that was reset
 */
record AnchorCounters(
        long deposits,
        long signerSet,
        long lastFinalEpoch,
        long lastEpoch,
        Hash lastCheckpoint,
        boolean closed,
        boolean discredited,
        long activeSeconds,
        long deployedSeconds) {
    private static final Hash NO_CHECKPOINT = Hash.of(new byte[Hash.SIZE]);

    static AnchorCounters read(BridgeConnection link) {
        AnchorBridge anchor = link.anchor;
        long lastEpoch = link.number(anchor.lastEpoch());
        byte[] genesis = link.call(anchor.checkpointAt(BigInteger.ZERO));
        return new AnchorCounters(
                link.number(anchor.nextDeposit()),
                link.number(anchor.committeeNumber()),
                link.number(anchor.lastFinalEpoch()),
                lastEpoch,
                Hash.of(link.call(anchor.checkpointAt(BigInteger.valueOf(lastEpoch)))),
                link.call(anchor.closed()),
                link.call(anchor.committeeDiscredited()),
                link.number(anchor.lastSignOfLife()),
                link.call(anchor.recordOf(genesis)).acceptedAt.longValueExact());
    }

    /** Names an event that the history lacks. {@code parents} has the parent of every checkpoint in it. */
    Optional<String> missingFrom(List<ChainEvent> history, Map<Hash, Hash> parents) {
        Set<Long> deposited = new HashSet<>();
        Set<Long> seated = new HashSet<>();
        Set<Long> finalized = new HashSet<>();
        Set<Hash> accepted = new HashSet<>();
        for (ChainEvent event : history) {
            if (event instanceof ChainEvent.Deposited deposit) {
                deposited.add(deposit.number());
            } else if (event instanceof ChainEvent.Seated seating) {
                seated.add(seating.signers().number());
            } else if (event instanceof ChainEvent.Anchored anchored) {
                accepted.add(anchored.id());
            } else if (event instanceof ChainEvent.StatusChanged changed && changed.status() == AnchorStatus.FINAL) {
                finalized.add(changed.epoch());
            }
        }
        return gap("deposit ", LongStream.range(0, deposits), deposited)
                .or(() -> gap("signer set ", LongStream.rangeClosed(0, signerSet), seated))
                .or(() -> missingCheckpoint(accepted, parents))
                .or(() -> missingRejection(history))
                .or(() -> gap("the finality of checkpoint ", LongStream.rangeClosed(1, lastFinalEpoch), finalized))
                .or(() -> Optional.of("the bridge's closing")
                        .filter(any -> closed && !history.contains(new ChainEvent.Closed())));
    }

    private static Optional<String> gap(String name, LongStream expected, Set<Long> found) {
        return expected.filter(number -> !found.contains(number))
                .mapToObj(number -> name + number)
                .findFirst();
    }

    /** Only a rejection discredits the signers, or lets an epoch be accepted again. */
    private Optional<String> missingRejection(List<ChainEvent> history) {
        long newestEpoch = 0;
        long seated = -1;
        boolean explained = !discredited;
        for (ChainEvent event : history) {
            if (event instanceof ChainEvent.Seated seating) {
                seated = seating.signers().number();
            } else if (event instanceof ChainEvent.Anchored anchored) {
                if (anchored.epoch() <= newestEpoch) {
                    return Optional.of("a rejected checkpoint");
                }
                newestEpoch = anchored.epoch();
            } else if (event instanceof ChainEvent.StatusChanged changed && changed.status() == AnchorStatus.REJECTED) {
                newestEpoch = Math.min(newestEpoch, changed.epoch() - 1);
                explained |= seated >= signerSet;
            }
        }
        return explained ? Optional.empty() : Optional.of("a rejected checkpoint");
    }

    private Optional<String> missingCheckpoint(Set<Hash> accepted, Map<Hash, Hash> parents) {
        if (lastCheckpoint.equals(NO_CHECKPOINT)) {
            return Optional.empty();
        }
        Hash id = lastCheckpoint;
        for (long epoch = lastEpoch; epoch > 0; epoch--) {
            if (!accepted.contains(id)) {
                return Optional.of("checkpoint " + epoch);
            }
            id = parents.getOrDefault(id, NO_CHECKPOINT);
        }
        return Optional.empty();
    }
}
