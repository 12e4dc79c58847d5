package computer.autonet.port.journal;

import computer.autonet.base.Hash;
import java.util.Optional;
import java.util.function.Function;

/** One record per network of what a machine's validators have signed. A disk failure throws {@link java.io.UncheckedIOException}. */
public interface SigningStore {
    Optional<String> read(Hash network);

    /** Replaces the record atomically, also among programs. Once this returns, the new record survives a power cut. */
    void update(Hash network, Function<Optional<String>, String> change);

    /** Where the record is, for messages. */
    String location(Hash network);
}
