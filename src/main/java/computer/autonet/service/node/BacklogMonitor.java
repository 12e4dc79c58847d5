package computer.autonet.service.node;

import computer.autonet.adapter.metrics.Metrics;
import computer.autonet.client.NetworkClient;
import computer.autonet.gateway.Backlog;
import computer.autonet.protocol.committee.SignedCertificate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorSystem;

/** Tells a node's {@link Backlog} how far checkpoints reach, and exports the lag (GATE-28). */
record BacklogMonitor(ActorSystem<?> system, NetworkClient client, Backlog backlog) {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final double MILLIS = 1_000;

    /** Runs until the actor system ends. */
    void start(Metrics metrics) {
        metrics.gauge(
                "autonet.checkpoint.backlog", "Messages accepted here that no checkpoint covers yet", backlog::size);
        metrics.gauge(
                "autonet.checkpoint.lag.seconds",
                "Age of the oldest message accepted here that no checkpoint covers yet",
                () -> backlog.lagMillis() / MILLIS);
        metrics.gauge(
                "autonet.checkpoint.lag.limit.seconds",
                "The lag at which no new round begins: the heartbeat parameter",
                () -> backlog.limitMillis() / MILLIS);
        poll();
    }

    /** An idle node asks nothing. After a failure the lag keeps growing, as it does when the committee is down. */
    private void poll() {
        CompletionStage<Void> polled = backlog.size() == 0
                ? CompletableFuture.completedStage(null)
                : client.committee()
                        .thenAcceptBoth(
                                client.law(),
                                (seen, law) -> backlog.observe(
                                        seen.state()
                                                .certification()
                                                .last()
                                                .map(SignedCertificate::atMillis)
                                                .orElse(0L),
                                        seen.state().electorate().size(),
                                        law));
        var unused = polled.whenComplete(
                (done, failure) -> system.scheduler().scheduleOnce(INTERVAL, this::poll, system.executionContext()));
    }
}
