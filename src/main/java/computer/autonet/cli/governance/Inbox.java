package computer.autonet.cli.governance;

import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.court.JuryDuty;
import computer.autonet.client.court.ProjectReports;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Finds the trials, amendments and proposals that wait for one person. The gateway says where to look, and each item is read from a proof. After
 * the first call, only organisations that have changed are read again. Thread-safe.
 */
public final class Inbox {
    private static final int PAGE_ROWS = 1_000;

    /** Bounds the pages that a gateway can make up. */
    private static final int MAX_ROWS = 100 * PAGE_ROWS;

    private static final int KEPT_ROLLS = 4_096;

    private record Item(ProcessId process, String title, String task, ProcessId source, long dueMillis) {}

    private final Identity person;

    /** The open proposals of each organisation in which the person is a member or an agent, without those that they approve. */
    private final Map<ProcessId, List<ProcessId>> open = new TreeMap<>();

    /** By proposal. Its roll never changes, and costs the organisation's whole log. */
    private final Map<ProcessId, Boolean> eligible = new LruMap<>(KEPT_ROLLS);

    private Bytes cursor = Bytes.EMPTY;

    public Inbox(Identity person) {
        this.person = person;
    }

    /** Proposals come last, since anybody can name a person in an organisation. Within each kind, the next deadline comes first. */
    public synchronized List<Report> read(Session session) {
        Session live = session.live().accept(Risk.OMISSION);
        Changes changes = live.await(live.client().changes(cursor, DaoRules.KIND));
        changes.revisions().keySet().stream()
                .filter(id -> id.kind() == DaoRules.KIND)
                .forEach(dao -> scan(live, dao));
        cursor = changes.cursor();
        Stream<Item> proposals =
                open.values().stream().flatMap(List::stream).flatMap(id -> proposal(session, id).stream());
        return Stream.of(trials(session), amendments(session), proposals)
                .flatMap(items -> items.sorted(Comparator.comparingLong(Item::dueMillis)))
                .map(item -> new Report()
                        .with("process", item.process())
                        .with("title", item.title())
                        .with("task", item.task())
                        .with("source", item.source())
                        .with("due millis", item.dueMillis()))
                .toList();
    }

    static boolean isTruncated(DaoState.Founded page) {
        return Math.max(page.members().size(), page.proposals().size()) >= PAGE_ROWS;
    }

    private void scan(Session live, ProcessId dao) {
        var proposals = new TreeMap<Long, ProcessId>();
        List<Long> approved = new ArrayList<>();
        boolean involved = false;
        for (int row = 0; row < MAX_ROWS; row += PAGE_ROWS) {
            Object state = KindCodec.of(DaoRules.KIND)
                    .stateFromProto(live.await(live.client().process(dao, row, PAGE_ROWS))
                            .state());
            if (!(state instanceof DaoState.Founded page)) {
                break;
            }
            involved |= page.members().containsKey(person)
                    || page.members().values().stream()
                            .flatMap(voter -> voter.delegations().values().stream())
                            .anyMatch(delegation -> delegation.to().equals(person));
            page.proposals().forEach((number, tabled) -> {
                if (tabled.isOpen()) {
                    proposals.put(number, tabled.proposal());
                }
            });
            Optional.ofNullable(page.standing().slates().get(person))
                    .ifPresent(slate -> approved.addAll(slate.numbers()));
            if (!isTruncated(page)) {
                break;
            }
        }
        approved.forEach(proposals::remove);
        if (involved) {
            open.put(dao, List.copyOf(proposals.values()));
        } else {
            open.remove(dao);
        }
    }

    private Optional<Item> proposal(Session session, ProcessId id) {
        ProposalState.Put put;
        try {
            put = session.await(session.client().state(id, ProposalState.Put.class))
                    .orElse(null);
        } catch (RefusedException e) {
            // An organisation names a proposal a moment before it exists.
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
        if (put instanceof ProposalState.Approving approving) {
            return item(id, put.motion(), "Consider approving", approving.untilMillis());
        } else if (put instanceof ProposalState.Discussing discussing && isEligible(session, id, put.motion())) {
            return item(id, put.motion(), "Read and discuss", discussing.untilMillis());
        } else if (put instanceof ProposalState.Voting voting
                && OpenVote.lacks(voting, person)
                && isEligible(session, id, put.motion())) {
            boolean circle = put.motion().charter().procedure() instanceof Procedure.Signatures;
            return item(id, put.motion(), circle ? "Approve or decline" : "Vote", voting.endsMillis());
        }
        return Optional.empty();
    }

    private static Optional<Item> item(ProcessId id, Motion motion, String task, long dueMillis) {
        return Optional.of(new Item(id, motion.title(), task, motion.dao(), dueMillis));
    }

    private boolean isEligible(Session session, ProcessId id, Motion motion) {
        return eligible.computeIfAbsent(
                id, any -> OpenVote.isEligible(ProposalCommands.book(session, motion), motion, person));
    }

    private Stream<Item> amendments(Session session) {
        ProcessId id = LawCommands.constitution(session);
        return GuardianView.waitingFor(session, person).stream()
                .map(each -> new Item(id, each.title(), "Vote as a guardian", id, each.untilMillis()));
    }

    private Stream<Item> trials(Session session) {
        Stream<Item> seats = new JuryDuty(session.client())
                .waitingFor(person).stream()
                        .map(each -> item(
                                each, each.trial().stage() == Stage.SEALING ? "Rule as a juror" : "Reveal your vote"));
        List<JuryDuty.Case> reports = new ProjectReports(session.client()).open();
        return Stream.concat(seats, reports.stream().flatMap(each -> unanswered(each).stream()));
    }

    private Optional<Item> unanswered(JuryDuty.Case report) {
        TrialState.Opened trial = report.trial();
        Hash owner = trial.matter().report().orElseThrow().owner();
        if (trial.stage() != Stage.HEARING
                || trial.evidence().stream().anyMatch(exhibit -> exhibit.party().equals(owner))) {
            return Optional.empty();
        }
        if (open.containsKey(new ProcessId(DaoRules.KIND, owner))) {
            return Optional.of(item(report, "Answer a report on your organisation's project"));
        }
        return owner.equals(person.address())
                ? Optional.of(item(report, "Answer a report on your project"))
                : Optional.empty();
    }

    private static Item item(JuryDuty.Case found, String task) {
        Matter matter = found.trial().matter();
        return new Item(
                found.id(),
                JurorView.title(matter),
                task,
                matter.court(),
                found.trial().dueMillis());
    }
}
