package computer.autonet.cli.audit;

import computer.autonet.audit.Exporter;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Risk;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Reports;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet export}: writes all logs and the blobs that they reference to a folder. */
@Command(
        name = "export",
        mixinStandardHelpOptions = true,
        description = "Export all logs of the network, and the blobs they reference, to a new folder.",
        footer = {
            "Example: autonet export --out audit && autonet verify audit",
            "         autonet export --out one --process project:HEX"
        })
public final class ExportCommand implements Callable<Integer> {
    private final CliContext equipment;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Option(names = "--out", required = true, paramLabel = "DIR", description = "A new or empty folder.")
    Path out = Path.of("");

    @Option(
            names = "--process",
            paramLabel = "ID",
            description = "Export only this process (KIND:HEX) and the data needed to verify its log; repeatable.")
    List<String> processes = List.of();

    public ExportCommand(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            var source = new GatewayLogSource(session);
            var exporter = new Exporter(source, output::progress);
            List<ProcessId> selected =
                    processes.stream().map(session::process).distinct().toList();
            output.print(
                    Reports.exported(out, selected.isEmpty() ? exporter.write(out) : exporter.write(out, selected)));
        }
        return 0;
    }
}
