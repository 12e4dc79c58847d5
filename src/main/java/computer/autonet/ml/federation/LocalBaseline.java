package computer.autonet.ml.federation;

import computer.autonet.ml.data.DataException;
import computer.autonet.port.training.ExampleSchema;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** The model that a member would have had alone: trained on first use, on the same rows, without noise (FEDL-08). */
final class LocalBaseline {
    private final StudyRows rows;
    private final int[] training;
    private final int[] heldOut;
    private final List<RowScore> jointScores;
    private StudyRows.@Nullable Fitted alone;
    private @Nullable List<RowScore> aloneScores;

    LocalBaseline(StudyRows rows, int[] training, int[] heldOut, List<RowScore> jointScores) {
        this.rows = rows;
        this.training = training;
        this.heldOut = heldOut;
        this.jointScores = jointScores;
    }

    /** Throws a {@link DataException} if the member's rows are too few for a model. */
    synchronized StudyRows.Fitted alone() {
        if (alone == null) {
            try {
                alone = rows.fit(
                        new BudgetedSums(new SingleMemberSums(), Optional.empty(), new SecureRandom()),
                        training,
                        heldOut);
            } catch (InterruptedException e) {
                throw new IllegalStateException("a single member waits for nobody", e);
            }
        }
        return alone;
    }

    StudyResult.Comparison compare(ExampleSchema joint) {
        return new StudyResult.Comparison(
                joint.metric().label(),
                jointScores.size(),
                mean(joint, jointScores, RowScore::score),
                aloneMean(RowScore::score));
    }

    /** Compares losses, because accuracy says little about a rare class. */
    Optional<String> warning(ExampleSchema joint) {
        double together = mean(joint, jointScores, RowScore::loss);
        double own = aloneMean(RowScore::loss);
        return together > own && !JointFindings.printAlike(joint.metric(), together, own)
                ? Optional.of("the joint model is worse than this member's own on its " + jointScores.size()
                        + " held-out rows: " + JointFindings.compare(joint.metric(), together, own))
                : Optional.empty();
    }

    private synchronized double aloneMean(ToDoubleFunction<RowScore> measure) {
        if (aloneScores == null) {
            try {
                aloneScores = heldOut.length == 0 || training.length == 0
                        ? List.of()
                        : alone().scores().apply(heldOut);
            } catch (DataException tooFewRows) {
                aloneScores = List.of();
            }
        }
        List<RowScore> scores = aloneScores;
        return scores.isEmpty() ? Double.NaN : mean(alone().model().manifest().schema(), scores, measure);
    }

    private static double mean(ExampleSchema schema, List<RowScore> scores, ToDoubleFunction<RowScore> measure) {
        return JointScore.value(
                schema, scores.stream().mapToDouble(measure).average().orElse(Double.NaN));
    }
}
