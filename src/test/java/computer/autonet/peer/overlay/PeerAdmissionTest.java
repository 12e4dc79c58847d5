package computer.autonet.peer.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.overlay.Card;
import computer.autonet.protocol.overlay.OverlayId;
import computer.autonet.protocol.overlay.ProviderStake;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Whom a node takes for a node, by what its account has locked. */
class PeerAdmissionTest {
    private static final Hash NETWORK = Hash.digest("admission test");
    private static final Ed25519Key NODE = key(0);
    private static final long NOW = 1_000_000;
    private static final long LATER = NOW + 2 * Card.LIFE_MILLIS;
    private static final Optional<Hash> BEACON = Optional.of(Hash.digest("the first beacon after the lock"));
    private static final Optional<Hash> OLD = Optional.of(Hash.digest("the last beacon before the lock"));

    private static Ed25519Key key(int number) {
        return Ed25519Key.ofSeed(Hash.digest("node " + number).toArray());
    }

    private static Card card(Ed25519Key key, Optional<Hash> beacon) {
        return Card.issue(key, NETWORK, new HostPort("127.0.0.1", 1), "", beacon, List.of(), NOW);
    }

    private static Lock lock(long untilMillis, Optional<Hash> beacon) {
        var said = ProviderStake.lock(NETWORK, Amount.ofTokens(100), untilMillis);
        return new Lock(
                said.holder(),
                said.purpose(),
                said.asset(),
                said.amount(),
                untilMillis,
                false,
                beacon,
                Optional.empty());
    }

    private static Optional<Code> against(Card card, Lock... locks) {
        var table = Tables.<Long, Lock>empty();
        for (Lock lock : locks) {
            table = Tables.with(table, (long) table.size(), lock);
        }
        var account = new AccountState(
                Optional.of(NODE.identity().address()),
                Amount.ofTokens(1_000),
                table,
                table.size(),
                Tables.empty(),
                1,
                Tables.empty(),
                Tables.empty(),
                List.of());
        return PeerAdmission.staked(
                        owner -> CompletableFuture.completedFuture(account),
                        NETWORK,
                        InstantSource.fixed(Instant.ofEpochMilli(NOW)))
                .against(card)
                .toCompletableFuture()
                .join()
                .map(Refusal::code);
    }

    /** Whoever could have the money back sooner would lock it for the next node, and the first would still be known. */
    @Test
    void over13TheMoneyIsLockedForLongerThanTheCardHolds() {
        Card card = card(NODE, BEACON);
        assertThat(against(card, lock(NOW + Card.LIFE_MILLIS + 1, BEACON))).isEmpty();
        assertThat(against(card, lock(NOW + Card.LIFE_MILLIS, BEACON))).contains(Code.STAKE_TOO_LOW);
        assertThat(against(card)).contains(Code.STAKE_TOO_LOW);
    }

    @Test
    void over15ACardNamesTheFirstBeaconAfterALockOfItsNodeAndNoOther() {
        assertThat(against(card(NODE, BEACON), lock(LATER, Optional.empty())))
                .as("no beacon has come yet")
                .contains(Code.WRONG_PHASE);
        assertThat(against(card(NODE, OLD), lock(LATER, BEACON)))
                .as("a beacon that was known when the stake was locked")
                .contains(Code.COMMITMENT_MISMATCH);
        assertThat(against(card(NODE, Optional.empty()), lock(LATER, BEACON)))
                .as("the place that a node of the cluster with this key would have")
                .contains(Code.COMMITMENT_MISMATCH);
        assertThat(against(card(NODE, OLD), lock(NOW + 1, OLD), lock(LATER, BEACON)))
                .as("the beacon of a lock that ends")
                .contains(Code.COMMITMENT_MISMATCH);
        assertThat(against(card(NODE, BEACON), lock(LATER, OLD), lock(LATER, BEACON)))
                .as("each lock gives a place")
                .isEmpty();
    }

    /** Who wants a place tries keys before it locks anything, when the beacon is not there yet. */
    @Test
    void over15OfManyKeysNobodyKnowsWhichWillBeNearAKey() {
        var wanted = new OverlayId(1, 2);
        List<Ed25519Key> keys =
                IntStream.range(0, 200).mapToObj(PeerAdmissionTest::key).toList();
        assertThat(nearest(wanted, keys, OLD)).isNotEqualTo(nearest(wanted, keys, BEACON));
        assertThat(nearest(wanted, keys, Optional.empty())).isNotEqualTo(nearest(wanted, keys, BEACON));
    }

    private static Ed25519Key nearest(OverlayId wanted, List<Ed25519Key> keys, Optional<Hash> beacon) {
        return keys.stream()
                .min(Comparator.comparing(key -> card(key, beacon).id().distance(wanted)))
                .orElseThrow();
    }
}
