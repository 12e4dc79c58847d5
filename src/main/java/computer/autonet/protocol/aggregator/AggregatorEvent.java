package computer.autonet.protocol.aggregator;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.Event;
import java.util.List;
import java.util.Optional;

/** What has happened to a project's aggregation. */
public sealed interface AggregatorEvent extends Event {
    AggregatorState evolve(AggregatorState state);

    private static AggregatorState.Job job(AggregatorState state) {
        return state.job().orElseThrow(() -> new IllegalStateException("nothing is being averaged in " + state));
    }

    private static AggregatorState with(AggregatorState state, AggregatorState.Job job) {
        return new AggregatorState(state.project(), Optional.of(job), state.published(), state.last());
    }

    record Started(ProcessId project, AggregationTerms terms, long deadlineMillis) implements AggregatorEvent {
        @Override
        public AggregatorState evolve(AggregatorState state) {
            var job = new AggregatorState.Job(terms, Tables.empty(), false, Tables.empty(), false, deadlineMillis);
            return new AggregatorState(Optional.of(project), Optional.of(job), state.published(), state.last());
        }
    }

    record ModelSealed(Identity who, Hash seal) implements AggregatorEvent {
        @Override
        public AggregatorState evolve(AggregatorState state) {
            return with(state, job(state).seals(who, seal));
        }
    }

    /** Nobody seals any more; what was sealed is being opened. */
    record SealsClosed(long deadlineMillis) implements AggregatorEvent {
        @Override
        public AggregatorState evolve(AggregatorState state) {
            return with(state, job(state).opens(deadlineMillis));
        }
    }

    record ModelOpened(Identity who, BlobId model) implements AggregatorEvent {
        @Override
        public AggregatorState evolve(AggregatorState state) {
            return with(state, job(state).opens(who, model));
        }
    }

    /** Different models were opened: the reserves seal theirs. */
    record Disputed(long deadlineMillis) implements AggregatorEvent {
        @Override
        public AggregatorState evolve(AggregatorState state) {
            return with(state, job(state).disputes(deadlineMillis));
        }
    }

    record Published(Hash reference, int round, BlobId model, List<Identity> certifiers) implements AggregatorEvent {
        public Published {
            certifiers = List.copyOf(certifiers);
        }

        @Override
        public AggregatorState evolve(AggregatorState state) {
            return new AggregatorState(
                    state.project(),
                    Optional.empty(),
                    state.published() + 1,
                    Optional.of(new AggregatorState.Published(reference, round, model, certifiers)));
        }
    }

    record Abandoned(Hash reference) implements AggregatorEvent {
        @Override
        public AggregatorState evolve(AggregatorState state) {
            return new AggregatorState(state.project(), Optional.empty(), state.published(), state.last());
        }
    }

    /** Most members have answered, so the phase ends earlier. */
    record QuorumReached(long deadlineMillis) implements AggregatorEvent {
        @Override
        public AggregatorState evolve(AggregatorState state) {
            return with(state, job(state).extended(deadlineMillis - job(state).deadlineMillis()));
        }
    }
}
