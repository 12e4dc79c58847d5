package computer.autonet.protocol.task;

import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Where a committee finds a solver's data.
 *
 * @param ciphertext the sealed set
 * @param keys a share of its salt for each seat, in the order of the seats (KEY-07)
 * @param run of its training (TRAIN-12), sealed, where the committee repeats only samples of it
 * @param checks present with forced errors (FORCE-01)
 * @param dataKey the salt of the data, if the terms ask for open data (CHAL-03)
 */
public record DataShare(
        BlobId ciphertext, BlobId keys, Optional<BlobId> run, Optional<ReplayChecks> checks, Optional<Hash> dataKey) {

    /** Where the committee repeats the whole training. */
    public DataShare(BlobId ciphertext, BlobId keys) {
        this(ciphertext, keys, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** OWNED-05: seats have the owner's data already, so every field names the run. */
    public static DataShare ofRun(BlobId run) {
        return new DataShare(run, run, Optional.of(run), Optional.empty(), Optional.empty());
    }

    /** OWNED-05: a share that only carries checks. The stored format requires two blobs, so both name the revealed update. */
    public static DataShare forChecksOf(Update update) {
        return new DataShare(update.ciphertext(), update.ciphertext());
    }

    public List<BlobId> blobs() {
        return Stream.concat(Stream.of(ciphertext, keys), run.stream()).toList();
    }

    public DataShare with(ReplayChecks value) {
        return new DataShare(ciphertext, keys, run, Optional.of(value), dataKey);
    }
}
