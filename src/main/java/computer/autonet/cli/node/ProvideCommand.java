package computer.autonet.cli.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Witness;
import computer.autonet.engine.stake.ProviderRenewal;
import computer.autonet.engine.stake.RenewalListener;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.log.LogOptions;
import computer.autonet.service.log.TerminalLog;
import computer.autonet.service.node.Provider;
import computer.autonet.service.node.RenewingProvider;
import computer.autonet.service.settings.Settings;
import computer.autonet.service.settings.SettingsCheck;
import computer.autonet.service.work.Console;
import computer.autonet.support.OperatingSystem;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./autonet provider run}: keeps shards or runs workloads for a network of whose cluster this machine is no part. */
@Command(
        name = "run",
        mixinStandardHelpOptions = true,
        description = {
            "Run a storage or compute provider outside the cluster until Ctrl-C.",
            "Storage agreements pay the account of the identity that runs it.",
            "A day before the stake expires, the next one is locked for 90 days."
        },
        footer = "Example: autonet provider run --gateway node-a:9090 --as storer")
public final class ProvideCommand implements Callable<Integer> {
    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayAddress gateway = new GatewayAddress();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Mixin
    ComputeOptions compute = new ComputeOptions();

    @Option(
            names = "--config",
            paramLabel = "FILE",
            defaultValue = "provider.conf",
            description =
                    "Configuration written by provider enrol (default: ${DEFAULT-VALUE}); node settings also apply.")
    Path file = Path.of("provider.conf");

    @Override
    public Integer call() throws InterruptedException, IOException {
        OperatingSystem.CURRENT.requirePosix("a provider");
        compute.check(new GivenFlags(output.command));
        if (compute.enabled) {
            new ComputeRun(compute, gateway, signer, output).run();
            return 0;
        }
        Config config =
                NodeCommand.OWN_ORDER.withFallback(Settings.load(Settings.parseFile(file), Map.of(), System.getenv()));
        LogOptions.of(config).toTerminal();
        SettingsCheck.ofProvider(config).forEach(LoggerFactory.getLogger(ProvideCommand.class)::warn);
        SigningKey key = signer.open(new Pkcs12KeyFiles()).signer(signer.name());
        var console = new Console(new EventPrinter(output));
        try (var node = RemoteNode.connect(gateway, Witness.NONE)) {
            NetworkClient client = node.client();
            var provider = new RenewingProvider(() -> Provider.start(config, key, client, gateway.address()));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(provider, console), "autonet-stop"));
            Runnable announce = () -> console.say(
                    "provider",
                    key.identity().brief() + " at " + provider.address(),
                    event -> event.with("identity", key.identity()).with("address", provider.address()));
            announce.run();
            var listener =
                    RenewalListener.printing(line -> console.say("stake", line, event -> event.with("what", line)));
            provider.run(new ProviderRenewal(client, key, listener), announce);
        }
        return 0;
    }

    private static void stop(RenewingProvider provider, Console console) {
        SecondSignal.ends();
        TerminalLog.silenceLibraries();
        provider.close();
        RunningNode.end(console);
    }
}
