package computer.autonet.protocol.trial;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * How a court tries (COURT-01).
 *
 * @param seats of the first panel; each appeal has twice as many and one more
 * @param fee for each seat whose vote agrees with the last ruling
 * @param bond what a juror risks for a seat, and never more
 * @param evidenceMillis how long parties bring evidence
 * @param sealMillis how long jurors have to seal their votes, and {@code openMillis} to open them
 * @param appealMillis how long a ruling can be appealed
 * @param models 0: jurors are people. Otherwise they are judges with language models, and a ruling needs the votes of so many
 *     different ones, at least two unless the terms name a {@code judge}
 * @param images whether the judges must see, and parties may bring images (TRIAL-12)
 * @param jurors the people who decide reports while this is the constitution's court; if empty, the guardians (REPORT-02)
 * @param judge the name of the {@link ReplayableModel} that rules here alone; empty at other courts (COURT-13)
 */
public record CourtTerms(
        int seats,
        Amount fee,
        Amount bond,
        long evidenceMillis,
        long sealMillis,
        long openMillis,
        long appealMillis,
        int models,
        boolean images,
        List<Identity> jurors,
        String judge) {
    public static final int MAX_APPEALS = 3;

    private static final int LEAST_SEATS = 3;

    /** The last panel has 8 times as many and 7 more. */
    private static final int MOST_SEATS = 7;

    private static final long MOST_MILLIS = Duration.ofDays(30).toMillis();

    /** One sentence among the evidence can turn a model, so none decides alone. */
    private static final int LEAST_MODELS = 2;

    /** All of them sit on every report, and the reporter pays each. */
    public static final int MAX_NAMED_JURORS = 15;

    /** Both phases of the named jurors' vote, at the upper bound of {@code report-vote-time}. */
    private static final long LONGEST_JURY_MILLIS = Duration.ofDays(28).toMillis();

    public CourtTerms {
        jurors = List.copyOf(jurors);
    }

    /** Of a court that admits no images for judges. */
    public CourtTerms(
            int seats,
            Amount fee,
            Amount bond,
            long evidenceMillis,
            long sealMillis,
            long openMillis,
            long appealMillis,
            int models) {
        this(seats, fee, bond, evidenceMillis, sealMillis, openMillis, appealMillis, models, false, List.of(), "");
    }

    /** COURT-13. */
    public boolean hasSingleModel() {
        return !judge.isEmpty();
    }

    /** The same with other times for evidence and appeal. */
    public CourtTerms withTimes(long evidence, long appeal) {
        return new CourtTerms(
                seats, fee, bond, evidence, sealMillis, openMillis, appeal, models, images, jurors, judge);
    }

    /** How many seats a round has; the first is 0. */
    public int seats(int round) {
        return ((seats + 1) << round) - 1;
    }

    /** How long a trial lasts at most, before outages and the waits for beacons. */
    public long longestMillis() {
        long round = sealMillis + openMillis + appealMillis;
        return evidenceMillis + (hasSingleModel() ? round + LONGEST_JURY_MILLIS : (MAX_APPEALS + 1) * round);
    }

    public Optional<Refusal> unfit() {
        if (seats < LEAST_SEATS || seats > MOST_SEATS || seats % 2 == 0) {
            return refuse(seats + " seats", "have 3, 5 or 7");
        }
        if (fee.isZero() || bond.isZero()) {
            return refuse("a fee of " + fee + " ATN, a bond of " + bond, "pay jurors, and have them risk something");
        }
        if (bond.units().compareTo(fee.units()) < 0) {
            return refuse(
                    "a bond of " + bond + " ATN for a fee of " + fee, "let jurors risk at least what they can earn");
        }
        if (hasSingleModel()
                && (models != 1 || images || ReplayableModel.parse(judge).isEmpty())) {
            return refuse(
                    "the court's judge is no replayable model, or comes with other models or images",
                    "name one model as court show prints it, beginning with replay:");
        }
        if (!hasSingleModel() && models != 0 && (models < LEAST_MODELS || models > seats)) {
            return refuse(
                    "a ruling by " + models + " language model" + (models == 1 ? "" : "s"),
                    "have " + LEAST_MODELS + " to " + seats + " different ones agree, or 0 for people");
        }
        if (images && models == 0) {
            return refuse("images for judges at a court of people", "leave that out: people take any file");
        }
        if (jurors.size() > MAX_NAMED_JURORS || jurors.stream().distinct().count() < jurors.size()) {
            return refuse(jurors.size() + " named jurors", "name at most " + MAX_NAMED_JURORS + ", each once");
        }
        for (long millis : new long[] {evidenceMillis, sealMillis, openMillis, appealMillis}) {
            if (millis < 1 || millis > MOST_MILLIS) {
                return refuse("a phase of " + millis + " ms", "take 1 ms to 30 days");
            }
        }
        return Optional.empty();
    }

    private static Optional<Refusal> refuse(String found, String remedy) {
        return Optional.of(new Refusal(Code.INVALID_ARGUMENT, found, remedy));
    }
}
