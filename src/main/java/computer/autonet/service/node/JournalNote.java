package computer.autonet.service.node;

import computer.autonet.adapter.journal.JournalLabel;
import computer.autonet.adapter.journal.JournalPosition;
import computer.autonet.adapter.journal.SectorFile;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a data folder remembers of the journal that its node has used (JRN-27). It is written after the journal has confirmed the
 * position, so a crash never leaves it ahead.
 *
 * @param journal the id of the journal's label
 * @param name see {@link JournalSettings}, also for the network and the address
 * @param millis when the journal confirmed the position
 */
record JournalNote(String network, String journal, String name, String address, long millis, JournalPosition position) {
    private static final Logger LOG = LoggerFactory.getLogger(JournalNote.class);

    /** The clocks of nodes may differ by this much (JRN-24). */
    private static final long SKEW_MILLIS = 10_000;

    /** Empty if the folder has none for this network. A damaged note proves nothing, and only causes a warning. */
    static Optional<JournalNote> read(JournalSettings settings) throws IOException {
        try {
            return settings.noteFile()
                    .read()
                    .map(JournalNote::of)
                    .filter(note -> note.network.equals(settings.network()));
        } catch (SectorFile.DamagedException e) {
            LOG.warn("{}, so this start cannot check whether the journal has lost entries", e.getMessage());
            return Optional.empty();
        }
    }

    static JournalNote of(Map<String, String> values) {
        return new JournalNote(
                values.getOrDefault("network", ""),
                values.getOrDefault("journal", ""),
                values.getOrDefault("name", ""),
                values.getOrDefault("address", ""),
                Long.parseLong(values.getOrDefault("millis", "0")),
                JournalPosition.parse(values.getOrDefault("position", " 0")));
    }

    Map<String, String> values() {
        return Map.of(
                "network", network,
                "journal", journal,
                "name", name,
                "address", address,
                "millis", String.valueOf(millis),
                "position", position.text());
    }

    /** Whether an operator restored this journal after the note's last use, and so has accepted what it lacks. */
    boolean precedes(JournalLabel label) {
        return label.restoredMillis() > 0 && label.restoredMillis() > millis - SKEW_MILLIS;
    }
}
