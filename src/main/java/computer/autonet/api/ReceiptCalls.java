package computer.autonet.api;

import computer.autonet.api.report.ReceiptReports;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.receipt.BoughtFileCheck;
import computer.autonet.service.receipt.ReceiptCheck;
import computer.autonet.service.receipt.ReceiptCutter;
import computer.autonet.service.receipt.ReceiptFunction;
import computer.autonet.service.receipt.ReceiptVerdict;
import computer.autonet.service.train.InputRole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes and verifies receipts for {@link Autonet}. */
final class ReceiptCalls {
    private ReceiptCalls() {}

    static String receipt(Path out, Path data, long row) {
        return new TrainingCall(event -> {}).run(() -> ReceiptCutter.cut(out, data, row));
    }

    static VerifyResult verify(Path file, VerifyOptions options, Consumer<? super Progress> listener) {
        var call = new TrainingCall(listener);
        return call.run(() -> {
            InferOptions.require(
                    options.encoding.isEmpty()
                            && EnumSet.of(InputRole.DATA, InputRole.BASE).containsAll(options.files.keySet()),
                    "an option for a model folder is given, and " + file + " is none",
                    "give only --data, --recompute, --base and --threads");
            Optional<Path> base = Optional.ofNullable(options.files.get(InputRole.BASE));
            InferOptions.require(
                    options.recompute || base.isEmpty(), "--base has no effect without --recompute", "add that");
            Optional<ReceiptFunction.Recomputing> how = Optional.of(
                            new ReceiptFunction.Recomputing(base, options.threads, call::info))
                    .filter(any -> options.recompute);
            Path data = options.files.get(InputRole.DATA);
            InferOptions.require(
                    data != null || !Files.exists(FileReceipts.beside(file)),
                    file + " is a bought result, which is checked against its input",
                    "add --data with the file that infer read");
            ReceiptVerdict verdict = data == null ? ReceiptCheck.of(file, how) : BoughtFileCheck.of(file, data, how);
            return new VerifyResult(
                    verdict.problem(),
                    verdict.recomputed(),
                    Stream.concat(verdict.unchecked().stream(), verdict.notShown().stream())
                            .toList(),
                    ReceiptReports.of(verdict).json());
        });
    }
}
