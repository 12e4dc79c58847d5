package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.ExampleLength;
import computer.autonet.ml.data.table.Cells;
import computer.autonet.ml.data.table.CorpusFile;
import computer.autonet.ml.data.table.CorpusRecord;
import computer.autonet.ml.data.table.ReplyRating;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Checks a whole corpus and counts its content, which needs no model. */
public final class CorpusProfile implements CorpusFile.Visitor {
    private static final int TEXT_TOKENS = 64;

    /** Keys can be data, and so have no bound of their own. */
    private static final int MAX_FIELDS = 200;

    private static final int MAX_NAME_CHARS = 100;

    private final Map<String, LineTally> read = new LinkedHashMap<>();
    private final Map<String, LineTally> unread = new LinkedHashMap<>();
    private final LineTally empty = new LineTally();
    private final LineTally unprompted = new LineTally();
    private final LineTally bad = new LineTally();
    private final LineTally unweighted = new LineTally();
    private final LineTally pairs = new LineTally();
    private final LineTally unpaired = new LineTally();
    private final LineTally unreadPairs = new LineTally();
    private final boolean prefersPairs;
    private final Set<ReplyRating> ratings = EnumSet.noneOf(ReplyRating.class);
    private final Set<ReplyRating> leftOut;
    private long records;
    private long documents;
    private long characters;
    private long chats;

    private CorpusProfile(CorpusFile file, Set<ReplyRating> leftOut, boolean prefersPairs) {
        this.prefersPairs = prefersPairs;
        this.leftOut = leftOut;
        file.read(this);
    }

    /** Only the whole file shows whether a label of 0 is a rating, or whether its chats are the prompts of pairs, so such a file is read twice. */
    static CorpusProfile of(CorpusFile file, boolean prefersPairs) {
        var profile = new CorpusProfile(file, Set.of(ReplyRating.BAD), prefersPairs);
        if (profile.unreadPairs.count() > 0 && (profile.hasPairs() || profile.empty.count() == profile.records)) {
            return of(file, true);
        }
        if (profile.ratings.containsAll(Set.of(ReplyRating.LOW, ReplyRating.GOOD))
                && !profile.ratings.contains(ReplyRating.OTHER)) {
            profile = new CorpusProfile(file, Set.of(ReplyRating.BAD, ReplyRating.LOW), prefersPairs);
        }
        profile.requireUsable(file);
        return profile;
    }

    /** The ratings of the records that are not learned. */
    public Set<ReplyRating> leftOut() {
        return leftOut;
    }

    @Override
    public boolean prefersPairs() {
        return prefersPairs;
    }

    public boolean hasPairs() {
        return pairs.count() > 0;
    }

    private void requireUsable(CorpusFile file) {
        if (hasPairs() && characters + chats > 0) {
            throw DataException.malformed(
                    file.name() + " mixes preference pairs (" + pairs.lines() + ") with other records ("
                            + unpaired.lines() + ")",
                    "train on the others first, and then on the pairs with --from");
        }
        if (!hasPairs() && characters + chats == 0) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    file.name() + " has no text"
                            + (bad.count() + unweighted.count() > 0
                                    ? " apart from replies that are marked as bad"
                                    : ""),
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
        ratings.add(record.rating());
        if (record.hasUnreadPreference()) {
            unreadPairs.add(record.line());
        }
        if (!record.alternatives().isEmpty()) {
            pairs.add(record.line());
            if (record.alternatives().get(0).chat().size() == 0) {
                unprompted.add(record.line());
            }
        } else if (leftOut.contains(record.rating())) {
            bad.add(record.line());
        } else if (!record.chat().isEmpty()) {
            unpaired.add(record.line());
            chats += record.fullChat().taughtReplies().length > 0 ? 1 : 0;
            if (record.fullChat().hasUntaughtReplies()) {
                unweighted.add(record.line());
            }
        } else if (record.text().isEmpty()) {
            empty.add(record.line());
        } else {
            unpaired.add(record.line());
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
        if (unreadPairs.count() > 0) {
            notes.add(unreadPairs.outOf(records, "records")
                    + " also have a preference pair; to learn the pairs instead, by DPO, train with --beta 0.1");
        }
        if (empty.count() > 0) {
            notes.add(empty.outOf(records, "records")
                    + (hasPairs() ? " lack two different replies" : " have no text or reply") + ", and are left out");
        }
        if (bad.count() > 0) {
            notes.add(
                    bad.outOf(records, "records")
                            + " have a label that marks the reply as bad, and are left out; rename the field if it means something else");
        }
        if (ratings.contains(ReplyRating.LOW) && !leftOut.contains(ReplyRating.LOW)) {
            notes.add(
                    "the labels do not look like ratings, so replies with 0, -1 or no are learned; label a bad reply false");
        }
        if (unweighted.count() > 0) {
            notes.add(unweighted.outOf(records, "records") + " have replies of weight 0, which are only context");
        }
        if (unprompted.count() > 0) {
            notes.add(
                    unprompted.outOf(records, "records") + " have no prompt, so their reply is learned as plain text");
        }
        return notes;
    }

    /** Whether it has chats or pairs, which should be read whole. */
    public boolean hasChats() {
        return chats > 0 || hasPairs();
    }

    /** Text fills every window, but a short chat costs only its own length. */
    int defaultMaxTokens() {
        return hasChats() ? ExampleLength.CHAT_TOKENS : TEXT_TOKENS;
    }

    /** Only a tokenizer shows how long the chats are. */
    DataSummary summaryWithoutModel() {
        return summary(defaultMaxTokens(), "the model's limit of tokens");
    }

    public DataSummary summary(int maxTokens) {
        return summary(maxTokens, maxTokens + " tokens");
    }

    private DataSummary summary(int maxTokens, String chatLength) {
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
                    "%,d %s, with one example of up to %s for each assistant message",
                    chats,
                    chats == 1 ? "chat" : "chats",
                    chatLength));
        }
        if (hasPairs()) {
            parts.add(String.format(
                    Locale.ROOT,
                    "%,d preference %s for DPO, with up to %s for the prompt and either reply",
                    pairs.count(),
                    pairs.count() == 1 ? "pair" : "pairs",
                    chatLength));
        }
        if (bad.count() > 0) {
            parts.add(bad.outOf(records, "records") + " marked as bad and left out");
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
