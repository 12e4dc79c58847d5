package computer.autonet.cli.governance;

import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.support.Plural;
import computer.autonet.terminal.output.Report;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Lists a proposal's text, effects and electorate as numbered sentences. */
final class ProposalFacts {
    private ProposalFacts() {}

    static SortedMap<Long, String> of(Motion motion) {
        List<String> facts = new ArrayList<>();
        if (!motion.text().isBlank()) {
            facts.add("Its author says: " + motion.text());
        }
        for (Alternative alternative : motion.alternatives()) {
            String condition = alternative.text().isEmpty()
                    ? "If it is adopted: "
                    : "If members choose '" + alternative.text() + "': ";
            facts.add(condition + ProposalReport.then(alternative) + ".");
            alternative.measures().stream()
                    .filter(Measure.Amend.class::isInstance)
                    .map(measure -> ((Measure.Amend) measure).charter())
                    .forEach(next -> facts.addAll(changes(motion.charter(), next)));
        }
        facts.add(decided(motion.charter()));
        motion.alternatives().stream()
                .map(motion.charter()::delayMillis)
                .max(Long::compare)
                .filter(delay -> delay > 0)
                .ifPresent(delay -> facts.add("What is adopted takes effect after " + Unit.TIME.write(delay) + "."));
        motion.charter()
                .veto()
                .ifPresent(veto -> facts.add("Until then " + veto.needed() + " of "
                        + Plural.count(veto.holders().size(), "holder") + " of a veto can stop it, unless "
                        + Unit.SHARE.write(veto.immune()) + " of all votes are for it."));
        var numbered = new TreeMap<Long, String>();
        facts.forEach(fact -> numbered.put(numbered.size() + 1L, fact));
        return numbered;
    }

    private static String decided(Charter charter) {
        if (charter.procedure() instanceof Procedure.Vote vote) {
            return "Members discuss it for " + Unit.TIME.write(vote.discussionMillis()) + ", then vote for "
                    + Unit.TIME.write(vote.votingMillis()) + ". It needs " + Unit.SHARE.write(vote.quorum())
                    + " of all votes, and " + Unit.SHARE.write(vote.threshold())
                    + " of those that are for it or against it.";
        }
        if (charter.procedure() instanceof Procedure.Signatures signatures) {
            return "It needs the signatures of " + Plural.count(signatures.needed(), "member") + " within "
                    + Unit.TIME.write(signatures.withinMillis()) + ".";
        }
        return charter.procedure() instanceof Procedure.Approval approval
                ? "Members approve it or not within " + Unit.TIME.write(approval.withinMillis())
                        + ". It is adopted if it has more approval than all others, and at least "
                        + Unit.SHARE.write(approval.quorum()) + " of all votes, for long enough."
                : "Jurors of a court decide.";
    }

    /** Each field with its value, as dao show lists them. */
    static List<String> fields(Charter charter) {
        return CharterFile.add(new Report(), charter)
                .text()
                .lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .toList();
    }

    private static List<String> changes(Charter before, Charter after) {
        List<String> old = fields(before);
        List<String> next = fields(after);
        List<String> changes = new ArrayList<>();
        next.stream()
                .filter(field -> !old.contains(field))
                .forEach(field -> changes.add("The new charter has " + field + "."));
        old.stream()
                .filter(field -> !next.contains(field))
                .forEach(field -> changes.add("It no longer has " + field + "."));
        return changes;
    }
}
