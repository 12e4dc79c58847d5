package computer.autonet.ml.federation;

import computer.autonet.ml.data.table.Cells;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Says in words what a study takes from a member's data, and what it guarantees. */
record StudyDisclosure(StudySettings study, StudyRows rows) {
    StudyPreview preview() {
        List<String> used = rows.used();
        SortedMap<String, String> leftOut = new TreeMap<>();
        rows.reading().columns().stream()
                .filter(key -> !used.contains(key))
                .forEach(key -> leftOut.put(key, reasonToLeaveOut(key)));
        StudyPolicy policy = StudyPolicy.of(study);
        boolean trains = study.options().evaluate().isEmpty();
        String scored = trains ? "the held-out rows" : "all rows";
        List<StudyPreview.Sum> sums = new ArrayList<>(rows.sums());
        if (policy.keepsBestRound()
                && trains
                && !study.trainsTrees()
                && !study.rounds().equals(Optional.of(1))) {
            sums.add(new StudyPreview.Sum(
                    "validation",
                    study.epsilon().isPresent()
                            ? "each round's change in the held-out loss"
                            : "the number of held-out rows, and their loss after each round"));
        }
        if (policy.reportsDetails()
                && (!trains || study.label().isPresent() || !study.classes().isEmpty())) {
            sums.add(
                    new StudyPreview.Sum(
                            "diagnostics",
                            "the loss of " + scored + ", and their labels by range of the prediction"
                                    + (study.epsilon().isPresent() ? "" : "; a range can hold a single row")
                                    + (trains
                                            ? ""
                                            : "; a crafted model can aim at one row, so evaluate only a model that you trust")));
        }
        sums.add(new StudyPreview.Sum("metrics", "the number and the total score of " + scored));
        return new StudyPreview(used, leftOut, sums);
    }

    private String reasonToLeaveOut(String key) {
        if (study.options().person().map(Cells::columnKey).equals(Optional.of(key))) {
            return "it only groups each person's rows";
        }
        if (Identifiers.withheld(study, rows.reading()).contains(key)) {
            return "it looks like an identifier";
        }
        return study.ignored().stream().map(Cells::columnKey).anyMatch(key::equals)
                ? "the study ignores it"
                : "it is no input of the model";
    }

    List<String> guarantee(SecureSums.Quorum quorum) {
        Optional<PrivacyBudget> budget = PrivacyBudget.of(study);
        boolean persons = study.options().person().isPresent();
        String sums = "nodes see only ciphertext; members see sums over at least " + quorum.threshold() + " of the "
                + quorum.members() + " members";
        if (budget.isEmpty()) {
            String none = "no differential privacy: the sums and the model can reveal rare values and single rows";
            return study.trainsTrees() ? List.of(sums, none, TreeTraining.DISCLOSURE) : List.of(sums, none);
        }
        return List.of(
                sums,
                "differential privacy with " + budget.get().describe() + " for one added or removed "
                        + (persons ? "person" : "row") + ", covering "
                        + (study.options().evaluate().isPresent()
                                ? "the metrics"
                                : "the schema, the model and its metric"),
                "this holds if at most " + quorum.colluders()
                        + " of the members collude or leave out their noise; a person with "
                        + (persons ? "rows at several members" : "several rows") + " is protected less",
                StudyPolicy.of(study).readsRowByRow()
                        ? "it does not cover timing or column names, and takes as given a readable file within the size limits"
                        : "it does not cover timing, column names, or a decimal mark, date order, form of durations or row of totals that is inferred from the rows");
    }
}
