package computer.autonet.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.charter.RollEntry;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.proposal.Chain;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalEvent;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.protocol.proposal.ProposalState.Ending;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Counts the votes on a proposal again from the messages in its log alone, and says whether it was adopted (VOTE-12): what its
 * process has recorded of that is only compared.
 */
public final class Recount {
    private final Ballots ballots = new Ballots();
    private Optional<Motion> motion = Optional.empty();
    private Optional<Outcome> recorded = Optional.empty();
    private boolean judged;
    private int leading;
    private long sinceMillis;
    private long endedMillis;

    private final Map<ProcessId, Approvals> organisations;

    private Recount(Map<ProcessId, Approvals> organisations) {
        this.organisations = organisations;
    }

    /**
     * What a log comes to.
     *
     * @param counted from the messages
     * @param recorded at the end of the vote; absent before
     */
    public record Result(Motion motion, Outcome counted, Optional<Outcome> recorded) {
        public boolean agrees() {
            return recorded.isEmpty() || recorded.get().equals(counted);
        }
    }

    /** @param adopted whatever came of it: it can be vetoed, or fail */
    public record Outcome(Count count, boolean adopted) {}

    /**
     * Of one proposal.
     *
     * @param organisation the log of that which decided
     * @return nothing if the log does not begin with a motion
     */
    public static Optional<Result> of(Iterable<Draft> log, ProcessId dao, Iterable<Draft> organisation) {
        var approvals = new Approvals();
        organisation.forEach(approvals::take);
        var recount = new Recount(Map.of(dao, approvals));
        log.forEach(recount::take);
        return recount.result();
    }

    /** Of all proposals in an export, in the order of their logs' names. */
    public static List<Result> of(ExportFolder export) {
        List<ProcessId> processes = processes(export);
        var organisations = new HashMap<ProcessId, Approvals>();
        for (ProcessId process : processes) {
            if (process.kind() == DaoRules.KIND) {
                var approvals = new Approvals();
                read(export, process, approvals::take);
                organisations.put(process, approvals);
            }
        }
        List<Result> results = new ArrayList<>();
        for (ProcessId process : processes) {
            if (process.kind() == ProposalRules.KIND) {
                var recount = new Recount(organisations);
                read(export, process, recount::take);
                recount.result().ifPresent(results::add);
            }
        }
        return results;
    }

    static List<ProcessId> processes(ExportFolder export) {

        List<ProcessId> processes = export.processes();
        List<String> strays = export.strays(Set.copyOf(export.blobs()));
        if (!strays.isEmpty()) {
            throw new ExportException(Finding.stray(strays) + "; move stray files out of the folder and retry");
        }
        return processes;
    }

    static void read(ExportFolder export, ProcessId process, Consumer<Draft> reader) {
        try (ExportFolder.LogReader log = export.read(process)) {
            for (List<Bytes> part = log.next(); !part.isEmpty(); part = log.next()) {
                part.forEach(
                        entry -> reader.accept(EntryCodec.read(process, entry).draft()));
            }
        }
    }

    private Optional<Result> result() {
        return motion.map(about -> new Result(about, outcome(about), recorded));
    }

    private void take(Draft entry) {
        // A deadline that was only moved has ended nothing.
        if (entry.bounced().isPresent() || entry.extendedMillis() > 0) {
            return;
        }
        if (entry.input() instanceof Input.FromProcess from && from.payload() instanceof Payload.Ask ask) {
            if (ask.command() instanceof ProposalCommand.Open open) {
                motion = Optional.of(open.motion());
            } else if (ask.command() instanceof ProposalCommand.Judge judge) {
                judged = judge.adopted();
            } else if (ask.command() instanceof ProposalCommand.Exclude exclude) {
                ballots.exclude(exclude.member());
                lead(entry.timestampMillis());
            }
        } else if (entry.input() instanceof Input.Signed signed) {
            if (signed.command() instanceof ProposalCommand.Vote vote) {
                ballots.vote(signed.sender(), vote.weight(signed.sender()), Count.pile(vote.ranking()));
                lead(entry.timestampMillis());
            } else if (signed.command() instanceof ProposalCommand.Represent represent) {
                represent.chains().forEach(this::follow);
                lead(entry.timestampMillis());
            }
        } else if (entry.input() instanceof Input.Tick) {
            endedMillis = entry.timestampMillis();
        }
        entry.events().forEach(this::record);
    }

    private void record(Event event) {
        if (event instanceof ProposalEvent.Decided decided) {
            recorded = Optional.of(new Outcome(decided.count(), true));
        } else if (event instanceof ProposalEvent.Ended ended
                && recorded.filter(outcome -> !outcome.count().equals(Count.NOTHING))
                        .isEmpty()) {
            // What members approved may have taken effect when the proposal had just given up waiting.
            boolean adopted = recorded.isPresent()
                    || ended.ending() == Ending.DONE
                    || ended.ending() == Ending.FAILED
                    || motion.orElseThrow().charter().procedure() instanceof Procedure.Approval
                            && !ended.count().support().isZero();
            recorded = Optional.of(new Outcome(ended.count(), adopted));
        }
    }

    private void follow(Chain chain) {
        Motion about = motion.orElseThrow();
        List<RollEntry> entries = chain.entries();
        Identity member = entries.get(0).member();
        if (ballots.has(member)) {
            return;
        }
        Amount weight = entries.get(0).voter().weight();
        for (RollEntry entry : entries) {
            Delegation next = entry.voter()
                    .delegation(about.topic(), about.openedMillis())
                    .orElseThrow();
            weight = weight.share(next.share(), Law.WHOLE);
            if (ballots.has(next.to())) {
                ballots.give(member, weight, next.to());
                return;
            }
        }
    }

    /** VOTE-07: since when this result stands. */
    private void lead(long atMillis) {
        Motion about = motion.orElseThrow();
        Count count = ballots.count(about.alternatives().size());
        int now = about.charter().procedure().adopts(count, about.roll().weight()) ? count.winner() : 0;
        if (now != leading) {
            leading = now;
            sinceMillis = atMillis;
        }
    }

    private Outcome outcome(Motion about) {
        Procedure procedure = about.charter().procedure();
        if (procedure instanceof Procedure.Approval) {
            Approvals approvals = organisations.get(about.dao());
            Optional<Amount> support = approvals == null ? Optional.empty() : approvals.of(about.number());
            return new Outcome(
                    new Count(1, support.orElse(Amount.ZERO), Amount.ZERO, Amount.ZERO), support.isPresent());
        }
        if (procedure instanceof Procedure.Jury) {
            return new Outcome(Count.NOTHING, judged);
        }
        // VOTE-07, VOTE-08
        boolean over = procedure instanceof Procedure.Signatures
                || procedure instanceof Procedure.Vote vote && endedMillis >= sinceMillis + vote.steadyMillis()
                || ballots.own().equals(about.roll().weight());
        return new Outcome(ballots.count(about.alternatives().size()), leading != 0 && over);
    }
}
