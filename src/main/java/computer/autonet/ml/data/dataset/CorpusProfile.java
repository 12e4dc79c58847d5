package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.CorpusFile;
import computer.autonet.ml.data.table.CorpusRecord;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Checks a whole corpus and counts its content, which needs no model. */
final class CorpusProfile implements CorpusFile.Visitor {
    private static final int TEXT_TOKENS = 64;
    private static final int CHAT_TOKENS = 512;

    /** Keys can be data, and so have no bound of their own. */
    private static final int MAX_FIELDS = 200;

    private static final int MAX_NAME_CHARS = 100;

    private final Map<String, LineTally> read = new LinkedHashMap<>();
    private final Map<String, LineTally> unread = new LinkedHashMap<>();
    private final LineTally empty = new LineTally();
    private final LineTally unprompted = new LineTally();
    private long records;
    private long documents;
    private long characters;
    private long chats;

    CorpusProfile(CorpusFile file) {
        file.read(this);
        if (characters + chats == 0) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    file.name() + " has no text",
                    "give plain text, or chats as JSON Lines");
        }
    }

    @Override
    public void text(String piece, boolean last) {
        characters += piece.length();
        documents += last ? 1 : 0;
    }

    @Override
    public void record(CorpusRecord record) {
        records++;
        record.fields()
                .forEach((name, isRead) -> tally(isRead ? read : unread, name).add(record.line()));
        if (!record.chat().isEmpty()) {
            chats++;
        } else if (record.text().isEmpty()) {
            empty.add(record.line());
        } else {
            text(record.text(), true);
            if (record.isPair()) {
                unprompted.add(record.line());
            }
        }
    }

    private static LineTally tally(Map<String, LineTally> fields, String name) {
        boolean listed = name.length() <= MAX_NAME_CHARS && (fields.size() < MAX_FIELDS || fields.containsKey(name));
        return fields.computeIfAbsent(listed ? name : "(other fields)", key -> new LineTally());
    }

    /** What the file has and the model will not see. */
    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (!unread.isEmpty()) {
            notes.add("fields that are not learned: " + Cells.list(unread.keySet()));
        }
        if (empty.count() > 0) {
            notes.add(empty.outOf(records, "records") + " have no text or reply, and are left out");
        }
        if (unprompted.count() > 0) {
            notes.add(
                    unprompted.outOf(records, "records") + " have no prompt, so their reply is learned as plain text");
        }
        return notes;
    }

    /** Text fills every window, but a short chat costs only its own length. */
    int defaultMaxTokens() {
        return chats > 0 ? CHAT_TOKENS : TEXT_TOKENS;
    }

    DataSummary summary(int maxTokens) {
        var parts = new StringJoiner("; ");
        if (documents > 0) {
            parts.add(String.format(
                    Locale.ROOT,
                    "%,d characters of text in %,d %s, cut into examples of %d tokens",
                    characters,
                    documents,
                    documents == 1 ? "document" : "documents",
                    maxTokens));
        }
        if (chats > 0) {
            parts.add(String.format(
                    Locale.ROOT,
                    "%,d %s, with one example of up to %d tokens for each assistant message",
                    chats,
                    chats == 1 ? "chat" : "chats",
                    maxTokens));
        }
        if (empty.count() > 0) {
            parts.add(empty.outOf(records, "records") + " without text or reply left out");
        }
        List<DataSummary.ColumnUse> uses = new ArrayList<>();
        read.forEach((name, tally) -> uses.add(new DataSummary.ColumnUse(
                name, "text", String.format(Locale.ROOT, "read in %,d of %,d records", tally.count(), records))));
        unread.forEach((name, tally) ->
                uses.add(new DataSummary.ColumnUse(name, "ignored", "in " + tally.outOf(records, "records"))));
        return new DataSummary(parts.toString(), uses);
    }
}
