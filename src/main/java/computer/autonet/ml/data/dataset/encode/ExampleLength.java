package computer.autonet.ml.data.dataset.encode;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.dataset.CorpusProfile;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.ml.data.dataset.encode.Preprocessing.CorpusInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.InputEncoding;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextInput;
import computer.autonet.ml.data.dataset.encode.Preprocessing.TextTableInput;
import computer.autonet.ml.data.table.TableFile;
import computer.autonet.ml.data.text.TextTokenizer;
import computer.autonet.port.training.ExampleSchema;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.Map;

/** Lengthens a model's examples until the longest text or chat of the training data is read whole (DATA-45). */
public final class ExampleLength {
    /** The least length of a text, and the step by which it grows. */
    public static final int TEXT_TOKENS = 128;

    /** The same for a chat. */
    public static final int CHAT_TOKENS = 512;

    private ExampleLength() {}

    /**
     * Tokenizes the data once more, unless the options set the length.
     *
     * @param positions the most tokens that the pretrained model reads
     */
    public static DataAnalysis fit(DataAnalysis data, ReadOptions options, int positions) {
        if (options.maxTokens().isPresent() || !options.revision().has(ReaderFeature.FITTED_LENGTHS)) {
            return data;
        }
        if (data.source instanceof CorpusEncoder.Source corpus) {
            return fitChats(data, corpus, positions);
        }
        return data.preprocessing()
                .input()
                .textPart()
                .map(text -> fitTexts(data, text, options.text().orElse(text.column()), positions))
                .orElse(data);
    }

    private static DataAnalysis fitTexts(DataAnalysis data, TextInput text, String column, int positions) {
        int limit = Math.min(positions, TextTokenizer.MAX_TOKENS);
        TableFile table = data.source.table().orElseThrow();
        if (limit <= text.maxTokens() || table.find(column).isEmpty()) {
            return data;
        }
        int index = table.require(column);
        var lengths = new IntSummaryStatistics();
        try (var encoder = new TextEncoder(data.files(), new TextInput(text.column(), text.vocabulary(), limit))) {
            table.forEach("measuring", row -> {
                if (lengths.getMax() < limit) {
                    lengths.accept(encoder.encode(row.cell(index), row.line()).length / Integer.BYTES);
                }
            });
        }
        if (lengths.getMax() <= text.maxTokens()) {
            return data;
        }
        var longer = new TextInput(text.column(), text.vocabulary(), roundedUp(lengths.getMax(), TEXT_TOKENS, limit));
        InputEncoding input = data.preprocessing().input() instanceof TextTableInput both
                ? new TextTableInput(longer, both.table())
                : longer;
        TableSource source =
                ((TableSource) data.source).with(data.preprocessing().withInput(input));
        return new DataAnalysis(data.path, source, source.files(), data.summary(), data.cutCategories);
    }

    private static DataAnalysis fitChats(DataAnalysis data, CorpusEncoder.Source corpus, int positions) {
        CorpusProfile profile = corpus.profile();
        CorpusInput input = corpus.input();
        int limit = Math.min(positions, ExampleSchema.MAX_TOKENS / (profile.hasPairs() ? 2 : 1));
        var lengths = new IntSummaryStatistics();
        if (profile.hasChats() && limit > input.maxTokens()) {
            corpus.measureChats(lengths);
        }
        int longest = lengths.getMax();
        if (longest <= input.maxTokens()) {
            return data;
        }
        var longer = new CorpusInput(
                input.baseModel(), input.vocabulary(), roundedUp(longest, CHAT_TOKENS, limit), input.endTokens());
        Map<String, byte[]> files = new HashMap<>(data.files());
        files.put(Preprocessing.FILE, new Preprocessing(longer, new Preprocessing.NextTokenTarget()).toBytes());
        return new DataAnalysis(data.path, corpus.with(files, longer), files, profile.summary(longer.maxTokens()));
    }

    /** Whether a length that the data may not change, as in a study, cuts most of its texts or chats. */
    public static boolean cutsMost(DataAnalysis data) {
        var cut = new IntSummaryStatistics();
        if (data.source instanceof CorpusEncoder.Source corpus
                && corpus.profile().hasChats()) {
            corpus.measureChats(length -> cut.accept(length > corpus.input().maxTokens() ? 1 : 0));
        }
        data.preprocessing().input().textPart().ifPresent(text -> {
            TableFile table = data.source.table().orElseThrow();
            int index = table.require(text.column());
            try (var encoder = new TextEncoder(data.files(), text)) {
                table.forEach("measuring", row -> cut.accept(encoder.cuts(row.cell(index)) ? 1 : 0));
            }
        });
        return 2 * cut.getSum() > cut.getCount();
    }

    private static int roundedUp(int tokens, int step, int limit) {
        return Math.min(limit, (tokens + step - 1) / step * step);
    }
}
