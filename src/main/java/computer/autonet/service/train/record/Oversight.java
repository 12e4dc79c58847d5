package computer.autonet.service.train.record;

import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Sampling;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.protocol.task.BestRound;
import computer.autonet.support.Plural;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.LongStream;

/**
 * The terms that decide when a project ends and how it is checked. A verifier cannot recompute them, so a record has them as values,
 * which leave a forger no words of their own (PROV-04).
 *
 * @param patience 0 if the project cannot stop early
 * @param samples the segments that a committee replays; 0 for all
 * @param proposers 0 without proposers, as is {@code hiddenTasks}
 * @param court the short id; empty without challenges
 */
public record Oversight(
        int patience,
        Replayer replay,
        int samples,
        int proposers,
        int hiddenTasks,
        String court,
        long challengeMillis) {
    /** Who replays an update. */
    public enum Replayer {
        CHECKER,
        COMMITTEE,
        NOBODY
    }

    public static Oversight of(ProjectTerms terms) {
        return new Oversight(
                terms.scalingOrNone()
                        .bestRound()
                        .map(BestRound::patience)
                        .filter(patience -> patience + 1 < terms.rounds())
                        .orElse(0),
                replayer(terms),
                terms.samples(),
                terms.taskProposers().map(TaskProposers::proposers).orElse(0),
                terms.taskProposers().map(TaskProposers::tasks).orElse(0),
                terms.challenges().map(challenges -> challenges.court().brief()).orElse(""),
                terms.challenges().map(ChallengeTerms::windowMillis).orElse(0L));
    }

    private static Replayer replayer(ProjectTerms terms) {
        if (terms.scalingOrNone().checkers()) {
            return Replayer.CHECKER;
        }
        return terms.privateData() ? Replayer.NOBODY : Replayer.COMMITTEE;
    }

    /** The terms for people, by name. An update consists of {@code segments} parts. */
    Map<String, String> describe(int segments) {
        Map<String, String> lines = new LinkedHashMap<>();
        if (patience > 0) {
            lines.put(
                    "patience", "stops after " + Plural.count(patience, "round") + " without a lower validation loss");
        }
        lines.put(
                "replay",
                switch (replay) {
                    case CHECKER ->
                        "every step, by a checker while the next round runs; a round is pending until it is checked";
                    case COMMITTEE -> sampling(segments);
                    case NOBODY -> "none, because the solvers' data is private";
                });
        if (proposers > 0) {
            lines.put("proposers", "up to " + proposers + " per round, with " + hiddenTasks + " hidden tasks each");
        }
        if (!court.isEmpty()) {
            lines.put("challenges", "at " + court + ", for " + Unit.TIME.write(challengeMillis) + " after each round");
        }
        return lines;
    }

    private String sampling(int segments) {
        double escape = Sampling.escapeProbability(segments, samples, 1);
        return escape == 0
                ? "every step; the chance that a forged segment escapes is 0%"
                : String.format(
                        Locale.ROOT,
                        "%d of %d segments; the chance that one forged segment escapes is %.0f%% (--samples 0 replays all)",
                        samples,
                        segments,
                        100 * escape);
    }

    /** Only a project with the owner's data has a record, and its updates are always replayed. */
    void validate() {
        RecordJson.require(
                replay != Replayer.NOBODY
                        && court.matches("(court:[0-9a-f]{8})?")
                        && LongStream.of(patience, samples, proposers, hiddenTasks, challengeMillis)
                                .allMatch(value -> value >= 0),
                "oversight");
    }
}
