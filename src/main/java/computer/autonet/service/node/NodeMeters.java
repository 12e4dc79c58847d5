package computer.autonet.service.node;

import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.base.Kind;
import computer.autonet.engine.awareness.Awareness;
import computer.autonet.engine.survival.Survival;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.process.host.ProcessRegions;
import computer.autonet.service.work.CountingListener;
import computer.autonet.service.work.ProjectWork;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** The metrics that a node offers to Prometheus (docs/spec/node.md). */
record NodeMeters(
        GatewayEndpoint endpoint,
        Awareness awareness,
        Survival survival,
        BooleanSupplier serving,
        BooleanSupplier knowsLaws,
        BooleanSupplier ready,
        Supplier<List<ProcessRegions.HostedShard>> hosted,
        int shardsPerKind,
        LongSupplier certifiedMillis,
        Supplier<Optional<Instant>> certificatesEnd) {
    private static final double MILLIS = 1_000;

    /** What this node hosted at the last scrape: several meters show it, and it is asked for once. */
    private static final class Hosting {
        private volatile List<ProcessRegions.HostedShard> shards = List.of();
    }

    /** Before the edges listen. */
    static void countRefusals(TransportSettings wires, Metrics metrics) {
        metrics.expect("autonet.requests.refused", "Requests rejected before being read, by limit", "limit", "address");
        wires.observeRefusals(() -> metrics.count("autonet.requests.refused", "limit", "address"));
    }

    void register(Metrics metrics) {
        metrics.expect(
                "autonet.submissions",
                "Messages submitted to this node, by outcome",
                "outcome",
                GatewayEndpoint.submissionOutcomes().toArray(String[]::new));
        metrics.expect(
                "autonet.projects",
                "Projects that this node works for, by event",
                "outcome",
                "joined",
                "complete",
                "paused",
                "failed");
        metrics.expect(
                "autonet.rounds", "Rounds of the projects that this node works for", "outcome", "published", "void");
        metrics.expect(
                "autonet.atn",
                "ATN of this node's participants",
                "flow",
                Arrays.stream(ProjectWork.Flow.values())
                        .map(CountingListener::label)
                        .toArray(String[]::new));
        endpoint.observeSubmissions(outcome -> metrics.count("autonet.submissions", "outcome", outcome));
        endpoint.timeSubmissions(
                metrics.histogram("autonet.submission", "Time from a submission's arrival to its process's answer"));
        metrics.gauge("autonet.submissions.in.flight", "Submissions in flight", endpoint::submissionsInFlight);
        metrics.gauge(
                "autonet.submissions.wait.seconds",
                "How long the oldest queued message has waited because checkpoints are overdue",
                () -> endpoint.waitMillis() / MILLIS);
        metrics.gauge(
                "autonet.cluster.members",
                "Members that are up",
                () -> awareness.surroundings().up());
        metrics.gauge(
                "autonet.cluster.unreachable",
                "Unreachable cluster members",
                () -> awareness.surroundings().unreachable());
        metrics.gauge("autonet.fresh", "1 while a majority is reachable", () -> awareness.fresh() ? 1 : 0);
        metrics.gauge("autonet.serving", "1 while gRPC health says SERVING", () -> serving.getAsBoolean() ? 1 : 0);
        metrics.gauge(
                "autonet.law.ready",
                "1 while this build supports every enacted rules version",
                // No number before it has read them: one would be a promise, or raise an alarm.
                () -> !knowsLaws.getAsBoolean() ? Double.NaN : ready.getAsBoolean() ? 1 : 0);
        metrics.gauge(
                "autonet.certified.timestamp.seconds",
                "Unix time up to which the latest checkpoint covers all logs; 0 if there is none",
                () -> certifiedMillis.getAsLong() / MILLIS);
        metrics.gauge(
                "autonet.tls.end.timestamp.seconds",
                "Unix time of the earliest expiry of this node's TLS certificates",
                () -> certificatesEnd
                        .get()
                        .map(end -> (double) end.getEpochSecond())
                        .orElse(Double.NaN));
        metrics.gauge(
                "autonet.journal.answers",
                "1 if the journal answered its last probe",
                () -> survival.health().journalAnswers() ? 1 : 0);
        metrics.gauge("autonet.blobs.bytes", "Disk space used by blobs", () -> ofDisk(Survival.Disk::blobBytes));
        metrics.gauge(
                "autonet.blobs.free.bytes", "Free space on the blob disk", () -> ofDisk(Survival.Disk::freeBytes));
        var hosting = new Hosting();
        metrics.beforeScrapes(() -> hosting.shards = hosted.get());
        metrics.gauge(
                "autonet.entities",
                "Processes in this node's memory",
                () -> hosting.shards.stream()
                        .mapToInt(ProcessRegions.HostedShard::processes)
                        .sum());
        metrics.gauge("autonet.shards", "Shards that this node hosts", () -> hosting.shards.size());
        metrics.table(
                "autonet.shard.entities",
                "Processes in this node's memory, of one kind and in one shard",
                () -> byShard(hosting.shards));
    }

    /** Also the shards that are elsewhere, so that no series begins or ends when one moves. */
    private Map<Map<String, String>, Integer> byShard(List<ProcessRegions.HostedShard> here) {
        Map<Map<String, String>, Integer> rows = new HashMap<>();
        for (Kind kind : Kind.all()) {
            for (int shard = 0; shard < shardsPerKind; shard++) {
                rows.put(labels(kind, shard), 0);
            }
        }
        here.forEach(shard -> rows.put(labels(shard.kind(), shard.shard()), shard.processes()));
        return rows;
    }

    private static Map<String, String> labels(Kind kind, int shard) {
        return Map.of("kind", kind.label(), "shard", shard + "");
    }

    /** No number while the disk has not answered: one would look like a full disk, or an empty one. */
    private double ofDisk(ToDoubleFunction<Survival.Disk> figure) {
        return survival.disk().map(figure::applyAsDouble).orElse(Double.NaN);
    }
}
