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
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.Outbox;
import computer.autonet.protocol.process.Owed;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Snapshots by what has changed give back the very state, and cost what has changed. */
class SnapshotRowsTest {
    private static final ProcessId ACCOUNT = new ProcessId(Kind.ACCOUNT, Hash.digest("account"));

    private SortedMap<Identity, Long> nonces = Tables.empty();
    private SortedMap<Asset, Amount> assets = Tables.empty();
    private SortedMap<Owed, Input.FromProcess> owed = Tables.empty();

    /** What a store has: one rest, and rows in order. */
    private final SortedMap<Bytes, Bytes> stored = new TreeMap<>();

    private Bytes rest = Bytes.EMPTY;
    private int written;

    private ProcessState<AccountState> state() {
        var account = new AccountState(
                Optional.empty(), Amount.ZERO, Tables.empty(), 0, Tables.empty(), 1, assets, Tables.empty(), List.of());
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
                account);
    }

    private SnapshotRows keep(@Nullable SnapshotRows before) {
        var now = new SnapshotRows(state(), new Outbox(owed));
        written = 0;
        now.changes(before, (key, row) -> {
            written++;
            if (row == null) {
                assertThat(stored.remove(key)).isNotNull();
            } else {
                stored.put(key, row);
            }
        });
        rest = now.rest();
        return now;
    }

    private OutboxCodec.Snapshot read() {
        return SnapshotRows.join(
                ACCOUNT,
                rest,
                stored.entrySet().stream()
                        .map(row -> new StateTable.Row(row.getKey(), row.getValue()))
                        .toList());
    }

    private void change(int key, boolean add) {
        var sender = new Identity(Hash.digest("sender " + key));
        var place = new Owed(ACCOUNT, key);
        var credit = new AccountCommand.Credit(Hash.digest("x"), Amount.ZERO, Asset.ATN, Optional.empty());
        nonces = add ? Tables.with(nonces, sender, (long) key) : Tables.without(nonces, sender);
        var asset = new Asset(sender.address());
        assets = add ? Tables.with(assets, asset, Amount.ofTokens(key)) : Tables.without(assets, asset);
        owed = add
                ? Tables.with(
                        owed,
                        place,
                        new Input.FromProcess(ACCOUNT, key, 0, 1_700, Hash.digest("e"), key, new Payload.Ask(credit)))
                : Tables.without(owed, place);
    }

    @Test
    void jrn14WhatIsReadBackIsTheStateHoweverItCameAbout() {
        for (int seed = 0; seed < 3; seed++) {
            var random = new Random(seed);
            SnapshotRows last = null;
            for (int snapshot = 0; snapshot < 30; snapshot++) {
                // Over the length at which a table is kept by row and under it again.
                boolean grows = snapshot % 10 < 5;
                for (int i = 0; i < 250; i++) {
                    change(1 + random.nextInt(1_500), grows || random.nextInt(8) == 0);
                }
                last = keep(last);
                assertThat(read()).as("seed %s", seed).isEqualTo(new OutboxCodec.Snapshot(state(), new Outbox(owed)));
            }
            stored.clear();
        }
    }

    @Test
    void jrn14ASnapshotWritesTheRowsThatHaveChangedAndNoOthers() {
        for (int i = 1; i <= 20_000; i++) {
            change(i, true);
        }
        SnapshotRows first = keep(null);
        assertThat(written).isEqualTo(60_000);
        change(7, false);
        change(30_000, true);
        keep(first);
        assertThat(written).isEqualTo(6);
        assertThat(rest.size()).isLessThan(200);
    }

    @Test
    void jrn15ARowThatIsLostOrCameBackIsFoundOut() {
        for (int i = 1; i <= 1_000; i++) {
            change(i, true);
        }
        keep(null);
        Bytes key = stored.firstKey();
        Bytes row = stored.remove(key);
        assertThatThrownBy(this::read)
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("do not match its state");
        stored.put(key, row);
        assertThat(read().state()).isEqualTo(state());
    }
}
