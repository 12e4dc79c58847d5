package computer.autonet.ml.federation;

import computer.autonet.ml.data.DataException;
import computer.autonet.port.training.ExampleSchema;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The model that a member would have had alone: trained on first use, on the same rows, without noise (FEDL-08). */
final class LocalBaseline {
    private final StudyRows rows;
    private final int[] training;
    private final int[] heldOut;
    private final double[] jointScores;
    private StudyRows.@Nullable Fitted alone;
    private StudyResult.@Nullable Comparison comparison;

    LocalBaseline(StudyRows rows, int[] training, int[] heldOut, double[] jointScores) {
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

    synchronized StudyResult.Comparison compare(ExampleSchema joint) {
        if (comparison == null) {
            comparison = new StudyResult.Comparison(
                    joint.metric().label(), jointScores.length, value(joint, jointScores), aloneValue());
        }
        return comparison;
    }

    private double aloneValue() {
        if (heldOut.length == 0) {
            return Double.NaN;
        }
        try {
            return value(alone().model().manifest().schema(), alone().scores().apply(heldOut));
        } catch (DataException tooFewRows) {
            return Double.NaN;
        }
    }

    private static double value(ExampleSchema schema, double[] scores) {
        return JointScore.value(schema, Arrays.stream(scores).average().orElse(Double.NaN));
    }
}
