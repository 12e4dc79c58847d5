package computer.autonet.ml.folder;

import java.util.Locale;

/**
 * The predicate types of a model's record (PROV-01). Each names a wording of the card and the report, which {@code verify} writes
 * again and compares. A changed wording therefore needs a new version.
 */
public enum RecordVersion {
    /** Release 0.4. */
    V1,
    /** Releases 0.5 and 0.6. The record has the final figures, and the card has metadata. */
    V2,
    /** The report plots no single example. */
    V3;

    /** The version that {@code train} writes. */
    public static final RecordVersion CURRENT = V3;

    String predicateType() {
        return "urn:autonet:training:" + name().toLowerCase(Locale.ROOT);
    }
}
