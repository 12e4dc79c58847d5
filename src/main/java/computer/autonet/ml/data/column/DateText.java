package computer.autonet.ml.data.column;

import computer.autonet.ml.data.table.Cells;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A cell that is a date, a time of day or both. The machine's locale and time zone have no effect: a time with a zone is converted
 * to UTC, and any other is taken as written.
 *
 * @param days the date under each order that makes it valid; empty for a time without a date
 * @param time seconds since midnight
 * @param dotted whether full stops separate the date's numbers
 * @param region a zone such as {@code europe/berlin} whose offset is still part of {@code time}; otherwise empty
 * @param written the offset that the cell gives, in seconds east of UTC
 */
record DateText(Map<DateOrder, LocalDate> days, double time, boolean dotted, String region, OptionalInt written) {
    static final int DAY_SECONDS = 86_400;

    private static final int MAX_CHARS = 80;

    /** Two-digit years from this one on belong to the twentieth century. */
    private static final int PIVOT_YEAR = 50;

    private static final Pattern CLOCK = Pattern.compile("(?:^|[ _]|(?<=\\d)t|(?<=[/a-z]\\d{4}):)(?<hour>\\d{1,3})"
            + "(?:[:h](?<minute>[0-5]\\d)(?::(?<second>[0-5]\\d(?:[.,]\\d{1,9})?))?|(?= ?[ap]\\.? ?m\\b))"
            + "(?: ?(?<half>[ap])\\.? ?m\\.?| uhr| ?h)?(?: ?(?<zone>[a-z]{1,4}))??"
            + "(?: ?(?<sign>[-+])(?<zoneHours>0?\\d|1[0-4])(?::?(?<zoneMinutes>00|30|45))?(?: [a-z]{3,4})?)?"
            + "(?: ?[(\\[][a-z/_ ]+[)\\]])?(?<year> \\d{4})?$");
    private static final Pattern REGION = Pattern.compile("(?: ?[(\\[]| )([a-z]{2,}+/[a-z][-+/\\w]++)[)\\]]?$");
    private static final Pattern COMPACT = Pattern.compile("((?:19|20)\\d\\d)(\\d\\d)(\\d\\d)");
    /** Rewrites to a date followed by a time with colons: compact times, EXIF, times with other separators, and a leading time. */
    private static final List<Map.Entry<Pattern, String>> RESPELLINGS = List.of(
            Map.entry(Pattern.compile("^(\\d{8})[t_ -]?(\\d\\d)(\\d\\d)(\\d\\d)"), "$1 $2:$3:$4"),
            Map.entry(Pattern.compile("^(\\d{8})[t_ -]?(\\d\\d)(\\d\\d)$"), "$1 $2:$3"),
            Map.entry(Pattern.compile("^(\\d{4}):(\\d\\d):(\\d\\d)"), "$1-$2-$3"),
            Map.entry(
                    Pattern.compile("^(\\d++[-/.]\\w++[-/.]\\d++)[t_ -](\\d\\d?)[-.](\\d\\d)[-.](\\d\\d)"),
                    "$1 $2:$3:$4"),
            Map.entry(Pattern.compile("^(\\d++[-/.]\\w++[-/.]\\d++) (\\d\\d?)\\.(\\d\\d)"), "$1 $2:$3"),
            Map.entry(Pattern.compile("^(\\d\\d?:[\\d:]++(?: ?[ap]m)?),? (\\d.{5,})"), "$2 $1"));

    private static final Pattern TOKEN = Pattern.compile("\\G([-/., ']*+)(\\d{1,4}+(?!\\d)|\\p{L}++|$)");

    static Optional<DateText> of(String cell) {
        return parse(cell).filter(date -> date.region.isEmpty() || RegionZones.isKnown(date.region));
    }

    /** As {@link #of}, but the region may be unknown. */
    static Optional<DateText> parse(String cell) {
        if (cell.length() > MAX_CHARS || !startsLikeDate(cell)) {
            return Optional.empty();
        }
        String text = Cells.plain(cell).toLowerCase(Locale.ROOT);
        for (var respelling : RESPELLINGS) {
            text = respelling.getKey().matcher(text).replaceFirst(respelling.getValue());
        }
        Matcher region = REGION.matcher(text);
        boolean named = region.find();
        Matcher clock = CLOCK.matcher(named ? text.substring(0, region.start()) : text);
        if (!clock.find()) {
            return parseDate(text, 0, "", OptionalInt.empty());
        }
        String date = text.substring(0, clock.start()) + Objects.requireNonNullElse(clock.group("year"), "");
        double time = parseTime(clock, date.isEmpty());
        if (Double.isNaN(time)) {
            return Optional.empty();
        }
        OptionalInt written = clock.group("sign") == null && clock.group("zone") == null
                ? OptionalInt.empty()
                : OptionalInt.of((int) (offsetMinutes(clock) * 60));
        boolean local = named && written.isEmpty();
        return date.isEmpty()
                ? Optional.of(new DateText(Map.of(), time, false, "", written))
                : parseDate(date, time, local ? region.group(1) : "", written);
    }

    /** Spares most text the patterns. */
    private static boolean startsLikeDate(String cell) {
        int end = 0;
        while (end < cell.length() && Character.isLetter(cell.charAt(end))) {
            end++;
        }
        String word = cell.substring(0, end).toLowerCase(Locale.ROOT);
        return end == 0
                ? !cell.isEmpty() && Character.isDigit(cell.charAt(0))
                : word.equals("q") || CalendarNames.month(word) > 0 || CalendarNames.isRedundant(word);
    }

    /** NaN if it is invalid. A time without a date may be a duration, and exceed a day. */
    private static double parseTime(Matcher clock, boolean alone) {
        double hour = number(clock, "hour");
        String half = clock.group("half");
        // 08:00-12:00 is a range, not a time with a zone.
        boolean range = alone && clock.group("sign") != null && clock.group("second") == null;
        if (range || (half != null && hour > 12) || (!alone && hour > 24)) {
            return Double.NaN;
        }
        if (half != null) {
            hour = hour % 12 + (half.equals("p") ? 12 : 0);
        }
        return (hour * 60 + number(clock, "minute") - offsetMinutes(clock)) * 60 + number(clock, "second");
    }

    /** NaN for an unknown zone. */
    private static double offsetMinutes(Matcher clock) {
        double named =
                CalendarNames.ZONES.getOrDefault(Objects.requireNonNullElse(clock.group("zone"), "z"), Double.NaN);
        double offset = number(clock, "zoneHours") * 60 + number(clock, "zoneMinutes");
        return named * 60 + ("-".equals(clock.group("sign")) ? -offset : offset);
    }

    private static double number(Matcher clock, String group) {
        return clock.group(group) == null
                ? 0
                : Double.parseDouble(clock.group(group).replace(',', '.'));
    }

    /** Reduces the date to its numbers and a shape: Y for four digits, N for one or two, M for a month's name. */
    private static Optional<DateText> parseDate(String text, double time, String region, OptionalInt written) {
        Matcher compact = COMPACT.matcher(text);
        Matcher token = TOKEN.matcher(compact.matches() ? compact.replaceFirst("$1-$2-$3") : text);
        var shape = new StringBuilder();
        List<Integer> numbers = new ArrayList<>();
        String separator = "";
        int digits = 0;
        int lastDigits = 0;
        while (token.find()) {
            String word = token.group(2);
            if (word.isEmpty()) {
                boolean dotted = separator.startsWith(".");
                // Versions, scores and fractions resemble short dates.
                boolean lookalike = switch (shape.toString()) {
                    case "NNN" -> lastDigits < 2 || separator.isBlank();
                    case "YN", "NY" -> dotted || (digits < 6 && !separator.isBlank());
                    case "MN" -> lastDigits < 2 || separator.equals(" ");
                    default -> false;
                };
                Map<DateOrder, LocalDate> days = new EnumMap<>(DateOrder.class);
                for (DateOrder order : DateOrder.values()) {
                    resolve(shape.toString(), numbers, order).ifPresent(day -> days.put(order, day));
                }
                if (dotted && digits < 6 && shape.toString().equals("NNN")) {
                    days.remove(DateOrder.YMD);
                }
                return lookalike || days.isEmpty()
                        ? Optional.empty()
                        : Optional.of(new DateText(days, time, dotted, region, written));
            } else if (Character.isDigit(word.charAt(0)) && word.length() != 3) {
                shape.append(word.length() == 4 ? 'Y' : 'N');
                numbers.add(Integer.valueOf(word));
                separator = token.group(1);
                lastDigits = word.length();
                digits += lastDigits;
            } else if (CalendarNames.month(word) > 0) {
                shape.append('M');
                numbers.add(CalendarNames.month(word));
            } else if (word.equals("q") || word.equals("w") || word.equals("m")) {
                shape.append(word);
            } else if (!CalendarNames.isRedundant(word)) {
                break;
            }
        }
        return Optional.empty();
    }

    private static Optional<LocalDate> resolve(String shape, List<Integer> numbers, DateOrder order) {
        if (numbers.size() < 2) {
            return Optional.empty();
        }
        int first = numbers.get(0);
        int second = numbers.get(1);
        int last = numbers.get(numbers.size() - 1);
        int year = shape.endsWith("Y") ? last : fullYear(last);
        return switch (shape) {
            case "YNN", "YMN" -> day(first, second, last);
            case "NMY", "NMN" -> day(year, second, first);
            // In Romance languages "mar" is also Tuesday.
            case "MNMY" -> first == 3 ? day(year, numbers.get(2), second) : Optional.empty();
            case "MNY", "MNN" -> day(year, first, second);
            case "YN", "YM", "YmN" -> day(first, second, 1);
            case "NY", "MY", "MN" -> day(year, first, 1);
            case "YqN" -> day(first, 3 * second - 2, 1);
            case "qNY", "NqY" -> day(year, 3 * first - 2, 1);
            // The first ISO week contains 4 January.
            case "YwN" ->
                day(first, 1, 4)
                        .filter(day -> second >= 1 && second <= 53)
                        .map(day -> day.with(DayOfWeek.MONDAY).plusWeeks(second - 1L));
            case "NNY", "NNN" ->
                switch (order) {
                    case DMY -> day(year, second, first);
                    case MDY -> day(year, first, second);
                    case YMD -> shape.equals("NNN") ? day(fullYear(first), second, last) : Optional.empty();
                };
            default -> Optional.empty();
        };
    }

    private static int fullYear(int twoDigits) {
        return twoDigits + (twoDigits < PIVOT_YEAR ? 2000 : 1900);
    }

    private static Optional<LocalDate> day(int year, int month, int day) {
        boolean plausible = (year >= 1000 && year <= 3000) || isPlaceholder(year);
        return plausible
                        && month >= 1
                        && month <= 12
                        && YearMonth.of(year, month).isValidDay(day)
                ? Optional.of(LocalDate.of(year, month, day))
                : Optional.empty();
    }

    private static boolean isPlaceholder(int year) {
        return year == 1 || year == 9999;
    }

    /** Whether it is a database's way to say "never", such as 9999-12-31. */
    boolean isPlaceholder() {
        return days.values().stream().anyMatch(day -> isPlaceholder(day.getYear()));
    }

    /** Whether the order of day and month matters. */
    boolean isSwappable() {
        return seconds(DateOrder.DMY) != seconds(DateOrder.MDY);
    }

    boolean timeOnly() {
        return days.isEmpty();
    }

    /** Seconds since 1970, or since midnight without a date; NaN if the date is invalid in this order. */
    double seconds(DateOrder order) {
        LocalDate day = timeOnly() ? LocalDate.EPOCH : days.get(order);
        if (day == null) {
            return Double.NaN;
        }
        double seconds = (double) day.toEpochDay() * DAY_SECONDS + time;
        return region.isEmpty() ? seconds : seconds - RegionZones.offset(region, seconds);
    }

    /** Seconds east of UTC; empty without a zone. */
    OptionalInt offset(DateOrder order) {
        return region.isEmpty()
                ? written
                : OptionalInt.of(RegionZones.offset(
                        region,
                        (double) days.getOrDefault(order, LocalDate.EPOCH).toEpochDay() * DAY_SECONDS + time));
    }

    /** From 0 for January, which a time without a date has too. */
    int month(DateOrder order) {
        return days.getOrDefault(order, LocalDate.EPOCH).getMonthValue() - 1;
    }
}
