package computer.autonet.port.market;

import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.training.BlobSource;
import java.util.ServiceLoader;

/** Runs the functions that are {@link MarketFunction.Metered}. The implementation is found by {@link ServiceLoader}. */
public interface FunctionRuntime {
    /** The program for a Lua source that defines {@code map(row)}. */
    EnvironmentProgram lua(String source);

    /**
     * Compiles and starts an untrusted program (FUNC-04).
     *
     * @throws MarketModel.InvalidRequestException MODULE_UNUSABLE if it does not compile or start
     */
    MarketModel open(MarketFunction.RowProgram program, BlobSource blobs);

    /** Resolves the logs of programs (FUNC-05). */
    MarketModel resolver(ProgramLogs logs);

    static FunctionRuntime installed() {
        return ServiceLoader.load(FunctionRuntime.class, FunctionRuntime.class.getClassLoader())
                .findFirst()
                .orElseThrow();
    }
}
