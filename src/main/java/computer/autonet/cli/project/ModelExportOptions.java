package computer.autonet.cli.project;

import computer.autonet.port.training.ModelFiles;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments of {@code autonet model export}. */
final class ModelExportOptions {
    @Parameters(paramLabel = "FOLDER", description = "The folder that train wrote, or a zip archive of it.")
    Path folder = Path.of("");

    @Option(names = "--merged", required = true, description = "Add the adapter to the base model's weights.")
    boolean merged;

    @Option(names = "--out", paramLabel = "DIR", description = "A new or empty folder (default: FOLDER-merged).")
    @Nullable
    Path out;

    @Option(
            names = "--base",
            paramLabel = "MODEL",
            description = "The base model's name or folder, to keep its whole context length and its tokenizer.model.")
    @Nullable
    String base;

    Report export(Consumer<String> progress) {
        Path target = out != null
                ? out
                : Path.of(folder.toAbsolutePath().normalize().toString().replaceFirst("(?i)\\.zip$", "") + "-merged");
        ModelFiles.installed().exportMerged(folder, target, Optional.ofNullable(base), progress);
        return new Report().with("folder", target.toString());
    }
}
