package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.Cells;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** Time zones such as Europe/Berlin. Their rules come with the JDK, and change between its versions. */
public final class RegionZones {
    private static final Map<String, String> IDS = ZoneId.getAvailableZoneIds().stream()
            .collect(Collectors.toUnmodifiableMap(id -> id.toLowerCase(Locale.ROOT), id -> id));

    private RegionZones() {}

    /** Whether the cell is a timestamp that names a region but no offset. The answer is the same on every JDK. */
    public static boolean areNeededFor(String cell) {
        return DateText.parse(Cells.clean(cell))
                .filter(date -> !date.region().isEmpty())
                .isPresent();
    }

    static boolean isKnown(String region) {
        return IDS.containsKey(region);
    }

    /** Seconds east of UTC. A local time that is skipped or repeated has the offset from before the change. */
    static int offset(String region, double localSeconds) {
        return ZoneId.of(region, IDS)
                .getRules()
                .getOffset(LocalDateTime.ofEpochSecond((long) Math.floor(localSeconds), 0, ZoneOffset.UTC))
                .getTotalSeconds();
    }
}
