package computer.autonet.protocol.process;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.AccountRules;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.testkit.FirstGenesis;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an entry costs does not grow with the rows of its process. Counted in bytes, which no other load changes. */
class EntryCostTest {
    private static final Identity ALICE = new Identity(Hash.digest("alice"));
    private static final Genesis GENESIS = FirstGenesis.of(
            "cost", 1, Tables.with(Tables.empty(), ALICE, Amount.ofTokens(1_000_000)), ALICE, List.of());
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private final Kernel<AccountState, AccountCommand, AccountEvent> kernel = new Kernel<>(
            ByVersion.of(new AccountRules()),
            AccountCommand.class,
            AccountEvent.class,
            GENESIS,
            () -> LawSchedule.unchanged(GENESIS.law()),
            (command, context) -> Optional.empty(),
            KindCodec::action,
            new Admission.ByNonce());

    private ProcessState<AccountState> withRows(int rows) {
        ProcessState<AccountState> fresh =
                kernel.initial(ProcessId.owned(Kind.ACCOUNT, GENESIS.networkId(), ALICE.address()));
        var nonces = new TreeMap<Identity, Long>();
        var marks = new TreeMap<ProcessId, Long>();
        for (int i = 0; i < rows; i++) {
            Hash stranger = Hash.digest("stranger " + i);
            nonces.put(new Identity(stranger), 1L);
            marks.put(new ProcessId(Kind.ACCOUNT, stranger), 1L);
        }
        return new ProcessState<>(
                fresh.id(),
                fresh.law(),
                fresh.nextSlot(),
                fresh.epoch(),
                fresh.timestampMillis(),
                fresh.head(),
                new Nonces(nonces, Tables.empty(), 0),
                fresh.applied(),
                marks,
                marks,
                fresh.domain());
    }

    /** Bytes that one transfer allocates, judged and carried into the state. */
    private long cost(int rows) {
        ProcessState<AccountState> state = withRows(rows);
        int entries = 2_000;
        long before = THREADS.getCurrentThreadAllocatedBytes();
        for (int i = 1; i <= entries; i++) {
            var transfer = new AccountCommand.Transfer(Hash.digest("receiver " + i), Amount.ofTokens(1), Asset.ATN);
            var input = new Input.Signed(
                    Hash.digest("message " + i), ALICE, Optional.of(new Turn(i, 60_000)), transfer, Bytes.EMPTY);
            var outcome = (Outcome.Record) kernel.decide(state, input, 1_000, 1);
            state = kernel.evolve(state, outcome.draft(), Hash.digest("entry " + i));
        }
        return (THREADS.getCurrentThreadAllocatedBytes() - before) / entries;
    }

    @Test
    @Tag("integration")
    @Tag("computing")
    void anEntryOfAMillionRowsCostsAtMostTwiceOneOfAThousand() {
        cost(1_000);
        assertThat(cost(1_000_000)).isLessThan(2 * cost(1_000));
    }
}
