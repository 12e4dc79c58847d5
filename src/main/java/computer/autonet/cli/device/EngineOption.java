package computer.autonet.cli.device;

import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.support.UserError;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags {@code --engine} and {@code --device}. */
public final class EngineOption {
    @Option(
            names = "--engine",
            paramLabel = "NAME",
            description =
                    "cpu, or gpu (experimental), which gives the same bits. djl is PyTorch, whose bits differ: only for predict, and for a solver in a project with --private-data (default: ${DEFAULT-VALUE}).")
    ComputeEngine engine = ComputeEngine.CPU;

    @Option(names = "--device", paramLabel = "N", description = EngineChoice.DEVICE_HELP)
    @Nullable
    Integer device;

    public EngineChoice choice() {
        return new EngineChoice(engine, Optional.ofNullable(device)).checked();
    }

    /** For a command whose answers must have the CPU's bits. */
    public EngineChoice exactChoice() {
        if (!engine.isExact()) {
            throw new UserError("FLAG_INVALID", "--engine djl does not give the CPU's bits", "give cpu or gpu");
        }
        return choice();
    }
}
