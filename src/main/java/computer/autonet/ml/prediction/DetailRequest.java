package computer.autonet.ml.prediction;

import computer.autonet.support.UserError;
import java.util.Optional;

/**
 * What a user asks to know about each prediction.
 *
 * @param interval the percentage of true values that the intervals should contain
 */
public record DetailRequest(boolean explain, Optional<Double> interval, Optional<DecisionThreshold> threshold) {
    public DetailRequest {
        if (interval.isPresent()
                && !(interval.get() >= IntervalCalibration.MIN_PERCENT
                        && interval.get() <= IntervalCalibration.MAX_PERCENT)) {
            throw new UserError(
                    "OPTIONS_INVALID",
                    "--interval is " + interval.get(),
                    "give a percentage from " + IntervalCalibration.MIN_PERCENT + " to "
                            + IntervalCalibration.MAX_PERCENT + ", such as 90");
        }
    }

    public boolean isEmpty() {
        return !explain && interval.isEmpty() && threshold.isEmpty();
    }
}
