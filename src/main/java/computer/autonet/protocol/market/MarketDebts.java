package computer.autonet.protocol.market;

import computer.autonet.base.Amount;
import computer.autonet.protocol.account.Payment;
import java.util.ArrayList;
import java.util.List;

/** The unpaid debts of a market's buyers, oldest first. */
public record MarketDebts(List<MarketDebt> rows) {
    static final MarketDebts NONE = new MarketDebts(List.of());

    public MarketDebts {
        rows = List.copyOf(rows);
    }

    /** Adds a debt, or raises the one between the same parties. A full list loses its oldest debt. */
    MarketDebts plus(MarketDebt debt) {
        var next = new ArrayList<>(rows);
        Payment payment = debt.payment();
        Amount total = payment.amount();
        for (MarketDebt old : rows) {
            if (old.account().equals(debt.account()) && old.payment().owner().equals(payment.owner())) {
                next.remove(old);
                total = total.plus(old.payment().amount());
            }
        }
        next.add(new MarketDebt(debt.account(), new Payment(payment.owner(), total)));
        return new MarketDebts(next.subList(Math.max(0, next.size() - MarketRules.MAX_DEBTS), next.size()));
    }

    MarketDebts without(MarketDebt debt) {
        return new MarketDebts(rows.stream().filter(row -> !row.equals(debt)).toList());
    }
}
