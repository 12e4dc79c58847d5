package computer.autonet.cli.storage;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.deployment.DeploymentState;
import computer.autonet.protocol.deployment.ProviderBill;
import computer.autonet.protocol.process.Code;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A provider's usage and earnings in deployments. */
public final class ComputeEarnings {
    private ComputeEarnings() {}

    /** Adds nothing for a provider that never had a lease. */
    static Report addTo(Report report, Session session, Identity provider) {
        List<Report> rows = new ArrayList<>();
        Amount earned = Amount.ZERO;
        for (ProcessId id : session.await(session.client().processes(DeploymentRules.KIND))) {
            Optional<ProviderBill> bill = bill(session, id, provider);
            if (bill.isPresent()) {
                earned = earned.plus(bill.get().earned());
                rows.add(addBill(new Report().with("deployment", id), bill.get()));
            }
        }
        return rows.isEmpty() ? report : report.with("compute", earned).with("deployments", rows);
    }

    private static Optional<ProviderBill> bill(Session session, ProcessId id, Identity provider) {
        try {
            var state = (DeploymentState) session.await(session.client()
                            .proof(id, "domain.bills", provider.address().bytes()))
                    .check()
                    .state()
                    .domain();
            return Optional.ofNullable(state.bills().get(provider));
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    public static Report addBill(Report row, ProviderBill bill) {
        return row.with("periods", bill.periods())
                .with("earned", bill.earned())
                .with("requests", bill.usage().requests())
                .with("bytes", bill.usage().bytes())
                .with("cpu millis", bill.usage().cpuMillis())
                .with("last lease", bill.lastEnd());
    }
}
