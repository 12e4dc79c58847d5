package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.ProjectEvent;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the accounts before and after one job of the owner, on a network that is otherwise settled. */
final class JobPayments {
    private final AgingNetwork network;
    private final AgingLedger ledger;
    private final Map<Identity, Amount> before;

    JobPayments(AgingNetwork network) {
        this.network = network;
        ledger = network.ledger;
        before = Stream.concat(
                        Stream.of(AgingNetwork.OWNER),
                        network.machines().stream().map(machine -> machine.key))
                .collect(Collectors.toMap(key -> key.identity(), key -> total(key.identity())));
    }

    private Amount total(Identity identity) {
        return ledger.accountOf(identity).total();
    }

    /** What a project's log awards each member, before the fee. */
    Map<Identity, Amount> earnings(ProcessId project) {
        return Stream.concat(
                        ledger.events(project, ProjectEvent.AttemptEnded.class)
                                .flatMap(ended -> ended.earnings().stream()),
                        ledger.events(project, ProjectEvent.RoundSettled.class)
                                .flatMap(settled -> settled.earnings().stream()))
                .filter(earning -> !earning.amount().isZero())
                .collect(Collectors.toMap(earning -> earning.member().identity(), Earning::amount, Amount::plus));
    }

    /** Runs until the job has released every lock. Each payee must then have its pay less the fee, and the owner the rest. Returns the sum. */
    Amount assertSettled(ProcessId job, Map<Identity, Amount> pay) {
        network.until(
                "the release of the locks of " + job,
                () -> before.keySet().stream()
                        .flatMap(identity -> ledger.accountOf(identity).locks().values().stream())
                        .noneMatch(lock -> lock.holder().equals(job) && !lock.released()));
        network.settle();
        NetworkFee fee = NetworkFee.of(ledger.genesis.law());
        Map<Identity, Amount> received = ledger.income.paidBy(job);
        assertThat(received).as("payees of %s", job).containsOnlyKeys(pay.keySet());
        // The fee is rounded for each payment.
        pay.forEach((payee, amount) -> assertThat(IncomeBook.tokens(Tables.at(received, payee)))
                .as("pay of %s for %s", payee, job)
                .isCloseTo(IncomeBook.tokens(fee.net(amount)), within(1e-12)));
        Amount sum = pay.values().stream().reduce(Amount.ZERO, Amount::plus);
        Identity owner = AgingNetwork.OWNER.identity();
        assertThat(total(owner))
                .as("ATN of the owner after %s", job)
                .isEqualTo(Tables.at(before, owner).minus(sum));
        return sum;
    }
}
