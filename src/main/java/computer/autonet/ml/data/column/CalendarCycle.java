package computer.autonet.ml.data.column;

import java.nio.ByteBuffer;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.Locale;

/** A periodic feature of a point in time. */
public enum CalendarCycle {
    /** One-hot, from Monday. */
    WEEKDAY(7),
    /** Sine and cosine. */
    DAY_OF_YEAR(2),
    /** Sine and cosine. */
    TIME_OF_DAY(2);

    private final int width;

    CalendarCycle(int width) {
        this.width = width;
    }

    /** The number of model inputs. */
    public int width() {
        return width;
    }

    /** Writes the inputs for a time in seconds since 1970; zeros for NaN. */
    public void encode(double seconds, ByteBuffer out) {
        if (Double.isNaN(seconds)) {
            out.put(new byte[Float.BYTES * width]);
            return;
        }
        double days = seconds / DateText.DAY_SECONDS;
        LocalDate date = LocalDate.ofEpochDay((long) Math.floor(days));
        if (this == WEEKDAY) {
            for (DayOfWeek day : DayOfWeek.values()) {
                out.putFloat(day == date.getDayOfWeek() ? 1 : 0);
            }
        } else {
            double turn =
                    this == TIME_OF_DAY ? days - Math.floor(days) : (date.getDayOfYear() - 1.0) / date.lengthOfYear();
            out.putFloat((float) StrictMath.sin(2 * Math.PI * turn))
                    .putFloat((float) StrictMath.cos(2 * Math.PI * turn));
        }
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
