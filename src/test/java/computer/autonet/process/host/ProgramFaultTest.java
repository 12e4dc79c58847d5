package computer.autonet.process.host;

import static computer.autonet.testkit.People.ALICE;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.process.Admission;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.Rules;
import computer.autonet.testkit.People;
import computer.autonet.toy.calculator.CalculatorKind;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** Rules that throw. */
class ProgramFaultTest {
    private static final ProcessId CALCULATOR =
            ProcessId.owned(CalculatorKind.CALCULATOR, People.GENESIS.networkId(), People.GENESIS.networkId());

    private static Bytes run(String program, long nonce, long nowMillis) {
        return Message.sign(
                        ALICE,
                        People.GENESIS.networkId(),
                        CALCULATOR,
                        "Run",
                        nonce,
                        nowMillis + 60_000,
                        Bytes.of(program.getBytes(StandardCharsets.US_ASCII)),
                        Optional.empty())
                .raw();
    }

    @Test
    void host24ASignerIsToldOnceAndTheProcessGoesOn() {
        try (var host = new HostFixture()) {
            ActorRef<Request> calculator = host.start(CALCULATOR, HostedKind.of(CalculatorKind.CALCULATOR));
            // Half a number, which the calculator takes over without a look and then cannot read.
            assertThat(host.submit(calculator, run("1 = 00", 1, host.hand.millis)))
                    .isInstanceOf(Answer.Receipted.class);
            var refused = (Answer.Refused) host.submit(calculator, run("1", 2, host.hand.millis));
            assertThat(refused.code()).isEqualTo("PROGRAM_FAULT");
            assertThat(refused.detail()).contains("incident ");
            assertThat(host.submit(calculator, run("1 = ", 2, host.hand.millis)))
                    .as("the nonce is free, and the state as before")
                    .isInstanceOf(Answer.Receipted.class);
            assertThat(host.entries(CALCULATOR)).hasSize(2);
        }
    }

    /** Cannot take what it is sent, nor what it has waited for. */
    private record Broken(OptionalLong deadline) implements Rules<Long, Command, Event> {
        @Override
        public Kind kind() {
            return Kind.ACCOUNT;
        }

        @Override
        public Long initial(ProcessId id, Genesis genesis) {
            return 0L;
        }

        @Override
        public Decision<Event> decide(Long state, Command command, Context context) {
            throw new ClassCastException("a command that nobody answers");
        }

        @Override
        public Long evolve(Long state, Event event) {
            return state;
        }

        @Override
        public OptionalLong deadlineMillis(Long state) {
            return deadline;
        }
    }

    private static List<String> answers(OptionalLong deadline, Input input) {
        Kernel<Long, Command, Event> kernel = new Kernel<>(
                ByVersion.of(new Broken(deadline)),
                Command.class,
                Event.class,
                People.GENESIS,
                () -> LawSchedule.unchanged(People.GENESIS.law()),
                new ConstitutionGuard(),
                command -> "Any",
                new Admission.ByNonce());
        ProcessId self = People.account(ALICE);
        var inputs = new Inputs(self, 1);
        var answers = new ArrayList<String>();
        inputs.add(input, (outcome, receipt) -> answers.add(outcome.toString()));
        var batch = new StateMachine<>(self, kernel)
                .judge(kernel.initial(self), inputs, 0, new StateMachine.Moment(HostFixture.START, 1, Horizon.OPEN));
        assertThat(batch.entries()).isEmpty();
        batch.answers().forEach(Runnable::run);
        assertThat(inputs.hasReady()).isFalse();
        return answers;
    }

    @Test
    void host24AProcessIsNotAcknowledgedAndADeadlineStaysDue() {
        Command any = new Command() {};
        var message = new Input.FromProcess(
                People.account(People.BOB), 0, 0, 0, Hash.digest("entry"), 1, new Payload.Ask(any, false));
        assertThat(answers(OptionalLong.empty(), message)).isEmpty();
        long due = HostFixture.START - 1;
        assertThat(answers(OptionalLong.of(due), new Input.Tick(due))).isEmpty();
    }
}
