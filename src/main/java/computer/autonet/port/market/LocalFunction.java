package computer.autonet.port.market;

import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.protocol.market.ModelName;
import java.util.List;
import java.util.Optional;

/**
 * A function whose {@link MarketFunction#blobs} are on this machine, ready to run or to publish.
 *
 * @param name present if this machine has the files from the Hub
 */
public record LocalFunction(MarketFunction function, BlobSource blobs, Optional<ModelName> name) {
    public LocalFunction(MarketFunction function, BlobSource blobs) {
        this(function, blobs, Optional.empty());
    }

    /** With its name on the Hub, unless a market could not show that. */
    public LocalFunction named(String repository, String revision) {
        return new LocalFunction(
                function,
                blobs,
                Optional.of(new ModelName(repository, revision)).filter(ModelName::isWellFormed));
    }

    /** A program with a gas limit for each row. */
    public static LocalFunction of(EnvironmentProgram program, int gas) {
        return new LocalFunction(
                new MarketFunction.RowProgram(BlobRef.of(program.module()), BlobRef.of(program.script()), gas),
                BlobSource.of(List.of(program.module(), program.script())));
    }
}
