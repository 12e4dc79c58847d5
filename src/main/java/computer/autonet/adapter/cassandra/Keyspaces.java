package computer.autonet.adapter.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.type.codec.TypeCodecs;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Creates keyspaces and reads their replication (JRN-21). */
final class Keyspaces {
    private Keyspaces() {}

    /** The keyspace's replication options; empty if it does not exist. */
    static CompletionStage<Map<String, String>> replication(CqlSession cql, String keyspace) {
        return cql.executeAsync(
                        "SELECT replication FROM system_schema.keyspaces WHERE keyspace_name = ?",
                        keyspace.toLowerCase(Locale.ROOT))
                .thenApply(found -> Optional.ofNullable(found.one())
                        .map(row -> row.getMap(0, String.class, String.class))
                        .orElse(Map.of()));
    }

    /** Looks first, because Cassandra checks permissions and guardrails before {@code IF NOT EXISTS}. */
    static CompletionStage<Void> createIfMissing(CqlSession cql, String keyspace, int copies) {
        return replication(cql, keyspace)
                .thenCompose(existing ->
                        existing.isEmpty() ? create(cql, keyspace, copies) : CompletableFuture.completedFuture(null));
    }

    /** The driver sends requests only to the local data centre, so any node that answers names it. */
    private static CompletionStage<Void> create(CqlSession cql, String keyspace, int copies) {
        return cql.executeAsync("SELECT data_center FROM system.local")
                .thenApply(found -> TypeCodecs.TEXT.format(
                        Objects.requireNonNull(found.one()).getString(0)))
                .thenCompose(local -> cql.executeAsync("CREATE KEYSPACE IF NOT EXISTS " + keyspace
                        + " WITH replication = {'class': 'NetworkTopologyStrategy', " + local + ": " + copies + "}"))
                .thenAccept(created -> {});
    }
}
