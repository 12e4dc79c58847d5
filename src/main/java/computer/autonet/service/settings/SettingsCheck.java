package computer.autonet.service.settings;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import computer.autonet.base.Durations;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Refuses node settings that are ambiguous, and finds those that have no effect (NODE-21). */
public final class SettingsCheck {
    private static final Pattern DURATION = Pattern.compile("\\d+ ?(ms|s|m|h|d)");
    private static final Pattern SIZE = Pattern.compile("\\d+ ?[KMGT]iB");
    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

    /** A smaller size without a unit is hardly meant in bytes. */
    private static final int SMALLEST_BARE_SIZE = 1_024;

    /** HOCON reads a bare duration as milliseconds, which is what whole thousands mean. */
    private static final Pattern MILLISECONDS = Pattern.compile("\\d+000");

    private static final long MINUTE_MILLIS = 60_000;
    private static final long HOUR_SECONDS = 3_600;

    /** What a provider reads of a node's settings. */
    private static final Pattern OF_PROVIDERS = Pattern.compile(
            "data-dir|cluster\\.host|gateway\\.(host|port|tls|requests-per-address)|blobs\\.per-atn|(overlay|log)\\..*");

    /** Those of the client commands, and those that Kubernetes sets for each Service. */
    private static final Pattern OTHER_VARIABLES =
            Pattern.compile("AUTONET_(KEYSTORE_PASSWORD|WALLET_PASSWORD|.*_SERVICE_.*|.*_PORT(_\\d+_.*)?)");

    private SettingsCheck() {}

    /**
     * Checks the settings of a node.
     *
     * @return warnings, each as {@code CODE: cause; remedy}
     * @throws UserError if a value is ambiguous, or a database is configured without a choice of journal
     */
    public static List<String> ofNode(Config config, Map<String, String> environment) {
        List<String> warnings = new ArrayList<>();
        for (Setting setting : changed(config)) {
            if (setting.topic().equals("cassandra") && isDefault(config.getValue("autonet.journal"))) {
                throw new UserError(
                        "CONFIG_INVALID",
                        setting.path() + " is set, but autonet.journal is not and defaults to embedded",
                        "set autonet.journal to cassandra, or to embedded to run without the database");
            }
            bareDuration(config, setting).ifPresent(warnings::add);
            missing(config, setting)
                    .ifPresent(needed -> warnings.add(ignored(
                            setting.path() + " has no effect without " + needed, "set that too, or remove it")));
        }
        warnings.addAll(unknownVariables(config, environment));
        return warnings;
    }

    /** As {@link #ofNode}, for a storage provider. */
    public static List<String> ofProvider(Config config) {
        return changed(config).stream()
                .map(setting -> OF_PROVIDERS.matcher(setting.key()).matches()
                        ? bareDuration(config, setting)
                        : Optional.of(ignored(setting.path() + " has no effect on a provider", "remove it")))
                .flatMap(Optional::stream)
                .toList();
    }

    /** Warns of a retention time without a unit, and of any other such duration that is round only if read as seconds. */
    private static Optional<String> bareDuration(Config config, Setting setting) {
        String text = String.valueOf(config.getAnyRef(setting.path())).strip();
        if (!DURATION.matcher(setting.standardText()).matches()
                || !MILLISECONDS.matcher(text).matches()) {
            return Optional.empty();
        }
        long number = config.getDuration(setting.path()).toMillis();
        boolean deletes = setting.path().equals(RetentionTime.PATH);
        String cause = setting.path() + " is '" + text + "', which is read as "
                + Durations.format(deletes ? RetentionTime.of(config).toMillis() : number);
        String remedy = "add a unit, as in " + text + "s or " + text + "ms";
        return deletes || (number % HOUR_SECONDS == 0 && number % MINUTE_MILLIS != 0)
                ? Optional.of("CONFIG_AMBIGUOUS: " + cause + "; " + remedy)
                : Optional.empty();
    }

    private static String ignored(String cause, String remedy) {
        return "CONFIG_IGNORED: " + cause + "; " + remedy;
    }

    private static boolean isDefault(ConfigValue value) {
        return value.origin().resource() != null;
    }

    /** The settings that differ from their defaults, after their values are checked. */
    private static List<Setting> changed(Config config) {
        List<Setting> changed = Setting.all().stream()
                .filter(setting -> config.hasPath(setting.path()))
                .filter(setting -> !String.valueOf(config.getAnyRef(setting.path()))
                        .equals(String.valueOf(setting.standard().unwrapped())))
                .toList();
        for (Setting setting : changed) {
            ConfigValue value = config.getValue(setting.path());
            String text = String.valueOf(value.unwrapped()).strip();
            remedy(setting, text).ifPresent(remedy -> {
                throw new UserError(
                        "CONFIG_INVALID",
                        setting.path() + " is '" + text + "' (" + value.origin().description() + ")",
                        remedy);
            });
        }
        return changed;
    }

    /** How to correct a value; empty if it is clear. The default shows what kind of value a setting takes. */
    private static Optional<String> remedy(Setting setting, String text) {
        String standard = setting.standardText();
        boolean duration = DURATION.matcher(standard).matches();
        boolean size = SIZE.matcher(standard).matches();
        boolean count = setting.standard().valueType() == ConfigValueType.NUMBER;
        // Ports have their own check, and -1 closes one.
        if ((duration || size || count)
                && text.startsWith("-")
                && !setting.key().endsWith("port")) {
            return Optional.of("write a value that is not negative, such as " + standard);
        }
        double number = NUMBER.matcher(text).matches() ? Double.parseDouble(text) : 0;
        if (number > 0
                && ((duration && !MILLISECONDS.matcher(text).matches()) || (size && number < SMALLEST_BARE_SIZE))) {
            return Optional.of("add a unit, as in " + standard);
        }
        return count && number != Math.rint(number) ? Optional.of("write a whole number") : Optional.empty();
    }

    /** The other setting that this one needs and lacks. */
    private static Optional<String> missing(Config config, Setting setting) {
        if (setting.topic().equals("cassandra")
                && config.getString("autonet.journal").equals("embedded")) {
            return Optional.of("autonet.journal = cassandra");
        }
        Predicate<String> empty = path -> config.getString(path).isEmpty();
        return switch (setting.key()) {
            case "http.host", "http.origins", "metrics.host" ->
                Optional.of("autonet." + setting.topic() + ".port")
                        .filter(port -> config.getInt(port) < 0 && isDefault(config.getValue(port)));
            case "chain.wallet", "chain.password-file" ->
                Optional.of("autonet.bridge").filter(empty);
            case "spores.every", "spores.keep", "spores.increments-from", "spores.reserve", "spores.zone" ->
                Optional.of("autonet.spores.folder").filter(empty);
            case "chain.id" -> Optional.of("autonet.chain.rpc").filter(empty);
            case "cassandra.password-file" ->
                Optional.of("autonet.cassandra.username").filter(empty);
            case "cassandra.verify-hosts" -> Optional.of("autonet.cassandra.ca").filter(empty);
            case "project" ->
                Optional.of("autonet.work").filter(work -> config.getList(work).isEmpty());
            default -> Optional.empty();
        };
    }

    /** Variables that begin like a group of settings and name none of it. */
    private static List<String> unknownVariables(Config config, Map<String, String> environment) {
        Set<String> known = config.withOnlyPath("autonet").entrySet().stream()
                .map(entry -> Setting.variable(entry.getKey()))
                .collect(Collectors.toSet());
        List<String> groups = Setting.all().stream()
                .map(setting -> Setting.variable("autonet." + setting.topic() + "."))
                .toList();
        return environment.keySet().stream()
                .filter(name -> groups.stream().anyMatch(name::startsWith))
                .filter(name ->
                        !known.contains(name) && !OTHER_VARIABLES.matcher(name).matches())
                .sorted()
                .map(name -> ignored(
                        "the variable " + name + " names no setting",
                        Program.called() + " node --help names every key"))
                .toList();
    }
}
