package computer.autonet.cli.node;

import static computer.autonet.cli.node.NetworkCommand.OWNER;
import static computer.autonet.cli.node.NetworkCommand.TREASURY;
import static java.util.Objects.requireNonNullElse;

import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.codec.UnknownVersionException;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.service.node.NodeKeystore;
import computer.autonet.support.UserError;
import computer.autonet.terminal.AddressFile;
import computer.autonet.terminal.OutputOptions;
import computer.autonet.terminal.ProfileOption;
import computer.autonet.terminal.ProfileStore;
import computer.autonet.terminal.ReplacedNetwork;
import computer.autonet.terminal.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet network create}: writes the genesis, keys and settings of a new network (GEN-06). */
@Command(
        name = "create",
        mixinStandardHelpOptions = true,
        description = {
            "Write a new network's folder: its genesis, keys, certificates and the nodes' settings.",
            "With --host it is set up for other machines; without, for a trial on this one."
        },
        footer = {
            "Example: autonet network create --host ml.example.org",
            "         autonet network create --out deploy/local/network --nodes a,b,c",
            "         autonet network create --out net --allocate owner:0x...:1000000",
            "To run it on one node: autonet node --config net/a.node.conf --auto"
        })
final class NetworkCreateCommand implements Callable<Integer> {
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

    private static final Amount OWNER_FUNDS = Amount.ofTokens(1_000_000);

    /** A week becomes a minute. */
    private static final long TRIAL_DIVISOR = 10_080;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Option(
            names = "--host",
            paramLabel = "NAME[:PORT]",
            description = "Where others reach the node (default port: 9090). Turns on TLS, full lock times, "
                    + "30 days of retention and the node's workers, and saves the owner's profile as the current one.")
    @Nullable
    String host;

    @Option(
            names = "--profile",
            paramLabel = "NAME",
            description = "With --host: the new profile's name (default: owner).")
    @Nullable
    String profile;

    @Option(names = "--out", paramLabel = "DIR", description = "A new folder (default with --host: network).")
    @Nullable
    Path folder;

    @Option(
            names = "--nodes",
            paramLabel = "NAMES",
            split = ",",
            description = "Names of its nodes (default: a,b,c; with --host: a).")
    @Nullable
    List<String> nodeNames;

    @Option(names = "--name", paramLabel = "TEXT", description = "Display name (default: the host, or local).")
    @Nullable
    String displayName;

    @Option(
            names = "--allocate",
            paramLabel = "HOLDER:ASSET:AMOUNT",
            description = "A further allocation; repeatable. HOLDER: owner, treasury, NODE/NAME (such as "
                    + "a/solver-1) or an address. ASSET: ATN, the 0x-address of a token's contract, or "
                    + "64 digits. AMOUNT: in ATN, or in smallest units of another asset.")
    List<String> allocations = new ArrayList<>();

    @Option(
            names = "--time-divisor",
            paramLabel = "N",
            description = "Permanent divisor for lock times (default: 1 with --host, else " + TRIAL_DIVISOR
                    + ": a week becomes a minute).")
    @Nullable
    Long divisor;

    @Option(
            names = "--law",
            paramLabel = "NAME=VALUE",
            description = "Initial protocol parameter in the format of law show, such as solver-stake=60; repeatable.")
    Map<String, String> lawChanges = new TreeMap<>();

    @Override
    public Integer call() throws IOException {
        Optional<HostPort> address = Optional.ofNullable(host).map(NetworkSettings::parseHost);
        Path out = newFolder();
        long timeDivisor = requireNonNullElse(divisor, host == null ? TRIAL_DIVISOR : 1L);
        if (timeDivisor < 1) {
            throw new UserError("TIME_DIVISOR_INVALID", "--time-divisor " + timeDivisor, "give 1 or more");
        }
        List<String> nodes = requireNonNullElse(nodeNames, host == null ? List.of("a", "b", "c") : List.of("a"));
        NetworkCommand.requireNames(nodes);
        String name =
                requireNonNullElse(displayName, address.map(HostPort::host).orElse("local"));
        List<Allocation> further = allocations.stream().map(Allocation::parse).toList();
        Law law = law(lawChanges);
        // With invented keys first, so that an invalid allocation is reported before anything is created.
        var unused = genesis(name, law, timeDivisor, madeUp(nodes), further);
        Optional<OwnerProfile> owner = ownerProfile();

        SortedMap<String, Identity> holders = createKeys(out, nodes);
        Genesis genesis = genesis(name, law, timeDivisor, holders, further);
        var settings = new NetworkSettings(out, address, NetworkCourt.of(genesis));
        var authority = TlsAuthority.create(
                out.resolve(TlsAuthority.FOLDER),
                "autonet " + genesis.networkId().brief());
        Files.writeString(out.resolve("genesis.json"), GenesisCodec.toJson(genesis));
        settings.writeShared(Tables.at(holders, OWNER));
        for (String node : nodes) {
            NetworkCommand.certify(authority, out, genesis, node, settings.certifiedHosts());
            settings.writeNode(node);
        }
        ReplacedNetwork.repin(ProfileStore.ofUser(), out, genesis.networkId(), output::progress);
        if (owner.isPresent()) {
            owner.get().save(out, genesis, settings.ownersGateways());
            ProfileOption.overrides(true).forEach(output::progress);
        }
        output.print(new Report()
                .with("network", genesis.networkId())
                .with("genesis", out.resolve("genesis.json"))
                .with("owner", Tables.at(holders, OWNER))
                .with("keystore", out.resolve("owner.p12"))
                .with("nodes", String.join(",", nodes))
                .with("locks", describeLocks(timeDivisor))
                .with("court", settings.court())
                .with(
                        "reports",
                        settings.court()
                                .map(court -> "the owner is their only juror; name others with court create --juror"))
                .with("gateway", address)
                .with("profile", owner.map(OwnerProfile::name))
                .with("next", nodes.stream().findFirst().map(settings::startCommand)));
        return 0;
    }

    private Path newFolder() {
        if (folder == null && host == null) {
            throw new MissingParameterException(
                    output.command.commandLine(),
                    output.command.findOption("--out"),
                    "Missing required option: '--out=DIR'");
        }
        Path out = requireNonNullElse(folder, Path.of("network"));
        if (Files.exists(out)) {
            throw new UserError(
                    "NETWORK_EXISTS",
                    out + " is there",
                    "name another folder, or remove it with the data of its nodes");
        }
        return out;
    }

    private Optional<OwnerProfile> ownerProfile() throws IOException {
        if (host == null && profile != null) {
            throw new UserError("FLAG_INVALID", "--profile needs --host", "add --host, or use network profile save");
        }
        return host == null || ProfileStore.NONE.equals(profile)
                ? Optional.empty()
                : Optional.of(OwnerProfile.named(requireNonNullElse(profile, OWNER)));
    }

    private static String describeLocks(long timeDivisor) {
        return timeDivisor == 1
                ? "full length"
                : "shortened to 1/" + timeDivisor + " for ever; a real network needs --host or --time-divisor 1";
    }

    /** Writes the keystores and each node's file of addresses, and returns the identities by their names in {@code --allocate}. */
    private static SortedMap<String, Identity> createKeys(Path out, List<String> nodes) throws IOException {
        Files.createDirectories(out);
        SortedMap<String, Identity> holders = new TreeMap<>();
        for (String common : List.of(OWNER, TREASURY)) {
            holders.put(common, identity(keystore(out, common), common));
        }
        for (String node : nodes) {
            Pkcs12Keys keys = nodeKeystore(out, node);
            Map<Identity, String> workers = new LinkedHashMap<>();
            for (String key : IDENTITIES) {
                Identity identity = identity(keys, key);
                holders.put(node + "/" + key, identity);
                // --auto runs no proposer, so that key registers no encryption key.
                if (!key.equals("proposer")) {
                    workers.put(identity, node + "/" + key);
                }
            }
            AddressFile.write(out.resolve(node + ".members"), workers);
        }
        return holders;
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
