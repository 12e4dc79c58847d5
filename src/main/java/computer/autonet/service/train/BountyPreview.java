package computer.autonet.service.train;

import computer.autonet.base.Amount;
import computer.autonet.engine.work.Stake;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.port.training.Metric;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.terminal.BountyText;
import computer.autonet.terminal.Report;
import java.time.Duration;
import java.util.List;

/**
 * What an owner learns about a bounty before anything leaves its machine.
 *
 * @param alone what the test rows achieve without any holder
 * @param aloneTime how long it took to find that out
 */
record BountyPreview(BountyOffer offer, ProjectTerms terms, Law law, BountyRecipe.Baseline alone, Duration aloneTime) {
    static BountyPreview of(BountyOffer offer, Law law, TrainWorkflow workflow) {
        workflow.listener().status("timing a training step");
        ProjectTerms terms = offer.terms(law, workflow.trainer());
        workflow.listener().status("cross-validating the test rows");
        long start = System.nanoTime();
        BountyRecipe.Baseline alone =
                offer.recipe().crossValidate(offer.rows(), offer.settings().get(TrainOption.THREADS));
        workflow.listener().endStatus();
        return new BountyPreview(offer, terms, law, alone, Duration.ofNanos(System.nanoTime() - start));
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
        listener.line("price      %s, at most %s ATN; the rest returns", BountyText.price(amount()), amount().brief());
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
        listener.line(
                "alone      the test rows remove %s of the loss by cross-validation (%s %s); holders are paid for that part too",
                BountyText.percent(alone.removed()), metric().label(), metric().format(alone.metric()));
        if (alone.isWeak()) {
            listener.warning("the signal is weak, so chance decides much of the pay and you may overpay;"
                    + " add test rows or more informative columns, or offer less");
        }
    }

    /** The result of {@code --estimate}. Holders are unknown, so the network's time is that of all deadlines. */
    Report json() {
        return new Report()
                .with("local seconds", aloneTime.toSeconds())
                .with(
                        "network seconds",
                        Duration.ofMillis(terms.rounds() * terms.phases().attemptMillis(law))
                                .toSeconds())
                .with("cost", cost())
                .with(
                        "upload bytes",
                        offer.rows().toBytes().length
                                + offer.recipe().initial().blobs().stream()
                                        .mapToLong(blob -> blob.length)
                                        .sum())
                .with(
                        "bounty",
                        new Report()
                                .with("amount", amount())
                                .with("fees", cost().minus(amount()))
                                .with("stake", stake())
                                .with(
                                        "alone",
                                        new Report()
                                                .with("loss removed", alone.removed())
                                                .with(metric().label(), alone.metric()))
                                .with("weak signal", alone.isWeak()));
    }
}
