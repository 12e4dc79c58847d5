package computer.autonet.app.aging;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.committee.CommitteeEvent;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.project.ProjectEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks every entry of a network in which nobody cheats. Violations are collected, because an engine would swallow an exception. */
final class LedgerAudit {
    /** A penalty for an outage may come this long after it, when the round ends. */
    private static final long PENALTY_DELAY_MILLIS = Duration.ofDays(1).toMillis();

    private final AgingLedger ledger;
    private final List<String> violations = new ArrayList<>();
    private final Map<String, Long> counts = new TreeMap<>();

    /** For each worker's account, the time until which inactivity penalties are justified. */
    private final Map<ProcessId, Long> liableUntil = new HashMap<>();

    private final Map<Identity, Long> signatures = new HashMap<>();
    private long entries;
    private long inFlight;
    private long lastWorkMillis;

    LedgerAudit(AgingLedger ledger) {
        this.ledger = ledger;
    }

    void addWorker(Identity worker) {
        liableUntil.put(ledger.account(worker), 0L);
    }

    void crashed(Identity worker) {
        liableUntil.put(ledger.account(worker), Long.MAX_VALUE);
    }

    void recovered(Identity worker) {
        liableUntil.put(ledger.account(worker), ledger.nowMillis() + PENALTY_DELAY_MILLIS);
    }

    void recorded(ProcessId process, Object before, Draft entry, Object after) {
        entries++;
        inFlight += entry.outbox().size();
        if (process.kind() != Kind.COMMITTEE) {
            lastWorkMillis = entry.timestampMillis();
        }
        if (entry.input() instanceof Input.FromProcess from) {
            inFlight--;
            if (from.payload() instanceof Payload.Bounce bounce && bounce.command() instanceof AccountCommand.Pay) {
                violation("a payment of " + process + " was not covered: " + bounce);
            }
        }
        if (liableUntil.containsKey(process)) {
            checkLoss(process, (AccountState) before, entry, (AccountState) after);
        }
        entry.events().forEach(event -> check(process, event));
    }

    /** A worker spends nothing, so every loss is a penalty. */
    private void checkLoss(ProcessId account, AccountState before, Draft entry, AccountState after) {
        if (after.total().covers(before.total())) {
            return;
        }
        count("inactivity penalties");
        Amount loss = before.total().minus(after.total());
        Amount stake = before.locks().values().stream()
                .map(Lock::amount)
                .max(Comparator.naturalOrder())
                .orElse(Amount.ZERO);
        if (!stake.share(ledger.genesis.law().get(Parameter.SILENCE_CHARGE), 1_000_000)
                .covers(loss)) {
            violation(account + " was slashed by " + loss + " ATN: " + entry.input());
        } else if (ledger.nowMillis() > liableUntil.getOrDefault(account, 0L)) {
            violation(account + " lost " + loss + " ATN without an outage: " + entry.input());
        }
    }

    private void check(ProcessId process, Event event) {
        if (event instanceof ProjectEvent.AttemptEnded ended) {
            count(ended.summary().voided().isPresent() ? "void rounds" : "rounds");
            if (!ended.summary().wrong().isEmpty()) {
                violation(process + " convicted an honest member: " + ended.summary());
            }
        } else if (event instanceof CommitteeEvent.Signed signed) {
            signatures.merge(signed.member(), 1L, Long::sum);
        } else if (event instanceof CommitteeEvent.Dropped) {
            count("dropped proposals");
        } else if (event instanceof CommitteeEvent.Objected
                || (event instanceof ProjectEvent.CheckRuled ruled && ruled.forged())) {
            violation(process + " recorded an accusation: " + event);
        }
    }

    /** Whether every message has arrived, and the last checkpoint is newer than all entries outside the validators' log. */
    boolean isSettled() {
        return inFlight == 0
                && ledger.validators()
                        .certification()
                        .last()
                        .filter(last -> last.atMillis() >= lastWorkMillis)
                        .isPresent();
    }

    /** For a settled network, in which no money is in transit. */
    void assertLedgerSums() {
        Amount total = ledger.hosts.values().stream()
                .flatMap(host -> ledger.read(host.id, AccountState.class).stream())
                .map(AccountState::total)
                .reduce(Amount.ZERO, Amount::plus);
        assertThat(total)
                .as("ATN in all accounts")
                .isEqualTo(ledger.genesis.issued().get(Asset.ATN));
    }

    void violation(String what) {
        violations.add(what);
    }

    List<String> violations() {
        return violations;
    }

    void count(String what) {
        counts.merge(what, 1L, Long::sum);
    }

    Map<String, Long> counts() {
        return counts;
    }

    long entries() {
        return entries;
    }

    long signatures(Identity validator) {
        return signatures.getOrDefault(validator, 0L);
    }
}
