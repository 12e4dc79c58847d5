package computer.autonet.engine.survival;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The file name of an automatic spore, {@code NETWORK-TIME-NODE-NUMBER.spore}, which sorts by time in a shared folder.
 *
 * @param series the network and the node that wrote it
 * @param number counts the spores of a series, whatever the clock says
 */
record SporeName(Series series, Instant taken, long number) {
    static final Comparator<SporeName> NEWEST_FIRST =
            Comparator.comparingLong(SporeName::number).reversed();

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
    private static final Pattern FORM =
            Pattern.compile("([0-9a-f]+)-(\\d{8}T\\d{6}Z)-([0-9a-f]+)-([1-9]\\d{0,17})\\.spore");

    /** The leading hexadecimal digits of the network's id and of the node's identity. */
    record Series(String network, String node) {}

    static Optional<SporeName> parse(String name) {
        Matcher parts = FORM.matcher(name);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SporeName(
                            new Series(parts.group(1), parts.group(3)),
                            TIME.parse(parts.group(2), Instant::from),
                            Long.parseLong(parts.group(4))))
                    .filter(parsed -> parsed.toString().equals(name));
        } catch (DateTimeParseException noTime) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return series.network() + "-" + TIME.format(taken) + "-" + series.node() + "-" + number + ".spore";
    }
}
