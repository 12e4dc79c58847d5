package computer.autonet.terminal.profile;

import computer.autonet.base.TerminalText;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GatewayNotes;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.LocalByDefault;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.Topic;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.PhaseLine;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/**
 * The flag {@code --profile}, and the one place where a profile fills in a command's options (INVITE-10, INVITE-11). It is added
 * to commands after they are built, because one command may mix in both the gateway's and the keystore's options.
 */
@Topic("Profile")
public final class ProfileOption {
    public static final String FLAG = "--profile";

    @Option(
            names = FLAG,
            paramLabel = "NAME",
            description = "Saved gateways, CA and keys, or none (default: the current profile; AUTONET_PROFILE).")
    @Nullable
    String name;

    /** The flag that turns proofs off, for the commands that do not declare it themselves. */
    @Topic("Profile")
    static final class TrustFlag {
        @Option(names = GatewayAddress.TRUST, description = "Act on the gateway's answers without proofs.")
        boolean given;
    }

    private ProfileOption() {}

    /** Adds the flag to this command and all below it that take a gateway or a keystore. */
    public static void addTo(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if ((mixin(spec, GatewayAddress.class).isPresent()
                        || mixin(spec, KeystoreOptions.class).isPresent())
                && mixin(spec, ProfileOption.class).isEmpty()) {
            command.addMixin("profile", new ProfileOption());
        }
        if (mixin(spec, GatewayAddress.class).isPresent() && spec.findOption(GatewayAddress.TRUST) == null) {
            command.addMixin("trust", new TrustFlag());
        }
        command.getSubcommands().values().forEach(ProfileOption::addTo);
    }

    /** Whether the user typed {@code --profile} with the name of a profile. */
    public static boolean isNamed(CommandSpec command) {
        return mixin(command, ProfileOption.class)
                .filter(option -> option.name != null && !option.name.equals(ProfileStore.NONE))
                .isPresent();
    }

    /** Gives each option of a parsed command that has neither a flag nor a variable its value from the profile. */
    public static void apply(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        Optional<ProfileOption> option = mixin(spec, ProfileOption.class);
        if (option.isEmpty()) {
            return;
        }
        if (spec.userObject() instanceof LocalByDefault local && !local.usesNetwork()) {
            if (isNamed(spec) || trustsGateway(spec)) {
                throw new ParameterException(
                        command, (isNamed(spec) ? FLAG : GatewayAddress.TRUST) + " has no effect on a local run");
            }
            return;
        }
        mixin(spec, GatewayAddress.class).ifPresent(gateway -> {
            gateway.trustsGateway = trustsGateway(spec);
            printNotes(command, gateway.notes);
        });
        var given = new GivenFlags(spec);
        try {
            option.get().select(command, given).ifPresent(profile -> {
                mixin(spec, GatewayAddress.class).ifPresent(gateway -> gateway.fill(profile, given));
                mixin(spec, KeystoreOptions.class).ifPresent(keystore -> keystore.fill(profile, given));
                option.get().noteOtherKeystore(command, given, profile);
            });
        } catch (IOException | CliException e) {
            // Only this wrapper reaches the handler of errors.
            throw new ExecutionException(command, "the profile cannot be used", e);
        }
        if (!mixin(spec, SignerOptions.class)
                .map(signer -> signer.resolve(given))
                .orElse(true)) {
            throw new MissingParameterException(
                    command, spec.findOption("--as"), "Missing required option: '--as=NAME'");
        }
    }

    private static boolean trustsGateway(CommandSpec command) {
        return command.commandLine().getParseResult().matchedOptionValue(GatewayAddress.TRUST, false);
    }

    /** Notes go to stderr, before the command's first output. A quiet command prints only the warnings. */
    private static void printNotes(CommandLine command, GatewayNotes notes) {
        Optional<OutputOptions> output = mixin(command.getCommandSpec(), OutputOptions.class);
        output.ifPresent(options -> options.beforeOutput = notes::release);
        boolean warns = !variable("AUTONET_PROGRESS").equals(Optional.of("json"));
        notes.sendTo(
                line -> {
                    if (PhaseLine.LOGS || (warns && line.startsWith("warning: "))) {
                        command.getErr().println(PhaseLine.clearing() + TerminalText.escape(line));
                        command.getErr().flush();
                    }
                },
                output.isPresent());
    }

    /** Gives a prepared command's notes about its gateway to a front end that has no terminal. */
    public static void sendNotesTo(CommandSpec command, Consumer<String> lines) {
        mixin(command, GatewayAddress.class).ifPresent(gateway -> gateway.sendNotesTo(lines));
    }

    private Optional<Profile> select(CommandLine command, GivenFlags given) throws IOException {
        Optional<Profile> found = read(command, given);
        if (found.isEmpty()) {
            return found;
        }
        Profile profile = found.get();
        String chosen = profile.name();
        boolean typed = given.has("--gateway");
        Optional<String> other = (typed
                        ? mixin(command.getCommandSpec(), GatewayAddress.class).map(place -> place.gateway)
                        : variable(GatewayAddress.VARIABLE))
                .filter(gateways -> !Set.copyOf(profile.gateways())
                        .containsAll(GatewayAddress.parse(gateways, typed ? "" : GatewayAddress.VARIABLE + ": ")));
        if (other.isEmpty() || (typed && name != null)) {
            return Optional.of(profile);
        }
        String override = (typed ? "--gateway " : GatewayAddress.VARIABLE + "=") + other.get();
        note(
                command,
                name != null
                        ? override + " replaces the gateways of profile '" + chosen + "'"
                        : "profile '" + chosen + "' is not used, because " + override + " is not one of its gateways; "
                                + choices(chosen));
        return name != null ? Optional.of(profile) : Optional.empty();
    }

    private Optional<String> named() {
        return Optional.ofNullable(name).or(() -> variable("AUTONET_PROFILE"));
    }

    /** INVITE-13: a damaged current profile does not stop a command that has a gateway or keystore of its own. */
    private Optional<Profile> read(CommandLine command, GivenFlags given) throws IOException {
        ProfileStore store = ProfileStore.ofUser();
        try {
            String chosen =
                    named().isPresent() ? named().get() : store.current().orElse(ProfileStore.NONE);
            return chosen.equals(ProfileStore.NONE) ? Optional.empty() : Optional.of(store.read(chosen));
        } catch (IOException | CliException e) {
            boolean independent =
                    mixin(command.getCommandSpec(), GatewayAddress.class).isPresent()
                            ? isSet(given, "--gateway", GatewayAddress.VARIABLE)
                            : isSet(given, "--keystore", "AUTONET_KEYSTORE");
            if (named().isPresent() || !independent) {
                throw e;
            }
            note(command, "the current profile is not used, because it cannot be read; see network profile list");
            return Optional.empty();
        }
    }

    /** INVITE-11: keys from elsewhere may be meant for the default gateway, and not for the current profile's. */
    private void noteOtherKeystore(CommandLine command, GivenFlags given, Profile profile) {
        CommandSpec spec = command.getCommandSpec();
        if (named().isEmpty()
                && mixin(spec, GatewayAddress.class).isPresent()
                && !isSet(given, "--gateway", GatewayAddress.VARIABLE)
                && profile.keystore().isPresent()
                && mixin(spec, KeystoreOptions.class)
                        .filter(keystore -> !keystore.isKeystoreOf(profile))
                        .isPresent()) {
            note(
                    command,
                    "using " + GatewayAddress.format(profile.gateways()) + " of profile '" + profile.name()
                            + "' with another keystore; " + choices(profile.name()));
        }
    }

    private static String choices(String profile) {
        return "add " + FLAG + " " + profile + " or " + FLAG + " " + ProfileStore.NONE;
    }

    private static void note(CommandLine command, String text) {
        command.getErr().println(TerminalText.escape("note: " + text));
        command.getErr().flush();
    }

    /** A warning for each variable that would override a new current profile. */
    public static List<String> overrides(boolean hasPasswordFile) {
        return Stream.of(
                        "AUTONET_PROFILE",
                        "AUTONET_GATEWAY",
                        "AUTONET_CA",
                        "AUTONET_KEYSTORE",
                        KeystoreOptions.PASSWORD)
                .filter(name -> variable(name).isPresent())
                .filter(name -> hasPasswordFile || !name.equals(KeystoreOptions.PASSWORD))
                .map(name -> "warning: " + name + " overrides the profile; unset it")
                .toList();
    }

    /** An environment variable that is set and not empty. */
    public static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }

    /** Whether the user set an option by its flag or its variable. */
    public static boolean isSet(GivenFlags given, String flag, String variable) {
        return given.has(flag) || variable(variable).isPresent();
    }

    private static <T> Optional<T> mixin(CommandSpec command, Class<T> type) {
        return mixins(command).filter(type::isInstance).map(type::cast).findFirst();
    }

    private static Stream<Object> mixins(CommandSpec command) {
        return command.mixins().values().stream()
                .flatMap(mixin -> Stream.concat(Stream.ofNullable(mixin.userObject()), mixins(mixin)));
    }
}
