package computer.autonet.ml.selection;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The outcomes of all seeds of one data set. A ratio divides sums over the seeds. */
record BountyFigures(
        String name, List<Map<BountyStrategy, BountyTrial.Outcome>> plays, List<BountyTrial.Reference> references) {
    /** The learners' defaults were chosen on other sets. */
    static final List<String> REPORTED = List.of("diamonds", "digits", "hpc", "flights", "lending");

    /** Plays honestly, and with each of the strategies. */
    static List<BountyFigures> measure(
            List<BountyData> splits, List<BountyStrategy> strategies, boolean withReferences) {
        Map<String, BountyFigures> sets = new LinkedHashMap<>();
        for (BountyData data : splits) {
            BountyFigures set = sets.computeIfAbsent(
                    data.name(), name -> new BountyFigures(name, new ArrayList<>(), new ArrayList<>()));
            var trial = new BountyTrial(data);
            set.plays.add(Stream.concat(Stream.of(BountyStrategy.HONEST), strategies.stream())
                    .distinct()
                    .collect(Collectors.toMap(strategy -> strategy, trial::play)));
            if (withReferences) {
                set.references.add(trial.reference());
            }
        }
        return List.copyOf(sets.values());
    }

    /** A fifth solver's share of all pay, or a deviating holder's pay over its honest pay. */
    double earnings(BountyStrategy strategy) {
        ToDoubleFunction<BountyTrial.Outcome> own = outcome -> outcome.of(strategy.party());
        return mean(strategy, own)
                / (BountyStrategy.RIDERS.contains(strategy)
                        ? mean(strategy, BountyTrial.Outcome::total)
                        : mean(BountyStrategy.HONEST, own));
    }

    double paid() {
        return mean(BountyStrategy.HONEST, BountyTrial.Outcome::total);
    }

    double removed() {
        return mean(
                BountyStrategy.HONEST,
                outcome -> 1 - outcome.finalLoss() / outcome.losses().get(0));
    }

    /** The pay of each round after the first that lowered the loss on independent rows by 1%. */
    List<Double> improvingRounds() {
        return outcomes(BountyStrategy.HONEST).stream()
                .flatMap(outcome -> IntStream.range(1, outcome.pay().size())
                        .filter(round -> outcome.losses().get(round + 1)
                                < 0.99 * outcome.losses().get(round))
                        .mapToObj(
                                round -> Arrays.stream(outcome.pay().get(round)).sum()))
                .toList();
    }

    /** Of six pairs of holders for each seed, those in which the more valuable one earns more. */
    private int rankedPairs() {
        int right = 0;
        for (int seed = 0; seed < references.size(); seed++) {
            List<Double> values = references.get(seed).values();
            BountyTrial.Outcome pay = outcomes(BountyStrategy.HONEST).get(seed);
            for (int i = 0; i < values.size(); i++) {
                for (int j = 0; j < values.size(); j++) {
                    right += values.get(i) > values.get(j) && pay.of(i) > pay.of(j) ? 1 : 0;
                }
            }
        }
        return right;
    }

    Map<String, Double> toMap() {
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("loss", mean(BountyStrategy.HONEST, BountyTrial.Outcome::finalLoss));
        figures.put(
                "pooledLoss",
                references.stream().collect(Collectors.averagingDouble(BountyTrial.Reference::pooledLoss)));
        figures.put(
                "ownerLoss", references.stream().collect(Collectors.averagingDouble(BountyTrial.Reference::ownerLoss)));
        figures.put("rankedPairs", (double) rankedPairs());
        figures.put("removed", removed());
        figures.put("paid", paid());
        figures.put(
                "paidFirst",
                mean(
                        BountyStrategy.HONEST,
                        outcome -> Arrays.stream(outcome.pay().get(0)).sum()));
        figures.put("improvingRounds", (double) improvingRounds().size());
        figures.put("payingRounds", (double)
                improvingRounds().stream().filter(pay -> pay > 0).count());
        figures.put(
                "unpaidHolders",
                outcomes(BountyStrategy.HONEST).stream()
                        .mapToDouble(pay -> (double) IntStream.range(0, BountyData.HOLDERS)
                                .filter(i -> pay.of(i) <= 0.01 * pay.total())
                                .count())
                        .sum());
        plays.get(0).keySet().stream()
                .filter(strategy -> strategy != BountyStrategy.HONEST)
                .sorted()
                .forEach(strategy -> figures.put(strategy.name().toLowerCase(Locale.ROOT), earnings(strategy)));
        return figures;
    }

    private List<BountyTrial.Outcome> outcomes(BountyStrategy strategy) {
        return plays.stream()
                .map(play -> Objects.requireNonNull(play.get(strategy)))
                .toList();
    }

    private double mean(BountyStrategy strategy, ToDoubleFunction<BountyTrial.Outcome> figure) {
        return outcomes(strategy).stream().collect(Collectors.averagingDouble(figure));
    }
}
