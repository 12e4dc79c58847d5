package computer.autonet.ml.data.column;

import com.fasterxml.jackson.core.io.NumberOutput;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What happens to a number before it is standardized, in this order.
 *
 * @param placeholders values that are read as missing
 * @param offset is subtracted exactly, so that large numbers keep their differences; a string, because JSON parsers round
 * @param min lower values are raised to it
 * @param max higher values are lowered to it
 */
public record ValueAdjustment(
        List<Double> placeholders,
        @OmittedIfNull @Nullable String offset,
        @OmittedIfNull @Nullable Double min,
        @OmittedIfNull @Nullable Double max) {
    public static final ValueAdjustment NONE = new ValueAdjustment(List.of(), null, null, null);

    public ValueAdjustment {
        if (offset != null && !offset.matches("-?\\d{1,40}(\\.\\d{1,500})?")) {
            throw new IllegalArgumentException("the offset is not a plain decimal number");
        }
    }

    public Optional<BigDecimal> exactOffset() {
        return Optional.ofNullable(offset).map(BigDecimal::new);
    }

    public double clip(double value) {
        if (min != null && value < min) {
            return min;
        }
        return max != null && value > max ? max : value;
    }

    /** Adds the offset back to a predicted value. */
    public Number restore(float value) {
        if (offset == null || !Float.isFinite(value)) {
            return value;
        }
        return new BigDecimal(offset).add(new BigDecimal(NumberOutput.toString(value, true)));
    }
}
