package computer.autonet.adapter.journal;

import java.util.Optional;

/**
 * How far a node has used a journal (JRN-27). A journal that lacks a confirmed position has gone back in time.
 *
 * @param run a random id for one start of the node
 * @param beat the number of a heartbeat that this run has written
 * @param write the node's newest write to a process's log, where the journal can look it up
 */
public record JournalPosition(String run, long beat, Optional<LastWrite> write) {
    /** @param writer Pekko's id of the actor that wrote, since another one may reuse the sequence number after a loss */
    public record LastWrite(String log, long sequence, String writer) {}

    public JournalPosition next() {
        return new JournalPosition(run, beat + 1, write);
    }

    /** With a later write, if there is one. */
    public JournalPosition with(Optional<LastWrite> later) {
        return new JournalPosition(run, beat, later.or(() -> write));
    }

    public String text() {
        return run + " " + beat
                + write.map(last -> " " + last.log() + " " + last.sequence() + " " + last.writer())
                        .orElse("");
    }

    public static JournalPosition parse(String text) {
        String[] words = text.split(" ", -1);
        return new JournalPosition(
                words[0],
                Long.parseLong(words[1]),
                words.length > 2
                        ? Optional.of(new LastWrite(words[2], Long.parseLong(words[3]), words[4]))
                        : Optional.empty());
    }
}
