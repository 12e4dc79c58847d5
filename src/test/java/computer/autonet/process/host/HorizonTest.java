package computer.autonet.process.host;

import static computer.autonet.testkit.People.ALICE;
import static computer.autonet.testkit.People.BOB;
import static computer.autonet.testkit.People.account;
import static computer.autonet.testkit.People.identity;
import static computer.autonet.testkit.People.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindCodec;
import computer.autonet.entity.AccountActor;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.TimeMark;
import computer.autonet.testkit.People;
import computer.autonet.wire.ParsedBytes;
import java.time.Duration;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** PROC-30 at a host: whatever its clock says, it stamps nothing that the committee's last mark does not cover. */
class HorizonTest {
    private static final long LEAD = People.GENESIS.law().get(Parameter.STAMP_LEAD);

    private static Horizon markedAt(long millis) {
        return new Horizon(0, Optional.of(new TimeMark(Hash.digest("certificate of " + millis), millis)));
    }

    @Test
    void proc30AHostWhoseClockIsBeyondItsLastMarkWaitsForTheNextAndNamesIt() {
        try (var host = new HostFixture()) {
            long now = host.hand.millis;
            host.horizon = markedAt(now - LEAD - 1);
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            alice.tell(new Request.Submit(
                    new ParsedBytes<>(transfer(ALICE, BOB, "1", 1, now), null), host.answers.getRef()));
            host.answers.expectNoMessage(Duration.ofMillis(500));
            assertThat(host.entries(account(ALICE))).isEmpty();
            host.horizon = markedAt(now - LEAD);
            assertThat(host.answers.receiveMessage()).isInstanceOf(Answer.Receipted.class);
            assertThat(host.entries(account(ALICE)).get(0).draft().mark()).isEqualTo(host.horizon.newest());
        }
    }

    @Test
    void proc30AMessageWhoseStampIsBeyondTheHorizonWaitsAlthoughTheClockIsNot() {
        var kernel = KindCodec.of(Kind.ACCOUNT).kernel(People.GENESIS, new ConstitutionGuard());
        assertThat(credited(kernel, HostFixture.START)).isInstanceOf(Outcome.Record.class);
        assertThat(credited(kernel, HostFixture.START + 1)).isEqualTo(new Outcome.Early(HostFixture.START + 1));
    }

    private static <S, C extends Command, E extends Event> Outcome credited(Kernel<S, C, E> kernel, long sentMillis) {
        var credit = new Payload.Ask(
                new AccountCommand.Credit(identity(BOB).address(), Amount.ofTokens(1), Asset.ATN, Optional.empty()));
        var message = new Input.FromProcess(account(ALICE), 0, 0, sentMillis, Hash.digest("entry"), 1, credit);
        var moment = new StateMachine.Moment(HostFixture.START, 1, markedAt(HostFixture.START - LEAD));
        return new StateMachine<>(account(BOB), kernel)
                .judge(kernel.initial(account(BOB)), message, moment)
                .outcome();
    }

    @Test
    void host26AHostWhoseLeaseIsInDoubtTellsNoMark() {
        try (var host = new HostFixture()) {
            ActorRef<Request> alice = host.start(account(ALICE), AccountActor.KIND);
            host.state(alice);
            host.hand.held = false;
            alice.tell(Request.Query.of(Question.SETTLED, host.answers.getRef()));
            host.state(alice);
            host.answers.expectNoMessage(Duration.ofMillis(100));
            host.hand.held = true;
            alice.tell(Request.Query.of(Question.SETTLED, host.answers.getRef()));
            assertThat(host.answers.receiveMessage()).isInstanceOf(Answer.Told.class);
        }
    }

    @Test
    void proc30AMarkAtTheEndOfTimeStopsNobody() {
        Horizon horizon = markedAt(Long.MAX_VALUE - 1);
        assertThat(horizon.allows(Kind.ACCOUNT, HostFixture.START, People.GENESIS.law()))
                .isTrue();
        assertThat(horizon.wantsMark(HostFixture.START, People.GENESIS.law())).isFalse();
    }

    @Test
    void proc30AHostThatFoundNoCommitteeGoesOnForHalfALeadAndTheCommitteeItselfAlways() {
        var law = People.GENESIS.law();
        Horizon horizon = Horizon.beforeCommittee(HostFixture.START, law);
        assertThat(horizon.allows(Kind.ACCOUNT, HostFixture.START + LEAD / 2, law))
                .isTrue();
        assertThat(horizon.allows(Kind.ACCOUNT, HostFixture.START + LEAD / 2 + 1, law))
                .isFalse();
        assertThat(Horizon.UNKNOWN.allows(Kind.ACCOUNT, HostFixture.START, law)).isFalse();
        assertThat(Horizon.UNKNOWN.allows(Kind.COMMITTEE, HostFixture.START, law))
                .isTrue();
    }
}
