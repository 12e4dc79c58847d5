package computer.autonet.codec.kind;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.aggregator.AggregatorEvent;
import computer.autonet.protocol.aggregator.AggregatorRules;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import java.util.List;

/** Aggregators, which have the average of a round certified and published. */
public final class AggregatorKind implements KindDefinition<AggregatorState, AggregatorCommand, AggregatorEvent> {
    @Override
    public Kind kind() {
        return Kind.AGGREGATOR;
    }

    @Override
    public Existence existence() {
        return new Existence.PerProcess(Kind.PROJECT);
    }

    @Override
    public ByVersion<Rules<AggregatorState, AggregatorCommand, AggregatorEvent>> rules() {
        return ByVersion.of(new AggregatorRules());
    }

    @Override
    public StateForm<AggregatorState> states() {
        return StateForm.ofRecords(AggregatorState.class, computer.autonet.v1.AggregatorState.getDefaultInstance());
    }

    @Override
    public Vocabulary<AggregatorCommand> commands() {
        return Vocabulary.ofRecords(
                AggregatorCommand.class, computer.autonet.v1.AggregatorCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<AggregatorEvent> events() {
        return Vocabulary.ofRecords(AggregatorEvent.class, computer.autonet.v1.AggregatorEvent.getDefaultInstance());
    }

    @Override
    public List<BlobId> blobs(AggregatorEvent event) {
        return event instanceof AggregatorEvent.Published published ? List.of(published.model()) : List.of();
    }

    @Override
    public List<BlobId> blobsInUse(AggregatorState state) {
        return state.job().map(job -> List.copyOf(job.models().values())).orElse(List.of());
    }
}
