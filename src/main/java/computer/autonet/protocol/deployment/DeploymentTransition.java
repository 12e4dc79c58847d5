package computer.autonet.protocol.deployment;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.process.Acts;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.RulesFeature;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Builds one entry of a deployment: its events, payments and releases. */
final class DeploymentTransition {
    private final Context context;
    private final Acts<DeploymentEvent> acts;
    private DeploymentState state;

    DeploymentTransition(DeploymentState state, Context context) {
        this.state = state;
        this.context = context;
        this.acts = Acts.in(context);
    }

    DeploymentTransition emit(DeploymentEvent event) {
        acts.event(event);
        state = event.evolve(state);
        return this;
    }

    Decision.Accepted<DeploymentEvent> accepted() {
        return (Decision.Accepted<DeploymentEvent>) acts.accept();
    }

    DeploymentTransition approve(ApprovedTerms terms, Backing budget) {
        if (state.active().isPresent()) {
            end("replaced by version " + (state.version() + 1));
        }
        return emit(new DeploymentEvent.Approved(new ActiveVersion(
                terms,
                budget.lock(),
                budget.untilMillis(),
                budget.amount(),
                terms.minReplicas(),
                1,
                budget.untilMillis() - DeploymentRules.MARGIN_MILLIS)));
    }

    DeploymentTransition lease(Backing bond, ReplicaEndpoint endpoint) {
        if (state.leases().isEmpty() && active().dueMillis() > nextDueMillis()) {
            emit(new DeploymentEvent.PeriodBegan(nextDueMillis()));
        }
        if (RulesFeature.BOUNDED_HISTORY.isEnacted(context.law())
                && !state.bills().containsKey(new Identity(bond.owner()))) {
            dropBills();
        }
        return emit(new DeploymentEvent.Leased(
                new Identity(bond.owner()),
                new ReplicaLease(context.slot(), bond.root(), bond.lock(), 0, active().period()),
                endpoint));
    }

    /** CLOUD-03: unpaid leases cannot displace the bills of paid providers. An oversized table shrinks by one row per newcomer. */
    private void dropBills() {
        int excess = state.bills().size() + 1 - DeploymentRules.MAX_BILLS;
        if (excess > 0) {
            Tables.page(state.bills(), 0, DeploymentRules.MAX_BILLS).stream()
                    .filter(row -> !state.leases().containsKey(row.getKey()))
                    .sorted(Map.Entry.comparingByValue(Comparator.comparing(ProviderBill::earned)
                            .thenComparingLong(ProviderBill::barredUntilMillis)))
                    .limit(Math.min(excess, 2))
                    .toList()
                    .forEach(row -> emit(new DeploymentEvent.BillDropped(row.getKey())));
        }
    }

    /** Without leases no periods pass, so an unserved deployment adds nothing to its log. */
    DeploymentTransition closePeriod() {
        if (RulesFeature.MARKET_REMEDIES.isEnacted(context.law())
                || context.timestampMillis() < active().untilMillis() - DeploymentRules.MARGIN_MILLIS / 2) {
            pay();
        }
        if (active().places() == 0) {
            return end("budget used up");
        }
        if (nextDueMillis() > active().endMillis()) {
            return end("expired");
        }
        state.leases().forEach(this::evictIfSilent);
        state.leases().entrySet().stream()
                .sorted(Comparator.comparingLong(row -> row.getValue().number()))
                .skip(active().places())
                .forEachOrdered(row -> free(row.getKey(), "scaled down", 0));
        return emit(new DeploymentEvent.PeriodBegan(state.leases().isEmpty() ? active().endMillis() : nextDueMillis()));
    }

    /** CLOUD-04. */
    private void pay() {
        ActiveVersion active = active();
        List<Payment> payments = new ArrayList<>();
        state.leases().forEach((provider, lease) -> {
            if (lease.hasReported(active.period()) && lease.readyPeriod() < active.period()) {
                emit(new DeploymentEvent.Paid(provider, active.terms().price()));
                payments.add(new Payment(provider.address(), active.terms().price()));
            }
        });
        if (!payments.isEmpty()) {
            acts.send(context.accountOf(circle()), new AccountCommand.Pay(active.lock(), payments));
        }
    }

    /** CLOUD-05. */
    private void evictIfSilent(Identity provider, ReplicaLease lease) {
        long silent = active().period() - lease.heardPeriod();
        ApprovedTerms terms = active().terms();
        if (lease.isReady() && silent >= DeploymentRules.SILENT_PERIODS) {
            evict(provider, "silent");
        } else if (!lease.isReady() && silent * terms.periodMillis() >= terms.startMillis()) {
            evict(provider, "did not start");
        }
    }

    DeploymentTransition evict(Identity provider, String reason) {
        return free(
                provider,
                reason,
                context.timestampMillis()
                        + DeploymentRules.BARRED_PERIODS * active().terms().periodMillis());
    }

    private DeploymentTransition free(Identity provider, String reason, long barredUntilMillis) {
        return release(provider.address(), Tables.at(state.leases(), provider).lock())
                .emit(new DeploymentEvent.Freed(provider, reason, barredUntilMillis));
    }

    /** CLOUD-07. */
    DeploymentTransition end(String reason) {
        state.leases().keySet().forEach(provider -> free(provider, reason, 0));
        return release(circle(), active().lock()).emit(new DeploymentEvent.Ended(reason, active().remaining()));
    }

    DeploymentTransition release(Hash owner, long lock) {
        acts.send(context.accountOf(owner), new AccountCommand.Release(lock, 0));
        return this;
    }

    private long nextDueMillis() {
        return context.timestampMillis() + active().terms().periodMillis();
    }

    private ActiveVersion active() {
        return state.active().orElseThrow();
    }

    private Hash circle() {
        return state.circle().orElseThrow().hash();
    }
}
