package computer.autonet.cli.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import computer.autonet.cli.node.RunningNode.End;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.EarlierReleaseException;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.UnknownVersionException;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.UnusableFileException;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.log.LogOptions;
import computer.autonet.service.node.SporeStart;
import computer.autonet.service.settings.Setting;
import computer.autonet.service.settings.Settings;
import computer.autonet.service.settings.SettingsCheck;
import computer.autonet.service.work.Console;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.ProjectTargets;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.TextFile;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgGroupSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code ./autonet node}: one member of a cluster with its participants, until it is told to stop (NODE-02). */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        abbreviateSynopsis = true,
        description = {
            "Run a node until Ctrl-C or SIGTERM.",
            "Every setting can be given in a file, in the environment or here: autonet.gateway.port is",
            "AUTONET_GATEWAY_PORT and --gateway-port. Flags override the environment, which overrides the file."
        },
        footer = {
            "Example: autonet node --config deploy/local/a.conf",
            "         autonet node --from-spore network.spore --name d --cluster-tls d.tls",
            "         autonet node --genesis network/genesis.json --gateway-port 9190 \\",
            "           --work '{ role = aggregator, identity = me }' --sponsors HEX"
        })
public final class NodeCommand implements Callable<Integer> {
    /** How long a node or a worker that is told to stop continues its duties; supervisors kill after 90 s or later. */
    static final Duration LEAVE_PATIENCE = Duration.ofSeconds(60);

    /**
     * A command stops what it runs in its own order. Pekko's hooks would cut every connection at once, so that a node could not say
     * goodbye and would be missed until the others give it up, and a provider could give its shards to nobody.
     */
    static final Config OWN_ORDER = ConfigFactory.parseString("""
            pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off
            pekko.jvm-shutdown-hooks = off
            """);

    @Option(names = "--config", paramLabel = "FILE", description = "The node's settings, such as deploy/local/a.conf.")
    @Nullable
    Path file;

    @Spec
    @Nullable
    CommandSpec spec;

    @Mixin
    OutputOptions output = new OutputOptions();

    /** The command with a flag for every setting, under the heading of its topic. */
    public static CommandLine line() {
        CommandSpec spec = CommandSpec.forAnnotatedObject(new NodeCommand());
        Map<String, ArgGroupSpec.Builder> topics = new TreeMap<>();
        for (Setting setting : Setting.all()) {
            topics.computeIfAbsent(
                            setting.topic(),
                            topic -> ArgGroupSpec.builder()
                                    .heading("%n" + heading(topic) + ":%n")
                                    .validate(false))
                    .addArg(option(setting));
        }
        // In the order of their names, the node's own without one first.
        topics.values()
                .forEach(topic ->
                        spec.addArgGroup(topic.order(spec.argGroups().size()).build()));
        return new CommandLine(spec);
    }

    private static String heading(String topic) {
        return topic.isEmpty() ? "Node" : topic.substring(0, 1).toUpperCase(Locale.ROOT) + topic.substring(1);
    }

    private static OptionSpec option(Setting setting) {
        String standard = setting.standardText();
        String last = setting.key().replaceFirst("^.*[.-]", "").toUpperCase(Locale.ROOT);
        String meaning = standard.isEmpty()
                ? setting.meaning()
                : setting.meaning().replaceFirst("[.]$", "") + " (default: " + standard + ").";
        OptionSpec.Builder option =
                OptionSpec.builder(setting.flag()).arity("1").paramLabel(last).description(meaning.replace("%", "%%"));
        if (setting.standard().unwrapped() instanceof Boolean) {
            option.arity("0..1").fallbackValue("true");
        }
        return (setting.isList() ? option.type(List.class).auxiliaryTypes(String.class) : option.type(String.class))
                .build();
    }

    private Map<String, ConfigValue> flags() {
        Map<String, ConfigValue> flags = new HashMap<>();
        if (spec != null) {
            for (Setting setting : Setting.all()) {
                OptionSpec given = spec.commandLine().getParseResult().matchedOption(setting.flag());
                if (given != null) {
                    flags.put(setting.key(), setting.ofFlags(given.stringValues()));
                }
            }
        }
        return flags;
    }

    @Override
    public Integer call() {
        // Without syncing folders, a power cut could lose what the node has acknowledged.
        OperatingSystem.CURRENT.requirePosix("a node");
        return run(file == null ? null : Settings.parseFile(file), this::flags, output);
    }

    /** Runs a node with these settings to its end. */
    static int run(@Nullable Config file, Supplier<Map<String, ConfigValue>> flags, OutputOptions output) {
        try {
            return running(file, flags.get(), output);
        } catch (ConfigException e) {
            throw Settings.invalid(e);
        }
    }

    private static int running(@Nullable Config file, Map<String, ConfigValue> flags, OutputOptions output) {
        Config own = Settings.load(file, flags, System.getenv());
        LogOptions.of(own).toTerminal();
        Config config = OWN_ORDER.withFallback(
                own.getString(SporeStart.SETTING).isEmpty() ? own : fromSpore(own, file, flags, output));
        SettingsCheck.ofNode(config, System.getenv()).forEach(LoggerFactory.getLogger(NodeCommand.class)::warn);
        Genesis genesis = genesis(config.getString("autonet.genesis"));
        List<ParticipantConfig> jobs = ParticipantConfig.all(config);
        jobs.forEach(ParticipantConfig::requireReadable);
        ProjectTargets targets = ProjectTargets.of(config);
        String cache = config.getString("autonet.training.cache");
        var trainer = new DispatchingTrainer(
                new PyTorchTrainer(cache.isEmpty() ? PyTorchTrainer.defaultCache() : Path.of(cache)),
                ThreadsOption.of(config));
        var console = new Console(new EventPrinter(output));
        var node = new RunningNode(config, genesis, jobs, targets, console, output);
        for (End end = node.run(trainer, false); end == End.CUT_OFF; end = node.run(trainer, true)) {
            console.say("cut off", "the cluster could not reach this node and removed it; rejoining", event -> event);
        }
        return 0;
    }

    /** NODE-23: the spore supplies the settings that file, environment and flags leave out. */
    private static Config fromSpore(
            Config own, @Nullable Config file, Map<String, ConfigValue> flags, OutputOptions output) {
        var start = new SporeStart(
                own,
                shared -> Settings.load(file == null ? shared : file.withFallback(shared), flags, System.getenv()));
        String named = own.getString("autonet.genesis");
        if (!named.isEmpty()
                && !genesis(named)
                        .networkId()
                        .equals(GenesisCodec.fromJson(start.genesisJson()).networkId())) {
            throw new UserError(
                    "NETWORK_DIFFERS",
                    own.getString(SporeStart.SETTING) + " is of another network than " + named,
                    "remove autonet.genesis: the spore has its own");
        }
        return start.prepare(output::progress);
    }

    static Genesis genesis(String file) {
        if (file.isEmpty()) {
            throw new UserError(
                    "GENESIS_MISSING",
                    "autonet.genesis names no file",
                    "name the network's genesis file with --genesis, or make a network with " + Program.called()
                            + " network create --out DIR");
        }
        try {
            return GenesisCodec.fromJson(TextFile.readJson(Path.of(file), TextFile.MAX_BYTES, "a genesis"));
        } catch (UnusableFileException e) {
            throw new UserError("GENESIS_INVALID", e.found(), e.remedy(), e);
        } catch (IOException e) {
            throw new UserError(
                    "GENESIS_MISSING",
                    IoFailure.of(e, Path.of(file)).cause(),
                    e instanceof NoSuchFileException
                            ? "make it with " + Program.called() + " network create --out DIR"
                            : IoFailure.of(e).remedy(),
                    e);
        } catch (EarlierReleaseException e) {
            throw new EarlierReleaseException(file);
        } catch (UnknownVersionException e) {
            throw new UserError("VERSION_UNKNOWN", file + ": " + e.found(), e.remedy(), e);
        } catch (CodecException e) {
            throw new UserError("GENESIS_INVALID", String.valueOf(e.getMessage()), "correct " + file, e);
        }
    }
}
