package computer.autonet.adapter.lease;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.AsyncResultSet;
import com.datastax.oss.driver.api.core.cql.Row;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestCassandra;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.coordination.lease.javadsl.Lease;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The behaviour of leases on a real Cassandra, and what its rows and transactions do. */
@Tag("cassandra")
@Tag("alone")
class CassandraLeaseTest extends LeaseBehaviour {
    private static final String KEYSPACE = "lease_behaviour";
    private static final String TABLE = KEYSPACE + ".leases";
    private static final Duration BRIEF = Duration.ofSeconds(3);
    private static final Duration LASTING = Duration.ofSeconds(60);

    @Override
    Config settings() {
        try {
            return ConfigFactory.parseMap(Map.of(
                            "autonet.cassandra.contact-points",
                            List.of("127.0.0.1:" + TestCassandra.shared().port()),
                            "autonet.cassandra.keyspace",
                            KEYSPACE))
                    .withFallback(ConfigFactory.parseResourcesAnySyntax("journal-cassandra"))
                    .withFallback(ConfigFactory.parseString("pekko.fail-mixed-versions = off"))
                    .withFallback(ConfigFactory.defaultReferenceUnresolved())
                    .resolve();
        } catch (Exception e) {
            throw new IllegalStateException("no Cassandra to test against", e);
        }
    }

    @Override
    void usurp(ActorSystem system, String lease) throws Exception {
        try (CqlSession session = TestCassandra.shared().session()) {
            String holders = sessionOf(session, lease);
            session.execute("INSERT INTO " + TABLE + " (name, alive) VALUES ('usurping', true)");
            session.execute(
                    "UPDATE " + TABLE
                            + " SET epoch = 2, holder = 'usurper/1', session = 'usurping' WHERE name = ? IF epoch = 1",
                    lease);
            session.execute("DELETE FROM " + TABLE + " WHERE name = ? IF EXISTS", holders);
        }
    }

    private static String sessionOf(CqlSession database, String lease) {
        Row row = database.execute("SELECT session FROM " + TABLE + " WHERE name = ?", lease)
                .one();
        return String.valueOf(Objects.requireNonNull(row).getString("session"));
    }

    /** That of one process. */
    private static CassandraLeaseStore store(CqlSession database) {
        return new CassandraLeaseStore(() -> CompletableFuture.completedFuture(database), KEYSPACE, 1);
    }

    /** What becomes of a statement on its way to the database. */
    @FunctionalInterface
    private interface Way {
        CompletionStage<AsyncResultSet> send(String statement, Supplier<CompletionStage<AsyncResultSet>> database);
    }

    private static CassandraLeaseStore store(CqlSession database, Way way) {
        return store((CqlSession) Proxy.newProxyInstance(
                CqlSession.class.getClassLoader(),
                new Class<?>[] {CqlSession.class},
                (proxy, method, arguments) ->
                        method.getName().equals("executeAsync") && arguments[0] instanceof SimpleStatement statement
                                ? way.send(statement.getQuery(), () -> database.executeAsync(statement))
                                : method.invoke(database, arguments)));
    }

    /** Asks until the lease is free, and does something else in between. */
    private static OptionalLong takenInTime(CassandraLeaseStore store, String lease, Callable<?> meanwhile)
            throws Exception {
        long deadline = Patience.until(60);
        OptionalLong taken;
        do {
            meanwhile.call();
            taken = await(store.take(lease, "taker/1", LASTING));
        } while (taken.isEmpty() && System.nanoTime() < deadline);
        return taken;
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    /** LEASE-03, LEASE-09, LEASE-12: its session has ended with the first lease that another took. */
    @Test
    void aSilentHoldersLeaseIsTakenAfterItsTimeAndNotBeforeAndItKeepsWhatNobodyTook() throws Exception {
        try (CqlSession session = TestCassandra.shared().session()) {
            CassandraLeaseStore silent = store(session);
            CassandraLeaseStore other = store(session);
            assertThat(await(silent.take("kept", "silent/1", BRIEF))).hasValue(1);
            long taken = System.nanoTime();
            assertThat(await(silent.take("silent", "silent/2", BRIEF))).hasValue(1);
            assertThat(takenInTime(other, "silent", () -> "")).hasValue(2);
            assertThat(Duration.ofNanos(System.nanoTime() - taken)).isGreaterThan(BRIEF.minusSeconds(1));
            assertThat(await(other.holdings()))
                    .extracting(LeaseHolding::lease)
                    .contains("silent")
                    .doesNotContain("kept");

            assertThat(await(silent.renew("silent", "silent/2", 1, LASTING))).isFalse();
            assertThat(await(silent.release("silent", "silent/2", 1))).isFalse();
            assertThat(await(silent.renew("kept", "silent/1", 1, LASTING))).isTrue();
            assertThat(await(other.take("kept", "taker/2", LASTING))).isEmpty();
            assertThat(await(other.renew("silent", "taker/1", 2, LASTING))).isTrue();
        }
    }

    @Test
    void lease12AHundredLeasesAreRenewedByTwoTransactions() throws Exception {
        try (CqlSession session = TestCassandra.shared().session()) {
            var sent = new AtomicInteger();
            var slow = new AtomicBoolean();
            var answering = new CompletableFuture<Boolean>();
            CassandraLeaseStore store = store(session, (statement, database) -> {
                sent.incrementAndGet();
                return slow.get() ? answering.thenCompose(open -> database.get()) : database.get();
            });
            for (int i = 0; i < 100; i++) {
                assertThat(await(store.take("many " + i, "many/1", LASTING))).hasValue(1);
            }
            sent.set(0);
            slow.set(true);
            List<CompletionStage<Boolean>> renewed = IntStream.range(0, 100)
                    .mapToObj(i -> store.renew("many " + i, "many/1", 1, LASTING))
                    .toList();
            answering.complete(true);
            for (CompletionStage<Boolean> one : renewed) {
                assertThat(await(one)).isTrue();
            }
            assertThat(sent).hasValue(2);
        }
    }

    /** A taking whose answer is lost, and a release that never arrives. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lease13WhatAProcessMayHoldUnwantedBecomesFreeWhileItKeepsItsOtherLeases(boolean taking) throws Exception {
        try (CqlSession session = TestCassandra.shared().session()) {
            var broken = new AtomicBoolean();
            CassandraLeaseStore store = store(session, (statement, database) -> {
                if (!broken.get() || !statement.contains("holder =")) {
                    return database.get();
                }
                CompletionStage<?> arrived = taking ? database.get() : CompletableFuture.completedFuture("");
                return arrived.thenCompose(any -> CompletableFuture.failedFuture(new TimeoutException()));
            });
            String wanted = "wanted " + taking;
            String unwanted = "unwanted " + taking;
            assertThat(await(store.take(wanted, "doubting/1", BRIEF))).hasValue(1);
            if (!taking) {
                assertThat(await(store.take(unwanted, "doubting/2", BRIEF))).hasValue(1);
            }
            broken.set(true);
            CompletionStage<?> unanswered =
                    taking ? store.take(unwanted, "doubting/2", BRIEF) : store.release(unwanted, "doubting/2", 1);
            assertThatThrownBy(() -> await(unanswered)).hasRootCauseInstanceOf(TimeoutException.class);
            broken.set(false);

            CassandraLeaseStore other = store(session);
            assertThat(takenInTime(other, unwanted, () -> await(store.renew(wanted, "doubting/1", 1, BRIEF))))
                    .hasValue(2);
            assertThat(await(store.renew(wanted, "doubting/1", 1, LASTING))).isTrue();
            assertThat(await(other.take(wanted, "taker/2", LASTING))).isEmpty();
        }
    }

    /** Otherwise the row would name a session that has ended, while its holder relies on it. */
    @Test
    void lease12AMoveThatArrivesAfterALaterOneChangesNothing() throws Exception {
        try (CqlSession session = TestCassandra.shared().session()) {
            var held = new CompletableFuture<Void>();
            var arrives = new CompletableFuture<Void>();
            CassandraLeaseStore store = store(
                    session,
                    (statement, database) -> statement.contains("session <=") && held.complete(null)
                            ? arrives.thenCompose(now -> database.get())
                            : database.get());
            assertThat(await(store.take("moved", "moving/1", LASTING))).hasValue(1);
            String first = sessionOf(session, "moved");
            session.execute("DELETE FROM " + TABLE + " WHERE name = ? IF EXISTS", first);
            CompletionStage<Boolean> late = store.renew("moved", "moving/1", 1, LASTING);
            await(held);
            session.execute("DELETE FROM " + TABLE + " WHERE name = ? IF EXISTS", first.replaceFirst("1$", "2"));
            assertThat(await(store.renew("moved", "moving/1", 1, LASTING))).isTrue();
            arrives.complete(null);
            assertThat(await(late)).isTrue();
            assertThat(await(store(session).take("moved", "taker/1", LASTING))).isEmpty();
        }
    }

    /** Its time to live may be counted from when it came to the database's node, long before. */
    @Test
    void lease12ARenewalThatArrivesAfterALaterOneChangesNothing() throws Exception {
        try (CqlSession session = TestCassandra.shared().session()) {
            var held = new CompletableFuture<Void>();
            var arrives = new CompletableFuture<Void>();
            CassandraLeaseStore store = store(
                    session,
                    (statement, database) -> statement.contains("SET beat") && held.complete(null)
                            ? arrives.thenCompose(now -> database.get())
                            : database.get());
            assertThat(await(store.take("overtaken", "beating/1", BRIEF))).hasValue(1);
            CompletionStage<Boolean> late = store.renew("overtaken", "beating/1", 1, BRIEF);
            await(held);
            assertThat(await(store.renew("overtaken", "beating/1", 1, LASTING.multipliedBy(10))))
                    .isTrue();
            arrives.complete(null);
            assertThat(await(late)).isTrue();
            Row row = session.execute(
                            "SELECT ttl(alive) FROM " + TABLE + " WHERE name = ?", sessionOf(session, "overtaken"))
                    .one();
            assertThat(Objects.requireNonNull(row).getInt(0)).isGreaterThan((int) LASTING.toSeconds());
        }
    }

    @Test
    void lease11AfterARestoreNobodyOfBeforeRenewsItsLeaseAndTheNextEpochIsAboveAll() throws Exception {
        try (CqlSession session = TestCassandra.shared().session()) {
            CassandraLeaseStore store = store(session);
            Duration ttl = Duration.ofSeconds(60);
            assertThat(await(store.take("old", "before/1", ttl))).isEqualTo(OptionalLong.of(1));
            assertThat(await(store.raise("old", 1_000))).as("while it is held").isFalse();
            assertThat(await(store.release("old", "before/1", 1))).isTrue();
            assertThat(await(store.raise("old", 1_000))).isTrue();
            assertThat(await(store.renew("old", "before/1", 1, ttl))).isFalse();
            assertThat(await(store.raise("old", 10))).as("never lower").isTrue();
            assertThat(await(store.take("old", "after/1", ttl))).isEqualTo(OptionalLong.of(1_001));
            assertThat(await(store.raise("new", 1_000))).isTrue();
            assertThat(await(store.take("new", "after/1", ttl))).isEqualTo(OptionalLong.of(1_001));
        }
    }

    /** LEASE-01: many at once. */
    @Test
    void ofManyTakersAtOnceAtMostOneSucceedsAndNoEpochIsGivenTwice() throws Exception {
        try (CqlSession session = TestCassandra.shared().session()) {
            CassandraLeaseStore store = store(session);
            for (int round = 1; round <= 5; round++) {
                List<CompletableFuture<OptionalLong>> takers = IntStream.range(0, 4)
                        .mapToObj(i -> store.take("crowd", "node/" + i, Duration.ofSeconds(60))
                                .toCompletableFuture())
                        .toList();
                int winner = -1;
                for (int i = 0; i < takers.size(); i++) {
                    if (await(takers.get(i)).isPresent()) {
                        assertThat(winner).isEqualTo(-1);
                        winner = i;
                        assertThat(await(takers.get(i))).isEqualTo(OptionalLong.of(round));
                    }
                }
                assertThat(winner).isNotEqualTo(-1);
                assertThat(await(store.release("crowd", "node/" + winner, round)))
                        .isTrue();
            }
        }
    }

    /** LEASE-02, LEASE-05: two actor systems, the first of which ends without a word. */
    @Test
    void afterASystemEndsAnotherHoldsItsLeaseUnderTheNextEpoch() throws Exception {
        ActorSystem first = system();
        ActorSystem second = system();
        assertThat(get(lease(first, "inherited", "one").acquire())).isTrue();
        Lease heir = lease(second, "inherited", "two");
        assertThat(get(heir.acquire())).isFalse();
        end(first);
        assertThat(takenInTime(heir)).isTrue();
        // An attempt whose answer was lost has used an epoch, too.
        assertThat(Leases.get(second).epoch("inherited")).isGreaterThan(1);
    }
}
