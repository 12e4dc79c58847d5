package computer.autonet.ml.federation;

import computer.autonet.ml.report.HtmlReport.RoundLoss;
import java.util.List;

/**
 * How a model was trained.
 *
 * @param curve the joint held-out loss by round; empty if it was not measured
 * @param keptRound the round whose model is saved
 */
record TrainingHistory(String description, List<RoundLoss> curve, int keptRound) {
    static TrainingHistory of(String description) {
        return new TrainingHistory(description, List.of(), 0);
    }
}
