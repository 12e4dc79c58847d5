package computer.autonet.ml.data.folder;

import java.util.Locale;

/** The predicate types of a model's record (PROV-01). */
public enum RecordVersion {
    /** Release 0.4. It binds every byte of the card and the report, so their wording for this version must never change. */
    V1,
    /** Binds the figures, and leaves the wording free. */
    V2;

    String predicateType() {
        return "urn:autonet:training:" + name().toLowerCase(Locale.ROOT);
    }
}
