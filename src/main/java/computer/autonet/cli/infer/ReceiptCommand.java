package computer.autonet.cli.infer;

import computer.autonet.api.Autonet;
import computer.autonet.service.receipt.ReceiptCutter;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code autonet receipt}: makes the receipt for one row of a bought file. */
@Command(
        name = "receipt",
        mixinStandardHelpOptions = true,
        description = "Prove one row of a file that infer has bought, without revealing any other.",
        footer = {
            "Example: autonet receipt labels.csv --data texts.csv --row 7 --out row-7.json",
            "Anybody can check the receipt with autonet verify. Neither command needs an account or a network."
        })
public final class ReceiptCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Parameters(paramLabel = "RESULT", description = "The --out of infer, with its .receipts file beside it.")
    Path result = Path.of("");

    @Option(names = "--data", required = true, paramLabel = "INPUT", description = "The --input of infer.")
    Path data = Path.of("");

    @Option(
            names = "--row",
            required = true,
            paramLabel = "N",
            description = "The row, counted from 0 as in the result's column input.")
    long row;

    @Option(names = "--out", paramLabel = "FILE", description = "Write the receipt here. Default: print it.")
    @Nullable
    Path out;

    @Override
    public Integer call() {
        String receipt = Autonet.receipt(result, data, row);
        if (out == null) {
            output.raw(receipt);
        } else {
            ReceiptCutter.save(receipt, out, result, data);
            output.print(new Report().with("row", row).with("file", out), Optional.of(out));
        }
        return 0;
    }
}
