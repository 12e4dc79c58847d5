package computer.autonet.engine.federation;

import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudyProtocol;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.training.WorkStore;

/**
 * How far a member has got in a study, which decides its protocol (FED-19).
 *
 * @param hasBegun whether the member has seen all others join; the protocol is then fixed
 * @param protocol the one that the study has begun with, or else the latest
 */
public record StudyHistory(boolean hasBegun, StudyProtocol protocol) {
    public static final StudyHistory NONE = new StudyHistory(false, StudyProtocol.LATEST);

    /** Only reads the store. */
    public static StudyHistory of(WorkStore store) {
        return MemberRecords.history(store);
    }

    /** The study with this member's protocol. */
    public Study applyTo(Study study) {
        StudySettings settings = study.settings();
        if (protocol == StudyProtocol.V1
                && (settings.trainsTrees() || !settings.options().equals(StudyOptions.NONE))) {
            throw new FederationException(
                    "STUDY_INVALID",
                    "protocol 1 has no trees, person, ranges, categories, identifiers, training, sample-range, max-tokens or evaluate",
                    "use the file that the study began with, or give it a new name");
        }
        return new Study(
                settings.withProtocol(protocol),
                study.members(),
                study.colluders(),
                study.waitsForAll(),
                study.patience());
    }
}
