package computer.autonet.cli.identity;

import computer.autonet.base.Amount;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidEvent;
import computer.autonet.protocol.autoid.IdPayment;
import computer.autonet.protocol.process.Event;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists an id's latest payments, from the end of its tree's log. */
final class IdSpending {
    private static final int MAX_PAYMENTS = 50;

    /** Keeps the cost independent of the tree's age. */
    private static final int MAX_ENTRIES = 4_096;

    private IdSpending() {}

    static Report addTo(Report report, Session session, AutoId id) {
        long from = Math.max(
                0, session.await(session.client().process(id.tree(), 0, 1)).nextSlot() - MAX_ENTRIES);
        List<SealedEntry> entries = session.entries(id.tree(), from);
        Map<Long, IdPayment> pending = new HashMap<>();
        List<Report> paid = new ArrayList<>();
        Amount spent = Amount.ZERO;
        for (SealedEntry entry : entries) {
            for (Event event : entry.draft().events()) {
                if (event instanceof AutoidEvent.PaymentPending begun
                        && begun.payment().path().equals(id.path())) {
                    pending.put(begun.number(), begun.payment());
                } else if (event instanceof AutoidEvent.PaymentEnded ended
                        && ended.code().isEmpty()) {
                    IdPayment payment = pending.remove(ended.number());
                    if (payment != null) {
                        spent = spent.plus(payment.amount());
                        paid.add(row(ended.number(), entry, payment));
                    }
                }
            }
        }
        return report.with("spent", spent)
                .with(
                        "spent since",
                        entries.stream().findFirst().filter(first -> from > 0).map(IdSpending::time))
                .with(
                        "earlier payments",
                        Optional.of(paid.size() - MAX_PAYMENTS).filter(count -> count > 0))
                .with("payments", paid.subList(Math.max(0, paid.size() - MAX_PAYMENTS), paid.size()));
    }

    private static Report row(long number, SealedEntry entry, IdPayment payment) {
        return new Report()
                .with("payment", number)
                .with("time", time(entry))
                .with("amount", payment.amount())
                .with("to", payment.to())
                .with(
                        "note",
                        payment.to().filter(payment.signer().address()::equals).map(own -> "its own account"));
    }

    private static Instant time(SealedEntry entry) {
        return Instant.ofEpochMilli(entry.draft().timestampMillis());
    }
}
