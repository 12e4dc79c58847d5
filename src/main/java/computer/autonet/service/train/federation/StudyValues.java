package computer.autonet.service.train.federation;

import computer.autonet.base.Tables;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The values of a study file as texts, lists and numbers. A wrong one is refused with its line. */
final class StudyValues {
    private static final Pattern DECIMAL = Pattern.compile("\\+?(\\d+[.,]?\\d*|[.,]\\d+)([eE][-+]?\\d{1,3})?");
    private static final int MAX_NUMBER_LENGTH = 40;

    private final Path file;
    private final Map<String, StudyText.Value> values;

    StudyValues(Path file, Map<String, StudyText.Value> values) {
        this.file = file;
        this.values = values;
    }

    Set<String> keys() {
        return values.keySet();
    }

    boolean has(String key) {
        return values.containsKey(key);
    }

    Optional<String> text(String key) {
        StudyText.Value value = values.get(key);
        if (value == null) {
            return Optional.empty();
        }
        if (value.text().isEmpty()) {
            throw invalid(key, key + " needs one value", "write " + key + "=VALUE, or remove the line");
        }
        return Optional.of(value.text());
    }

    List<String> list(String key) {
        StudyText.Value value = values.get(key);
        List<String> items = value == null ? List.of() : value.items();
        requireDistinct(key, items);
        if (key.equals("classes") && value != null && items.size() < 2) {
            throw invalid(
                    key,
                    "a classification needs two classes or more",
                    "write them as [no, yes], without quotes around the list");
        }
        return items;
    }

    List<String> sorted(String key) {
        return list(key).stream().sorted().toList();
    }

    void requireDistinct(String key, List<?> items) {
        Set<Object> seen = new HashSet<>();
        for (Object item : items) {
            if (!seen.add(item)) {
                throw invalid(key, key + " lists " + StudyText.shown(item.toString()) + " twice", "list it once");
            }
        }
    }

    Optional<Integer> whole(String key, int max) {
        return text(key).map(text -> {
            int number = text.matches("\\+?\\d{1,9}") ? Integer.parseInt(text) : 0;
            if (number < 1 || number > max) {
                throw wrongValue(key, "a whole number from 1" + (max == Integer.MAX_VALUE ? "" : " to " + max));
            }
            return number;
        });
    }

    /** No such setting reaches a thousand, so a comma is a decimal mark. */
    Optional<Double> positive(String key) {
        return text(key).map(written -> {
            String text = written.replace('−', '-');
            double number =
                    text.length() <= MAX_NUMBER_LENGTH && DECIMAL.matcher(text).matches()
                            ? Double.parseDouble(text.replace(',', '.'))
                            : 0;
            if (number <= 0 || Double.isInfinite(number)) {
                throw wrongValue(key, "a positive number, such as 3, 0.5 or 1e-6");
            }
            return number;
        });
    }

    boolean choice(String key, List<String> yes, List<String> no) {
        String word = text(key).orElse(no.get(0)).toLowerCase(Locale.ROOT);
        if (!yes.contains(word) && !no.contains(word)) {
            throw wrongValue(key, yes.get(0) + " or " + no.get(0));
        }
        return yes.contains(word);
    }

    UserError wrongValue(String key, String expected) {
        return invalid(
                key, key + " is " + StudyText.shown(Tables.at(values, key).text()), "write " + expected);
    }

    UserError invalid(String key, String problem, String remedy) {
        return StudyText.invalid(file, Tables.at(values, key).line(), problem, remedy);
    }

    UserError missing(String key, String example) {
        return new UserError("STUDY_INVALID", file + " does not set " + key, "add a line such as " + example);
    }
}
