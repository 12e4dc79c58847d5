package computer.autonet.adapter.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.Row;
import computer.autonet.base.Hash;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestCassandra;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** LEASE-10, on a real Cassandra. */
@Tag("cassandra")
@Tag("alone")
class IdentityLeasesTest {
    private static final String KEYSPACE = "identity_leases";
    private static final Duration TTL = Duration.ofSeconds(6);
    private static final Duration RENEWAL = Duration.ofMillis(500);
    private static final Duration NEVER = Duration.ofDays(1);

    private static final LeaseTime TIME = new LeaseTime() {
        @Override
        public long now() {
            return System.nanoTime();
        }

        @Override
        public void after(Duration delay, Runnable action) {
            CompletableFuture.delayedExecutor(delay.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(action);
        }
    };

    private final LinkedBlockingQueue<String> lost = new LinkedBlockingQueue<>();
    private CqlSession session;

    @BeforeEach
    void connect() throws Exception {
        session = TestCassandra.shared().session();
    }

    @AfterEach
    void disconnect() {
        session.close();
    }

    private IdentityLeases node(String where, String life, Duration renewal) {
        return new IdentityLeases(
                IdentityLeases.table(() -> CompletableFuture.completedFuture(session), KEYSPACE, 1),
                where,
                life,
                TTL,
                renewal,
                TIME,
                (address, other) -> lost.add(other));
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void lease10ASecondNodeIsToldWhereTheIdentityIsAtWorkAndTakesItOnceTheFirstHasStopped() throws Exception {
        Hash ada = Hash.digest("ada");
        IdentityLeases first = node("one:1", "a", RENEWAL);
        IdentityLeases second = node("two:2", "b", RENEWAL);
        assertThat(await(first.take(ada))).isEmpty();
        assertThat(await(second.take(ada))).isEqualTo(Optional.of("one:1"));
        await(first.release());
        assertThat(await(second.take(ada))).isEmpty();
        assertThat(await(first.release())).isNull();
        assertThat(await(node("three:3", "c", RENEWAL).take(ada))).isEqualTo(Optional.of("two:2"));
        await(second.release());
        assertThat(lost).isEmpty();
    }

    @Test
    void whatAKilledNodeHeldIsFreeAfterItsTimeAndForItsOwnNextLifeAtOnce() throws Exception {
        Hash bob = Hash.digest("bob");
        // The first question makes the table, which takes long.
        assertThat(await(node("one:1", "looking", NEVER).holder(bob))).isEmpty();
        long taken = System.nanoTime();
        assertThat(await(node("one:1", "killed", NEVER).take(bob))).isEmpty();
        assertThat(await(node("one:1", "next, killed, too", NEVER).take(bob))).isEmpty();
        assertThat(System.nanoTime() - taken).isLessThan(TTL.toNanos());
        IdentityLeases elsewhere = node("two:2", "b", RENEWAL);
        assertThat(await(elsewhere.take(bob))).isEmpty();
        // The database counts whole seconds.
        assertThat(System.nanoTime() - taken).isGreaterThan(TTL.minusSeconds(1).toNanos());
        await(elsewhere.release());
    }

    @Test
    void whoWasSilentForLongGoesOnWhereNobodyTookTheIdentityMeanwhileAndIsToldWhereSomebodyDid() throws Exception {
        Hash eve = Hash.digest("eve");
        IdentityLeases node = node("one:1", "a", RENEWAL);
        assertThat(await(node.take(eve))).isEmpty();
        enter(eve, "one:1/a", null);
        awaitHolder(eve, "one:1/a");
        assertThat(lost).isEmpty();
        enter(eve, "one:1/a", "three:3/c");
        assertThat(lost.poll(60, TimeUnit.SECONDS)).isEqualTo("three:3");
        await(node.release());
        assertThat(holder(eve)).isEqualTo("three:3/c");
    }

    private void enter(Hash address, String before, @Nullable String after) {
        assertThat(session.execute(
                                "UPDATE " + KEYSPACE + ".identities SET holder = ? WHERE address = ? IF holder = ?",
                                after,
                                address.toHex(),
                                before)
                        .wasApplied())
                .isTrue();
    }

    private void awaitHolder(Hash address, String expected) throws InterruptedException {
        long deadline = Patience.until(60);
        while (!expected.equals(holder(address)) && System.nanoTime() < deadline) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        assertThat(holder(address)).isEqualTo(expected);
    }

    private @Nullable String holder(Hash address) {
        Row row = session.execute("SELECT holder FROM " + KEYSPACE + ".identities WHERE address = ?", address.toHex())
                .one();
        return row == null ? null : row.getString("holder");
    }
}
