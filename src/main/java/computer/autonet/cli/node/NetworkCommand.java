package computer.autonet.cli.node;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.cli.network.InvitationsCommand;
import computer.autonet.cli.network.InviteCommand;
import computer.autonet.cli.network.JoinCommand;
import computer.autonet.cli.network.ProfileCommands;
import computer.autonet.cli.network.ProxyCommand;
import computer.autonet.cli.network.StrikeCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.migrate.EarlierRelease;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./autonet network}: beginnings of networks. */
@Command(
        name = "network",
        mixinStandardHelpOptions = true,
        description = "Start a practice network, create or join a real one, and manage profiles.",
        subcommands = {
            NetworkStartCommand.class,
            NetworkCreateCommand.class,
            InviteCommand.class,
            InvitationsCommand.class,
            StrikeCommand.class,
            JoinCommand.class,
            ProfileCommands.class,
            ProxyCommand.class,
            RenewCommand.class
        },
        subcommandsRepeatable = false)
public final class NetworkCommand {
    static final String OWNER = "owner";
    static final String TREASURY = "treasury";

    private static final Duration CERTIFICATE_LIFE = Duration.ofDays(365);

    static void certify(TlsAuthority authority, Path out, Genesis genesis, String node, List<String> hosts)
            throws IOException {
        // Members take only those with whom they have a name in common.
        List<String> names = new ArrayList<>(hosts);
        names.add(node);
        names.add(TlsAuthority.common(genesis.networkId()));
        authority.issue(out.resolve(node + ".tls"), node, names, CERTIFICATE_LIFE);
    }

    @Command(
            name = "certify",
            mixinStandardHelpOptions = true,
            description =
                    "Issue a new TLS key and certificate for a node or provider, which reloads them automatically.",
            footer = "Example: autonet network certify --network deploy/local/network --node d --host d.example")
    int certify(
            @Mixin OutputOptions output,
            @Option(
                            names = "--network",
                            required = true,
                            paramLabel = "DIR",
                            description = "Output folder of network create, which holds the certificate authority.")
                    Path network,
            @Option(
                            names = "--node",
                            paramLabel = "NAME",
                            description = "The node's name. Required without --provider.")
                    @Nullable
                    String node,
            @Option(
                            names = "--provider",
                            paramLabel = "NAME",
                            description = "A provider's name. Its certificate does not admit it to the cluster.")
                    @Nullable
                    String provider,
            @Option(
                            names = "--host",
                            paramLabel = "HOST",
                            split = ",",
                            defaultValue = "localhost,127.0.0.1",
                            description = "Names and addresses at which clients reach its gateway (default: "
                                    + "${DEFAULT-VALUE}; for a provider none).")
                    List<String> hosts)
            throws IOException {
        String name = node != null ? node : provider;
        if (name == null) {
            throw new MissingParameterException(
                    output.command.commandLine(),
                    output.command.findOption("--node"),
                    "Missing required option: '--node=NAME'");
        }
        if (node != null && provider != null) {
            throw new UserError("FLAG_INVALID", "--node with --provider", "give one of them");
        }
        requireNames(List.of(name));
        for (String host : hosts) {
            if (!TlsAuthority.isHost(host)) {
                throw new UserError(
                        "HOST_INVALID",
                        "--host '" + host + "' is not a host name or IP address",
                        "write it in ASCII, without port, scheme or brackets");
            }
        }
        EarlierRelease.refuseGenesis(network.resolve("genesis.json"));
        TlsAuthority authority = RenewCommand.authority(network);
        Genesis genesis = NodeCommand.genesis(network.resolve("genesis.json").toString());
        Path folder = network.resolve(name + (provider == null ? ".tls" : ".provider.tls"));
        if (provider == null) {
            certify(authority, network, genesis, name, hosts);
        } else {
            // With the default hosts or its own name, a provider could pose as a gateway.
            List<String> names = new ArrayList<>(new GivenFlags(output.command).has("--host") ? hosts : List.of());
            names.add(TlsAuthority.common(genesis.networkId()));
            authority.issueToProvider(folder, name, names, CERTIFICATE_LIFE);
        }
        output.print(new Report()
                .with(provider == null ? "node" : "provider", name)
                .with("certificate", folder.resolve("tls.crt"))
                .with("valid for", CERTIFICATE_LIFE.toDays() + " days"));
        return 0;
    }

    /** Each node has a keystore of its name beside those of the owner and the treasury. */
    static void requireNames(List<String> nodes) {
        for (String node : nodes) {
            boolean taken = node.equals(OWNER) || node.equals(TREASURY) || Collections.frequency(nodes, node) > 1;
            if (taken || !node.matches("[a-zA-Z0-9][a-zA-Z0-9_-]{0,31}")) {
                throw new UserError(
                        "NODE_NAME_INVALID",
                        "'" + node + "' cannot name a node" + (taken ? ": that name is taken" : ""),
                        "give each node a unique name of at most 32 letters, digits, - and _, such as a,b,c");
            }
        }
    }
}
