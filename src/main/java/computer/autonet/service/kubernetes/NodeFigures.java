package computer.autonet.service.kubernetes;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * What a node tells about itself at the port of its metrics.
 *
 * @param series by the name of each that has no labels
 */
record NodeFigures(Map<String, Double> series) {
    static final NodeFigures NONE = new NodeFigures(Map.of());

    private static final Duration PATIENCE = Duration.ofSeconds(5);

    NodeFigures {
        series = Map.copyOf(series);
    }

    /** Whoever does not answer in time tells nothing. */
    static CompletableFuture<NodeFigures> of(HttpClient http, String host, int port) {
        String bracketed = host.contains(":") ? "[" + host + "]" : host;
        var request = HttpRequest.newBuilder(URI.create("http://" + bracketed + ":" + port + "/metrics"))
                .timeout(PATIENCE)
                .build();
        return http.sendAsync(request, BodyHandlers.ofString())
                .thenApply(HttpResponse::body)
                .thenApply(NodeFigures::parse)
                // The request's own time ends with the first bytes of the answer.
                .orTimeout(PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionally(silent -> NONE);
    }

    static NodeFigures parse(String text) {
        return new NodeFigures(text.lines()
                .map(line -> line.split(" ", -1))
                .filter(words -> words.length == 2 && !words[0].contains("{"))
                .collect(Collectors.toMap(words -> words[0], words -> number(words[1]), (first, again) -> again)));
    }

    private static double number(String word) {
        try {
            return Double.parseDouble(word);
        } catch (NumberFormatException e) {
            return Double.NaN;
        }
    }

    private Optional<Double> value(String name) {
        return Optional.ofNullable(series.get(name)).filter(value -> !value.isNaN());
    }

    Optional<Boolean> lawful() {
        return value("autonet_law_ready").map(value -> value == 1);
    }

    /** False while the node is silent or still checking. A release without the metric is not waited for. */
    boolean replicated() {
        return !series.isEmpty() && series.getOrDefault("autonet_blobs_at_risk", 0.0) == 0;
    }

    Optional<Integer> shards() {
        return value("autonet_shards").map(Double::intValue);
    }

    /** Up to when the newest certificate covers all logs. */
    Optional<Instant> certified() {
        return value("autonet_certified_timestamp_seconds")
                .filter(seconds -> seconds > 0)
                .map(seconds -> Instant.ofEpochSecond(seconds.longValue()));
    }
}
