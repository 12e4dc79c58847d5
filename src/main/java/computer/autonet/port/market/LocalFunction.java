package computer.autonet.port.market;

import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import java.util.List;

/** A function whose {@link MarketFunction#blobs} are on this machine, ready to run or to publish. */
public record LocalFunction(MarketFunction function, BlobSource blobs) {
    /** A program with a gas limit for each row. */
    public static LocalFunction of(EnvironmentProgram program, int gas) {
        return new LocalFunction(
                new MarketFunction.RowProgram(BlobRef.of(program.module()), BlobRef.of(program.script()), gas),
                BlobSource.of(List.of(program.module(), program.script())));
    }
}
