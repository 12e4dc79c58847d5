package computer.autonet.cli.device;

import computer.autonet.base.Amount;
import computer.autonet.ml.device.Device;
import computer.autonet.ml.device.DeviceException;
import computer.autonet.ml.device.DeviceInfo;
import computer.autonet.ml.device.OperatorComparison;
import computer.autonet.ml.device.ProductSpeed;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.inference.ReferenceSpeed;
import computer.autonet.ml.training.DeviceAdmission;
import computer.autonet.port.training.TrainingException;
import computer.autonet.service.work.HourlyPay;
import computer.autonet.support.Cores;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code autonet device}: shows whether this machine's devices can do verified work, and what they would earn. */
@Command(name = "device", mixinStandardHelpOptions = true, description = "Check GPUs for --engine gpu (experimental).")
public final class DeviceCommand implements Runnable {
    private static final Duration TIMING = Duration.ofSeconds(1);

    private record Checked(boolean exact, Report report) {}

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: check");
    }

    @Command(
            name = "check",
            mixinStandardHelpOptions = true,
            description =
                    "Compare every operator of each GPU with the Java kernels, and measure its speed and its pay per hour. Exits with 1 if no device is exact.",
            footer = "Example: autonet device check --json")
    int check(
            @Mixin OutputOptions output,
            @Option(names = "--device", paramLabel = "N", description = "Check only the device with this number.")
                    @Nullable
                    Integer number) {
        List<Checked> results = new ArrayList<>();
        for (DeviceInfo info : DeviceAdmission.gpusOrAll(DeviceAdmission.devices(Optional.ofNullable(number)))) {
            output.progress("checking device " + info.index());
            results.add(examine(info, output.json()));
        }
        List<Report> reports = results.stream().map(Checked::report).toList();
        output.lines(
                reports.stream()
                        .map(Report::text)
                        .collect(Collectors.joining("\n"))
                        .lines()
                        .toList(),
                new Report()
                        .with(
                                "autonet",
                                Optional.ofNullable(
                                        DeviceCommand.class.getPackage().getImplementationVersion()))
                        .with("java", Runtime.version().toString())
                        .with("os", System.getProperty("os.name") + " " + System.getProperty("os.arch"))
                        .with("devices", reports));
        return results.stream().anyMatch(Checked::exact) ? 0 : 1;
    }

    /** One device's failure must not hide the others. */
    private static Checked examine(DeviceInfo info, boolean json) {
        Report report = new Report()
                .with("device", info.index())
                .with("name", info.name())
                .with("type", info.type())
                .with("vendor", info.vendor())
                .with("platform", info.platform())
                .with("driver", info.driver());
        report = json
                ? report.with("memory bytes", info.memoryBytes())
                : report.with("memory", (info.memoryBytes() >> 20) + " MiB");
        try (Device device = Device.open(info)) {
            OperatorComparison comparison = device.compare(Device.Use.TRAINING);
            Optional<ProductSpeed> speed =
                    comparison.exact() ? Optional.of(ProductSpeed.measure(device, 1)) : Optional.empty();
            report = report.with("verdict", comparison.exact() ? "exact" : "inexact");
            report = json ? withFigures(report, comparison, speed) : withSummary(report, comparison, speed);
            return new Checked(comparison.exact(), comparison.exact() ? withWorth(report, device, json) : report);
        } catch (DeviceException | TrainingException e) {
            return new Checked(false, report.with("verdict", "failed").with("cause", String.valueOf(e.getMessage())));
        }
    }

    private static Report withWorth(Report report, Device device, boolean json) {
        var loader = new ModelLoader(device, Cores.DEFAULT_THREADS);
        double rows = ReferenceSpeed.rowsPerSecond(loader, TIMING);
        double tokens = ReferenceSpeed.tokensPerSecond(loader, TIMING);
        Amount pay = HourlyPay.byDefault(rows).pay();
        return json
                ? report.with("tensor cores", device.usesTensorCores())
                        .with("rows per second", rows)
                        .with("tokens per second", tokens)
                        .with("hourly pay", pay)
                : report.with("tensor cores", device.usesTensorCores() ? "used" : "not used")
                        .with("rows", String.format(Locale.ROOT, "%,.0f a second of all-MiniLM-L6-v2", rows))
                        .with("tokens", String.format(Locale.ROOT, "%,.0f a second of SmolLM2-135M", tokens))
                        .with("pay", "about " + pay + " ATN an hour at the default price, if buyers kept it busy");
    }

    private static Report withFigures(Report report, OperatorComparison comparison, Optional<ProductSpeed> speed) {
        return report.with("values", comparison.values())
                .with(
                        "operators",
                        comparison.differences().entrySet().stream()
                                .map(each ->
                                        new Report().with("name", each.getKey()).with("differences", each.getValue()))
                                .toList())
                .with("device gflops", speed.map(ProductSpeed::deviceGflops))
                .with("cpu core gflops", speed.map(ProductSpeed::cpuGflops));
    }

    private static Report withSummary(Report report, OperatorComparison comparison, Optional<ProductSpeed> speed) {
        return report.with(
                        "compared",
                        String.format(
                                Locale.ROOT,
                                "%,d values of %d operators",
                                comparison.values(),
                                comparison.differences().size()))
                .with(
                        "differs in",
                        Optional.of(String.join(", ", comparison.failedOperators()))
                                .filter(names -> !names.isEmpty()))
                .with(
                        "speed",
                        speed.map(product -> String.format(
                                Locale.ROOT,
                                "%.1f GFLOP/s in a matrix product; one CPU core reaches %.1f",
                                product.deviceGflops(),
                                product.cpuGflops())));
    }
}
