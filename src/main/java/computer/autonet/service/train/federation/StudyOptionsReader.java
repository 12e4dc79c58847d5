package computer.autonet.service.train.federation;

import computer.autonet.base.Hash;
import computer.autonet.port.federation.StudyOptions;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the {@link StudyOptions} of a study file. */
final class StudyOptionsReader {
    /** Without commas: one could be a decimal mark, group thousands, or end an item. */
    private static final String NUMBER = "([-+]?(?:\\d{1,20}(?:\\.\\d{1,20})?|\\.\\d{1,20})(?:e[-+]?\\d{1,2})?)";

    private static final Pattern RANGE =
            Pattern.compile(NUMBER + "\\s*+(?:to|\\.{2,3}+|[-–…])\\s*+" + NUMBER, Pattern.CASE_INSENSITIVE);
    private static final String RANGES_EXAMPLE = "[age: 0 to 120, dose: 0.5 to 2000], without commas inside a number";
    private static final String CATEGORIES_EXAMPLE = "[sex: f | m, ward: a | b | c]";

    private final StudyValues values;

    StudyOptionsReader(StudyValues values) {
        this.values = values;
    }

    StudyOptions read() {
        return new StudyOptions(
                values.text("person"),
                byColumn("ranges", RANGES_EXAMPLE, StudyOptionsReader::range),
                byColumn("categories", CATEGORIES_EXAMPLE, this::categories),
                values.sorted("identifiers"),
                training(),
                values.text("sample-range")
                        .map(text -> range(text)
                                .orElseThrow(
                                        () -> values.wrongValue("sample-range", "LOW to HIGH, such as 0 to 4095"))),
                values.text("evaluate").map(this::modelHash),
                values.whole("max-tokens", Integer.MAX_VALUE));
    }

    /** Reads items of the form {@code COLUMN: VALUE}. */
    private <T> Map<String, T> byColumn(String key, String example, Function<String, Optional<T>> parser) {
        Map<String, T> parsed = new TreeMap<>();
        for (String item : values.list(key)) {
            // A range has no colon, but its column may. A category may have one, as in a time of day.
            int colon = key.equals("ranges") ? item.lastIndexOf(':') : item.indexOf(':');
            Optional<T> value =
                    colon > 0 ? parser.apply(item.substring(colon + 1).strip()) : Optional.empty();
            if (value.isEmpty()) {
                throw values.invalid(key, key + " has the item " + StudyText.shown(item), "write them as " + example);
            }
            String column = item.substring(0, colon).strip();
            if (parsed.put(column, value.get()) != null) {
                throw values.invalid(key, key + " lists " + StudyText.shown(column) + " twice", "list it once");
            }
        }
        return parsed;
    }

    private static Optional<StudyOptions.Range> range(String text) {
        Matcher bounds = RANGE.matcher(text.replace('−', '-'));
        if (!bounds.matches()) {
            return Optional.empty();
        }
        double low = Double.parseDouble(bounds.group(1));
        double high = Double.parseDouble(bounds.group(2));
        return low < high ? Optional.of(new StudyOptions.Range(low, high)) : Optional.empty();
    }

    private Optional<List<String>> categories(String text) {
        List<String> names =
                Arrays.stream(text.split("\\|", -1)).map(String::strip).sorted().toList();
        values.requireDistinct("categories", names);
        return names.size() < 2 || names.contains("") ? Optional.empty() : Optional.of(names);
    }

    private StudyOptions.Training training() {
        String word = values.text("training").orElse("auto");
        return Arrays.stream(StudyOptions.Training.values())
                .filter(training -> training.name().equalsIgnoreCase(word))
                .findFirst()
                .orElseThrow(() -> values.wrongValue("training", "auto, gradients or averaging"));
    }

    private Hash modelHash(String text) {
        if (!text.matches("[0-9a-fA-F]{64}")) {
            throw values.wrongValue(
                    "evaluate", "the 64 digits of the model's hash; without this line, --from FOLDER prints them");
        }
        return Hash.ofHex(text.toLowerCase(Locale.ROOT));
    }
}
