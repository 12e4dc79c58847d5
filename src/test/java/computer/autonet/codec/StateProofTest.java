package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** What a proof shows is so, and nobody who knows the root can be shown anything else. */
class StateProofTest {
    private static final ProcessId ACCOUNT = new ProcessId(Kind.ACCOUNT, Hash.digest("account"));

    private static Asset asset(int number) {
        return new Asset(Hash.digest("asset " + number));
    }

    private static Identity sender(int number) {
        return new Identity(Hash.digest("sender " + number));
    }

    private static ProcessState<AccountState> state(SortedMap<Identity, Long> nonces, SortedMap<Asset, Amount> assets) {
        var domain = new AccountState(
                Optional.empty(),
                Amount.ofTokens(3),
                Tables.empty(),
                0,
                Tables.empty(),
                1,
                assets,
                Tables.empty(),
                List.of());
        return new ProcessState<>(
                ACCOUNT,
                Law.FIRST,
                9,
                1,
                2,
                Hash.digest("head"),
                new Nonces(nonces, Tables.empty(), 0),
                Receipts.NONE,
                Tables.empty(),
                Tables.empty(),
                domain);
    }

    private static ProcessState<AccountState> state(int rows) {
        SortedMap<Identity, Long> nonces = Tables.empty();
        SortedMap<Asset, Amount> assets = Tables.empty();
        for (int i = 0; i < rows; i++) {
            nonces = Tables.with(nonces, sender(i), i + 1L);
            assets = Tables.with(assets, asset(i), Amount.ofTokens(i + 1));
        }
        return state(nonces, assets);
    }

    private static StateProof asked(ProcessState<?> state, String table, Bytes key) {
        return StateProof.of(state, table, key).orElseThrow();
    }

    /** Through bytes, as it reaches an outsider. */
    private static StateProof.Shown shown(StateProof proof) {
        return StateProof.decode(proof.encode()).check();
    }

    @Test
    void proc16TheRootFollowsFromTheRowsAndNotFromWhatCameBefore() {
        var random = new Random(7);
        List<Integer> order = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            order.add(i);
        }
        Hash expected = StateCodec.root(state(250));
        for (int round = 0; round < 5; round++) {
            Collections.shuffle(order, random);
            SortedMap<Identity, Long> nonces = Tables.empty();
            SortedMap<Asset, Amount> assets = Tables.empty();
            for (int i : order) {
                nonces = Tables.with(nonces, sender(i), 9_999L);
                assets = Tables.with(assets, asset(i), Amount.ofTokens(i + 1));
                // Hashes are kept in every table on the way, and must not outlive what they are of.
                Tables.root(assets, (key, value) -> new byte[] {1});
            }
            assets = Tables.empty();
            for (int i : order) {
                nonces = i < 250 ? Tables.with(nonces, sender(i), i + 1L) : Tables.without(nonces, sender(i));
                assets = i < 250 ? Tables.with(assets, asset(i), Amount.ofTokens(i + 1)) : assets;
                StateCodec.root(state(nonces, assets));
            }
            assertThat(StateCodec.root(state(nonces, assets))).isEqualTo(expected);
        }
    }

    @Test
    void proc17AProofShowsTheStateAndOneRowOrThatThereIsNone() {
        for (int rows : List.of(0, 1, 2, 3, 100, 1_000)) {
            var state = state(rows);
            Hash root = StateCodec.root(state);
            var bare = shown(StateProof.of(state));
            assertThat(bare.root()).isEqualTo(root);
            assertThat(bare.state()).isEqualTo(state(0));
            for (int i : List.of(0, rows / 2, rows - 1, rows, rows + 1)) {
                var shown = shown(asked(state, "domain.assets", Tables.keyBytes(asset(i))));
                boolean there = i >= 0 && i < rows;
                assertThat(shown.root()).isEqualTo(root);
                assertThat(shown.there()).as("%s of %s", i, rows).isEqualTo(there);
                assertThat(shown.state())
                        .isEqualTo(state(
                                Tables.empty(),
                                there
                                        ? Tables.with(Tables.empty(), asset(i), Amount.ofTokens(i + 1))
                                        : Tables.empty()));
                var nonce = shown(asked(state, "nonces", Tables.keyBytes(sender(i))));
                assertThat(nonce.state().nonces().last(sender(i))).isEqualTo(there ? i + 1L : 0L);
            }
        }
        assertThat(StateProof.of(state(1), "domain.balance", Bytes.EMPTY)).isEmpty();
    }

    /** Whatever byte of a proof is changed: it shows nothing, or it is of another root, or it still shows the same. */
    @Test
    void proc17AForgedProofShowsNothingUnderTheRoot() {
        var state = state(200);
        Hash root = StateCodec.root(state);
        var random = new Random(11);
        int refused = 0;
        for (int seed = 0; seed < 4_000; seed++) {
            int asked = random.nextInt(400);
            StateProof honest = asked(state, "domain.assets", Tables.keyBytes(asset(asked)));
            byte[] bytes = honest.encode().toArray();
            int changes = 1 + random.nextInt(3);
            for (int i = 0; i < changes; i++) {
                bytes[random.nextInt(bytes.length)] ^= (byte) (1 << random.nextInt(8));
            }
            StateProof.Shown shown;
            StateProof forged;
            try {
                forged = StateProof.decode(Bytes.of(bytes));
                shown = forged.check();
            } catch (RuntimeException e) {
                assertThat(e).as("seed %s", seed).isInstanceOf(CodecException.class);
                refused++;
                continue;
            }
            if (shown.root().equals(root)) {
                // It may ask for another key or table of the same state, and then tells the truth about that.
                var question = forged.asked();
                var expected = question.isEmpty()
                        ? StateProof.of(state).check()
                        : asked(state, question.get().table(), question.get().key())
                                .check();
                assertThat(shown).as("seed %s", seed).isEqualTo(expected);
            } else {
                refused++;
            }
        }
        assertThat(refused).isGreaterThan(3_000);
    }

    /** A forger's own ideas: a row of one table shown as another's, the neighbour's row as proof that there is none. */
    @Test
    void proc17RowsDoNotPassForThoseOfAnotherTableOrKey() {
        var state = state(50);
        StateProof proof = asked(state, "domain.assets", Tables.keyBytes(asset(3)));
        StateProof other = asked(state, "domain.assets", Tables.keyBytes(asset(4)));
        var row = proof.asked().orElseThrow();

        var elsewhere = new StateProof.Asked("nonces", row.key(), row.found());
        var denied = new StateProof.Asked(
                row.table(), row.key(), other.asked().orElseThrow().found());
        var emptied = new StateProof.Asked(row.table(), row.key(), Optional.empty());
        for (var forged : List.of(elsewhere, denied, emptied)) {
            assertThatThrownBy(() -> new StateProof(proof.rest(), proof.tables(), Optional.of(forged)).check())
                    .isInstanceOf(CodecException.class)
                    .hasMessageContaining("does not lead to the root");
        }
    }
}
