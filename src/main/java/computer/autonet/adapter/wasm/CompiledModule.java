package computer.autonet.adapter.wasm;

import com.dylibso.chicory.compiler.InterpreterFallback;
import com.dylibso.chicory.compiler.MachineFactoryCompiler;
import com.dylibso.chicory.runtime.Instance;
import com.dylibso.chicory.runtime.InterpreterMachine;
import com.dylibso.chicory.runtime.Machine;
import com.dylibso.chicory.wasm.ChicoryException;
import com.dylibso.chicory.wasm.Parser;
import com.dylibso.chicory.wasm.WasmModule;
import com.dylibso.chicory.wasm.types.FunctionType;
import com.dylibso.chicory.wasm.types.ValType;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** A WebAssembly module that is instrumented, validated and compiled once for all programs that use it. */
final class CompiledModule {
    static final String ALLOCATE = "alloc";
    static final String HANDLE = "handle";

    /** Optional: what compilers want to have run first, and what is told the program's own id and tags. */
    static final String INITIALIZE = "_initialize";

    static final String START = "start";

    private final WasmModule module;
    private final Function<Instance, Machine> machines;
    private final Metering metering;
    private final PageHashes fresh;

    private CompiledModule(
            WasmModule module, Function<Instance, Machine> machines, Metering metering, PageHashes fresh) {
        this.module = module;
        this.machines = machines;
        this.metering = metering;
        this.fresh = fresh;
    }

    /** Compiled to the JVM's own code; functions that are too long for that are interpreted. */
    static CompiledModule compiled(byte[] module, Optional<CompiledFiles> known) throws UnusableModule {
        return compiled(module, Metering.PROGRAM, known);
    }

    static CompiledModule compiled(byte[] module, Metering metering, Optional<CompiledFiles> known)
            throws UnusableModule {
        return of(module, metering, parsed -> {
            var compiler = MachineFactoryCompiler.builder(parsed).withInterpreterFallback(InterpreterFallback.SILENT);
            known.ifPresent(compiler::withCache);
            return compiler.compile();
        });
    }

    /** For an environment. Refuses a function that would be interpreted, so that gas bounds the time of a call. */
    static CompiledModule fullyCompiled(byte[] module) throws UnusableModule {
        return of(
                module,
                Metering.ENVIRONMENT,
                parsed -> MachineFactoryCompiler.builder(parsed)
                        .withInterpreterFallback(InterpreterFallback.FAIL)
                        .compile());
    }

    /** Ready at once, and a hundred times as slow. */
    static CompiledModule interpreted(byte[] module) throws UnusableModule {
        return of(module, Metering.PROGRAM, parsed -> InterpreterMachine::new);
    }

    private static CompiledModule of(
            byte[] module, Metering metering, Function<WasmModule, Function<Instance, Machine>> compiler)
            throws UnusableModule {
        byte[] rewritten = Meter.rewrite(module, Imports.names(), metering);
        try {
            WasmModule parsed = Parser.parse(rewritten);
            Function<Instance, Machine> machines = compiler.apply(parsed);
            Instance instance = new CompiledModule(parsed, machines, metering, PageHashes.NONE).instance();
            if (!(instance.memory() instanceof PagedMemory memory)) {
                throw new UnusableModule("the module has no memory", "docs/program.md says what a program exports");
            }
            require(instance, ALLOCATE, List.of(ValType.I32), List.of(ValType.I32));
            require(instance, HANDLE, List.of(ValType.I32, ValType.I32), List.of(ValType.I64));
            if (has(instance, START)) {
                require(instance, START, List.of(ValType.I32, ValType.I32), List.of());
            }
            if (has(instance, INITIALIZE)) {
                require(instance, INITIALIZE, List.of(), List.of());
            }
            return new CompiledModule(parsed, machines, metering, PageHashes.NONE.with(memory.snapshot()));
        } catch (RuntimeException | AssertionError e) {
            // A parser that meets what it does not expect has many ways to say so, and one more where assertions are
            // on.
            throw ModuleReader.broken(String.valueOf(e.getMessage()));
        }
    }

    /** The memory of each instance before anything is run. */
    PageHashes fresh() {
        return fresh;
    }

    /** Anew, with nothing run yet. */
    Instance instance() {
        return Instance.builder(module)
                .withImportValues(Imports.of(module, metering))
                .withMemoryFactory(PagedMemory::new)
                .withMachineFactory(machines)
                .withStart(false)
                .build();
    }

    static boolean has(Instance instance, String function) {
        return type(instance, function).isPresent();
    }

    private static Optional<FunctionType> type(Instance instance, String function) {
        try {
            return Optional.ofNullable(instance.exportType(function));
        } catch (ChicoryException | NullPointerException none) {
            return Optional.empty();
        }
    }

    private static void require(Instance instance, String function, List<ValType> parameters, List<ValType> results)
            throws UnusableModule {
        Optional<FunctionType> type = type(instance, function);
        if (type.isEmpty()
                || !type.get().params().equals(parameters)
                || !type.get().returns().equals(results)) {
            throw new UnusableModule(
                    "the module exports no function " + function + parameters + " with result " + results,
                    "docs/program.md says what a program exports");
        }
    }
}
