package computer.autonet.ml.inference;

import computer.autonet.ml.data.text.InputTokenizer;
import computer.autonet.port.market.TokenRows;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Joins the labels of a text's tokens to entities. A word has the label of its first token, as in transformers' strategy {@code first}. */
public final class EntitySpans {
    /**
     * Words with one label.
     *
     * @param start in Unicode code points, as Python counts
     * @param end exclusive
     * @param score the mean probability of its words' labels
     */
    public record Entity(String text, String label, int start, int end, float score) {}

    private static final String OUTSIDE = "O";

    /** The marks of the schemes BIO, BIOES and BILOU. */
    private static final Pattern MARKED = Pattern.compile("(?s)[BIESLU]-.+");

    private record LabelledWord(InputTokenizer.Word word, char mark, String label, float probability) {
        boolean continues(LabelledWord previous) {
            return label.equals(previous.label) && "BSU".indexOf(mark) < 0 && "ESLU".indexOf(previous.mark) < 0;
        }
    }

    private EntitySpans() {}

    /** {@code tokens} has a label for each token of the text, and {@code names} a name for each class. */
    public static List<Entity> find(
            String text, List<InputTokenizer.Word> words, List<TokenRows.Label> tokens, List<String> names) {
        List<LabelledWord> labelled = words.stream()
                .map(word -> {
                    TokenRows.Label first = tokens.get(word.token());
                    String name = names.get(first.index());
                    return MARKED.matcher(name).matches()
                            ? new LabelledWord(word, name.charAt(0), name.substring(2), first.probability())
                            : new LabelledWord(word, 'I', name, first.probability());
                })
                .toList();
        int[] characters = text.codePoints().toArray();
        List<Entity> entities = new ArrayList<>();
        int from = 0;
        for (int to = 1; to <= labelled.size(); to++) {
            if (to == labelled.size() || !labelled.get(to).continues(labelled.get(to - 1))) {
                if (!labelled.get(from).label.equals(OUTSIDE)) {
                    entities.add(join(characters, labelled.subList(from, to)));
                }
                from = to;
            }
        }
        return entities;
    }

    private static Entity join(int[] characters, List<LabelledWord> words) {
        int start = words.get(0).word.start();
        int end = words.get(words.size() - 1).word.end();
        double sum = 0;
        for (LabelledWord word : words) {
            sum += word.probability;
        }
        return new Entity(new String(characters, start, end - start), words.get(0).label, start, end, (float)
                (sum / words.size()));
    }
}
