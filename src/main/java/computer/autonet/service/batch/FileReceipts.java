package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.BlobId;
import computer.autonet.engine.batch.JobProofs;
import computer.autonet.engine.batch.ProofFile;
import computer.autonet.engine.batch.ProofFileWriter;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.file.FileAccess;
import computer.autonet.port.file.Renames;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.service.output.ResultFormat;
import computer.autonet.service.proof.ReceiptModel;
import computer.autonet.support.JsonMappers;
import computer.autonet.support.Plural;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Saves the proofs of a purchase beside its result, while that is written (RECEIPT-05, RECEIPT-06). */
public final class FileReceipts {
    /** Whether a purchase saves receipts. */
    public enum Mode {
        /** For the rows that have a proof. */
        IF_POSSIBLE,
        /** Kept answers without a proof are bought again, and a job that can have no receipts is refused. */
        REQUIRED,
        NONE;

        public static Mode of(Optional<Boolean> wanted) {
            return wanted.map(yes -> yes ? REQUIRED : NONE).orElse(IF_POSSIBLE);
        }
    }

    public static final String MODEL = "model";
    public static final String OPTIONS = "options";
    public static final String NAMED_MARKET = "named_market";
    public static final String FORMAT = "format";

    /** Whether each answer has only its token count, because row i of the .npy result is its vector. */
    public static final String VECTORS_IN_RESULT = "vectors_in_result";

    /** What a trained model's folder says about its table, if anything. The result's warnings depend on it. */
    public static final String TRAINING = "training";

    private final JobModel model;
    private final ReceiptModel named;
    private final FileRequest request;
    private final Path out;
    private final Path file;
    private final boolean namedMarket;
    private final Consumer<String> progress;

    private FileReceipts(
            JobModel model, ReceiptModel named, FileRequest request, boolean namedMarket, Consumer<String> progress) {
        this.model = model;
        this.named = named;
        this.request = request;
        this.namedMarket = namedMarket;
        this.progress = progress;
        out = request.output().out().orElseThrow();
        file = beside(out);
    }

    /** Where the proofs of a result are. */
    public static Path beside(Path out) {
        return out.resolveSibling(out.getFileName() + ".receipts");
    }

    /** Before anything is paid. Empty if the purchase is to have no receipts, or can have none. */
    static Optional<FileReceipts> plan(
            JobModel model, FileRequest request, BatchPurchase purchase, Consumer<String> progress) {
        if (purchase.receipts() == Mode.NONE) {
            return Optional.empty();
        }
        Optional<ReceiptModel> named = describe(model, purchase);
        boolean hasPlace = request.output().out().filter(FileReceipts::hasPlace).isPresent();
        if (purchase.receipts() == Mode.REQUIRED) {
            FileRequest.refuseIf(
                    !hasPlace,
                    "receipts are saved beside the result",
                    "give --out a file in a folder that you can write");
            FileRequest.refuseIf(
                    named.isEmpty(),
                    "a built-in network, a confidential model and a market without pieces give no receipts",
                    "leave out --receipts");
        }
        return named.filter(any -> hasPlace)
                .map(known -> new FileReceipts(
                        model, known, request, purchase.order().market().isPresent(), progress));
    }

    private static boolean hasPlace(Path out) {
        try {
            return (Files.notExists(out) || Files.isRegularFile(out))
                    && !OutputFile.isStdout(out)
                    && Files.isWritable(out.toAbsolutePath().resolveSibling(""));
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", out, e);
        }
    }

    /** Empty if the model's rows can have no receipts. */
    public static Optional<ReceiptModel> describe(JobModel model, BatchPurchase purchase) {
        if (!(model.definition() instanceof ModelManifest manifest) || !model.takesPieces()) {
            return Optional.empty();
        }
        if (model.function().isPresent()) {
            return Optional.of(new ReceiptModel(
                    (MarketFunction.Model) model.function().get().function(), model.name(), Optional.empty()));
        }
        MarketTerms terms = JobMarkets.find(
                        purchase.session(), purchase.order().market().orElseThrow())
                .terms();
        return Optional.of(new ReceiptModel(
                        new MarketFunction.Model(manifest, Optional.of(new BlobId(model.id()))),
                        Optional.empty(),
                        Optional.of(new ReceiptModel.Round(terms.project(), model.round()))))
                .filter(any -> terms.members().isEmpty());
    }

    /** A written result, and its proofs if any row has one. */
    record Saved(JobOutput output, Optional<Path> file) {}

    /**
     * Writes the result and its proofs. Both files are created before anything is bought.
     *
     * @param write writes the result, and passes its rows through the operator that it gets
     */
    Saved save(
            FileTask task, Supplier<JobProofs> proofs, Function<UnaryOperator<Iterator<RowResult>>, JobOutput> write) {
        boolean inResult =
                task.writesWholeVectors() && ResultFormat.of(out) == ResultFormat.NPY && !request.keepGoing();
        ObjectNode job = MarketJson.object()
                .put(NAMED_MARKET, namedMarket)
                .put(FORMAT, ResultFormat.of(out).name())
                .put(VECTORS_IN_RESULT, inResult);
        job.set(MODEL, named.toJson());
        job.set(OPTIONS, JobRecord.write(request));
        if (!model.training().equals(TrainingColumns.UNKNOWN)) {
            job.set(TRAINING, JsonMappers.JSON.valueToTree(model.training()));
        }
        try {
            if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !ProofFile.isOne(file)) {
                throw CliException.users(
                        "FILE_NOT_WRITTEN",
                        file + " exists, and is not a file of receipts",
                        "move it, choose another --out, or add --no-receipts");
            }
            boolean replacesResult = Files.exists(out);
            Saved saved = OutputFile.write(file, draft -> {
                try (var writer = new ProofFileWriter(
                        draft,
                        MarketJson.write(job),
                        model.preprocessing().get().values(),
                        named.subjects().keySet())) {
                    int stored = inResult ? Integer.BYTES : Integer.MAX_VALUE;
                    JobOutput output = write.apply(results -> recording(results, writer, proofs, stored));
                    ProofFile.Checksum result = ProofFile.Checksum.of(out);
                    writer.finish(result);
                    FileAccess.copy(out, draft);
                    makeWay(replacesResult, result);
                    report(writer);
                    return new Saved(output, Optional.of(file).filter(any -> writer.proved() > 0));
                }
            });
            if (saved.file.isEmpty()) {
                Files.delete(file);
            }
            return saved;
        } catch (IOException e) {
            throw CliException.io("FILE_NOT_WRITTEN", file, e);
        }
    }

    private Iterator<RowResult> recording(
            Iterator<RowResult> results, ProofFileWriter writer, Supplier<JobProofs> proofs, int storedBytes) {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return results.hasNext();
            }

            @Override
            public RowResult next() {
                RowResult result = results.next();
                try {
                    writer.add(result, proofs.get(), storedBytes);
                } catch (IOException e) {
                    throw CliException.io("FILE_NOT_WRITTEN", file, e);
                }
                return result;
            }
        };
    }

    /** Earlier proofs go with their result. If that was moved, they may be its only ones, and are kept. */
    private void makeWay(boolean replacesResult, ProofFile.Checksum result) throws IOException {
        if (!Files.exists(file)) {
            return;
        }
        if (replacesResult || ProofFile.result(file).equals(Optional.of(result))) {
            progress.accept("replacing " + file + " together with its result");
            Files.delete(file);
            return;
        }
        Path kept = Stream.iterate(1, number -> number + 1)
                .map(number -> file.resolveSibling(file.getFileName() + "." + number))
                .filter(name -> Files.notExists(name, LinkOption.NOFOLLOW_LINKS))
                .findFirst()
                .orElseThrow();
        Renames.move(file, kept);
        progress.accept("note: " + file + " belonged to a result that is no longer here, and is now " + kept);
    }

    private void report(ProofFileWriter writer) {
        if (writer.unproved() > 0) {
            progress.accept("note: there is no receipt for " + Plural.count(writer.unproved(), "row")
                    + ", bought by an earlier release or under earlier rules; on a current network, run the command"
                    + " with --receipts to buy them again");
        }
    }
}
