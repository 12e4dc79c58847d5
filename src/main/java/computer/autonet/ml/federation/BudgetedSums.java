package computer.autonet.ml.federation;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.Persons;
import computer.autonet.ml.federation.PrivacyBudget.Release;
import computer.autonet.ml.federation.PrivacyBudget.Stage;
import computer.autonet.port.federation.SecureSums;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The only way in which a member's data leaves it. With a budget, it adds noise to every sum and refuses a sum too many (FEDL-06). */
final class BudgetedSums {
    private final SecureSums sums;
    private final Optional<PrivacyBudget> budget;
    private final DiscreteGaussian noise;
    private final Map<Stage, Double> spentShare = new EnumMap<>(Stage.class);
    private final Persons persons;
    private final SortedMap<String, Integer> missed = new TreeMap<>();
    private int next;

    BudgetedSums(SecureSums sums, Optional<PrivacyBudget> budget, SecureRandom random) {
        this(sums, budget, random, Persons.EACH_ROW);
    }

    BudgetedSums(SecureSums sums, Optional<PrivacyBudget> budget, SecureRandom random, Persons persons) {
        this.persons = persons;
        this.sums = sums;
        this.budget = budget;
        this.noise = new DiscreteGaussian(random);
    }

    boolean isPrivate() {
        return budget.isPresent();
    }

    /** The factor for all that a row adds to a sum. With a budget a person adds the mean of its rows, which has one row's bound (FEDL-13). */
    double weight(int row) {
        return isPrivate() ? persons.share(row) : 1;
    }

    Attendance attendance() {
        return new Attendance(next, new TreeMap<>(missed));
    }

    int members() {
        return sums.quorum().members();
    }

    /** The deviation of the noise in a total of all members; 0 without a budget. */
    double deviation(Release release) {
        return budget.map(known -> known.totalDeviation(release, sums.quorum())).orElse(0.0);
    }

    /** The total of all members' vectors, which are in {@link FixedPoint}. The metrics are a run's last sum. */
    double[] sum(Release release, String name, int length, Supplier<long[]> own) throws InterruptedException {
        Stage stage = release.stage();
        if (isPrivate()
                && (spentShare.merge(stage, 1.0 / release.count(), Double::sum) > 1 + 1e-12
                        || !Double.isFinite(release.sensitivity()))) {
            throw new IllegalStateException("the privacy budget does not cover the sum " + name);
        }
        long[] total =
                request(name, length, stage.needsEveryone(), stage.isLast(), () -> withNoise(own.get(), release));
        return Arrays.stream(total).mapToDouble(FixedPoint::toReal).toArray();
    }

    /** The total of integers in any unit, with all its bits. No budget covers it. */
    long[] exact(String name, int length, boolean needsEveryone, Supplier<long[]> own) throws InterruptedException {
        if (isPrivate()) {
            throw new IllegalStateException("the privacy budget does not cover the sum " + name);
        }
        return request(name, length, needsEveryone, false, own);
    }

    int maxLength() {
        return sums.maxLength();
    }

    private long[] request(String name, int length, boolean needsEveryone, boolean last, Supplier<long[]> own)
            throws InterruptedException {
        if (length > maxLength()) {
            throw tooLong(length, maxLength());
        }
        int number = next++;
        long[] total = sums.sum(new SecureSums.Request(number, name, length, needsEveryone, last), own);
        sums.absent(number).forEach(member -> missed.merge(member, 1, Integer::sum));
        return total;
    }

    /** Like {@link #count}, for rows that count by their {@link #weight}, in {@link FixedPoint}. */
    double[] countWeighted(Release release, String name, int length, Supplier<long[]> own) throws InterruptedException {
        return isPrivate()
                ? sum(release, name, length, own)
                : count(
                        release,
                        name,
                        length,
                        () -> Arrays.stream(own.get())
                                .mapToInt(rows -> (int) (rows / FixedPoint.ONE))
                                .toArray());
    }

    /** Like {@link #sum}, for counts of rows. Without noise, two counts share a value, which halves the largest sum of most runs. */
    double[] count(Release release, String name, int length, Supplier<int[]> own) throws InterruptedException {
        int perValue = isPrivate() ? 1 : 2;
        int values = (length + perValue - 1) / perValue;
        double[] total = sum(release, name, values, () -> {
            int[] counts = own.get();
            long[] packed = new long[values];
            for (int i = 0; i < length; i++) {
                packed[i / perValue] += i % perValue == 0 ? counts[i] * FixedPoint.ONE : counts[i];
            }
            return packed;
        });
        if (isPrivate()) {
            return total;
        }
        // The second count is the fraction. All members together have at most 2^25 rows, so it is exact and below 1.
        double[] counts = new double[length];
        Arrays.setAll(counts, i -> i % 2 == 0 ? Math.floor(total[i / 2]) : total[i / 2] % 1 * FixedPoint.ONE);
        return counts;
    }

    static DataException tooLong(long length, int maxLength) {
        return new DataException(
                DataException.Reason.DATASET_TOO_LARGE,
                String.format(
                        Locale.ROOT,
                        "the study needs a sum of %,d values, and the limit for its number of members is %,d",
                        length,
                        maxLength),
                "use fewer columns, classes or members, or a lower LoRA rank");
    }

    private long[] withNoise(long[] values, Release release) {
        if (budget.isPresent()) {
            long sigma = (long) Math.ceil(budget.get().memberDeviation(release, sums.quorum()) * FixedPoint.ONE);
            for (int i = 0; i < values.length; i++) {
                values[i] += noise.sample(sigma);
            }
        }
        return values;
    }
}
