package computer.autonet.ml.federation;

import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import java.util.Locale;
import java.util.Optional;

/** Divides a study's epsilon among its sums (FEDL-07). */
record PrivacyBudget(double epsilon, double delta) {
    /** The parts of a run, with their shares of the budget. */
    enum Stage {
        HISTOGRAMS(0.10),
        MOMENTS(0.05),
        TRAINING(0.83),
        METRICS(0.02),
        /** Held-out rows are in neither the histograms nor the moments, so they spend those shares here. */
        DIAGNOSTICS(0.15),
        /** A study that evaluates a model has only this stage and the next. */
        EVALUATION_DIAGNOSTICS(0.8),
        EVALUATION_METRICS(0.2);

        final double share;

        Stage(double share) {
            this.share = share;
        }

        boolean needsEveryone() {
            return this == HISTOGRAMS || this == MOMENTS || this == EVALUATION_DIAGNOSTICS;
        }

        boolean isLast() {
            return this == METRICS || this == EVALUATION_METRICS;
        }
    }

    /**
     * A kind of sum.
     *
     * @param count how many such sums share the stage's budget
     * @param sensitivity the most that one added or removed person changes the total, in the L2 norm; infinite if there is no bound
     */
    record Release(Stage stage, int count, double sensitivity) {}

    /** Covers the rounding of the floating-point arithmetic that bounds norms and deviations. */
    private static final double MARGIN = 1 + 1e-9;

    static Optional<PrivacyBudget> of(StudySettings study) {
        return study.epsilon().map(epsilon -> new PrivacyBudget(epsilon, study.delta()));
    }

    /** For people. A rounded figure could promise more than holds, so no digit is dropped. */
    String describe() {
        return "epsilon " + exactly("%.3g", epsilon) + " and delta " + exactly("%.1e", delta);
    }

    private static String exactly(String format, double value) {
        String usual = String.format(Locale.ROOT, format, value);
        return Double.parseDouble(usual) == value ? usual : Double.toString(value);
    }

    double rho() {
        return PrivacyAccountant.rho(epsilon, delta);
    }

    /** The deviation of each member's noise, such that the honest members' noise alone is enough. */
    double memberDeviation(Release release, SecureSums.Quorum quorum) {
        double multiplier = PrivacyAccountant.noiseMultiplier(rho() * release.stage().share / release.count());
        return MARGIN * multiplier * release.sensitivity() / Math.sqrt(quorum.honest());
    }

    /** The deviation of a total to which all members contribute. */
    double totalDeviation(Release release, SecureSums.Quorum quorum) {
        return memberDeviation(release, quorum) * Math.sqrt(quorum.members());
    }
}
