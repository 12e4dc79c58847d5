package computer.autonet.engine.sync;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.testkit.MemorySnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ValidatorArchiveTest {
    private final MemorySnapshot store = new MemorySnapshot();
    private final ValidatorArchive archive = new ValidatorArchive(store);

    /** Returns the ids of a hundred checkpoints, each of which has its number as its proof. */
    private List<Bytes> addFrom(long first) {
        Hash any = Hash.digest("any");
        List<Bytes> ids = new ArrayList<>();
        for (long number = first; number < first + 100; number++) {
            var checkpoint = new Certificate(number, any, any, any, any, 1, new BlobId(any));
            archive.add(List.of(checkpoint), SnapshotKeys.bytes(number));
            ids.add(Bytes.of(checkpoint.id().toArray()));
        }
        return ids;
    }

    @Test
    void sync06ACheckpointLeadsToTheProofAtOrBeforeIt() {
        List<Bytes> ids = addFrom(1);
        assertThat(Stream.of(1, 32, 33, 99, 100)
                        .map(number -> SnapshotKeys.number(
                                archive.find(ids.get(number - 1)).orElseThrow())))
                .containsExactly(1L, 1L, 33L, 97L, 100L);
    }

    @Test
    void sync06NewCheckpointsReplaceTheOldest() {
        List<Bytes> old = addFrom(1);
        int rows = store.rows().size();
        assertThat(addFrom(1 + ValidatorArchive.CHECKPOINTS_KEPT))
                .allMatch(id -> archive.find(id).isPresent());
        assertThat(old).allMatch(id -> archive.find(id).isEmpty());
        assertThat(store.rows()).hasSize(rows);
    }
}
