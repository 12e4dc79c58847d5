package computer.autonet.service.train;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.federation.Study;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.protocol.federation.FederationTerms;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the file that the members of a federation share (FED-17). An unknown or empty setting is an error, because a mistyped
 * {@code epsilon} must not train without privacy.
 */
public final class StudyFile {
    private static final String ACKNOWLEDGEMENT = "partner-sees-update";
    private static final List<String> KEYS = List.of(
            "name",
            "members",
            "label",
            "classes",
            "text",
            "model",
            "columns",
            "ignore",
            "categorical",
            "lora",
            "rounds",
            "steps",
            "epsilon",
            "delta",
            "quorum",
            "colluders",
            "wait",
            ACKNOWLEDGEMENT);
    private static final Duration DEFAULT_PATIENCE = Duration.ofMinutes(1);
    private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]{64}");
    private static final Pattern BETWEEN_ADDRESSES = Pattern.compile("[\\s;,\\[\\]]+");
    private static final Pattern DECIMAL = Pattern.compile("\\+?(\\d+[.,]?\\d*|[.,]\\d+)([eE][-+]?\\d{1,3})?");
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}) ?(|s|sec|seconds?|m|min|minutes?|h|hours?)");
    private static final int MAX_NUMBER_LENGTH = 40;

    private final Path file;
    private final Map<String, StudyText.Value> values;

    private StudyFile(Path file, Map<String, StudyText.Value> values) {
        this.file = file;
        this.values = values;
    }

    /** @throws UserError with the line and the cause */
    public static Study read(Path file) throws IOException {
        return new StudyFile(file, StudyText.read(file)).study();
    }

    private Study study() {
        for (String key : values.keySet()) {
            if (!KEYS.contains(key)) {
                throw invalid(key, "there is no setting '" + key + "'", "use one of " + String.join(", ", KEYS));
            }
        }
        String name = text("name").orElseThrow(() -> missing("name", "name=my-study-" + randomSuffix()));
        List<Identity> members = members();
        int size = members.size();
        if (size == 2 && !choice(ACKNOWLEDGEMENT, List.of("true", "yes"), List.of("false", "no"))) {
            throw invalid(
                    "members",
                    "with two members, each can work out the other's update from every sum",
                    "add a third member, or accept this with the line " + ACKNOWLEDGEMENT + "=true");
        }
        if (values.containsKey("delta") && !values.containsKey("epsilon")) {
            throw invalid("delta", "delta has no effect without epsilon", "add epsilon, or remove it");
        }
        var settings = new StudySettings(
                name,
                text("label"),
                list("classes"),
                text("text"),
                text("model").orElse(StudySettings.AUTO),
                sorted("columns"),
                sorted("ignore"),
                sorted("categorical"),
                whole("lora", Integer.MAX_VALUE).orElse(0),
                whole("rounds", FederationTerms.MAX_SUMS - 10),
                whole("steps", Integer.MAX_VALUE),
                positive("epsilon"),
                positive("delta").orElse(StudySettings.DEFAULT_DELTA));
        return new Study(
                settings,
                members,
                whole("colluders", Math.max(1, size - 2)).orElse(1),
                choice("quorum", List.of("all"), List.of("most")),
                patience());
    }

    private static String randomSuffix() {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        return Bytes.of(random).toHex();
    }

    private List<Identity> members() {
        if (!values.containsKey("members")) {
            throw missing("members", "members=[ADDRESS, ADDRESS, ADDRESS]");
        }
        List<Identity> members = new ArrayList<>();
        for (String item : Tables.at(values, "members").items()) {
            BETWEEN_ADDRESSES
                    .splitAsStream(item)
                    .filter(word -> !word.isEmpty())
                    .limit(FederationTerms.MAX_MEMBERS + 1L)
                    .forEach(word -> members.add(address(word)));
        }
        if (members.size() < 2 || members.size() > FederationTerms.MAX_MEMBERS) {
            throw invalid(
                    "members",
                    "the study lists " + (members.size() < 2 ? "too few" : "too many") + " members",
                    "list 2 to " + FederationTerms.MAX_MEMBERS);
        }
        requireDistinct("members", members);
        return members;
    }

    private Identity address(String word) {
        return new Identity(
                HEX.matcher(word).matches()
                        ? Hash.ofHex(word.toLowerCase(Locale.ROOT))
                        : ProgramState.id(word)
                                .orElseThrow(() -> invalid(
                                        "members",
                                        StudyText.shown(word) + " is not a whole address",
                                        "ask each member for the 64 digits that " + Program.called()
                                                + " key show NAME prints")));
    }

    private Optional<String> text(String key) {
        StudyText.Value value = values.get(key);
        if (value == null) {
            return Optional.empty();
        }
        if (value.text().isEmpty()) {
            throw invalid(key, key + " needs one value", "write " + key + "=VALUE, or remove the line");
        }
        return Optional.of(value.text());
    }

    private List<String> list(String key) {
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

    private List<String> sorted(String key) {
        return list(key).stream().sorted().toList();
    }

    private void requireDistinct(String key, List<?> items) {
        Set<Object> seen = new HashSet<>();
        for (Object item : items) {
            if (!seen.add(item)) {
                throw invalid(key, key + " lists " + StudyText.shown(item.toString()) + " twice", "list it once");
            }
        }
    }

    private Optional<Integer> whole(String key, int max) {
        return text(key).map(text -> {
            int number = text.matches("\\+?\\d{1,9}") ? Integer.parseInt(text) : 0;
            if (number < 1 || number > max) {
                throw wrongValue(key, "a whole number from 1" + (max == Integer.MAX_VALUE ? "" : " to " + max));
            }
            return number;
        });
    }

    /** No such setting reaches a thousand, so a comma is a decimal mark. */
    private Optional<Double> positive(String key) {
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

    private boolean choice(String key, List<String> yes, List<String> no) {
        String word = text(key).orElse(no.get(0)).toLowerCase(Locale.ROOT);
        if (!yes.contains(word) && !no.contains(word)) {
            throw wrongValue(key, yes.get(0) + " or " + no.get(0));
        }
        return yes.contains(word);
    }

    private Duration patience() {
        Optional<String> text = text("wait");
        if (text.isEmpty()) {
            return DEFAULT_PATIENCE;
        }
        Matcher time = TIME.matcher(text.get().toLowerCase(Locale.ROOT));
        if (time.matches()) {
            Duration unit = time.group(2).startsWith("h")
                    ? Duration.ofHours(1)
                    : time.group(2).startsWith("m") ? Duration.ofMinutes(1) : Duration.ofSeconds(1);
            Duration patience = unit.multipliedBy(Long.parseLong(time.group(1)));
            if (!patience.isZero() && patience.toMillis() <= FederationTerms.MAX_WAIT_MILLIS) {
                return patience;
            }
        }
        throw wrongValue("wait", "a time from 1s to 24h, such as 90s or 10m");
    }

    private UserError wrongValue(String key, String expected) {
        return invalid(
                key, key + " is " + StudyText.shown(Tables.at(values, key).text()), "write " + expected);
    }

    private UserError invalid(String key, String problem, String remedy) {
        return StudyText.invalid(file, Tables.at(values, key).line(), problem, remedy);
    }

    private UserError missing(String key, String example) {
        return new UserError("STUDY_INVALID", file + " does not set " + key, "add a line such as " + example);
    }
}
