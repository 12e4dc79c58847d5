package computer.autonet.ml.data.dataset;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.table.CorpusFile;
import computer.autonet.port.language.ChatTurn;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/** Checks a whole corpus and counts its content, which needs no model. */
final class CorpusProfile implements CorpusFile.Visitor {
    private static final int TEXT_TOKENS = 64;
    private static final int CHAT_TOKENS = 512;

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
    public void chat(List<ChatTurn> turns, String place) {
        chats++;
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
        return new DataSummary(parts.toString(), List.of());
    }
}
