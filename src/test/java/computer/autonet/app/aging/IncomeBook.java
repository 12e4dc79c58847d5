package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.EntryCodec;
import computer.autonet.port.PaymentTracer;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Each party's income and fines, as {@code account show} explains them. A coordinator also has a page as a validator. */
final class IncomeBook {
    private static final String VALIDATOR = "validator";
    private static final List<String> ORDER =
            List.of("solver", "coordinator", "aggregator", VALIDATOR, "data holder", "juror", "reporter");

    /** One party in one role, in ATN. */
    private static final class Page {
        double income;
        double fines;
        int finesCount;

        double gain() {
            return income - fines;
        }
    }

    private record Party(Identity identity, String role) {}

    private final AgingLedger ledger;
    private final Map<ProcessId, Party> owners = new HashMap<>();
    private final Map<Party, Page> pages = new LinkedHashMap<>();
    private final Map<ProcessId, Map<Identity, Amount>> payments = new HashMap<>();
    private final StakeShares shares = new StakeShares();

    IncomeBook(AgingLedger ledger) {
        this.ledger = ledger;
    }

    void add(Identity identity, String role) {
        var party = new Party(identity, role);
        owners.put(ledger.account(identity), party);
        pages.put(party, new Page());
    }

    void recorded(ProcessId process, Object before, Draft entry) {
        shares.recorded(before, entry);
        Party owner = owners.get(process);
        if (owner != null) {
            new PaymentTracer(ledger.genesis, this::origin)
                    .trace(entry)
                    .toCompletableFuture()
                    .join()
                    .ifPresent(posting -> post(owner, posting));
        }
    }

    private CompletionStage<Draft> origin(Input.FromProcess message) {
        Bytes entry = ledger.host(message.source()).entry(message.slot()).orElseThrow();
        return CompletableFuture.completedFuture(
                EntryCodec.read(message.source(), entry).draft());
    }

    private void post(Party owner, PaymentTracer.Posting posting) {
        Party party = posting.source().kind() == Kind.COMMITTEE ? new Party(owner.identity(), VALIDATOR) : owner;
        Page page = pages.computeIfAbsent(party, absent -> new Page());
        if (posting.cause().reason().isPenalty()) {
            page.fines += tokens(posting.amount());
            page.finesCount++;
        } else {
            page.income += tokens(posting.amount());
            payments.computeIfAbsent(posting.source(), absent -> new HashMap<>())
                    .merge(owner.identity(), posting.amount(), Amount::plus);
        }
    }

    static double tokens(Amount amount) {
        return amount.units().doubleValue() / 1e18;
    }

    /** What each party has received on the orders of this process. */
    Map<Identity, Amount> paidBy(ProcessId process) {
        return payments.getOrDefault(process, Map.of());
    }

    /** Prints a Markdown table with one row for each role. */
    void print() {
        List<String> lines = new ArrayList<>(List.of(
                "| role | parties | income, ATN | fines, ATN | number of fines | smallest gain, ATN |",
                "|---|---|---|---|---|---|"));
        for (String role : ORDER) {
            List<Page> all = pages.entrySet().stream()
                    .filter(page -> page.getKey().role().equals(role))
                    .map(Map.Entry::getValue)
                    .toList();
            lines.add(String.format(
                    Locale.ROOT,
                    "| %s | %d | %,.2f | %,.2f | %,d | %,.2f |",
                    role,
                    all.size(),
                    all.stream().mapToDouble(page -> page.income).sum(),
                    all.stream().mapToDouble(page -> page.fines).sum(),
                    all.stream().mapToInt(page -> page.finesCount).sum(),
                    all.stream().mapToDouble(Page::gain).min().orElse(0)));
        }
        lines.forEach(line -> System.out.println("autonet.soak " + line));
    }

    /** In no role. The reporter's own payments are neither income nor fines, so its balance is compared too. */
    void assertNobodyIsPoorer() {
        assertThat(pages.entrySet().stream()
                        .filter(page -> page.getValue().gain() < 0)
                        .map(page -> page.getKey() + " earned " + page.getValue().income + " and paid "
                                + page.getValue().fines))
                .as("parties that ended poorer")
                .isEmpty();
        Identity reporter = AgingNetwork.REPORTER.identity();
        assertThat(ledger.accountOf(reporter).total())
                .isEqualTo(ledger.genesis.allocations().get(reporter));
    }

    /** FEE-04: each validator has received what its stake and its approvals entitle it to. */
    void assertPaidByStake() {
        Map<Identity, Amount> paid = paidBy(ledger.committee());
        assertThat(paid)
                .as("paid validators")
                .isNotEmpty()
                .containsOnlyKeys(shares.due().keySet());
        shares.due()
                .forEach((validator, due) -> assertThat(tokens(Tables.at(paid, validator)))
                        .as("pay of validator %s", validator)
                        .isCloseTo(due, withinPercentage(1)));
    }
}
