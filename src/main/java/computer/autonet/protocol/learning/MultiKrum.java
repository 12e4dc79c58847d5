package computer.autonet.protocol.learning;

import computer.autonet.base.Identity;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * The {@link FedAvg} of the n − f updates that are closest to their n − f − 2 nearest neighbours, for the largest f with
 * n &gt; 2f + 2 (LEARN-08). Blanchard, El Mhamdi, Guerraoui and Stainer, "Machine Learning with Adversaries: Byzantine Tolerant
 * Gradient Descent", NeurIPS 2017.
 *
 * @param weight millionths of its step that the aggregate keeps
 */
record MultiKrum(long weight) implements AggregationRule {
    @Override
    public String name() {
        return Aggregation.MULTI_KRUM.label();
    }

    @Override
    public Parameters aggregate(Parameters base, SortedMap<Identity, Parameters> updates) {
        ClippedSteps.requireSameSize(base, updates);
        List<Identity> solvers = List.copyOf(updates.keySet());
        List<Parameters> models = List.copyOf(updates.values());
        int kept = models.size() - Math.max(0, (models.size() - 3) / 2);
        double[] scores = scores(models, kept - 2);
        // Ties are broken by content, so the result does not depend on who sent which update.
        List<Identity> chosen = IntStream.range(0, models.size())
                .boxed()
                .sorted(Comparator.<Integer>comparingDouble(k -> scores[k])
                        .thenComparing(k -> models.get(k).toArray(), Arrays::compare))
                .limit(kept)
                .map(solvers::get)
                .toList();
        return FedAvg.of(weight).aggregate(base, updates, chosen);
    }

    private static double[] scores(List<Parameters> models, int neighbours) {
        double[][] distances = new double[models.size()][models.size()];
        for (int a = 0; a < distances.length; a++) {
            for (int b = 0; b < a; b++) {
                distances[a][b] = squaredDistance(models.get(a), models.get(b));
                distances[b][a] = distances[a][b];
            }
        }
        double[] scores = new double[distances.length];
        for (int a = 0; a < scores.length; a++) {
            Arrays.sort(distances[a]);
            for (int k = 1; k <= neighbours; k++) {
                scores[a] += distances[a][k];
            }
        }
        return scores;
    }

    private static double squaredDistance(Parameters a, Parameters b) {
        double sum = 0;
        for (int i = 0; i < a.count(); i++) {
            double difference = (double) a.at(i) - b.at(i);
            sum += difference * difference;
        }
        return sum;
    }
}
