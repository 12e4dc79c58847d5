package computer.autonet.service.train.record;

import computer.autonet.ml.folder.ModelMismatch;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.port.training.Metric;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** The texts that a record of the first version has in place of figures (PROV-04). Each check throws {@link ModelMismatch}. */
record RecordedWording(List<String> data, String result, List<String> evaluation) {
    static RecordedWording of(ModelStatement statement) {
        return RecordJson.read(
                statement.provenance().training().orElseThrow().path("card"), RecordedWording.class, "training.card");
    }

    /** @param partial whether {@code lines} have the counts, but describe neither the columns nor the images' size */
    void requireDescription(List<String> lines, boolean partial, Consumer<String> notShown) {
        if (partial && !data.isEmpty() && data.get(0).startsWith(lines.get(0))) {
            requireLines("split", lines.subList(1, lines.size()), List.of(data.get(data.size() - 1)));
            notShown.accept("the card's description of the data beyond its counts, unless you give --base");
        } else {
            requireLines("description of the data", lines, data);
        }
    }

    void requireScores(FinalScores scores, Metric metric) {
        requireLines("result", List.of(scores.headline(metric)), List.of(result));
        requireLines("evaluation", scores.details(), evaluation);
    }

    private static void requireLines(String name, List<String> found, List<String> recorded) {
        int index = Arrays.mismatch(found.toArray(), recorded.toArray());
        if (index >= 0) {
            throw new ModelMismatch("the card's " + name
                    + (index < found.size()
                            ? " should say '" + found.get(index).strip() + "'"
                            : " has additional lines"));
        }
    }
}
