package computer.autonet.ml.data.table;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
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

    /** With the zone's offset, or in UTC if that is a historical one that timestamps do not use. */
    public static String of(Instant time, ZoneId zone) {
        int offset = Math.abs(zone.getRules().getOffset(time).getTotalSeconds());
        boolean usual = offset > 0 && offset <= 14 * 3_600 && (offset % 1_800 == 0 || offset % 3_600 == 2_700);
        return usual ? time.atZone(zone).format(DateTimeFormatter.ISO_OFFSET_DATE_TIME) : time.toString();
    }
}
