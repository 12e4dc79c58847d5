package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.service.output.ResultColumn;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Labels each text with the choice whose embedding is the most similar. The choices are embedded as further rows of the first input,
 * so that a market computes them too.
 */
final class NearestChoice implements ResultLayout {
    private final List<String> choices;
    private final List<String> meanings;
    private final Function<Bytes, float[]> vector;
    private boolean ordered;
    private List<float[]> centres = List.of();

    /** {@code vector} reads the output of a row. */
    NearestChoice(PromptSettings settings, Function<Bytes, float[]> vector) {
        this.choices = settings.choices();
        this.meanings = choices.stream()
                .map(name -> settings.descriptions().getOrDefault(name, name.replace('_', ' ')))
                .toList();
        this.vector = vector;
    }

    /** The texts to embed for the next input. */
    List<String> textsOf(String input) {
        Stream<String> further = ordered ? Stream.empty() : meanings.stream();
        ordered = true;
        return Stream.concat(Stream.of(input), further).toList();
    }

    /** Whether these are an input and the choices, all after one prefix. */
    boolean areTextsOfAnInput(List<String> texts) {
        if (texts.size() != 1 + meanings.size() || !texts.get(1).endsWith(meanings.get(0))) {
            return false;
        }
        String prefix = texts.get(1)
                .substring(0, texts.get(1).length() - meanings.get(0).length());
        return texts.get(0).startsWith(prefix)
                && texts.subList(1, texts.size())
                        .equals(meanings.stream().map(prefix::concat).toList());
    }

    @Override
    public List<ResultColumn> columns() {
        return List.of(ResultColumn.text("choice"), ResultColumn.float32("similarity"), ResultColumn.float32("margin"));
    }

    @Override
    public List<@Nullable Object> cells(InputLines.Line line, List<Bytes> outputs) {
        if (outputs.size() > 1) {
            centres = outputs.stream().skip(1).map(vector).toList();
        }
        if (centres.isEmpty()) {
            throw new UserError(
                    "ANSWER_INVALID",
                    "the choices have no embeddings, because the first text has failed",
                    "remove that text, or use another model");
        }
        float[] text = vector.apply(outputs.get(0));
        int best = 0;
        double highest = Double.NEGATIVE_INFINITY;
        double second = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < centres.size(); i++) {
            double similarity = cosine(text, centres.get(i));
            second = Math.max(second, Math.min(highest, similarity));
            if (similarity > highest) {
                highest = similarity;
                best = i;
            }
        }
        return new ArrayList<>(List.of(choices.get(best), (float) highest, (float) (highest - second)));
    }

    private static double cosine(float[] a, float[] b) {
        if (a.length != b.length) {
            throw new UserError(
                    "ANSWER_INVALID",
                    "the providers' vectors differ in size",
                    "find the false ones by running the command again with --check 100%");
        }
        double lengths = Math.sqrt(dot(a, a) * dot(b, b));
        return lengths == 0 ? 0 : dot(a, b) / lengths;
    }

    private static double dot(float[] a, float[] b) {
        double sum = 0;
        for (int i = 0; i < a.length; i++) {
            sum += (double) a[i] * b[i];
        }
        return sum;
    }
}
