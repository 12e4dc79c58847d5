package computer.autonet.engine.federation;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.FederationEvent;
import computer.autonet.protocol.federation.FederationRules;
import computer.autonet.protocol.federation.FederationTerms;
import computer.autonet.protocol.federation.SessionCommand;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What one member knows of its federation's log. FED-13: every message here has a valid signature of a member of its own study. The
 * node's events only say when a phase has ended, and with which dealers.
 */
final class FederationLog {
    /** The messages of one sum: each member's first of each sort. */
    static final class SumMessages {
        final SortedMap<Identity, FederationCommand.Deal> deals = new TreeMap<>();
        final SortedMap<Identity, FederationCommand.Confirm> confirmations = new TreeMap<>();
        final SortedMap<Identity, FederationCommand.Open> openings = new TreeMap<>();
        Optional<List<Identity>> dealers = Optional.empty();
        boolean isSummed;
    }

    final SortedMap<Identity, FederationCommand.Join> joins = new TreeMap<>();
    final SortedMap<Identity, FederationCommand.ShareKeys> keys = new TreeMap<>();
    final SortedMap<Identity, FederationCommand.ListColumns> columns = new TreeMap<>();

    private final Hash network;
    private final ProcessId federation;
    private final Study study;
    private final FederationTerms terms;
    private final Map<Integer, SumMessages> sums = new HashMap<>();
    private Optional<Hash> session = Optional.empty();
    private Optional<FederationException> stop = Optional.empty();
    private boolean columnsAgreed;
    private int newestSummed = -1;

    FederationLog(Hash network, Study study) {
        this.network = network;
        this.federation = FederationRules.id(network, study.nameHash());
        this.study = study;
        this.terms = study.terms();
    }

    /** Present once all members have joined with this member's terms. */
    Optional<Hash> session() {
        return session;
    }

    boolean columnsAgreed() {
        return columnsAgreed;
    }

    SumMessages sum(int number) {
        if (number < 0 || number >= FederationTerms.MAX_SUMS) {
            throw FederationException.invalidLog("the log has a sum with the number " + number);
        }
        return sums.computeIfAbsent(number, any -> new SumMessages());
    }

    /** The number of the newest complete sum, if the member did not open it. Later sums do not wait for such a member. */
    OptionalInt missedBy(Identity member) {
        return newestSummed < 0 || sum(newestSummed).openings.containsKey(member)
                ? OptionalInt.empty()
                : OptionalInt.of(newestSummed);
    }

    boolean isStopped() {
        return stop.isPresent();
    }

    void requireRunning() {
        if (stop.isPresent()) {
            throw stop.get();
        }
    }

    void take(Draft entry) {
        if (entry.input() instanceof Input.Signed signed) {
            if (!(MessageCodec.parse(signed.raw(), network) instanceof MessageCodec.Accepted message)
                    || !message.target(network).equals(federation)
                    || !message.item().signatureValid()) {
                throw FederationException.invalidLog(
                        "entry " + entry.slot() + " is not a validly signed message of this study");
            }
            if (terms.members().contains(message.input().sender())) {
                takeCommand(message.input().sender(), message.input().command());
            }
        }
        entry.events().forEach(this::takeEvent);
    }

    private void takeCommand(Identity member, Command command) {
        if (command instanceof FederationCommand.Join join) {
            if (session.isEmpty()) {
                joins.put(member, join);
            }
            return;
        }
        if (!(command instanceof SessionCommand later) || !session.equals(Optional.of(later.session()))) {
            throw FederationException.invalidLog("member " + member.brief() + " was shown other keys or members");
        }
        if (command instanceof FederationCommand.ShareKeys shared) {
            keys.putIfAbsent(member, shared);
        } else if (command instanceof FederationCommand.ListColumns listed && !columnsAgreed) {
            columns.put(member, listed);
        } else if (command instanceof FederationCommand.Deal deal) {
            sum(deal.sum()).deals.putIfAbsent(member, deal);
        } else if (command instanceof FederationCommand.Confirm confirm) {
            sum(confirm.sum()).confirmations.putIfAbsent(member, confirm);
        } else if (command instanceof FederationCommand.Open open && !sum(open.sum()).isSummed) {
            sum(open.sum()).openings.putIfAbsent(member, open);
        } else if (command instanceof FederationCommand.Stop stopped) {
            stop = Optional.of(FederationException.stopped(member, stopped));
        }
    }

    private void takeEvent(Event event) {
        if (event instanceof FederationEvent.Begun begun && session.isEmpty()) {
            begin(begun.terms());
        } else if (event instanceof FederationEvent.ColumnsAgreed) {
            columnsAgreed = true;
        } else if (event instanceof FederationEvent.Closed closed) {
            SumMessages sum = sum(closed.sum());
            if (sum.dealers.isPresent()) {
                throw FederationException.invalidLog("the log has a second set of dealers for sum " + closed.sum());
            }
            sum.dealers = Optional.of(closed.dealers());
        } else if (event instanceof FederationEvent.Summed summed) {
            sum(summed.sum()).isSummed = true;
            newestSummed = summed.sum();
        }
    }

    private void begin(FederationTerms begun) {
        if (!begun.equals(terms)) {
            throw new FederationException(
                    "STUDY_DIFFERS",
                    "a study of this name has begun, and yours differs from it in "
                            + String.join(", ", study.differences(begun)),
                    study.protocolAdvice(begun)
                            .orElse("use the file that it began with, or give a changed study a new name"));
        }
        if (!terms.isJoinedByAll(joins)) {
            throw FederationException.invalidLog("the study begins without the signed key of every member");
        }
        session = Optional.of(terms.session(federation, joins));
    }
}
