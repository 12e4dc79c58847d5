package computer.autonet.terminal;

import computer.autonet.base.TerminalText;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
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

    private ProfileOption() {}

    /** Adds the flag to this command and all below it that take a gateway or a keystore. */
    public static void addTo(CommandLine command) {
        CommandSpec spec = command.getCommandSpec();
        if ((mixin(spec, GatewayAddress.class).isPresent()
                        || mixin(spec, KeystoreOptions.class).isPresent())
                && mixin(spec, ProfileOption.class).isEmpty()) {
            command.addMixin("profile", new ProfileOption());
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
            if (isNamed(spec)) {
                throw new ParameterException(command, FLAG + " has no effect on a local run");
            }
            return;
        }
        var given = new GivenFlags(spec);
        try {
            option.get().select(command, given).ifPresent(profile -> {
                mixin(spec, GatewayAddress.class).ifPresent(gateway -> gateway.fill(profile, given));
                mixin(spec, KeystoreOptions.class).ifPresent(keystore -> keystore.fill(profile, given));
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

    private Optional<Profile> select(CommandLine command, GivenFlags given) throws IOException {
        ProfileStore store = ProfileStore.ofUser();
        Optional<String> named = Optional.ofNullable(name).or(() -> variable("AUTONET_PROFILE"));
        String chosen = named.isPresent() ? named.get() : store.current().orElse(ProfileStore.NONE);
        if (chosen.equals(ProfileStore.NONE)) {
            return Optional.empty();
        }
        Profile profile = store.read(chosen);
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
        command.getErr()
                .println(TerminalText.escape(
                        name != null
                                ? "note: " + override + " replaces the gateways of profile '" + chosen + "'"
                                : "note: profile '" + chosen + "' is not used, because " + override
                                        + " is not one of its gateways; add " + FLAG + " " + chosen + " or " + FLAG
                                        + " " + ProfileStore.NONE));
        command.getErr().flush();
        return name != null ? Optional.of(profile) : Optional.empty();
    }

    /** An environment variable that is set and not empty. */
    public static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name)).filter(value -> !value.isEmpty());
    }

    /** Whether the user set an option by its flag or its variable. */
    static boolean isSet(GivenFlags given, String flag, String variable) {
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
