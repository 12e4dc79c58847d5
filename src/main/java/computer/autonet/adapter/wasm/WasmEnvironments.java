package computer.autonet.adapter.wasm;

import computer.autonet.base.BlobId;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.environment.EnvironmentRuntime;
import java.util.LinkedHashMap;
import java.util.Map;

/** Runs environments on the metered runtime of programs (GRPO-01). */
public final class WasmEnvironments implements EnvironmentRuntime {
    /** Compiling the Lua module takes seconds, and a project opens its model several times. */
    private static final int MAX_COMPILED = 4;

    private static final Map<BlobId, CompiledModule> COMPILED = new LinkedHashMap<>(MAX_COMPILED, 1, true);

    /** The script includes the code that answers messages, so a later change to that code leaves existing projects alone. */
    @Override
    public EnvironmentProgram lua(String source) {
        return new EnvironmentProgram(Lua.MODULE.toArray(), Lua.script(source, "environment.lua"));
    }

    @Override
    public Environment open(EnvironmentProgram program, int gas) {
        return new WasmEnvironment(compiled(program.module()), program.script(), gas);
    }

    static synchronized CompiledModule compiled(byte[] module) {
        CompiledModule code = COMPILED.computeIfAbsent(BlobId.of(module), id -> compile(module));
        if (COMPILED.size() > MAX_COMPILED) {
            COMPILED.remove(COMPILED.keySet().iterator().next());
        }
        return code;
    }

    private static CompiledModule compile(byte[] module) {
        try {
            return CompiledModule.fullyCompiled(module);
        } catch (UnusableModule e) {
            throw new EnvironmentException(
                    "the environment does not compile: " + e.getMessage(), "see docs/models/self-play.md");
        }
    }
}
