package computer.autonet.process.access;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.StateCodec;
import computer.autonet.process.host.Answer;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.process.Nonces;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipts;
import computer.autonet.testkit.People;
import java.math.BigInteger;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** A process to which very many have written can still be asked from every node. */
class PopularProcessTest {
    private static final int WRITERS = 60_000;
    private static final int FRAME_BYTES = 2 << 20;

    private static Identity writer(int number) {
        return new Identity(Hash.digest("writer " + number));
    }

    private static ProcessState<?> popular() {
        SortedMap<Identity, Long> nonces = new TreeMap<>();
        SortedMap<ProcessId, Long> received = new TreeMap<>();
        for (int number = 0; number < WRITERS; number++) {
            nonces.put(writer(number), number + 1L);
            received.put(ProcessId.owned(Kind.ACCOUNT, Hash.digest("network"), Hash.digest("source " + number)), 3L);
        }
        var fresh = KindCodec.of(Kind.ACCOUNT)
                .kernel(People.GENESIS, new ConstitutionGuard())
                .initial(People.account(People.ALICE));
        return new ProcessState<>(
                fresh.id(),
                fresh.law(),
                WRITERS,
                1,
                1,
                fresh.head(),
                new Nonces(nonces, Tables.empty(), 0),
                Receipts.NONE,
                received,
                received,
                fresh.domain());
    }

    @Test
    void host16AnAnswerDoesNotGrowWithWhoEverWroteToAProcess() {
        ProcessState<?> state = popular();
        ProcessView view = ProcessView.of(state, Question.nonceOf(writer(7)));

        assertThat(StateCodec.encode(state).toArray()).hasSizeGreaterThan(FRAME_BYTES);
        assertThat(Answer.Told.of(view).domain().toArray()).hasSizeLessThan(200);
        assertThat(view.root()).isEqualTo(StateCodec.root(state));
        assertThat(view.nextSlot()).isEqualTo(WRITERS);
        assertThat(view.nextNonce()).isEqualTo(9);
        assertThat(ProcessView.of(state, Question.nonceOf(People.BOB.identity()))
                        .nextNonce())
                .isEqualTo(1);
    }

    /** Whoever sends an account many tokens would otherwise make each question to it dear. */
    @Test
    void host16AnAnswerHasOnlyTheRowsThatAreAskedFor() {
        ProcessState<?> empty = popular();
        SortedMap<Asset, Amount> tokens = new TreeMap<>();
        for (int number = 0; number < WRITERS; number++) {
            tokens.put(new Asset(Hash.digest("token " + number)), new Amount(BigInteger.TEN));
        }
        var account = (AccountState) empty.domain();
        ProcessState<?> state = new ProcessState<>(
                empty.id(),
                empty.law(),
                empty.nextSlot(),
                empty.epoch(),
                empty.timestampMillis(),
                empty.head(),
                empty.nonces(),
                empty.applied(),
                empty.received(),
                empty.sent(),
                new AccountState(
                        account.owner(),
                        account.balance(),
                        account.locks(),
                        account.nextLock(),
                        account.mandates(),
                        account.nextMandate(),
                        tokens,
                        account.keys(),
                        List.of()));

        ProcessView nonce = ProcessView.of(state, Question.nonceOf(writer(7)));
        ProcessView page = ProcessView.of(state, Question.rows(40_000, 2));

        assertThat(nonce.domain().size()).isLessThan(200);
        assertThat(page.rows()).isEqualTo(WRITERS);
        assertThat(((AccountState) KindCodec.of(Kind.ACCOUNT)
                                .stateFromProto(StateCodec.domain(Kind.ACCOUNT, page.domain())))
                        .assets()
                        .keySet())
                .containsExactlyElementsOf(
                        tokens.keySet().stream().skip(40_000).limit(2).toList());
    }
}
