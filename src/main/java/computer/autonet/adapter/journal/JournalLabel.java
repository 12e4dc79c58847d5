package computer.autonet.adapter.journal;

import java.util.UUID;

/**
 * The identity of a journal (JRN-26). Each restore gives it a new one.
 *
 * @param id random
 * @param restoredMillis when a restore wrote or accepted the journal; 0 if none did
 */
public record JournalLabel(String id, long restoredMillis) {
    public static JournalLabel random(long restoredMillis) {
        return new JournalLabel(UUID.randomUUID().toString(), restoredMillis);
    }

    String text() {
        return id + " " + restoredMillis;
    }

    static JournalLabel parse(String text) {
        String[] words = text.split(" ", -1);
        return new JournalLabel(words[0], Long.parseLong(words[1]));
    }
}
