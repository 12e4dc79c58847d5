package computer.autonet.service.train.bounty;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.terminal.BountyText;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How a finished bounty was divided, for the output, the model card and the report.
 *
 * @param holders the total of each holder that was drawn, the largest first
 * @param ownModel why the saved model is that of the test rows alone; empty if it is the holders'
 */
public record BountyShares(
        BountyStatus status, List<Map.Entry<Identity, Amount>> holders, Amount fees, Optional<String> ownModel) {
    /** Empty unless the project is a bounty. */
    public static Optional<BountyShares> of(ProjectState.Founded project, Amount totalPay) {
        return BountyStatus.of(project).map(status -> {
            Map<Identity, Amount> totals = new TreeMap<>();
            status.validRounds().stream()
                    .flatMap(round -> round.holders().stream())
                    .forEach(pay -> totals.merge(pay.holder(), pay.amount(), Amount::plus));
            return new BountyShares(
                    status,
                    totals.entrySet().stream()
                            .sorted(Comparator.comparing(
                                    total -> total.getValue().units().negate()))
                            .toList(),
                    totalPay.minus(status.awarded().min(totalPay)),
                    Optional.empty());
        });
    }

    public BountyShares withOwnModel(String reason) {
        return new BountyShares(status, holders, fees, Optional.of(reason));
    }

    /** For the model card and the report, by name. */
    public Map<String, String> facts() {
        Map<String, String> facts = new LinkedHashMap<>();
        facts.put(
                "test rows",
                "each round is measured on different ones, so its loss can exceed that of the round before");
        facts.put("bounty", summary());
        floor().ifPresent(text -> facts.put("floor", text));
        choice().ifPresent(text -> facts.put("chosen", text));
        for (int i = 0; i < holders.size(); i++) {
            facts.put("holder " + (i + 1), describe(holders.get(i)));
        }
        return facts;
    }

    public void report(TrainingListener listener) {
        choice().ifPresent(text -> listener.line("chosen     %s", text));
        floor().ifPresent(text -> listener.line("floor      %s", text));
        listener.line("bounty     %s", summary());
        holders.forEach(holder -> listener.line("holder     %s", describe(holder)));
    }

    private Optional<String> choice() {
        return ownModel.map(reason -> "the saved model was trained on the test rows alone: " + reason);
    }

    private Optional<String> floor() {
        return status.terms()
                .floor()
                .map(floor -> "the holders removed " + BountyText.percent(status.removed())
                        + " of the loss, and pay began at " + BountyText.percent(floor.removed()));
    }

    private String summary() {
        return status.awarded().brief() + " of " + status.terms().amount().brief() + " ATN paid, and "
                + status.remainder().brief() + " returned; fees " + fees.brief() + " ATN";
    }

    private String describe(Map.Entry<Identity, Amount> holder) {
        return holder.getKey().brief() + " earned " + holder.getValue().brief() + " ATN, a share of "
                + BountyText.percent(BountyText.share(holder.getValue(), status.awarded()));
    }
}
