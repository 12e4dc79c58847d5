package computer.autonet.cli.node;

import static computer.autonet.cli.node.NetworkCommand.OWNER;
import static java.util.Objects.requireNonNullElse;

import computer.autonet.base.HostPort;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.support.UserError;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.profile.ProfileOption;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.terminal.profile.ReplacedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
            "With --host it is set up for other machines. To practise on this one, use network start."
        },
        footer = {
            "Example: autonet network create --host ml.example.org",
            "         autonet network create --host example.org --juror ADDRESS --judges HuggingFaceTB/SmolLM3-3B",
            "         autonet network create --out deploy/local/network --nodes a,b,c",
            "         autonet network create --out net --allocate owner:0x...:1000000",
            "To run it on one node: autonet node --config net/a.node.conf --auto"
        })
final class NetworkCreateCommand implements Callable<Integer> {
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
            description = "Permanent divisor for lock times (default: 1 with --host, else " + NetworkPlan.TRIAL_DIVISOR
                    + ": a week becomes a minute).")
    @Nullable
    Long divisor;

    @Option(
            names = "--law",
            paramLabel = "NAME=VALUE",
            description = "Initial protocol parameter in the format of law show, such as solver-stake=60; repeatable.")
    Map<String, String> lawChanges = new TreeMap<>();

    @Option(
            names = "--juror",
            paramLabel = "ADDRESS",
            description = "A person who decides reports, and appeals against the judges; repeatable. Give an address, "
                    + "or owner. Default: the owner alone, whose own projects then cannot be reported.")
    List<String> jurors = new ArrayList<>();

    @Mixin
    NetworkJudgesOptions judges = new NetworkJudgesOptions();

    @Override
    public Integer call() throws IOException {
        Optional<HostPort> address = Optional.ofNullable(host).map(NetworkSettings::parseHost);
        Path out = newFolder();
        long timeDivisor = requireNonNullElse(divisor, host == null ? NetworkPlan.TRIAL_DIVISOR : 1L);
        if (timeDivisor < 1) {
            throw new UserError("TIME_DIVISOR_INVALID", "--time-divisor " + timeDivisor, "give 1 or more");
        }
        List<String> nodes = requireNonNullElse(nodeNames, host == null ? List.of("a", "b", "c") : List.of("a"));
        NetworkCommand.requireNames(nodes);
        String name =
                requireNonNullElse(displayName, address.map(HostPort::host).orElse("local"));
        List<Allocation> further = allocations.stream().map(Allocation::parse).toList();
        new GivenFlags(output.command).onlyWith("--judges", "--quantize");
        Law law = NetworkPlan.law(lawChanges);
        FirstCourts people = FirstCourts.of(jurors, judges.model != null, law);
        new NetworkPlan(name, law, timeDivisor, nodes, further, people, address).check();
        Optional<OwnerProfile> owner = ownerProfile();
        // The download is the last step before writing, so that any other mistake is reported first.
        FirstCourts courts = people.withJudges(judges.model, judges.quantization, output::progress);
        var plan = new NetworkPlan(name, law, timeDivisor, nodes, further, courts, address);

        Genesis genesis = plan.write(out);
        NetworkSettings settings = plan.settings(out, genesis);
        ReplacedNetwork.repin(ProfileStore.ofUser(), out, genesis.networkId(), output::progress);
        if (owner.isPresent()) {
            owner.get().save(out, genesis, settings.ownersGateways());
            ProfileOption.overrides(true).forEach(output::progress);
        }
        if (address.isPresent() && settings.court().isPresent() && !courts.namesOthers()) {
            output.progress("warning: the owner is the only juror, so nobody can report the owner's projects; "
                    + "create the network with --juror ADDRESS, or appoint jurors later with court create --juror");
        }
        output.print(new Report()
                .with("network", genesis.networkId())
                .with("genesis", out.resolve("genesis.json"))
                .with("owner", NetworkPlan.owner(genesis))
                .with("keystore", out.resolve("owner.p12"))
                .with("nodes", String.join(",", nodes))
                .with("locks", describeLocks(timeDivisor))
                .with("court", settings.court())
                .with(
                        "reports",
                        settings.court()
                                .map(court -> courts.namesOthers()
                                        ? "decided by "
                                                + genesis.judiciary().jurors().size() + " named jurors"
                                        : "the owner is their only juror; name others with court create --juror"))
                .with("judges", genesis.judgesCourt())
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
}
