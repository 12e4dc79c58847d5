package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.codec.Ids;
import computer.autonet.codec.MessageCodec;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.v1.SubmitRequest;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Stakes that an account locks and their holder returns. */
@Timeout(180)
class RefusedStakeTest {
    private static AccountState account(Town town, int person) {
        return (AccountState) town.network.state(town.owned(Kind.ACCOUNT, person));
    }

    private static void submit(Town town, int person, Command command) {
        Town.get(town.client.submit(Town.key(person), town.owned(Kind.ACCOUNT, person), command));
    }

    /** A rival joins with the data of person 3 just before each of its first stakes, and leaves just after it. */
    private static WorkEngine overtaken(Town town, int times) {
        var left = new AtomicInteger(times);
        town.listener = (who, role, event) -> {
            if (event instanceof WorkEvent.Staked && left.getAndDecrement() > 0) {
                Town.get(town.client.submit(Town.key(4), town.project, new ProjectCommand.Leave(Role.SOLVER)));
            }
        };
        Optional<Hash> data = Optional.of(Town.stripes(3, 400).canonical().root());
        submit(
                town,
                4,
                AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, Town.key(4), town.genesis.networkId(), 0));
        return beforeEachLock(town, () -> {
            if (left.get() > 0) {
                submit(
                        town,
                        4,
                        ProjectCommand.Join.stake(
                                town.project,
                                Role.SOLVER,
                                data,
                                Amount.ofTokens(2_000),
                                Town.get(town.client.network()).nowMillis()));
            }
        });
    }

    private static WorkEngine beforeEachLock(Town town, Runnable action) {
        var gateway = (GatewayApi) Proxy.newProxyInstance(
                Town.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    if (arguments[0] instanceof SubmitRequest request
                            && MessageCodec.parse(Ids.bytes(request.getMessage()), town.genesis.networkId())
                                    instanceof MessageCodec.Accepted message
                            && message.input().command() instanceof AccountCommand.Lock) {
                        action.run();
                    }
                    return method.invoke(town.network.gateway(), arguments);
                });
        return town.engine(gateway);
    }

    @Test
    void work32AStakeThatTheProjectRefusedIsReportedAndSentAgain() {
        try (var town = new Town(1, 2, 3)) {
            town.solver(overtaken(town, 2), 3, Behaviour.HONEST);
            town.awaitIdle();
            assertThat(town.state().roster())
                    .containsOnlyKeys(new MemberKey(Role.SOLVER, Town.key(3).identity()));
            assertThat(account(town, 3).locks()).hasSize(1);
            assertThat(town.event("Troubled", "DATA_TAKEN", "the stake was returned"))
                    .isPresent();
            assertThat(town.event("Failed")).isEmpty();
        }
    }

    @Test
    void work32TheThirdRefusalIsAFailureAndLeavesNothingLocked() {
        try (var town = new Town(1, 2, 3)) {
            town.solver(overtaken(town, 3), 3, Behaviour.HONEST);
            town.awaitIdle();
            assertThat(town.event("Failed", "DATA_TAKEN")).isPresent();
            assertThat(town.state().roster()).isEmpty();
            assertThat(account(town, 3).balance()).isEqualTo(Amount.ofTokens(10_000));
        }
    }

    @Test
    void work32AStakeThatItsOwnerEndedAndWithdrewIsNotTakenForARefusedOne() {
        try (var town = new Town(1, 2, 3)) {
            town.listener = (who, role, event) -> {
                if (event instanceof WorkEvent.Staked) {
                    Town.get(town.client.submit(Town.key(3), town.project, new ProjectCommand.Leave(Role.SOLVER)));
                    town.network.pass(10_000);
                    submit(
                            town,
                            3,
                            new AccountCommand.Withdraw(account(town, 3).locks().firstKey()));
                }
            };
            town.solver(town.engine(), 3, Behaviour.HONEST);
            town.awaitIdle();
            assertThat(town.events)
                    .filteredOn(event -> event.contains("Staked"))
                    .hasSize(1);
            assertThat(account(town, 3).locks()).isEmpty();
        }
    }

    @Test
    void work32AValidatorWhoseStakeWasRefusedSaysSoAndEnrolsLater() {
        try (var town = new Town(1, 2, 3)) {
            ProcessId committee = ProcessId.committee(town.genesis.networkId());
            Amount stake = town.genesis.law().amount(Parameter.COMMITTEE_STAKE);
            long now = Town.get(town.client.network()).nowMillis();
            int first = 100;
            for (int person = first; person < first + town.genesis.law().get(Parameter.COMMITTEE_MEMBERS); person++) {
                submit(
                        town,
                        person % 10,
                        new AccountCommand.Transfer(Town.key(person).identity().address(), stake));
                for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
                    submit(
                            town,
                            person,
                            AccountCommand.RegisterKey.derived(use, Town.key(person), town.genesis.networkId(), 0));
                }
                submit(town, person, CommitteeCommand.Enrol.stake(committee, stake, now));
            }
            town.engine().validator(Town.key(13), committee);
            town.awaitEvent("committee: FULL");
            Town.get(town.client.submit(Town.key(first), committee, new CommitteeCommand.Leave()));
            town.await(state -> ((CommitteeState) town.network.state(committee))
                    .members()
                    .containsKey(Town.key(13).identity()));
            assertThat(account(town, 13).locks()).hasSize(1);
        }
    }
}
