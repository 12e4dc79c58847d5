package computer.autonet.cli.node;

import com.typesafe.config.Config;
import computer.autonet.base.Causes;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.client.Failures;
import computer.autonet.client.RemoteOperator;
import computer.autonet.service.settings.Settings;
import computer.autonet.support.UserError;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.TimeConverters;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.ClusterMember;
import computer.autonet.v1.GetClusterResponse;
import computer.autonet.v1.HeldLease;
import computer.autonet.v1.HostedShard;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code ./autonet cluster}: the members of a cluster and what they host, by the operator API of a node on this machine. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        description = "Inspect, rebalance and drain cluster nodes. Run it on a node's machine.")
public final class ClusterCommand implements Runnable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** A node does first what it owes, then hands over shards and leaves the cluster. */
    private static final Duration DRAIN_PATIENCE = NodeCommand.LEAVE_PATIENCE.plusSeconds(60);

    private static final long LOOK_MILLIS = 200;

    /** Each look asks all members. */
    private static final long SHARDS_LOOK_MILLIS = 1_000;

    private static final long MOST_SECONDS = 3_600;

    @Spec
    CommandSpec spec = CommandSpec.create();

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show, shards, leases, rebalance or drain");
    }

    /** Which node is asked: the one with these settings, as {@code node} reads them. */
    static final class NodeOptions {
        @Option(
                names = "--config",
                paramLabel = "FILE",
                description = "The settings of a node that runs on this machine, such as deploy/local/a.conf; "
                        + "AUTONET_... variables override them.")
        @Nullable
        Path file;

        private Config settings() {
            return Settings.load(file == null ? null : Settings.parseFile(file), Map.of(), System.getenv());
        }

        RemoteOperator open() {
            Config settings = settings();
            int port = settings.getInt("autonet.operator.port");
            if (port < 1) {
                throw new UserError(
                        "OPERATOR_PORT_UNKNOWN",
                        "autonet.operator.port is " + port,
                        "enable the node's operator port, and pass its configuration with --config");
            }
            Path file = Path.of(settings.getString("autonet.data-dir")).resolve("operator-token");
            try {
                return new RemoteOperator(
                        new HostPort("127.0.0.1", port), Files.readString(file).strip(), PATIENCE);
            } catch (IOException e) {
                throw new UserError(
                        "OPERATOR_TOKEN_MISSING",
                        file + " cannot be read",
                        "run as the node's user, and pass a local node's configuration with --config or its "
                                + "folder in AUTONET_DATA_DIR",
                        e);
            }
        }
    }

    private static <T> T await(CompletionStage<T> answer) {
        try {
            return answer.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw Failures.refusal(Causes.of(e))
                    .<RuntimeException>map(refusal -> refusal)
                    .orElseGet(() -> CliException.ours(
                            "UNAVAILABLE",
                            "the node's operator API does not answer",
                            "start the node, or pass a running node's configuration with --config"));
        }
    }

    /** How the reports call a member. */
    private static Map<String, String> names(GetClusterResponse cluster) {
        Map<String, String> names = new TreeMap<>();
        cluster.getMembersList()
                .forEach(member -> names.put(
                        member.getAddress(), member.getName().isEmpty() ? member.getAddress() : member.getName()));
        return names;
    }

    /** Nothing if all shards have answered. */
    private static Optional<List<String>> unanswered(GetClusterResponse cluster) {
        return Optional.of(List.<String>copyOf(cluster.getUnansweredKindsList()))
                .filter(kinds -> !kinds.isEmpty());
    }

    private static int processes(List<HostedShard> shards) {
        return shards.stream().mapToInt(HostedShard::getProcesses).sum();
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = {
                "List cluster members, oldest first, with their load. A member with the role",
                "gateway hosts no processes and only forwards calls.",
                "Also shows the time since each lease renewal, the time since the node read parameter changes,",
                "and how far checkpoints lag behind the logs."
            },
            footer = "Example: autonet cluster show --config deploy/local/a.conf")
    int show(@Mixin OutputOptions output, @Mixin NodeOptions node) {
        try (RemoteOperator operator = node.open()) {
            GetClusterResponse cluster = await(operator.cluster());
            List<Report> members = new ArrayList<>();
            for (ClusterMember member : cluster.getMembersList()) {
                List<HostedShard> shards = cluster.getShardsList().stream()
                        .filter(shard -> shard.getAddress().equals(member.getAddress()))
                        .toList();
                List<HeldLease> leases = cluster.getLeasesList().stream()
                        .filter(lease -> lease.getAddress().equals(member.getAddress()))
                        .toList();
                members.add(new Report()
                        .with("name", member.getName())
                        .with("address", member.getAddress())
                        .with("role", member.getHosts() ? "host" : "gateway")
                        .with("status", member.getStatus())
                        .with("answers", member.getReachable())
                        .with("version", member.getVersion())
                        .with("shards", shards.size())
                        .with("processes", processes(shards))
                        .with("leases", leases.size())
                        .with(
                                "renewed millis",
                                leases.stream()
                                        .mapToLong(HeldLease::getRenewedMillis)
                                        .max()
                                        .orElse(0)));
            }
            long certified = cluster.getCertifiedLagMillis();
            output.print(new Report()
                    .with("processes", processes(cluster.getShardsList()))
                    .with("law lag millis", cluster.getLawLagMillis())
                    .with("certified lag millis", certified == 0 ? Optional.empty() : Optional.of(certified))
                    .with("kinds not fully counted", unanswered(cluster))
                    .with("members", members));
            return 0;
        }
    }

    @Command(
            name = "shards",
            mixinStandardHelpOptions = true,
            description = "Show the number of shards and processes per member and process kind.",
            footer = {
                "Example: autonet cluster shards --config deploy/local/a.conf",
                "         autonet cluster shards --kind project"
            })
    int shards(
            @Mixin OutputOptions output,
            @Mixin NodeOptions node,
            @Option(
                            names = "--kind",
                            paramLabel = "KIND",
                            description = "List each shard of this process kind, such as project.")
                    @Nullable
                    String kind) {
        if (kind != null && Kind.all().stream().noneMatch(known -> known.label().equals(kind))) {
            throw new UserError("KIND_UNKNOWN", "there is no kind '" + kind + "'", "give one of " + Kind.all());
        }
        try (RemoteOperator operator = node.open()) {
            GetClusterResponse cluster = await(operator.cluster());
            Map<String, String> names = names(cluster);
            List<Report> rows = kind == null ? byKind(cluster, names) : byShard(cluster, names, kind);
            output.print(new Report()
                    .with("kinds not fully counted", unanswered(cluster))
                    .with("shards", rows));
            return 0;
        }
    }

    private static List<Report> byShard(GetClusterResponse cluster, Map<String, String> names, String kind) {
        return cluster.getShardsList().stream()
                .filter(shard -> shard.getKind().equals(kind))
                .sorted(Comparator.comparingInt(HostedShard::getShard))
                .map(shard -> new Report()
                        .with("shard", shard.getShard())
                        .with("node", names.getOrDefault(shard.getAddress(), shard.getAddress()))
                        .with("processes", shard.getProcesses()))
                .toList();
    }

    private static List<Report> byKind(GetClusterResponse cluster, Map<String, String> names) {
        Map<String, Map<String, List<HostedShard>>> kinds = new TreeMap<>();
        for (HostedShard shard : cluster.getShardsList()) {
            kinds.computeIfAbsent(shard.getKind(), kind -> new TreeMap<>())
                    .computeIfAbsent(shard.getAddress(), address -> new ArrayList<>())
                    .add(shard);
        }
        List<Report> rows = new ArrayList<>();
        kinds.forEach((kind, members) -> members.forEach((address, shards) -> rows.add(new Report()
                .with("kind", kind)
                .with("node", names.getOrDefault(address, address))
                .with("shards", shards.size())
                .with("processes", processes(shards)))));
        return rows;
    }

    @Command(
            name = "rebalance",
            mixinStandardHelpOptions = true,
            description = {
                "Wait until the members' shard counts differ by at most one for each process kind, and show",
                "what moved. Shards move automatically when members join or leave."
            },
            footer = "Example: autonet cluster rebalance --config deploy/local/a.conf")
    int rebalance(
            @Mixin OutputOptions output,
            @Mixin NodeOptions node,
            @Option(
                            names = "--timeout",
                            paramLabel = "SECONDS",
                            converter = TimeConverters.Seconds.class,
                            defaultValue = "120",
                            description = "Maximum time to wait (default: ${DEFAULT-VALUE}).")
                    long timeoutSeconds)
            throws InterruptedException {
        if (timeoutSeconds < 1 || timeoutSeconds > MOST_SECONDS) {
            throw new UserError(
                    "TIMEOUT_INVALID", "--timeout is " + timeoutSeconds, "give --timeout 1 to " + MOST_SECONDS);
        }
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        try (RemoteOperator operator = node.open()) {
            GetClusterResponse before = await(until(end, operator.cluster()));
            GetClusterResponse after = before;
            var balance = new ShardBalance();
            String missing = String.join(", ", balance.missing(before));
            String told = "";
            while (!missing.isEmpty()) {
                if (System.nanoTime() - end > 0) {
                    throw CliException.ours(
                            "SHARDS_UNEVEN",
                            "after " + timeoutSeconds + " s: " + missing,
                            "check with cluster show that all members are up and responding, then retry, or raise"
                                    + " --timeout");
                }
                if (!missing.equals(told)) {
                    output.progress(missing);
                    told = missing;
                }
                Thread.sleep(SHARDS_LOOK_MILLIS);
                try {
                    after = await(until(end, operator.cluster()));
                    missing = String.join(", ", balance.missing(after));
                } catch (CliException unanswered) {
                    // As while the member that places shards leaves: another one takes its place.
                    if (System.nanoTime() - end < 0) {
                        missing = "the members did not report their shards";
                    }
                }
            }
            output.print(new Report()
                    .with("kinds not fully counted before", unanswered(before))
                    .with("moved", moved(before, after))
                    .with("shards", compared(before, after)));
            return 0;
        }
    }

    private static CompletionStage<GetClusterResponse> until(long end, CompletionStage<GetClusterResponse> answer) {
        return answer.toCompletableFuture().orTimeout(Math.max(1, end - System.nanoTime()), TimeUnit.NANOSECONDS);
    }

    private static long moved(GetClusterResponse before, GetClusterResponse after) {
        Map<String, String> places = new HashMap<>();
        before.getShardsList().forEach(shard -> places.put(shard.getKind() + shard.getShard(), shard.getAddress()));
        return after.getShardsList().stream()
                .filter(shard -> !shard.getAddress()
                        .equals(places.getOrDefault(shard.getKind() + shard.getShard(), shard.getAddress())))
                .count();
    }

    /** How many of each kind each member hosted and hosts. */
    private static List<Report> compared(GetClusterResponse before, GetClusterResponse after) {
        Map<String, String> names = names(before);
        names.putAll(names(after));
        Map<String, Map<String, int[]>> kinds = new TreeMap<>();
        List<GetClusterResponse> looks = List.of(before, after);
        for (int look = 0; look < looks.size(); look++) {
            for (HostedShard shard : looks.get(look).getShardsList()) {
                kinds.computeIfAbsent(shard.getKind(), kind -> new TreeMap<>())
                        .computeIfAbsent(shard.getAddress(), address -> new int[looks.size()])[look]++;
            }
        }
        List<Report> rows = new ArrayList<>();
        kinds.forEach((kind, members) -> members.forEach((address, shards) -> rows.add(new Report()
                .with("kind", kind)
                .with("node", names.getOrDefault(address, address))
                .with("before", shards[0])
                .with("after", shards[1]))));
        return rows;
    }

    @Command(
            name = "leases",
            mixinStandardHelpOptions = true,
            description = "List leases with their holder, epoch and last renewal.",
            footer = "Example: autonet cluster leases --config deploy/local/a.conf")
    int leases(@Mixin OutputOptions output, @Mixin NodeOptions node) {
        try (RemoteOperator operator = node.open()) {
            GetClusterResponse cluster = await(operator.cluster());
            Map<String, String> names = names(cluster);
            List<Report> rows = cluster.getLeasesList().stream()
                    .sorted(Comparator.comparing(HeldLease::getName))
                    .map(lease -> new Report()
                            .with("lease", lease.getName())
                            .with("node", names.getOrDefault(lease.getAddress(), lease.getAddress()))
                            .with("epoch", lease.getEpoch())
                            .with("renewed millis", lease.getRenewedMillis()))
                    .toList();
            output.print(new Report().with("leases", rows));
            return 0;
        }
    }

    @Command(
            name = "drain",
            mixinStandardHelpOptions = true,
            description = "Stop a local node gracefully, like SIGTERM, and wait for it to exit. It finishes its"
                    + " participants' pending work, hands off its shards and leaves the cluster.",
            footer = "Example: autonet cluster drain --config deploy/local/c.conf")
    int drain(@Mixin OutputOptions output, @Mixin NodeOptions node) throws InterruptedException {
        try (RemoteOperator operator = node.open()) {
            long process = await(operator.drain()).getProcess();
            output.progress("the node is finishing pending work, then hands off its shards and leaves");
            long end = System.nanoTime() + DRAIN_PATIENCE.toNanos();
            while (ProcessHandle.of(process).isPresent()) {
                if (System.nanoTime() > end) {
                    throw CliException.ours(
                            "STILL_THERE",
                            "the node (process " + process + ") has not ended within " + DRAIN_PATIENCE.toSeconds()
                                    + " s",
                            "check its output; a second SIGTERM stops it immediately");
                }
                Thread.sleep(LOOK_MILLIS);
            }
            output.print(new Report().with("drained", true));
            return 0;
        }
    }
}
