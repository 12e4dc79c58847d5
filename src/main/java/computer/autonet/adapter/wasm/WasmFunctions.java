package computer.autonet.adapter.wasm;

import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.market.FunctionRuntime;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;

/** Opens the functions of markets on the metered runtime of programs. */
public final class WasmFunctions implements FunctionRuntime {
    /** The script includes the code that answers messages, so a later change to that code makes another function. */
    @Override
    public EnvironmentProgram lua(String source) {
        return new EnvironmentProgram(Lua.MODULE.toArray(), Lua.script(source, "function.lua"));
    }

    @Override
    public MarketModel open(MarketFunction.RowProgram program, BlobSource blobs) {
        try {
            CompiledModule code = WasmEnvironments.compiled(read(program.module(), blobs));
            return new RowMapper(
                    new WasmEnvironment(code, read(program.script(), blobs), program.gas()), program.gas());
        } catch (EnvironmentException e) {
            throw new MarketModel.InvalidRequestException(
                    "MODULE_UNUSABLE",
                    e.problem().replaceFirst("^the environment", "the function"),
                    "correct it; see docs/program.md");
        }
    }

    private static byte[] read(BlobRef blob, BlobSource blobs) {
        return blob.size() == 0
                ? new byte[0]
                : blobs.read(blob).toCompletableFuture().join();
    }

    @Override
    public MarketModel resolver(ProgramLogs logs) {
        return new LogResolver(logs);
    }
}
