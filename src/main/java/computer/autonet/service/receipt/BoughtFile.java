package computer.autonet.service.receipt;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.engine.batch.PieceProof;
import computer.autonet.engine.batch.ProofFile;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.port.training.TrainingColumns;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.batch.JobRecord;
import computer.autonet.service.batch.JobReplay;
import computer.autonet.service.output.ResultFormat;
import computer.autonet.service.proof.ReceiptModel;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** A bought result with the proofs beside it, read row by row together with the job's input. All three are untrusted. */
final class BoughtFile implements AutoCloseable {
    /** A row of the job; {@code leaf} is what its provider must have signed. */
    record Row(ProofFile.Entry entry, RowResult result, Optional<PieceProof> proof, Optional<RowLeaf> leaf) {
        /** Whether the row, as the input gives it, is the one in its piece's tree. */
        boolean fits() {
            return proof.orElseThrow()
                    .leafHash(entry.index())
                    .equals(leaf.orElseThrow().hash());
        }
    }

    private final Path out;
    private final Path beside;
    private final ProofFile proofs;
    private final JsonNode job;
    private final ReceiptModel model;
    private final Map<String, byte[]> files = new HashMap<>();
    private Optional<NpyVectors> vectors = Optional.empty();
    private Optional<JobReplay> replay = Optional.empty();
    private Iterator<BatchRow> inputs = Stream.<BatchRow>empty().iterator();

    BoughtFile(Path out) {
        this.out = out;
        beside = FileReceipts.beside(out);
        if (!Files.isRegularFile(out) || !Files.exists(beside)) {
            throw CliException.users(
                    "RECEIPT_MISSING",
                    "there is no file " + (Files.isRegularFile(out) ? beside : out),
                    "name a result of infer --out, with its .receipts file beside it; predict saves none");
        }
        try {
            proofs = new ProofFile(beside);
        } catch (IOException e) {
            throw ProofFile.failure(beside, e);
        }
        try {
            job = MarketJson.read(proofs.job());
            model = ReceiptModel.parse(job.path(FileReceipts.MODEL));
            Map<BlobId, byte[]> stored = new HashMap<>();
            proofs.files().forEach(content -> stored.put(BlobId.of(content), content));
            model.function()
                    .manifest()
                    .preprocessing()
                    .forEach((name, blob) -> files.put(
                            name,
                            Optional.ofNullable(stored.get(blob.id()))
                                    .orElseThrow(() -> ProofFile.failure(
                                            beside,
                                            new IOException("its copy of the model's " + name + " is damaged")))));
        } catch (CodedException e) {
            close();
            throw e;
        }
    }

    ReceiptModel model() {
        return model;
    }

    JsonNode options() {
        return job.path(FileReceipts.OPTIONS);
    }

    /** The model's preprocessing files, which have the hashes of its description. */
    Map<String, byte[]> files() {
        return files;
    }

    /** Whether the result still has the bytes for which the proofs were saved. */
    boolean isUnchanged() {
        try {
            return ProofFile.result(beside)
                    .orElseThrow(() -> new IOException("it is cut off"))
                    .equals(ProofFile.Checksum.of(out));
        } catch (IOException e) {
            throw ProofFile.failure(beside, e);
        }
    }

    /** A name for a copy of the result, which may have been renamed. */
    String copyName() {
        String format = job.path(FileReceipts.FORMAT).asText();
        return Stream.of("result.jsonl", "result.parquet", "result.npy")
                .filter(name -> ResultFormat.of(Path.of(name)).name().equals(format))
                .findFirst()
                .orElse("result");
    }

    /** Reads the input as the job did. The replay writes to {@code copy}, and is closed with this file. */
    JobReplay read(Path data, Path copy, long watched) {
        try {
            if (job.path(FileReceipts.VECTORS_IN_RESULT).asBoolean()) {
                vectors = Optional.of(new NpyVectors(out));
            }
            var job = new JobReplay(model, files, training(), JobRecord.read(options(), data, copy));
            replay = Optional.of(job);
            inputs = job.read(this.job.path(FileReceipts.NAMED_MARKET).asBoolean(), watched)
                    .iterator();
            return job;
        } catch (IOException e) {
            throw CliException.io("FILE_UNREADABLE", out, e);
        }
    }

    private TrainingColumns training() {
        try {
            return job.has(FileReceipts.TRAINING)
                    ? Objects.requireNonNullElse(
                            JsonMapper.builder()
                                    .defaultSetterInfo(JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
                                    .build()
                                    .treeToValue(job.get(FileReceipts.TRAINING), TrainingColumns.class),
                            TrainingColumns.UNKNOWN)
                    : TrainingColumns.UNKNOWN;
        } catch (JsonProcessingException e) {
            throw ProofFile.failure(beside, new IOException("its ranges of the model's columns are damaged", e));
        }
    }

    /** The next row; empty after the last one. Throws {@link Mismatch} if the input has more rows than the job, or fewer. */
    Optional<Row> next(boolean withProof) {
        try {
            Optional<ProofFile.Entry> next = proofs.next();
            if (next.isPresent() != inputs.hasNext()) {
                throw new Mismatch("the input has " + (next.isPresent() ? "fewer" : "more") + " rows than the job had");
            }
            if (next.isEmpty()) {
                return Optional.empty();
            }
            ProofFile.Entry entry = next.get();
            Bytes input = inputs.next().input();
            RowResult result = entry.result();
            if (vectors.isPresent()) {
                result = new RowResult(Bytes.join(result.output(), vectors.get().next()), result.error());
            }
            if (!withProof || !entry.hasProof()) {
                return Optional.of(new Row(entry, result, Optional.empty(), Optional.empty()));
            }
            PieceProof proof = proofs.proof(entry);
            OptionalLong seed = proof.rowSeed(entry.index());
            RowLeaf leaf = proof.leaf(
                    entry,
                    seed.isPresent() && model.function().generates()
                            ? JobReplay.withIdleSeed(input, seed.getAsLong())
                            : input,
                    new Pieces.Row(result.error().map(CodedException::code).orElse(""), result.output()));
            return Optional.of(new Row(entry, result, Optional.of(proof), Optional.of(leaf)));
        } catch (IOException e) {
            throw ProofFile.failure(beside, e);
        }
    }

    /** The input, the result and the proofs do not belong together. */
    static final class Mismatch extends RuntimeException {
        private static final long serialVersionUID = 1;

        Mismatch(String problem) {
            super(problem);
        }

        UserError asError() {
            return new UserError(
                    "RECEIPT_MISMATCH",
                    String.valueOf(getMessage()),
                    "give the result as infer wrote it, and --data the file that it read",
                    this);
        }
    }

    @Override
    public void close() {
        try (proofs) {
            replay.ifPresent(JobReplay::close);
            if (vectors.isPresent()) {
                vectors.get().close();
            }
        } catch (IOException e) {
            throw ProofFile.failure(beside, e);
        }
    }
}
