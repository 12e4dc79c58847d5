package computer.autonet.protocol.aggregator;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Command;

/** What a project's aggregator process is asked to do, by signature or by the project. */
public sealed interface AggregatorCommand extends Command {
    <R> R accept(Visitor<R> visitor);

    /** From the project: the updates of a round that are to be averaged, who may do that and who certifies. */
    record Aggregate(AggregationTerms terms) implements AggregatorCommand {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by an aggregator or a certifier: a commitment to the model that it computed. */
    record SealModel(Hash reference, Hash seal) implements AggregatorCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** Signed by who has sealed: the model, whose bytes the network has. */
    record OpenModel(Hash reference, BlobId model, Hash salt) implements AggregatorCommand, Act {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.on(this);
        }
    }

    /** An answer to each command. */
    interface Visitor<R> {
        R on(Aggregate command);

        R on(SealModel command);

        R on(OpenModel command);
    }
}
