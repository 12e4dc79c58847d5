package computer.autonet.service.values;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.CodedException;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobResult;
import computer.autonet.service.batch.PromptSettings;
import computer.autonet.service.predict.MemoryFiles;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.receipt.ReceiptCutter;
import computer.autonet.support.JsonMappers;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;

/**
 * Buys one answer as a job of one row, so that it is checked, journalled and proved like any other (BATCH-09).
 *
 * @param receipt where to write the answer's receipt
 */
public record PromptPurchase(String prompt, PromptSettings settings, Optional<Path> receipt) {
    private static final String COLUMN = "prompt";
    private static final String FILE_REMEDY = ", or add --keep-going";

    /** The mode that the purchase must have. */
    public FileReceipts.Mode receipts() {
        return FileReceipts.Mode.of(Optional.of(receipt.isPresent()));
    }

    /** @param delivery shows the job and its row, and returns whether the user has them */
    public void buy(JobModel model, BatchPurchase purchase, BiPredicate<JobResult, JsonNode> delivery) {
        if (!model.generates()) {
            throw CliException.users(
                    "OPTIONS_INVALID", "--prompt needs a language model", "give this model a file with --input");
        }
        try (var scratch = PrivateFolder.temporary()) {
            Path out = scratch.path().resolve("answer.jsonl");
            if (receipt.isEmpty()) {
                buy(model, purchase, out, Optional.empty(), delivery);
            } else {
                // A receipt that has no place is refused before anything is paid.
                var unused = OutputFile.write(
                        receipt.get(), draft -> buy(model, purchase, out, Optional.of(draft), delivery));
            }
        } catch (IOException e) {
            throw CliException.io(
                    "FILE_NOT_WRITTEN", receipt.orElseGet(() -> Path.of(System.getProperty("java.io.tmpdir"))), e);
        }
    }

    private JobResult buy(
            JobModel model,
            BatchPurchase purchase,
            Path out,
            Optional<Path> draft,
            BiPredicate<JobResult, JsonNode> delivery)
            throws IOException {
        Path input = MemoryFiles.table(List.of(Map.of(COLUMN, prompt)));
        var request = new FileRequest(
                new ModelFiles.InputFile(
                        input,
                        Optional.of(COLUMN),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        List.of()),
                new PredictionOutput(Optional.of(out), false, true, false),
                false,
                settings,
                Optional.empty());
        try {
            return new FileInference(model, request, purchase.progress()).buy(purchase, result -> {
                try {
                    if (draft.isPresent()) {
                        Files.writeString(draft.get(), ReceiptCutter.cut(out, input, 0));
                    }
                    return delivery.test(result, JsonMappers.JSON.readTree(Files.readString(out)));
                } catch (IOException e) {
                    throw CliException.io("FILE_NOT_WRITTEN", receipt.orElse(out), e);
                }
            });
        } catch (CodedException e) {
            // The user has given no file.
            String place = input + ", line 1: ";
            throw e.problem().startsWith(place)
                    ? CliException.users(
                            e.code(),
                            e.problem().substring(place.length()),
                            e.remedy().replace(FILE_REMEDY, ""))
                    : e;
        }
    }
}
