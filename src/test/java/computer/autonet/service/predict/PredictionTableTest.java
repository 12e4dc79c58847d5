package computer.autonet.service.predict;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PredictionTableTest {
    private final List<String> notes = new ArrayList<>();

    private void score(boolean images, String... truths) {
        var table = new PredictionTable(
                new PredictionOutput.Shape(List.of("cat", "dog"), false, images, false), false, false, notes::add);
        for (String truth : truths) {
            table.addJson(new Predictor.Result("2", truth, Map.of(), new float[] {1, 0}, Optional.empty()));
        }
        table.summarize();
    }

    @Test
    void aScoreCountsTheImagesThatItLeavesOutByCause() {
        score(true, "cat", "Dogs", "Dogs", "");

        assertThat(notes)
                .satisfiesExactly(
                        note -> assertThat(note).contains("1 of 4", "no usable label"),
                        note -> assertThat(note).contains("warning", "2 of 4", "'Dogs'"));
    }

    @Test
    void aScoreOfATableLeavesOutOnlyRowsWithoutALabel() {
        score(false, "cat", "bird", "");

        assertThat(notes).singleElement().asString().contains("1 of 3");
    }

    @Test
    void aCompleteScoreAndAFolderOfNewImagesNeedNoNote() {
        score(true, "cat", "dog");
        score(true, "new", "new");

        assertThat(notes).isEmpty();
    }

    @Test
    void aProbabilityIsRoundedAsAFormatterDoes() {
        for (int halves = 0; halves <= 20_000; halves += 5) {
            float near = halves / 20_000f;
            for (float value : new float[] {Math.nextDown(near), near, Math.nextUp(near)}) {
                assertThat(PredictionTable.rounded(value)).isEqualTo(String.format(Locale.ROOT, "%.4f", value));
            }
        }
    }
}
