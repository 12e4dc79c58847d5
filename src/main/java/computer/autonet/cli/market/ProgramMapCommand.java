package computer.autonet.cli.market;

import computer.autonet.api.report.JobReports;
import computer.autonet.cli.program.FunctionFile;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.ProgramMap;
import computer.autonet.service.output.ResultFormat;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet program map}: buys a function's outputs for the rows of a file. */
@Command(
        name = "map",
        mixinStandardHelpOptions = true,
        description = {
            "Run a Lua or WebAssembly function over the rows of a file, at the cheapest providers.",
            "Providers read the function and the rows. A unit is a million gas."
        },
        footer = "Example: autonet program map f.lua --input rows.csv --out out.jsonl --publish-program --budget 5")
public final class ProgramMapCommand implements Callable<Integer> {
    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    BatchFlags batch = new BatchFlags();

    @Mixin
    CacheFlags cache = new CacheFlags();

    @Parameters(paramLabel = "FILE", description = "Lua source that defines map(row), or a WebAssembly module.")
    Path source = Path.of("");

    @Option(
            names = "--input",
            required = true,
            paramLabel = "FILE",
            description = "A table or JSON Lines; - for standard input.")
    Path input = Path.of("");

    @Option(
            names = "--out",
            required = true,
            paramLabel = "FILE",
            description = "Write one line of JSON for each row to this file.")
    Path out = Path.of("");

    @Option(names = "--gas", paramLabel = "N", description = "The gas limit of one row (default: ${DEFAULT-VALUE}).")
    long gas = 10_000_000;

    @Option(names = "--local", description = "Compute the same output on this machine, without a network.")
    boolean local;

    @Option(names = "--publish-program", description = "Allow uploading the function, which anyone can then download.")
    boolean publishProgram;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description = "The input's encoding, such as windows-1251. Default: UTF-8.")
    @Nullable
    String encoding;

    @Option(names = "--sheet", paramLabel = "NAME", description = "The sheet of an xlsx workbook, by name or number.")
    @Nullable
    String sheet;

    public ProgramMapCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        requireGas(gas, MarketFunction.RowProgram.MAX_GAS);
        requireWritable();
        ResultFormat.checkJsonLines(out, "a program's outputs");
        if (local && (batch.budget != null || batch.market != null)) {
            throw CliException.users(
                    "USAGE", "--local buys nothing", "leave out either --local, or --budget and --market");
        }
        EnvironmentProgram program = FunctionFile.read(source);
        Optional<BatchOrder> order = local
                ? Optional.empty()
                : Optional.of(batch.order(context, gateway, BatchOrder.Consent.ofProgram(publishProgram)));
        try (var map = new ProgramMap(program, (int) gas, batch.keepGoing)) {
            map.read(inputFile(), output::progress);
            output.print(JobReports.of(order.isEmpty() ? map.compute(out) : buy(map, order.get()), out), out);
        }
        return 0;
    }

    private ModelFiles.InputFile inputFile() {
        return new ModelFiles.InputFile(
                input,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.ofNullable(encoding),
                Optional.ofNullable(sheet),
                Optional.empty(),
                List.of());
    }

    private ProgramMap.Mapped buy(ProgramMap map, BatchOrder order) {
        try (Session session = gateway.open(context.connector())) {
            return map.buy(new BatchPurchase(session, order, cache.settings(), output::progress), out);
        }
    }

    private void requireWritable() throws IOException {
        boolean exists = Files.exists(out);
        for (Path read : List.of(input, source)) {
            if (exists && Files.exists(read) && Files.isSameFile(out, read)) {
                throw CliException.users("FILE_NOT_WRITTEN", out + " is an input", "choose another --out");
            }
        }
        if (Files.isDirectory(out)
                || !Files.isWritable(exists ? out : out.toAbsolutePath().resolveSibling(""))) {
            throw CliException.users(
                    "FILE_NOT_WRITTEN", out + " cannot be written", "give --out a file in a writable folder");
        }
    }

    static void requireGas(long gas, long max) {
        if (gas < MarketFunction.GAS_PER_UNIT || gas > max) {
            throw CliException.users(
                    "FLAG_INVALID",
                    "--gas " + gas + " is out of range",
                    "give " + MarketFunction.GAS_PER_UNIT + " to " + max);
        }
    }
}
