package computer.autonet.ml.selection;

import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The outcomes of several bounties. A ratio divides sums over all of them. */
record BountyFigures(List<Run> runs) {
    /** The learners' defaults were chosen on other sets. */
    static final List<String> REPORTED = List.of("diamonds", "digits", "hpc", "flights", "lending");

    /** The same sets, with owners that have few rows. */
    static final List<String> FEW_ROWS = REPORTED.stream()
            .flatMap(name -> Stream.of(100, 200, 300).map(rows -> name + "-" + rows))
            .toList();

    /** One data set and seed. */
    record Run(
            String name,
            BountyTrial.Owner owner,
            Map<BountyStrategy, BountyTrial.Outcome> plays,
            Optional<BountyTrial.Reference> reference) {
        BountyTrial.Outcome play(BountyStrategy strategy) {
            return Objects.requireNonNull(plays.get(strategy));
        }

        BountyTrial.Outcome honest() {
            return play(BountyStrategy.HONEST);
        }

        /** The share of the own model's loss that the holders' model removes on independent rows. */
        double removed() {
            return Math.max(0, 1 - honest().finalLoss() / owner.loss());
        }

        /** FIT-15, without {@code --test}. */
        double savedLoss() {
            return owner.alone() > honest().measured() ? owner.loss() : honest().finalLoss();
        }

        /** Of the six pairs of holders, those in which the more valuable one earns more. */
        double rankedPairs() {
            List<Double> values = reference.orElseThrow().values();
            int right = 0;
            for (int i = 0; i < values.size(); i++) {
                for (int j = 0; j < values.size(); j++) {
                    right += values.get(i) > values.get(j) && honest().of(i) > honest().of(j) ? 1 : 0;
                }
            }
            return right;
        }
    }

    /** Plays honestly, and with each of the strategies. */
    static BountyFigures measure(List<BountyData> splits, List<BountyStrategy> strategies, boolean withReferences) {
        return new BountyFigures(splits.stream()
                .map(data -> {
                    var trial = new BountyTrial(data);
                    return new Run(
                            data.name(),
                            trial.owner(),
                            Stream.concat(Stream.of(BountyStrategy.HONEST), strategies.stream())
                                    .distinct()
                                    .collect(Collectors.toMap(strategy -> strategy, trial::play)),
                            withReferences ? Optional.of(trial.reference()) : Optional.empty());
                })
                .toList());
    }

    BountyFigures only(Predicate<Run> chosen) {
        return new BountyFigures(runs.stream().filter(chosen).toList());
    }

    /** The share of the bounty that the strategy's party earns. */
    double pay(BountyStrategy strategy) {
        return mean(run -> run.play(strategy).of(strategy.party()));
    }

    /** A fifth solver's share of all pay, or a deviating holder's pay over its honest pay; 0 if nothing is paid. */
    double earnings(BountyStrategy strategy) {
        double whole = BountyStrategy.RIDERS.contains(strategy)
                ? mean(run -> run.play(strategy).total())
                : mean(run -> run.honest().of(strategy.party()));
        return whole == 0 ? 0 : pay(strategy) / whole;
    }

    double paid() {
        return mean(run -> run.honest().total());
    }

    /** The mean absolute difference between a run's share paid and its share removed. */
    double gap() {
        return mean(run -> Math.abs(run.honest().total() - run.removed()));
    }

    /** What an owner pays that states the highest floor which holders accept. */
    double paidIfOverstated() {
        return mean(
                run -> run.honest().totalFrom(run.owner().bound().floor(1, 1).removed()));
    }

    Map<String, Double> toMap() {
        Map<String, Double> figures = new LinkedHashMap<>();
        figures.put("runs", (double) runs.size());
        figures.put("loss", mean(run -> run.honest().finalLoss()));
        figures.put("ownerLoss", mean(run -> run.owner().loss()));
        figures.put("savedLoss", mean(Run::savedLoss));
        figures.put(
                "savedWorseByTwentieth",
                count(run -> run.savedLoss()
                        > 1.05 * Math.min(run.owner().loss(), run.honest().finalLoss())));
        figures.put("floor", mean(run -> run.owner().floor().removed()));
        figures.put(
                "loweredFloors",
                count(run -> run.owner().alone() > run.owner().bound().highest()));
        figures.put("removed", mean(Run::removed));
        figures.put("paid", paid());
        figures.put("gap", gap());
        figures.put(
                "largestGap",
                runs.stream()
                        .mapToDouble(run -> Math.abs(run.honest().total() - run.removed()))
                        .max()
                        .orElseThrow());
        figures.put("paidIfOverstated", paidIfOverstated());
        figures.put("paidWithoutFloor", mean(run -> run.honest().totalFrom(0)));
        figures.put(
                "paidFirst",
                mean(run -> Arrays.stream(run.honest().pay().get(0)).sum()));
        figures.put("rounds", mean(run -> run.honest().pay().size()));
        List<Run> paying = only(run -> run.honest().total() > 0).runs();
        figures.put("payingRuns", (double) paying.size());
        figures.put(
                "unpaidHolders",
                paying.stream()
                        .map(Run::honest)
                        .mapToDouble(pay -> (double) IntStream.range(0, BountyData.HOLDERS)
                                .filter(i -> pay.of(i) <= 0.01 * pay.total())
                                .count())
                        .sum());
        if (runs.get(0).reference().isPresent()) {
            figures.put("pooledLoss", mean(run -> run.reference().orElseThrow().pooledLoss()));
            figures.put(
                    "rankedPairs", paying.stream().mapToDouble(Run::rankedPairs).sum());
        }
        for (BountyStrategy strategy : runs.get(0).plays().keySet()) {
            if (strategy != BountyStrategy.HONEST) {
                figures.put(strategy.name().toLowerCase(Locale.ROOT), earnings(strategy));
                figures.put(strategy.name().toLowerCase(Locale.ROOT) + "OfBounty", pay(strategy));
            }
        }
        return figures;
    }

    private double count(Predicate<Run> chosen) {
        return only(chosen).runs().size();
    }

    private double mean(ToDoubleFunction<Run> figure) {
        return runs.stream().collect(Collectors.averagingDouble(figure));
    }
}
