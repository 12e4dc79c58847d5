package computer.autonet.ml.data.table.xlsx;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.table.IsoTimes;
import java.time.Duration;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells dates from numbers. A workbook stores both as numbers, and only a cell's number format shows the difference. */
final class DateStyles {
    /** Quoted and escaped text, padding, colours, conditions and locales. */
    private static final Pattern LITERALS = Pattern.compile("\"[^\"]*+\"|[\\\\_*].|\\[[^\\[\\]]*+]|general|standard");

    private static final Pattern ELAPSED = Pattern.compile("\\[(h++|m++|s++)]");
    private static final long DAY_MILLIS = 86_400_000;

    /** The serial number of the year 10000. */
    private static final int END_OF_CALENDAR = 2_958_466;

    /** Excel counts 29 February 1900, which did not exist. */
    private static final int FALSE_LEAP_DAY = 60;

    private enum Display {
        NUMBER,
        DATE,
        TIME,
        ELAPSED
    }

    private final List<Display> styles = new ArrayList<>();
    private boolean from1904;

    void use1904(boolean chosen) {
        from1904 = chosen;
    }

    void load(XmlPart xml) {
        Map<Integer, Display> custom = new HashMap<>();
        String section = "";
        while (xml.nextIn(0)) {
            if (xml.depth() == 2) {
                section = xml.name();
            } else if (section.equals("numFmts")) {
                custom.put(
                        xml.integer("numFmtId", 0),
                        ofCode(xml.attribute("formatCode").toLowerCase(Locale.ROOT)));
            } else if (section.equals("cellXfs") && xml.name().equals("xf")) {
                int id = xml.integer("numFmtId", 0);
                styles.add(custom.getOrDefault(id, builtIn(id)));
            }
        }
    }

    private static Display builtIn(int id) {
        if (id == 46 || id == 79) {
            return Display.ELAPSED;
        }
        if (id >= 18 && id <= 21
                || id == 32
                || id == 33
                || id == 45
                || id == 47
                || id == 75
                || id == 76
                || id == 78
                || id == 80) {
            return Display.TIME;
        }
        return id >= 14 && id <= 22
                        || id >= 27 && id <= 36
                        || id >= 50 && id <= 58
                        || id >= 71 && id <= 74
                        || id == 77
                        || id == 81
                ? Display.DATE
                : Display.NUMBER;
    }

    private static Display ofCode(String code) {
        String symbols = LITERALS.matcher(code).replaceAll("").replaceAll("s[.,]?0+", "s");
        if (ELAPSED.matcher(code).find()) {
            return Display.ELAPSED;
        }
        if (symbols.contains("0") || symbols.contains("#")) {
            return Display.NUMBER;
        }
        if (symbols.contains("d") || symbols.contains("y")) {
            return Display.DATE;
        }
        if (symbols.contains("h") || symbols.contains("s")) {
            return Display.TIME;
        }
        return symbols.contains("m") ? Display.DATE : Display.NUMBER;
    }

    private Display display(int style) {
        return style >= 0 && style < styles.size() ? styles.get(style) : Display.NUMBER;
    }

    /** Whether the style counts hours past 24, or shows a clock for a number that is neither a time of day nor a date after 1900. */
    boolean isDuration(int style, double days, ReaderRevision revision) {
        return display(style) == Display.ELAPSED
                || (revision.has(ReaderFeature.DURATIONS)
                        && display(style) == Display.TIME
                        && (days < 0 || (days > 1 && days < 366)));
    }

    /** The date or time that a number shows in this style, to the millisecond. */
    Optional<String> time(int style, double days) {
        Display display = display(style);
        if (display == Display.NUMBER || display == Display.ELAPSED || !(Math.abs(days) < END_OF_CALENDAR)) {
            return Optional.empty();
        }
        LocalDate epoch = from1904
                ? LocalDate.of(1904, 1, 1)
                : LocalDate.of(1899, 12, days > 0 && days < FALSE_LEAP_DAY ? 31 : 30);
        LocalDateTime time = epoch.atStartOfDay().plus(Duration.ofMillis(Math.round(days * DAY_MILLIS)));
        return Optional.of(
                display == Display.TIME && days >= 0 && days <= 1
                        ? IsoTimes.of(time.toLocalTime())
                        : IsoTimes.of(time));
    }
}
