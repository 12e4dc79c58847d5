package computer.autonet.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.role.Role;
import computer.autonet.testkit.People;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AttemptsTest {
    private final Attempts attempts = new Attempts();

    private void logged(Event... events) {
        Hash any = Hash.digest("any");
        var draft = new Draft(
                1,
                1,
                0,
                Optional.empty(),
                new Input.Tick(0),
                List.of(events),
                Optional.empty(),
                0,
                List.of(),
                Optional.empty());
        attempts.follow(new SealedEntry(new ProcessId(Kind.PROJECT, any), draft, any, any, Bytes.EMPTY));
    }

    @Test
    void whatAMemberWasChargedIsKnownAfterItHasLeft() {
        var member = new MemberKey(Role.AGGREGATOR, People.ALICE.identity());
        logged(new ProjectEvent.Charged(member, Amount.ofTokens(20)));
        logged(new ProjectEvent.Charged(member, Amount.ofTokens(3)), new ProjectEvent.Left(member));
        assertThat(attempts.balance(member)).isEqualTo(new Attempts.Balance(Amount.ZERO, Amount.ofTokens(23)));
        assertThat(attempts.balance(new MemberKey(Role.SOLVER, member.identity())))
                .isEqualTo(Attempts.Balance.NONE);
    }
}
