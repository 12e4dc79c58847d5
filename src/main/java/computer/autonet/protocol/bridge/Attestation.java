package computer.autonet.protocol.bridge;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A statement that a signer or referee signs with its chain key. */
public sealed interface Attestation {
    /** Events or rounds in one statement. */
    int MAX_ITEMS = 128;

    /** Each key has at most one vote per topic. */
    VoteTopic topic();

    /** The signed digest; defined only if the statement {@link #fits}. */
    Hash digest(BridgeState state);

    /** Whether the statement is well formed and is about the bridge's next step. */
    boolean fits(BridgeState state);

    /** BRIDGE-04: the contract's next events. A change of signers ends the list, because the new signers report the rest. */
    record Events(long first, List<ChainEvent> events) implements Attestation {
        public Events {
            events = List.copyOf(events);
        }

        @Override
        public VoteTopic topic() {
            return VoteTopic.EVENTS;
        }

        @Override
        public Hash digest(BridgeState state) {
            return Commitment.tagged("autonet/bridge/events/1")
                    .with(first)
                    .withAll(events.stream().map(ChainEvent::digest).toList())
                    .hash();
        }

        @Override
        public boolean fits(BridgeState state) {
            return first == state.nextEvent()
                    && !events.isEmpty()
                    && events.size() <= MAX_ITEMS
                    && events.stream().allMatch(ChainEvent::isWellFormed)
                    && events.stream().limit(events.size() - 1L).noneMatch(ChainEvent.Seated.class::isInstance);
        }
    }

    /** BRIDGE-07: final rounds that have no leaf yet, in ascending order for each project. */
    record FinalRounds(List<FinalRound> rounds) implements Attestation {
        public FinalRounds {
            rounds = List.copyOf(rounds);
        }

        @Override
        public VoteTopic topic() {
            return VoteTopic.ROUNDS;
        }

        @Override
        public Hash digest(BridgeState state) {
            return Commitment.tagged("autonet/bridge/rounds/1")
                    .withAll(rounds.stream().map(round -> round.leaf(0)).toList())
                    .hash();
        }

        @Override
        public boolean fits(BridgeState state) {
            Map<Hash, Integer> latest = new HashMap<>();
            for (FinalRound round : rounds) {
                if (round.round() <= latest.getOrDefault(round.project(), state.latestRound(round.project()))) {
                    return false;
                }
                latest.put(round.project(), round.round());
            }
            return !rounds.isEmpty() && rounds.size() <= MAX_ITEMS;
        }
    }

    /** BRIDGE-06: the checkpoint that is due, whose withdrawal root covers the first {@code leaves} leaves. */
    record Checkpoint(AnchorRoots roots, long leaves) implements Attestation {
        @Override
        public VoteTopic topic() {
            return VoteTopic.CHECKPOINT;
        }

        @Override
        public Hash digest(BridgeState state) {
            return roots.id(state.contracts());
        }

        @Override
        public boolean fits(BridgeState state) {
            return state.awaitsCheckpoint()
                    && roots.epoch() == state.lastEpoch() + 1
                    && roots.parent().equals(state.lastCheckpoint())
                    && leaves >= state.removed().leaves().size()
                    && leaves <= state.leafCount();
        }
    }

    /** BRIDGE-08: the next signers, who are all candidates. */
    record Rotation(SignerSet next) implements Attestation {
        @Override
        public VoteTopic topic() {
            return VoteTopic.ROTATION;
        }

        @Override
        public Hash digest(BridgeState state) {
            return Commitment.tagged("autonet/rotation/1")
                    .with(state.contracts().chainId())
                    .with(state.contracts().anchor())
                    .with(next.number())
                    .with(state.signers().hash())
                    .with(next.hash())
                    .hash();
        }

        @Override
        public boolean fits(BridgeState state) {
            return next.isWellFormed()
                    && next.number() == state.signers().number() + 1
                    && next.seats().size() >= state.terms().orElseThrow().minSeats()
                    && state.members().candidates().containsAll(next.addresses());
        }
    }

    /** A referee's verdict, as the digest that {@code DisputeManager} asks for. */
    record RefereeRuling(Hash ruling) implements Attestation {
        @Override
        public VoteTopic topic() {
            return VoteTopic.RULING;
        }

        @Override
        public Hash digest(BridgeState state) {
            return ruling;
        }

        @Override
        public boolean fits(BridgeState state) {
            return true;
        }
    }
}
