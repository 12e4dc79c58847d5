package computer.autonet.adapter.journal;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DefaultConsistencyLevel;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.cassandra.KeyspaceTable;
import computer.autonet.adapter.cassandra.Schema;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.event.Logging;
import org.apache.pekko.persistence.cassandra.CassandraStatements;
import org.apache.pekko.persistence.cassandra.PluginSettings;
import org.jspecify.annotations.Nullable;
import scala.jdk.javaapi.FutureConverters;

/**
 * The tables of Pekko's journal, which one node makes while the others wait (JRN-18): nodes that start together with a database
 * of several nodes would otherwise each make their own.
 */
final class JournalTables {
    private static final String KEY = "tables";
    private static final String MADE = "made";

    /** After so long a node that began to make them counts as dead, and another makes them. */
    private static final int MAKING_SECONDS = 60;

    private static final long LOOK_MILLIS = 500;

    private static final Config MAKING = ConfigFactory.parseString("""
            journal.tables-autocreate = on
            snapshot.tables-autocreate = on
            """);

    private final KeyspaceTable marks;
    private final ExtendedActorSystem system;
    private final String maker = UUID.randomUUID().toString();
    private @Nullable CompletableFuture<CqlSession> making;

    /** @param marks where it is noted who makes them: rows of {@code key} and {@code id} */
    JournalTables(KeyspaceTable marks, ExtendedActorSystem system) {
        this.marks = marks;
        this.system = system;
    }

    /** The database as soon as the tables are there. */
    CompletionStage<CqlSession> ready() {
        return marks.ready().thenCompose(this::ready);
    }

    private CompletionStage<CqlSession> ready(CqlSession cql) {
        return change(
                        cql,
                        "INSERT INTO " + marks.name() + " (key, id) VALUES (?, ?) IF NOT EXISTS USING TTL "
                                + MAKING_SECONDS,
                        KEY,
                        maker)
                .thenCompose(answer -> {
                    if (answer.wasApplied()) {
                        return make(cql);
                    }
                    var known = answer.one();
                    String mark = known == null ? null : known.getString("id");
                    if (MADE.equals(mark)) {
                        return CompletableFuture.completedFuture(cql);
                    }
                    // Its own, of a try that failed or whose answer was lost: nobody else would go on until it expires.
                    if (maker.equals(mark)) {
                        return make(cql);
                    }
                    Executor later = CompletableFuture.delayedExecutor(LOOK_MILLIS, TimeUnit.MILLISECONDS);
                    return CompletableFuture.completedFuture(cql).thenComposeAsync(this::ready, later);
                });
    }

    /** Whoever has stopped waiting and asks again joins the try that still runs. */
    private synchronized CompletionStage<CqlSession> make(CqlSession cql) {
        if (making == null || making.isDone()) {
            making = create(cql).toCompletableFuture();
        }
        return making.copy();
    }

    private CompletionStage<CqlSession> create(CqlSession cql) {
        Config settings = MAKING.withFallback(system.settings().config().getConfig("pekko.persistence.cassandra"));
        var statements = new CassandraStatements(new PluginSettings(system, settings));
        var log = Logging.getLogger(system, JournalTables.class);
        return FutureConverters.asJava(statements.executeAllCreateKeyspaceAndTables(cql, log, system.dispatcher()))
                .thenCompose(made -> Schema.agreed(cql))
                .thenCompose(made ->
                        change(cql, "UPDATE " + marks.name() + " SET id = ? WHERE key = ? IF id = ?", MADE, KEY, maker))
                .thenApply(noted -> cql);
    }

    private static CompletionStage<AsyncResultSet> change(CqlSession cql, String statement, Object... values) {
        return cql.executeAsync(SimpleStatement.newInstance(statement, values)
                .setConsistencyLevel(DefaultConsistencyLevel.QUORUM)
                .setSerialConsistencyLevel(DefaultConsistencyLevel.SERIAL));
    }
}
