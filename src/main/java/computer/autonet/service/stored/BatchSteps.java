package computer.autonet.service.stored;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.client.RefusedException;
import computer.autonet.engine.batch.JobSupervisor;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.data.Cancellation;
import computer.autonet.port.file.Folders;
import computer.autonet.port.file.WholeFile;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.PromptSettings;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.serve.ServedModel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Moves a batch to its next status (FILES-03). Each step can be repeated after a crash. For one thread for each batch. */
record BatchSteps(ServerStore store, List<ServedModel> models, BatchEngine engine, Consumer<String> log) {
    /** The envelope of an output line or an error line, and that of a receipt with its model's description. */
    private static final long LINE_BYTES = 1_024;

    private static final long RECEIPT_BYTES = 8_192;

    /** The signed answer and the Merkle path of one row in a receipt. */
    private static final long PROOF_BYTES = 2_048;

    /** A float has four bytes, and up to fifteen characters. */
    private static final long TEXT_FACTOR = 4;

    void step(StoredBatch batch) throws IOException {
        if (batch.needsInput()) {
            validate(batch);
        } else if (batch.work().outputs().isEmpty()) {
            compute(batch);
        } else {
            new BatchOutput(store, batch).finish();
        }
    }

    /** Ends a batch that has no result. */
    void abandon(String id, List<StoredBatch.Flaw> flaws) {
        store.update(id, batch -> {
            long total = batch.work().counts().total();
            return batch.failing(flaws)
                    .ended(
                            StoredBatch.Status.FAILED,
                            new StoredBatch.Counts(total, 0, total, 0, 0),
                            Map.of(),
                            store.now());
        });
    }

    private void validate(StoredBatch batch) throws IOException {
        if (batch.status() == StoredBatch.Status.CANCELLING) {
            abandon(batch.id(), List.of());
            return;
        }
        var work = new BatchFolder(store.path(batch.id()));
        Folders.createPrivate(work.path());
        try (ServerStore.Claim claim = store.claim()) {
            BatchInput.Checked input = new BatchInput(
                            batch,
                            models,
                            bytes -> claim.growTo(bytes - batch.work().reserved()))
                    .copy(store.path(batch.order().inputFile()), work);
            Cancellation.check();
            if (input.flaws().isEmpty()) {
                var counts = new StoredBatch.Counts(input.requests(), 0, input.refused(), 0, 0);
                store.update(
                        batch.id(), current -> current.validated(input.model(), counts, input.bytes(), store.now()));
            } else {
                abandon(batch.id(), input.flaws());
            }
        }
    }

    private void compute(StoredBatch batch) throws IOException {
        var work = new BatchFolder(store.path(batch.id()));
        if (Files.size(work.input()) == 0) {
            Files.write(work.result(), new byte[0]);
            written(batch, work, Optional.empty());
            return;
        }
        String endpoint = batch.order().endpoint();
        ServedModel model = models.stream()
                .filter(each -> each.name().equals(batch.work().model())
                        && each.batchEndpoints().contains(endpoint)
                        && engine.takesBatches(each)
                        && engine.buys() == batch.order().bought())
                .findFirst()
                .orElseThrow(() -> new RefusedException(
                        "NO_PROVIDER",
                        "this server does not " + (batch.order().bought() ? "buy " : "run ")
                                + batch.work().model(),
                        "start it as when the batch was created"));
        // A rerun has to ask for the same rows, so the seeds follow from the id.
        long seed = ByteBuffer.wrap(Hash.digest(batch.id()).toArray()).getInt();
        var request = new FileRequest(
                ModelFiles.InputFile.of(work.input()),
                new PredictionOutput(Optional.of(work.result()), false, false, true),
                endpoint.equals("/v1/embeddings"),
                model.batchDefaults(endpoint, seed)
                        .map(usual -> new PromptSettings(Optional.of(false), Optional.empty(), usual))
                        .orElse(PromptSettings.DEFAULTS),
                Optional.empty());
        long refused;
        try (Stream<String> lines = Files.lines(work.refused())) {
            refused = lines.count();
        }
        engine.run(new BatchEngine.Run(
                model,
                endpoint,
                request,
                work.state(),
                new Progress(batch, refused),
                line -> {
                    if (line.startsWith("warning: ")) {
                        log.accept("warning: " + batch.id() + line.substring("warning".length()));
                    }
                },
                cost -> written(batch, work, cost)));
    }

    private void written(StoredBatch batch, BatchFolder work, Optional<Amount> cost) {
        try {
            for (Path file : List.of(work.result(), FileReceipts.beside(work.result()), work.path())) {
                if (Files.exists(file)) {
                    WholeFile.sync(file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<StoredBatch.Output, String> outputs = new EnumMap<>(StoredBatch.Output.class);
        Stream.of(StoredBatch.Output.values()).forEach(output -> outputs.put(output, store.newFileId()));
        store.update(
                batch.id(),
                current -> current.written(outputs, cost.map(Amount::toString).orElse(""), store.now()));
    }

    private final class Progress implements JobSupervisor {
        private final String id;
        private final long total;
        private final long refused;
        private long failed;
        private long allRows;
        private boolean stopped;

        Progress(StoredBatch batch, long refused) {
            id = batch.id();
            total = batch.work().counts().total();
            this.refused = refused;
        }

        @Override
        public void read(RowSpool rows, long failedInputs) {
            failed = refused + failedInputs;
            allRows = rows.count();
            StoredBatch.Work work = store.batch(id).work();
            if (!work.begun() && !wantsStop()) {
                long text = TEXT_FACTOR * (allRows == 0 ? 0 : rows.bytes(rows.all()));
                long receipts = text + rows.inputBytes() + total * RECEIPT_BYTES + allRows * PROOF_BYTES;
                store.begin(id, text + total * LINE_BYTES + (engine.buys() ? receipts : 0));
            }
        }

        /** A line may have several rows, so the count is in proportion. Rows that the job does not have to compute are done. */
        @Override
        public void advanced(long rows, long wanted) {
            long completed = (total - failed) * (allRows - wanted + rows) / allRows;
            store.count(id, new StoredBatch.Counts(total, completed, failed, 0, 0));
        }

        @Override
        public boolean wantsStop() {
            stopped |= store.batch(id).mustStop(store.now());
            return stopped;
        }
    }
}
