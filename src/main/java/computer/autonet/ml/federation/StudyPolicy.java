package computer.autonet.ml.federation;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.port.federation.StudySettings;

/**
 * Everything in which the learner's protocols differ.
 *
 * @param reader the latest revision that may read a member's file
 * @param readsRowByRow no row affects how another is read, or stops the member (FEDL-12)
 * @param withholdsIdentifiers likely identifiers enter no sum (FEDL-11)
 * @param hidesMemberSizes the sum of the classes counts members, and not their rows (FEDL-04)
 * @param keepsBestRound the held-out rows choose the round (FEDL-14)
 * @param reportsDetails the study sums diagnostics, and its folder has a report, ranges and attendance (FEDL-15)
 */
record StudyPolicy(
        ReaderRevision reader,
        boolean readsRowByRow,
        boolean withholdsIdentifiers,
        boolean hidesMemberSizes,
        boolean keepsBestRound,
        boolean reportsDetails) {
    static StudyPolicy of(StudySettings study) {
        boolean noisy = study.epsilon().isPresent();
        return switch (study.protocol()) {
            case V1 -> new StudyPolicy(ReaderRevision.SECOND, false, false, false, false, false);
            case V2 -> new StudyPolicy(ReaderRevision.THIRD, noisy, !noisy, true, true, true);
        };
    }
}
