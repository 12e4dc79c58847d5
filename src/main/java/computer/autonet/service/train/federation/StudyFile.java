package computer.autonet.service.train.federation;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.federation.Study;
import computer.autonet.port.federation.StudyProtocol;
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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the file that the members of a federation share (FED-17). An unknown or empty setting is an error, because a mistyped
 * {@code epsilon} must not train without privacy.
 */
public final class StudyFile {
    private static final String ACKNOWLEDGEMENT = "partner-sees-update";
    private static final String TREES_ACKNOWLEDGEMENT = "members-see-rows";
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
            "person",
            "ranges",
            "categories",
            "identifiers",
            "training",
            "sample-range",
            "evaluate",
            "max-tokens",
            ACKNOWLEDGEMENT,
            TREES_ACKNOWLEDGEMENT);
    private static final Duration DEFAULT_PATIENCE = Duration.ofMinutes(1);
    private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]{64}");
    private static final Pattern BETWEEN_ADDRESSES = Pattern.compile("[\\s;,\\[\\]]+");
    private static final Pattern TIME = Pattern.compile("(\\d{1,9}) ?(|s|sec|seconds?|m|min|minutes?|h|hours?)");

    private final StudyValues values;

    private StudyFile(StudyValues values) {
        this.values = values;
    }

    /** @throws UserError with the line and the cause */
    public static Study read(Path file) throws IOException {
        return new StudyFile(new StudyValues(file, StudyText.read(file))).study();
    }

    /** FED-17: refuses a file that neither sets a privacy budget nor declines one. */
    static void requireEpsilon(Path file) throws IOException {
        var values = new StudyValues(file, StudyText.read(file));
        if (!values.has("epsilon")) {
            throw values.missing(
                    "epsilon", "epsilon=3 for differential privacy, or epsilon=none to let the model reveal rows");
        }
    }

    private Optional<Double> epsilon() {
        return values.text("epsilon").filter("none"::equalsIgnoreCase).isPresent()
                ? Optional.empty()
                : values.positive("epsilon");
    }

    private Study study() {
        if (values.has("task")) {
            throw values.invalid(
                    "task",
                    "a study learns classes or a plain regression, and no counts, amounts or tags",
                    "remove the line, and list any classes under classes");
        }
        for (String key : values.keys()) {
            if (!KEYS.contains(key)) {
                throw values.invalid(key, "there is no setting '" + key + "'", "use one of " + String.join(", ", KEYS));
            }
        }
        String name = values.text("name").orElseThrow(() -> values.missing("name", "name=my-study-" + randomSuffix()));
        List<Identity> members = members();
        int size = members.size();
        if (size == 2 && !isAccepted(ACKNOWLEDGEMENT)) {
            throw values.invalid(
                    "members",
                    "with two members, each can work out the other's update from every sum",
                    "add a third member, or accept this with the line " + ACKNOWLEDGEMENT + "=true");
        }
        if (values.has("delta") && epsilon().isEmpty()) {
            throw values.invalid("delta", "delta has no effect without epsilon", "add epsilon, or remove it");
        }
        if (values.has("evaluate") && values.has("model")) {
            throw values.invalid(
                    "model",
                    "an evaluation trains no model",
                    "remove the line; each member names its copy with --from");
        }
        var settings = new StudySettings(
                name,
                values.text("label"),
                values.list("classes"),
                values.text("text"),
                values.text("model").orElse(StudySettings.AUTO),
                values.sorted("columns"),
                values.sorted("ignore"),
                values.sorted("categorical"),
                values.whole("lora", Integer.MAX_VALUE).orElse(0),
                values.whole("rounds", FederationTerms.MAX_SUMS - 10),
                values.whole("steps", Integer.MAX_VALUE),
                epsilon(),
                values.positive("delta").orElse(StudySettings.DEFAULT_DELTA),
                StudyProtocol.LATEST,
                new StudyOptionsReader(values).read());
        checkTrees(settings);
        return new Study(
                settings,
                members,
                values.whole("colluders", Math.max(1, size - 2)).orElse(1),
                values.choice("quorum", List.of("all"), List.of("most")),
                patience());
    }

    private boolean isAccepted(String key) {
        return values.choice(key, List.of("true", "yes"), List.of("false", "no"));
    }

    private void checkTrees(StudySettings settings) {
        if (settings.trainsTrees() && settings.epsilon().isPresent()) {
            throw values.invalid(
                    "model", "trees cannot be trained with epsilon", "write model=mlp to train an MLP with epsilon");
        }
        if (!isAccepted(TREES_ACKNOWLEDGEMENT) && settings.trainsTrees()) {
            throw values.invalid(
                    "model",
                    "the histograms of trees can show single rows to the other members",
                    "write model=mlp, or accept this with the line " + TREES_ACKNOWLEDGEMENT + "=true");
        }
    }

    private static String randomSuffix() {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        return Bytes.of(random).toHex();
    }

    private List<Identity> members() {
        if (!values.has("members")) {
            throw values.missing("members", "members=[ADDRESS, ADDRESS, ADDRESS]");
        }
        List<Identity> members = new ArrayList<>();
        for (String item : values.list("members")) {
            BETWEEN_ADDRESSES
                    .splitAsStream(item)
                    .filter(word -> !word.isEmpty())
                    .limit(FederationTerms.MAX_MEMBERS + 1L)
                    .forEach(word -> members.add(address(word)));
        }
        if (members.size() < 2 || members.size() > FederationTerms.MAX_MEMBERS) {
            throw values.invalid(
                    "members",
                    "the study lists " + (members.size() < 2 ? "too few" : "too many") + " members",
                    "list 2 to " + FederationTerms.MAX_MEMBERS);
        }
        values.requireDistinct("members", members);
        return members;
    }

    private Identity address(String word) {
        return new Identity(
                HEX.matcher(word).matches()
                        ? Hash.ofHex(word.toLowerCase(Locale.ROOT))
                        : ProgramState.id(word)
                                .orElseThrow(() -> values.invalid(
                                        "members",
                                        StudyText.shown(word) + " is not a whole address",
                                        "ask each member for the 64 digits that " + Program.called()
                                                + " key show NAME prints")));
    }

    private Duration patience() {
        Optional<String> text = values.text("wait");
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
        throw values.wrongValue("wait", "a time from 1s to 24h, such as 90s or 10m");
    }
}
