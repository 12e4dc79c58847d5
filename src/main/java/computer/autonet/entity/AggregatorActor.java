package computer.autonet.entity;

import computer.autonet.base.Kind;
import computer.autonet.process.host.HostedKind;
import computer.autonet.process.host.ProcessActor;
import computer.autonet.process.host.ProcessPlacement;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.aggregator.AggregatorEvent;
import computer.autonet.protocol.aggregator.AggregatorRules;
import computer.autonet.protocol.aggregator.AggregatorState;

/**
 * Hosts a project's agreement on each round's average: the commitments to it, their reveals, and any dispute.
 *
 * <p>{@link AggregatorRules} decides each {@link AggregatorCommand} against the {@link AggregatorState}.
 * The specification is docs/spec/aggregator.md.
 */
public final class AggregatorActor extends ProcessActor<AggregatorState, AggregatorCommand, AggregatorEvent> {
    public static final HostedKind KIND = HostedKind.of(Kind.AGGREGATOR, AggregatorActor::new);

    private AggregatorActor(ProcessPlacement placement) {
        super(placement);
    }
}
