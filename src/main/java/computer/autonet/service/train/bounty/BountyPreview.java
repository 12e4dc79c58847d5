package computer.autonet.service.train.bounty;

import computer.autonet.base.Amount;
import computer.autonet.engine.work.Stake;
import computer.autonet.ml.selection.BountyBaseline;
import computer.autonet.port.training.Metric;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.plan.EarlierTraining;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.terminal.BountyText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * What an owner learns about a bounty before anything leaves its machine.
 *
 * @param alone what the test rows achieve without any holder
 * @param aloneTime how long it took to find that out
 * @param rowsSeen whether the {@code --from} model was trained on the test rows
 */
record BountyPreview(
        BountyOffer offer,
        ProjectTerms terms,
        Law law,
        BountyBaseline.Score alone,
        Duration aloneTime,
        boolean rowsSeen) {
    static BountyPreview of(BountyOffer offer, Law law, TrainWorkflow workflow) {
        // Unusable terms are refused before the long part.
        workflow.listener().status("timing a training step");
        var unused = offer.terms(law, workflow.trainer(), Optional.empty(), Duration.ZERO);
        workflow.listener().status("cross-validating the test rows");
        BountyBaseline baseline =
                OwnModel.baseline(workflow.trainer(), offer.recipe().initial());
        long start = System.nanoTime();
        BountyBaseline.Score alone =
                baseline.crossValidate(offer.rows(), offer.setSizes().get(0));

        long checkStart = System.nanoTime();
        int rows = offer.rows().count();
        BountyFloor floor = baseline.bound(offer.firstSet(), rows).floor(alone.removed(), rows);
        ProjectTerms terms = offer.terms(
                law, workflow.trainer(), Optional.of(floor), Duration.ofNanos(System.nanoTime() - checkStart));
        workflow.listener().endStatus();
        boolean seen = offer.settings()
                .find(TrainOption.FROM)
                .map(EarlierTraining::of)
                .filter(earlier -> earlier.hasLearned(
                        workflow.importer().digest(offer.settings().get(TrainOption.DATA))))
                .isPresent();
        return new BountyPreview(offer, terms, law, alone, Duration.ofNanos(System.nanoTime() - start), seen);
    }

    private BountyFloor floor() {
        return terms.bounty().orElseThrow().floor().orElseThrow();
    }

    /** The bounty and the fees. */
    Amount cost() {
        return ProjectBudget.needed(terms, law);
    }

    Amount stake() {
        return Stake.USUAL.of(terms.minimumStake(Role.PROPOSER, law));
    }

    private Amount amount() {
        return terms.bounty().orElseThrow().amount();
    }

    private Metric metric() {
        return offer.rows().schema().metric();
    }

    void report(TrainingListener listener) {
        List<Integer> sizes = offer.setSizes();
        listener.line(
                "price      %s, at most %s ATN; the rest returns",
                BountyText.price(amount(), floor().removedMicros()), amount().brief());
        listener.line(
                "fees       at most %s ATN more, for the coordinators and the aggregator",
                cost().minus(amount()).briefUp());
        listener.line(
                "stake      %s ATN will be locked as security that this command supplies each round's test rows",
                stake().briefUp());
        listener.line(
                "test rows  anyone can read up to %,d of them with their labels, each from its round on; round 1 uses %,d",
                sizes.stream().mapToInt(Integer::intValue).sum(), sizes.get(0));
        listener.line("public     column names, categories and statistics at once, and later every model");
        if (rowsSeen) {
            listener.warning(
                    "the --from model was trained on these test rows, so it looks better on them than it is, and holders who improve it go unpaid;"
                            + " give rows that it has not seen, or leave out --from");
        } else {
            reportAlone(listener);
        }
        reportFloor(floor(), listener);
    }

    private void reportAlone(TrainingListener listener) {
        listener.line(
                "alone      the test rows remove %s of the loss by cross-validation (%s %s)",
                BountyText.percent(alone.removed()), metric().label(), metric().format(alone.metric()));
        if (offer.settings().has(TrainOption.FROM)) {
            listener.note(
                    "if the --from model was trained on some of these rows, that score is too good, and holders may go unpaid");
        } else if (alone.isWeak()) {
            listener.warning("the signal is weak, so chance decides much of the pay and you may overpay;"
                    + " add test rows or more informative columns, or offer less");
        }
    }

    private void reportFloor(BountyFloor floor, TrainingListener listener) {
        boolean lowered = !BountyText.percent(floor.removed()).equals(BountyText.percent(alone.removed()));
        listener.line(
                "floor      the first %s of the loss is not paid for%s; if the holders remove no more, you get the model of your own rows",
                BountyText.percent(floor.removed()), lowered ? ", which is the most that holders can confirm" : "");
    }

    /** Holders are unknown, so the network's time is that of all deadlines. */
    TrainingOutcome.Estimate estimate() {
        return new TrainingOutcome.Estimate(
                Duration.ofSeconds(aloneTime.toSeconds()),
                Duration.ofSeconds(terms.rounds() * terms.phases().attemptMillis(law) / 1_000),
                cost(),
                offer.rows().toBytes().length
                        + offer.recipe().initial().blobs().stream()
                                .mapToLong(blob -> blob.length)
                                .sum(),
                Optional.empty(),
                new TrainingOutcome.BountyDetails(amount(), stake(), metric(), alone, floor(), rowsSeen));
    }
}
