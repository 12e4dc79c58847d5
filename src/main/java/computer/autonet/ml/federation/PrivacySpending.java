package computer.autonet.ml.federation;

import computer.autonet.port.federation.StudySettings;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** What a member's data has spent without one study and with it, and whether the member's ceiling allows that (FED-20). */
public final class PrivacySpending {
    /** The conversion of an epsilon to rho and back may round up. */
    private static final double TOLERANCE = 1 + 1e-9;

    private final List<PrivacyLedger.Entry> before;
    private final List<PrivacyLedger.Entry> after;
    private final double delta;
    private final Optional<Double> ceiling;

    PrivacySpending(
            List<PrivacyLedger.Entry> before, PrivacyLedger.Entry study, double delta, Optional<Double> ceiling) {
        this.before = List.copyOf(before);
        this.after = Stream.concat(before.stream(), Stream.of(study)).toList();
        this.delta = delta;
        this.ceiling = ceiling;
    }

    /** Throws EPSILON_EXCEEDED. The delta is fixed, because a study with a larger one would get more under the same ceiling. */
    public void requireAllowed() {
        if (ceiling.isPresent()
                && PrivacyLedger.epsilon(after, StudySettings.DEFAULT_DELTA) > TOLERANCE * ceiling.get()) {
            throw new UserError(
                    "EPSILON_EXCEEDED",
                    "your ceiling is epsilon " + ceiling.get() + ", and with this study "
                            + PrivacyLedger.describe(after, StudySettings.DEFAULT_DELTA),
                    Double.isFinite(PrivacyLedger.epsilon(before, delta))
                            ? "agree on a study with an epsilon that fits, or raise the ceiling in --max-epsilon or your file .max-epsilon"
                            : "use other data, or go without --max-epsilon and your file .max-epsilon");
        }
    }

    /** The total with this study if the data is in others too, then the total without it, and the ceiling. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (!before.isEmpty()) {
            lines.add("ledger     with this study, " + PrivacyLedger.describe(after, delta));
        }
        lines.add("budget     " + total(before) + " before this study, and " + total(after) + " after it"
                + ceiling.map(most -> "; your ceiling is " + most).orElse(""));
        return lines;
    }

    private String total(List<PrivacyLedger.Entry> studies) {
        double epsilon = PrivacyLedger.epsilon(studies, delta);
        return Double.isFinite(epsilon) ? String.format(Locale.ROOT, "epsilon %.2f", epsilon) : "no bound";
    }

    /** Of the data's other studies together; infinite if no bound holds. */
    public double epsilonBefore() {
        return PrivacyLedger.epsilon(before, delta);
    }

    /** The same with this study. */
    public double epsilonAfter() {
        return PrivacyLedger.epsilon(after, delta);
    }

    /** An epsilon is left out if no bound holds. */
    public Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put(
                "otherStudies",
                before.stream().map(PrivacyLedger.Entry::study).sorted().toList());
        json.put("epsilonBefore", epsilonBefore());
        json.put("epsilonAfter", epsilonAfter());
        json.values().removeIf(value -> value.equals(Double.POSITIVE_INFINITY));
        json.put("delta", delta);
        ceiling.ifPresent(most -> json.put("maxEpsilon", most));
        return json;
    }
}
