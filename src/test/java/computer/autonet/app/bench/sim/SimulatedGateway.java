package computer.autonet.app.bench.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.service.local.DirectGateway;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import java.util.Map;
import java.util.Optional;

/** The gateway calls that participants make, answered from a simulated ledger with one storage node. Subclasses supply the transport. */
public abstract class SimulatedGateway extends DirectGateway {
    private final SimulatedLedger<?> ledger;
    private final Map<Hash, byte[]> blobs;
    private final int chunkBytes;

    protected SimulatedGateway(SimulatedLedger<?> ledger, Map<Hash, byte[]> blobs, int chunkBytes) {
        super(ledger.genesis);
        this.ledger = ledger;
        this.blobs = blobs;
        this.chunkBytes = chunkBytes;
    }

    @Override
    protected Optional<Outcome> offer(ProcessId target, Input input) {
        return ledger.offer(target, input);
    }

    @Override
    protected long nowMillis() {
        return ledger.nowMillis();
    }

    @Override
    protected Optional<ProcessState<?>> state(ProcessId process) {
        return ledger.isDown(process)
                ? Optional.empty()
                : Optional.of(ledger.host(process).state());
    }

    /** The journal answers even while the process is down. */
    @Override
    protected Optional<Bytes> entry(ProcessId process, long slot) {
        var journal = ledger.host(process).journal;
        return slot < journal.size() ? Optional.of(journal.get((int) slot).bytes()) : Optional.empty();
    }

    @Override
    protected Hash entryHash(ProcessId process, long slot) {
        return ledger.host(process).journal.get((int) slot).hash();
    }

    @Override
    protected Changes changes(Bytes cursor) {
        return ledger.changes.since(cursor);
    }

    @Override
    protected Hash store(ByteString blob) {
        byte[] content = blob.toByteArray();
        Hash id = Hash.digest(content);
        blobs.put(id, content);
        return id;
    }

    @Override
    protected Optional<GetBlobResponse> chunk(GetBlobRequest in, int index) {
        byte[] content = blobs.get(Ids.hash(in.getId()));
        if (content == null) {
            throw noSuchBlob();
        }
        long end = in.getMaxBytes() == 0 ? content.length : Math.min(content.length, in.getMaxBytes());
        long from = (long) index * chunkBytes;
        return index > 0 && from >= end
                ? Optional.empty()
                : Optional.of(GetBlobResponse.newBuilder()
                        .setSize(content.length)
                        .setChunk(UnsafeByteOperations.unsafeWrap(
                                content, (int) from, (int) Math.min(chunkBytes, end - from)))
                        .build());
    }
}
