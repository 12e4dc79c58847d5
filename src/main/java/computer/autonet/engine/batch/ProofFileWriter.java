package computer.autonet.engine.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.port.market.AnswerRows;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Writes a {@link ProofFile}, one row at a time. It holds a position and a seed for each piece. */
public final class ProofFileWriter implements Closeable {
    /** @param withheldSeed that of a reused piece, whose other rows belong to an earlier job */
    private record Written(long position, Optional<Hash> withheldSeed) {}

    private static final Written NO_PROOF = new Written(ProofFile.NO_PIECE, Optional.empty());

    private final OutputStream out;
    private final Set<Hash> subjects;
    private final Map<ProofPlace, Written> pieces = new HashMap<>();
    private final ByteBuffer head = ByteBuffer.allocate(ProofFile.ROW_HEAD_BYTES);
    private long position;
    private long proved;
    private long unproved;

    /**
     * @param job describes the job
     * @param files the model's preprocessing files
     * @param subjects a piece with any other subject counts as one without a proof
     */
    public ProofFileWriter(Path file, Bytes job, Collection<byte[]> files, Set<Hash> subjects) throws IOException {
        this.subjects = subjects;
        var start = new RecordBytes().put(job).put(files.size());
        for (byte[] content : files) {
            start.put(deflate(content));
        }
        out = new BufferedOutputStream(Files.newOutputStream(file), ProofFile.BUFFER_BYTES);
        write(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(ProofFile.MAGIC)
                .putInt(ProofFile.VERSION)
                .array());
        write(start.toArray());
    }

    private static Bytes deflate(byte[] content) throws IOException {
        var packed = new ByteArrayOutputStream();
        var deflater = new Deflater(Deflater.BEST_SPEED);
        try (var packing = new DeflaterOutputStream(packed, deflater)) {
            packing.write(content);
        } finally {
            deflater.end();
        }
        return Bytes.of(packed.toByteArray());
    }

    private void write(byte[] bytes) throws IOException {
        out.write(bytes);
        position += bytes.length;
    }

    /** Adds the next row. With {@code storedBytes}, only that many of an answer's bytes: the result file has the others. */
    public void add(RowResult result, JobProofs proofs, int storedBytes) throws IOException {
        ProofPlace place = ProofPlace.of(Math.max(0, result.place()));
        Written piece = result.place() == RowResult.NO_PLACE ? NO_PROOF : piece(place, proofs);
        if (piece.withheldSeed.isPresent()) {
            write(new byte[] {ProofFile.SALT});
            write(AnswerRows.salt(piece.withheldSeed.get(), place.row()).toArray());
        }
        if (piece.position != ProofFile.NO_PIECE) {
            proved++;
        } else if (result.error().isEmpty()) {
            unproved++;
        }
        byte[] output = result.output().toArray();
        int length = result.error().isPresent() ? output.length : Math.min(storedBytes, output.length);
        write(head.clear()
                .put(result.error().isPresent() ? ProofFile.FAILED : ProofFile.ANSWERED)
                .putLong(piece.position)
                .putShort((short) place.row())
                .putInt(length)
                .array());
        out.write(output, 0, length);
        position += length;
        if (result.error().isPresent()) {
            var error = result.error().get();
            write(new RecordBytes()
                    .put(error.code())
                    .put(error.problem())
                    .put(error.remedy())
                    .toArray());
        }
    }

    /** Where the file has a piece's proof, which is written before its first row. */
    private Written piece(ProofPlace place, JobProofs proofs) throws IOException {
        var first = new ProofPlace(place.reused(), place.piece(), 0);
        Written known = pieces.get(first);
        if (known != null) {
            return known;
        }
        Optional<PieceProof> proof = proofs.at(place).filter(found -> subjects.contains(found.subject()));
        Written written = NO_PROOF;
        if (proof.isPresent()) {
            write(new byte[] {ProofFile.PIECE});
            written = new Written(position, proof.filter(any -> place.reused()).map(PieceProof::saltSeed));
            PieceProof stored = place.reused() ? proof.get().withoutSaltSeed() : proof.get();
            write(new RecordBytes().put(stored.toBytes()).toArray());
        }
        pieces.put(first, written);
        return written;
    }

    /** The rows that have a proof. */
    public long proved() {
        return proved;
    }

    /** The answers that have none. */
    public long unproved() {
        return unproved;
    }

    /** Ends the file with the checksum of its result file. */
    public void finish(ProofFile.Checksum result) throws IOException {
        write(ByteBuffer.allocate(ProofFile.END_BYTES)
                .put(ProofFile.END)
                .putLong(result.bytes())
                .putInt(result.crc())
                .array());
    }

    @Override
    public void close() throws IOException {
        out.close();
    }
}
