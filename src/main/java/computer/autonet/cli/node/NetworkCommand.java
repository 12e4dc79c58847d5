package computer.autonet.cli.node;

import com.typesafe.config.ConfigUtil;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.cli.network.InvitationsCommand;
import computer.autonet.cli.network.InviteCommand;
import computer.autonet.cli.network.JoinCommand;
import computer.autonet.cli.network.ProfileCommands;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.codec.UnknownVersionException;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.service.migrate.EarlierRelease;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.support.UserError;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ./autonet network}: beginnings of networks. */
@Command(
        name = "network",
        mixinStandardHelpOptions = true,
        description = "Create a network, invite others, join one, and manage profiles.",
        subcommands = {
            InviteCommand.class,
            InvitationsCommand.class,
            JoinCommand.class,
            ProfileCommands.class,
            RenewCommand.class
        },
        subcommandsRepeatable = false)
public final class NetworkCommand {
    /** The keys of each node: enough to fill a round of three solvers, its committee and an appeal. */
    static final List<String> IDENTITIES = List.of(
            "proposer",
            "aggregator",
            "solver-1",
            "solver-2",
            "solver-3",
            "coordinator-1",
            "coordinator-2",
            "coordinator-3",
            "coordinator-4",
            "coordinator-5",
            "coordinator-6");

    /** Enough to stake twice the minimum of every role for ten projects. */
    private static final Amount FUNDS = Amount.ofTokens(20_000);

    /** As long as a phase of a project by default. The law's own 20 s are less than a client may wait for one answer that was lost. */
    private static final long BEACON_MILLIS = 60_000;

    private static final String OWNER = "owner";
    private static final String TREASURY = "treasury";

    private static final List<String> LOOPBACK = List.of("localhost", "127.0.0.1");
    private static final Duration CERTIFICATE_LIFE = Duration.ofDays(365);

    private static final Amount OWNER_FUNDS = Amount.ofTokens(1_000_000);

    @Command(
            name = "create",
            mixinStandardHelpOptions = true,
            description = "Write a genesis file, keystores with password files for a project owner and each "
                    + "node, and network.conf for the nodes' settings to include.",
            footer = {
                "Example: autonet network create --out deploy/local/network --nodes a,b,c",
                "         autonet network create --out net --allocate owner:0x...:1000000",
                "To run it on one node: autonet node --config net/a.node.conf --auto"
            })
    int create(
            @Mixin OutputOptions output,
            @Option(names = "--out", required = true, paramLabel = "DIR", description = "A new folder.") Path out,
            @Option(
                            names = "--nodes",
                            paramLabel = "NAMES",
                            split = ",",
                            defaultValue = "a,b,c",
                            description = "Names of its nodes (default: ${DEFAULT-VALUE}).")
                    List<String> nodes,
            @Option(
                            names = "--name",
                            paramLabel = "TEXT",
                            defaultValue = "local",
                            description = "Display name (default: ${DEFAULT-VALUE}).")
                    String name,
            @Option(
                            names = "--allocate",
                            paramLabel = "HOLDER:ASSET:AMOUNT",
                            description =
                                    "A further allocation; repeatable. HOLDER: owner, treasury, NODE/NAME (such as "
                                            + "a/solver-1) or an address. ASSET: ATN, the 0x-address of a token's contract, or "
                                            + "64 digits. AMOUNT: in ATN, or in smallest units of another asset.")
                    @Nullable
                    List<String> more,
            @Option(
                            names = "--time-divisor",
                            paramLabel = "N",
                            defaultValue = "10080",
                            description =
                                    "Divisor for lock durations; 1 on a public network (default: ${DEFAULT-VALUE}: a week"
                                            + " becomes a minute).")
                    long timeDivisor,
            @Option(
                            names = "--law",
                            paramLabel = "NAME=VALUE",
                            description =
                                    "Initial protocol parameter in the format of law show, such as solver-stake=60; "
                                            + "repeatable.")
                    @Nullable
                    Map<String, String> parameters)
            throws IOException {
        if (Files.exists(out)) {
            throw new UserError(
                    "NETWORK_EXISTS",
                    out + " is there",
                    "name another folder, or remove it with the data of its nodes");
        }
        if (timeDivisor < 1) {
            throw new UserError("TIME_DIVISOR_INVALID", "--time-divisor " + timeDivisor, "give 1 or more");
        }
        requireNames(nodes);
        List<Allocation> further =
                more == null ? List.of() : more.stream().map(Allocation::parse).toList();
        Law law = law(parameters == null ? Map.of() : parameters);
        // With invented keys first, so that an invalid allocation is reported before anything is created.
        var unused = genesis(name, law, timeDivisor, madeUp(nodes), further);
        Files.createDirectories(out);
        SortedMap<String, Identity> holders = new TreeMap<>();
        for (String common : List.of(OWNER, TREASURY)) {
            holders.put(common, identity(keystore(out, common), common));
        }
        for (String node : nodes) {
            Pkcs12Keys keys = nodeKeystore(out, node);
            for (String identity : IDENTITIES) {
                holders.put(node + "/" + identity, identity(keys, identity));
            }
        }
        Genesis genesis = genesis(name, law, timeDivisor, holders, further);
        var authority = TlsAuthority.create(
                out.resolve(TlsAuthority.FOLDER),
                "autonet " + genesis.networkId().brief());
        for (String node : nodes) {
            certify(authority, out, genesis, node, LOOPBACK);
        }
        Identity owner = Tables.at(holders, OWNER);
        Files.writeString(out.resolve("genesis.json"), GenesisCodec.toJson(genesis));
        Files.writeString(
                out.resolve("network.conf"),
                "# What all nodes of this network share.\n"
                        + "autonet.genesis = "
                        + ConfigUtil.quoteString(out.resolve("genesis.json").toString()) + "\n"
                        + "autonet.sponsors = [\"" + owner + "\"]\n");
        for (String node : nodes) {
            writeStandaloneSettings(out, node);
        }
        output.print(new Report()
                .with("network", genesis.networkId())
                .with("genesis", out.resolve("genesis.json"))
                .with("owner", owner)
                .with("keystore", out.resolve("owner.p12"))
                .with("nodes", String.join(",", nodes)));
        return 0;
    }

    /** Settings with which this node runs the network alone. */
    private static void writeStandaloneSettings(Path out, String node) throws IOException {
        UnaryOperator<String> path = file ->
                ConfigUtil.quoteString(out.toAbsolutePath().resolve(file).toString());
        Files.writeString(
                out.resolve(node + ".node.conf"),
                String.join(
                        "\n",
                        "# Runs the network on this node alone. For a cluster, see docs/cluster.md.",
                        "autonet.name = " + ConfigUtil.quoteString(node),
                        "autonet.genesis = " + path.apply("genesis.json"),
                        "autonet.data-dir = " + path.apply(node + ".data"),
                        "autonet.keystore.file = " + path.apply(node + ".p12"),
                        "autonet.keystore.password-file = " + path.apply(node + ".password"),
                        ""));
    }

    private static void certify(TlsAuthority authority, Path out, Genesis genesis, String node, List<String> hosts)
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
            description = "Issue a new TLS key and certificate for a node. A running node reloads them automatically.",
            footer = "Example: autonet network certify --network deploy/local/network --node d --host d.example")
    int certify(
            @Mixin OutputOptions output,
            @Option(
                            names = "--network",
                            required = true,
                            paramLabel = "DIR",
                            description = "Output folder of network create, which holds the certificate authority.")
                    Path network,
            @Option(names = "--node", required = true, paramLabel = "NAME", description = "The node's name.")
                    String node,
            @Option(
                            names = "--host",
                            paramLabel = "HOST",
                            split = ",",
                            defaultValue = "localhost,127.0.0.1",
                            description = "Names and addresses at which clients reach its gateway (default: "
                                    + "${DEFAULT-VALUE}).")
                    List<String> hosts)
            throws IOException {
        requireNames(List.of(node));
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
        certify(authority, network, genesis, node, hosts);
        output.print(new Report()
                .with("node", node)
                .with("certificate", network.resolve(node + ".tls").resolve("tls.crt"))
                .with("valid for", CERTIFICATE_LIFE.toDays() + " days"));
        return 0;
    }

    /** Each node has a keystore of its name beside those of the owner and the treasury. */
    private static void requireNames(List<String> nodes) {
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

    private static SortedMap<String, Identity> madeUp(List<String> nodes) {
        SortedMap<String, Identity> holders = new TreeMap<>();
        List.of(OWNER, TREASURY).forEach(common -> holders.put(common, new Identity(Hash.digest(common))));
        for (String node : nodes) {
            IDENTITIES.forEach(identity -> {
                String holder = node + "/" + identity;
                holders.put(holder, new Identity(Hash.digest(holder)));
            });
        }
        return holders;
    }

    /** GEN-05: the latest versions, a minute for a beacon, and what is given. */
    private static Law law(Map<String, String> parameters) {
        SortedMap<String, String> text =
                new TreeMap<>(LawCodec.toText(KnownVersions.latest().with(Parameter.BEACON_TIME, BEACON_MILLIS)));
        text.putAll(parameters);
        try {
            parameters.forEach((label, value) ->
                    Parameter.ofLabel(label).ifPresent(known -> known.unit().parseUnambiguous(value)));
            return LawCodec.fromText(text);
        } catch (UnknownVersionException e) {
            throw new UserError("VERSION_UNKNOWN", "--law: " + e.found(), e.remedy(), e);
        } catch (IllegalArgumentException e) {
            throw new UserError("PARAMETER_INVALID", "--law: " + e.getMessage(), "compare with docs/spec/law.md", e);
        }
    }

    private static Genesis genesis(
            String name, Law law, long timeDivisor, SortedMap<String, Identity> holders, List<Allocation> further) {
        SortedMap<Identity, Amount> atn = new TreeMap<>();
        SortedMap<Asset, SortedMap<Identity, Amount>> others = new TreeMap<>();
        holders.forEach((holder, identity) -> {
            if (!holder.equals(TREASURY)) {
                atn.put(identity, holder.equals(OWNER) ? OWNER_FUNDS : FUNDS);
            }
        });
        try {
            further.forEach(allocation -> allocation.addTo(holders, atn, others));
            Identity owner = Tables.at(holders, OWNER);
            return new Genesis(name, law, timeDivisor, atn, others, Tables.at(holders, TREASURY), List.of(owner));
        } catch (IllegalArgumentException e) {
            throw new UserError("ALLOCATION_INVALID", String.valueOf(e.getMessage()), "correct --allocate", e);
        }
    }

    private static Pkcs12Keys keystore(Path out, String name) {
        return NodeKeystore.open(out.resolve(name + ".p12"), out.resolve(name + ".password"));
    }

    /** With the node's own key, so that it can run with a keystore that it may not write. */
    private static Pkcs12Keys nodeKeystore(Path out, String node) {
        Pkcs12Keys keys = keystore(out, node);
        var unused = NodeKeystore.signer(keys, NodeKeystore.OWN);
        return keys;
    }

    private static Identity identity(Pkcs12Keys keys, String name) {
        return NodeKeystore.signer(keys, name).identity();
    }
}
