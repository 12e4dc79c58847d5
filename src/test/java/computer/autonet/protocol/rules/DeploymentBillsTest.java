package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.account;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.deployment.ApprovedTerms;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentEvent;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ReplicaEndpoint;
import computer.autonet.protocol.deployment.ReplicaUsage;
import computer.autonet.protocol.law.Parameter;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Providers take a lease and vacate it, one after the other. */
class DeploymentBillsTest {
    private static final Amount ONE = Amount.ofTokens(1);
    private static final ProcessId CIRCLE = Bench.process(Kind.DAO, "circle");
    private static final ReplicaEndpoint ENDPOINT = new ReplicaEndpoint("127.0.0.1:1", Optional.empty(), false);

    private final Bench<DeploymentState, DeploymentCommand, DeploymentEvent> deployment =
            new Bench<>(new DeploymentRules(), Bench.process(DeploymentRules.KIND, "service"));

    private static Optional<Backing> lock(Hash owner) {
        long until = Duration.ofDays(30).toMillis();
        return Optional.of(new Backing(owner, 1, "lock", Asset.ATN, Amount.ofTokens(100), until, Tables.empty()));
    }

    private long lease(Identity provider) {
        long number = deployment.slot;
        accepted(deployment.ask(
                account(provider), new DeploymentCommand.TakeLease(1, ENDPOINT, lock(provider.address()))));
        return number;
    }

    private void churn(int from, int to) {
        for (int i = from; i < to; i++) {
            Identity provider = Bench.identity("provider " + i);
            accepted(deployment.ask(provider, new DeploymentCommand.Vacate(lease(provider), "")));
        }
    }

    @Test
    void cloud03FromRulesVersion3BillsShrinkToTheLimitAndKeepPaidAndRunningProviders() {
        deployment.law = deployment.law.with(Parameter.RULES_VERSION, 2);
        accepted(deployment.ask(account(ALICE), new DeploymentCommand.Found(ALICE, CIRCLE)));
        var terms = new ApprovedTerms(Bench.blob("app"), 2, 2, ONE, ONE, 60_000, 60_000, Optional.empty(), List.of());
        accepted(deployment.ask(
                account(new Identity(CIRCLE.hash())), new DeploymentCommand.Approve(1, terms, lock(CIRCLE.hash()))));
        long paid = lease(ALICE);
        for (int period = 0; period < 2; period++) {
            accepted(deployment.ask(ALICE, new DeploymentCommand.ReportAlive(paid, new ReplicaUsage(1, 1, 1))));
            deployment.deadline();
        }
        accepted(deployment.ask(ALICE, new DeploymentCommand.Vacate(paid, "")));
        lease(BOB);
        churn(0, 600);
        assertThat(deployment.state.bills()).hasSize(602);

        deployment.law = deployment.law.with(Parameter.RULES_VERSION, 3);
        churn(600, 800);
        assertThat(deployment.state.bills()).hasSize(500).containsKeys(ALICE, BOB);
        assertThat(deployment.state.paid()).isEqualTo(ONE);
    }
}
