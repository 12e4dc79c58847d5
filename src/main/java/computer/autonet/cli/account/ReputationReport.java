package computer.autonet.cli.account;

import computer.autonet.base.Hash;
import computer.autonet.client.internal.ProviderRecords;
import computer.autonet.protocol.solver.ProviderRecord;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.Optional;

/** An identity's record as a provider in all markets, for {@code account show}. */
public final class ReputationReport {
    private ReputationReport() {}

    /** Adds nothing for an identity without a record. */
    public static void addTo(Report report, Session session, Hash owner) {
        ProviderRecord record = session.await(ProviderRecords.read(session.client(), owner));
        if (record.equals(ProviderRecord.NONE)) {
            return;
        }
        String fees = record.fees().toString();
        report.with("provider record", Report.reworded(fees, fees + " ATN in fees withheld from its pay"))
                .with(
                        "convictions",
                        record.convictions().stream()
                                .map(row -> new Report()
                                        .with("court", row.court())
                                        .with("count", row.count())
                                        .with("latest market", row.market())
                                        .with("request", row.request())
                                        .with(
                                                "at",
                                                Instant.ofEpochMilli(row.atMillis())
                                                        .toString()))
                                .toList())
                .with("convicted at further courts", Optional.of(true).filter(yes -> record.overflowed()));
    }
}
