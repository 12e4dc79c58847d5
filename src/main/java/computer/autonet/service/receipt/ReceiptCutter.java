package computer.autonet.service.receipt;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.engine.batch.PieceProof;
import computer.autonet.ml.inference.EmbeddingDefaults;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.batch.JobReplay;
import computer.autonet.service.proof.RowReceipt;
import computer.autonet.service.proof.SignedRow;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes the receipt for one input of a bought file (RECEIPT-01). It has nothing of any other input. */
public final class ReceiptCutter {
    private ReceiptCutter() {}

    /** The receipt's text. {@code row} counts the inputs from 0, as the result's column {@code input} does. */
    public static String cut(Path out, Path data, long row) {
        try (var file = new BoughtFile(out)) {
            if (!file.isUnchanged()) {
                throw new BoughtFile.Mismatch(out + " has changed since its receipts were saved");
            }
            JobReplay replay = file.read(data, Path.of(file.copyName()), row);
            if (row < 0 || row >= replay.inputs()) {
                throw CliException.users(
                        "OPTIONS_INVALID",
                        "--row is " + row + ", and " + data + " has " + Plural.count(replay.inputs(), "input"),
                        "count from 0, as the result's column input does");
            }
            JobReplay.Input input = replay.input(row);
            if (input.rows() == 0) {
                throw noReceipt(row, "was not sent to a provider (" + input.error() + ")", "choose another row");
            }
            var receipt = new RowReceipt(file.model(), signedRows(file, input, row), MarketJson.object());
            addClaims(receipt, file, data, input, row);
            return JsonMappers.pretty(receipt.toJson()) + "\n";
        } catch (BoughtFile.Mismatch e) {
            throw e.asError();
        }
    }

    /** Passes on the signed rows of each input of a file of batch lines, in one pass; empty if it has none. They are not verified. */
    public static void cutAll(Path out, Path data, Consumer<Optional<RowReceipt>> action) {
        try (var file = new BoughtFile(out)) {
            file.read(data, Path.of(file.copyName()), -1).forEachRowCount(count -> {
                List<SignedRow> rows = new ArrayList<>();
                for (int i = 0; i < count; i++) {
                    BoughtFile.Row row = file.next(true).orElseThrow();
                    row.proof().ifPresent(proof -> rows.add(withPath(row, proof)));
                }
                action.accept(Optional.of(new RowReceipt(file.model(), rows, MarketJson.object()))
                        .filter(any -> !rows.isEmpty()));
            });
        } catch (BoughtFile.Mismatch e) {
            throw e.asError();
        }
    }

    private static SignedRow withPath(BoughtFile.Row row, PieceProof proof) {
        int index = row.entry().index();
        return new SignedRow(row.leaf().orElseThrow(), index, proof.tree().path(index), proof.command());
    }

    /** Writes a receipt, but never over one of the files that it came from. */
    public static void save(String receipt, Path target, Path out, Path data) {
        try {
            for (Path source : List.of(out, FileReceipts.beside(out), data)) {
                if (Files.exists(target) && Files.exists(source) && Files.isSameFile(target, source)) {
                    throw CliException.users(
                            "FILE_NOT_WRITTEN", target + " is one of the job's files", "choose another --out");
                }
            }
            OutputFile.write(target, draft -> Files.writeString(draft, receipt));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", target, e);
        }
    }

    private static CliException noReceipt(long row, String cause, String remedy) {
        return CliException.users("RECEIPT_MISSING", "row " + row + " " + cause, remedy);
    }

    /** An embedding model's choices are further rows of the first input that has any, and every input's result needs them. */
    private static List<SignedRow> signedRows(BoughtFile file, JobReplay.Input input, long row) {
        int choices = file.model().function().generates()
                ? 0
                : file.options().path("choices").size();
        long end = input.firstRow() + input.rows();
        List<SignedRow> own = new ArrayList<>();
        List<SignedRow> shared = new ArrayList<>();
        for (long position = 0; position < end; position++) {
            boolean wanted = position >= input.firstRow() || (position >= 1 && position <= choices);
            BoughtFile.Row next = file.next(wanted).orElseThrow();
            if (wanted) {
                (position >= input.firstRow() ? own : shared).add(signed(next, row));
            }
        }
        own.addAll(shared);
        return own;
    }

    private static SignedRow signed(BoughtFile.Row found, long row) {
        PieceProof proof = found.proof()
                .orElseThrow(() -> noReceipt(
                        row, "has no signed answer", "if it has a result, buy it again with infer --receipts"));
        SignedRow signed = withPath(found, proof);
        if (signed.signed().isEmpty()) {
            throw new BoughtFile.Mismatch("row " + row + " has another input or output than its provider signed");
        }
        return signed;
    }

    private static void addClaims(RowReceipt receipt, BoughtFile file, Path data, JobReplay.Input input, long row) {
        ObjectNode claims = receipt.claims().put(RowReceipt.ROW, row);
        ObjectNode options = resultOptions(file);
        if (!input.batchLine()) {
            claims.set(RowReceipt.OPTIONS, options);
        }
        MarketFunction.Model function = file.model().function();
        if (!RowDerivation.needsNoFiles(function, options)) {
            input.source().ifPresent(source -> claims.set(RowReceipt.SOURCE, source));
            if (function.trained().isPresent()
                    && !(function.manifest().schema().input() instanceof ExampleSchema.Pixels)) {
                ModelCells.find(file, data, row, receipt.answers().get(0).leaf().input())
                        .ifPresent(cells -> claims.putObject(RowReceipt.SOURCE).set(ModelCells.KEY, cells));
            }
        }
        if (input.batchLine() && !claims.has(RowReceipt.SOURCE)) {
            return;
        }
        RowDerivation derived = RowDerivation.of(receipt, file.files());
        if (!derived.sourceFits()) {
            throw new IllegalStateException("a text gives other token ids alone than in its file");
        }
        derived.result().ifPresent(cells -> claims.set(RowReceipt.RESULT, cells));
    }

    private static ObjectNode resultOptions(BoughtFile file) {
        ObjectNode options = MarketJson.object();
        EmbeddingDefaults.from(file.files()).dimensions().ifPresent(count -> options.put("dimensions", count));
        for (var given : file.options().properties()) {
            var value = given.getValue();
            boolean isDefault = value.isContainerNode() ? value.isEmpty() : value.isBoolean() && !value.asBoolean();
            if (RowDerivation.OPTIONS.contains(given.getKey()) && !isDefault) {
                options.set(given.getKey(), value);
            }
        }
        return options;
    }
}
