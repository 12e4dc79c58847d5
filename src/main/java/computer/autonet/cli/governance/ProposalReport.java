package computer.autonet.cli.governance;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.program.ProgramReport;
import computer.autonet.codec.kind.VoteDigests;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Count;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.deployment.DeploymentCommand;
import computer.autonet.protocol.deployment.DeploymentRules;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalReview;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.Remark;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Formats a proposal's text, tally, voters and discussion for display. */
final class ProposalReport {
    private ProposalReport() {}

    static Report of(ProcessId id, ProposalState.Put put, Optional<ProposalTrial> trial) {
        Motion motion = put.motion();
        Asset asset = DaoCommands.asset(motion.charter());
        Report report = new Report()
                .with("proposal", id)
                .with("organisation", motion.dao())
                .with("number", motion.number())
                .with("title", motion.title())
                .with("text", motion.text())
                .with("author", motion.author())
                .with("digest", VoteDigests.of(motion))
                .with("stage", stage(put, trial))
                .with("why", put instanceof ProposalState.Closed closed ? whyRejected(closed) : Optional.empty())
                .with("project", put instanceof ProposalState.Closed closed ? closed.created() : Optional.empty())
                .with(motion.review().isPresent() ? "review" : "review so far", ProposalTrial.finding(motion, trial))
                .with("review trial", motion.review().map(ProposalReview::trial));
        count(put)
                .ifPresent(count -> report.with("leads", leads(motion, count))
                        .with("for", DaoCommands.weight(asset, count.support()))
                        .with("against", DaoCommands.weight(asset, count.against()))
                        .with("abstained", DaoCommands.weight(asset, count.abstained())));
        report.with("of all", DaoCommands.weight(asset, motion.roll().weight()))
                .with("alternatives", alternatives(motion))
                .with("details", MeasureDetails.of(motion));
        if (put instanceof ProposalState.Voting voting) {
            report.with("votes", votes(voting, asset));
        }
        if (!motion.excluded().isEmpty()) {
            report.with(
                    "excluded keys",
                    motion.excluded().stream()
                            .map(key -> new Report().with("key", key))
                            .toList());
        }
        List<Report> remarks = new ArrayList<>();
        put.remarks()
                .forEach((number, remark) -> remarks.add(new Report()
                        .with("number", number)
                        .with("author", remark.author())
                        .with("answers", remark.answers() == 0 ? "" : Long.toString(remark.answers()))
                        .with("side", side(remark))
                        .with(
                                "text",
                                remark.hidden().isEmpty() ? remark.text() : "(hidden: " + remark.hidden() + ")")));
        report.with("remarks", remarks);
        return trial.map(found -> found.addTo(report)).orElse(report);
    }

    /** The stage, the judges' finding and the tally, as sentences. */
    static List<String> progress(ProposalState.Put put, Optional<ProposalTrial> trial) {
        Motion motion = put.motion();
        Asset asset = DaoCommands.asset(motion.charter());
        List<String> sentences = new ArrayList<>(List.of("Its current stage: " + stage(put, trial) + "."));
        ProposalTrial.finding(motion, trial).ifPresent(finding -> sentences.add("Its review: " + finding + "."));
        count(put)
                .ifPresent(count -> sentences.add("The votes so far: " + DaoCommands.weight(asset, count.support())
                        + " for and " + DaoCommands.weight(asset, count.against()) + " against, of "
                        + DaoCommands.weight(asset, motion.roll().weight()) + "."));
        return sentences;
    }

    /** The rules note no reason for a proposal that lacked votes. */
    private static Optional<String> whyRejected(ProposalState.Closed closed) {
        if (closed.ending() != ProposalState.Ending.REJECTED || !closed.note().isEmpty()) {
            return Optional.empty();
        }
        Count count = closed.count();
        if (!(closed.motion().charter().procedure() instanceof Procedure.Vote vote)) {
            return Optional.of("too few members approved it");
        } else if (!count.reaches(vote.threshold(), count.support().plus(count.against()))) {
            return Optional.of("too few of the votes cast were for it");
        }
        return Optional.of(
                count.reaches(vote.quorum(), closed.motion().roll().weight())
                        ? "nobody voted for it"
                        : "it missed the quorum: " + Unit.SHARE.write(vote.quorum())
                                + " of all votes had to be for it");
    }

    private static String side(Remark remark) {
        return remark.side() == Remark.Side.NEITHER ? "" : remark.side().name().toLowerCase(Locale.ROOT);
    }

    private static Optional<Count> count(ProposalState.Put put) {
        return put instanceof ProposalState.Voting voting
                ? Optional.of(voting.count())
                : put instanceof ProposalState.Adopted adopted
                        ? Optional.of(adopted.count())
                        : put instanceof ProposalState.Carrying carrying
                                ? Optional.of(carrying.count())
                                : put instanceof ProposalState.Closed closed
                                        ? Optional.of(closed.count())
                                        : Optional.empty();
    }

    private static String leads(Motion motion, Count count) {
        String text = motion.alternatives().get(count.winner() - 1).text();
        if (count.against().covers(count.support())) {
            return text.isEmpty() ? "no" : "0 (as things are)";
        }
        return text.isEmpty() ? "yes" : count.winner() + " (" + text + ")";
    }

    /** What a proposal did that has taken effect; otherwise this says why it has not. */
    static Report done(ProcessId id, ProposalState.Closed closed, Optional<ProposalTrial> trial) {
        if (closed.ending() != ProposalState.Ending.DONE) {
            String note = ProposalTrial.note(closed, trial);
            throw CliException.ours(
                    closed.ending().name(),
                    note.isEmpty() ? "nothing of " + id.brief() + " takes effect" : note,
                    closed.ending() == ProposalState.Ending.FAILED
                            ? "fix that, then propose it again"
                            : "see with " + Program.called() + " proposal show " + id.brief() + " how members voted");
        }
        Alternative adopted = closed.motion().alternatives().get(closed.count().winner() - 1);
        return new Report()
                .with("proposal", id)
                .with("title", closed.motion().title())
                .with("adopted", adopted.text().isEmpty() ? "yes" : adopted.text())
                .with("did", then(adopted))
                .with("project", closed.created());
    }

    static String stage(ProposalState.Put put) {
        return stage(put, Optional.empty());
    }

    private static String stage(ProposalState.Put put, Optional<ProposalTrial> trial) {
        if (put instanceof ProposalState.Discussing discussing) {
            String until = Instant.ofEpochMilli(discussing.untilMillis()).toString();
            if (put.motion().awaitsReview()) {
                return "members discuss; it lapses unless proposal refer sends it to the judges by " + until;
            }
            return put.motion().charter().procedure() instanceof Procedure.Jury
                    ? "members discuss; its author can take it to jurors until " + until
                    : "members discuss until " + until;
        } else if (put instanceof ProposalState.Judging) {
            return put.motion().awaitsReview() ? "judges check it against the constitution" : "jurors decide";
        } else if (put instanceof ProposalState.Approving approving) {
            return "members approve it or not until " + Instant.ofEpochMilli(approving.untilMillis());
        } else if (put instanceof ProposalState.Voting voting) {
            return "members vote until " + Instant.ofEpochMilli(voting.endsMillis());
        } else if (put instanceof ProposalState.Adopted adopted) {
            return "adopted, in effect at " + Instant.ofEpochMilli(adopted.effectiveMillis());
        } else if (put instanceof ProposalState.Closed closed) {
            String note = closed.note().isEmpty() ? "" : ": " + ProposalTrial.note(closed, trial);
            return closed.ending().name().toLowerCase(Locale.ROOT) + note;
        }
        return "adopted, and its measures are being taken";
    }

    private static List<Report> alternatives(Motion motion) {
        List<Report> alternatives = new ArrayList<>();
        for (int i = 0; i < motion.alternatives().size(); i++) {
            Alternative alternative = motion.alternatives().get(i);
            alternatives.add(new Report()
                    .with("number", i + 1)
                    .with("text", alternative.text().isEmpty() ? "yes" : alternative.text())
                    .with("then", then(alternative)));
        }
        return alternatives;
    }

    /** What follows if it is adopted. */
    static String then(Alternative alternative) {
        return alternative.measures().isEmpty()
                ? "nothing follows"
                : String.join(
                        "; ",
                        alternative.measures().stream()
                                .map(ProposalReport::told)
                                .toList());
    }

    private static String told(Measure measure) {
        if (measure instanceof Measure.Pay pay) {
            return "pay "
                    + String.join(
                            ", ",
                            pay.payments().stream()
                                    .map(payment -> pay.asset().describe(payment.amount()) + " to "
                                            + payment.owner().brief())
                                    .toList());
        } else if (measure instanceof Measure.ChangeLaw law) {
            return "law " + LawCommands.describe(law.changes());
        } else if (measure instanceof Measure.Admit admit) {
            return "admit " + admit.member().brief();
        } else if (measure instanceof Measure.Expel expel) {
            return "expel " + expel.member().brief();
        } else if (measure instanceof Measure.Replace replace) {
            return "replace " + replace.member().brief() + " by " + replace.by().brief();
        }
        if (measure instanceof Measure.Ratify) {
            return "change the constitution";
        }
        if (measure instanceof Measure.Instruct instruct) {
            return "tell " + ProgramState.text(instruct.program().hash()) + " " + ProgramReport.tags(instruct.tags());
        }
        if (measure instanceof Measure.Entrust sent
                && sent.lock().act().orElse(null) instanceof DeploymentCommand.Approve approve) {
            return DeploymentMeasure.describe(sent.lock(), approve);
        }
        if (measure instanceof Measure.Entrust sent
                && sent.lock().holder().kind() == DeploymentRules.KIND
                && sent.lock().act().orElse(null) instanceof DeploymentCommand.Stop) {
            return "stop " + sent.lock().holder().brief();
        }
        if (measure instanceof Measure.Entrust sent
                && sent.lock().act().orElse(null) instanceof BridgeCommand.Reseat reseat) {
            BridgeMembers members = reseat.members();
            return "reseat " + sent.lock().holder().brief() + ": signers "
                    + members.signers().seats().stream()
                            .map(seat -> EvmWords.hex(seat.address()) + "=" + seat.weight())
                            .toList()
                    + ", candidates "
                    + members.candidates().stream().map(EvmWords::hex).toList() + ", referees "
                    + members.referees().stream().map(EvmWords::hex).toList();
        }
        return measure instanceof Measure.Entrust entrust
                ? TrainingMeasure.describe(entrust.lock())
                        .orElseGet(() -> "lock "
                                + entrust.lock().asset().describe(entrust.lock().amount()) + " as "
                                + entrust.lock().purpose() + " for "
                                + entrust.lock().holder().brief())
                : "another charter";
    }

    private static List<Report> votes(ProposalState.Voting voting, Asset asset) {
        List<Report> votes = new ArrayList<>();
        voting.ballots()
                .forEach((member, ballot) -> votes.add(new Report()
                        .with(ballot.byAgent() ? "by agent" : "member", member)
                        .with("for", others(voting, member))
                        .with("vote", ranking(ballot.pile()))
                        .with("weight", DaoCommands.weight(asset, ballot.weight()))
                        .with(
                                "of others",
                                ballot.carried().equals(Amount.ZERO)
                                        ? ""
                                        : DaoCommands.weight(asset, ballot.carried()))));
        return votes;
    }

    /** Those who have not voted, and whose votes somebody else's brings with it. */
    private static List<Identity> others(ProposalState.Voting voting, Identity voter) {
        return voting.represented().entrySet().stream()
                .filter(entry -> entry.getValue().by().equals(voter))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static String ranking(String pile) {
        return pile.isEmpty()
                ? "abstains"
                : String.join(" > ", pile.split("", -1)).replaceAll("^ > | > $", "");
    }
}
