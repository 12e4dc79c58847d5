package computer.autonet.port.market;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.program.Image;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramState;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/** Reads what the resolution of a program's log needs (FUNC-05). Methods block. */
public interface ProgramLogs {
    /** The most gas of a log that can be resolved, because a juror may have to compute it from its start. */
    long MAX_GAS = 20_000_000_000L;

    /** A snapshot, with the memory root that its host recorded. */
    record Snapshot(Image image, Hash root) {}

    /**
     * The start of a log.
     *
     * @param state after the entries that were read
     * @param messages from number 0 to the one that was asked for
     * @param snapshots by the first message that each has not seen
     */
    record History(ProgramState state, List<Letter> messages, NavigableMap<Long, Snapshot> snapshots) {
        /** The chain hash after the last message (PROG-04). */
        public Hash chain() {
            return ProgramState.chainOf(state.self(), messages);
        }
    }

    /**
     * Reads a log until it has {@code message}, and results for {@code answered} messages.
     *
     * @throws MarketModel.InvalidRequestException TOO_LARGE if that part exceeds a limit; NO_SUCH_MESSAGE if the log ends before,
     *     which proves nothing because it may grow
     */
    History read(Hash program, long message, long answered);

    /** Empty if the network does not send it, or if it is larger than {@code maxBytes}. */
    Optional<Bytes> blob(BlobId id, int maxBytes);
}
