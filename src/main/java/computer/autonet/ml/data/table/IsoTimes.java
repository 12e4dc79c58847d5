package computer.autonet.ml.data.table;

import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.format.DateTimeFormatter;

/** Spells the cells of type {@link CellType#TIME}. */
public final class IsoTimes {
    private IsoTimes() {}

    /** Midnight is the date alone, because pandas and spreadsheets store dates that way. */
    public static String of(LocalDateTime time) {
        return time.format(
                time.toLocalTime().equals(LocalTime.MIDNIGHT)
                        ? DateTimeFormatter.ISO_LOCAL_DATE
                        : DateTimeFormatter.ISO_LOCAL_DATE_TIME);
    }

    public static String of(LocalTime time) {
        return time.format(DateTimeFormatter.ISO_LOCAL_TIME);
    }
}
