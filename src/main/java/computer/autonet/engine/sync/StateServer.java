package computer.autonet.engine.sync;

import computer.autonet.base.Bytes;
import computer.autonet.codec.Ids;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.v1.GetCertifiedStateRequest;
import computer.autonet.v1.GetCertifiedStateResponse;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers {@code GetCertifiedState} from snapshot stores, while their validators keep writing to them (SYNC-01). */
public record StateServer(List<? extends SnapshotStore> sources, ProofSource proofs) {
    /** Clients try no more sources than this, whatever a gateway claims. */
    public static final int MAX_SOURCES = 16;

    private static final Logger LOG = LoggerFactory.getLogger(StateServer.class);

    /** Blocks on the disk. A store that cannot be read answers like an empty one. */
    public GetCertifiedStateResponse answer(GetCertifiedStateRequest request) {
        var response = GetCertifiedStateResponse.newBuilder().setSources(sources.size());
        if (Integer.toUnsignedLong(request.getSource()) >= sources.size()) {
            return response.build();
        }
        if (request.hasProof()) {
            return response.setServesProofs(true)
                    .setProof(proofs.answer(request.getProof()))
                    .build();
        }
        SnapshotStore store = sources.get(request.getSource());
        try {
            if (request.hasRowsAfter()) {
                chunk(store, Ids.bytes(request.getRowsAfter()))
                        .forEach((key, value) -> response.addRows(GetCertifiedStateResponse.Row.newBuilder()
                                .setKey(Ids.bytes(key))
                                .setValue(Ids.bytes(value))));
            } else {
                new ValidatorArchive(store)
                        .find(Ids.bytes(request.getValidatorsAt()))
                        .ifPresent(proof -> response.setValidators(Ids.bytes(proof)));
            }
        } catch (UncheckedIOException e) {
            LOG.debug("no certified state is served", e);
        }
        return response.build();
    }

    private static SortedMap<Bytes, Bytes> chunk(SnapshotStore store, Bytes after) {
        SortedMap<Bytes, Bytes> rows = store.scan(
                Collections.max(List.of(after, SnapshotKeys.RECORDS)),
                SnapshotKeys.end(SnapshotKeys.RECORDS),
                SnapshotKeys.CHUNK_BYTES);
        // Read after the scan, so that a save in between hides no row. Later rows belong to an unverified download.
        long committed =
                store.get(SnapshotKeys.COMMITTED).map(SnapshotKeys::number).orElse(0L);
        return rows.headMap(SnapshotKeys.recordsAfter(committed));
    }
}
