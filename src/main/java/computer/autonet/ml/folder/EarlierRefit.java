package computer.autonet.ml.folder;

import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Path;

/** Recognizes a model that release 0.5 refitted. That release saved the intervals of the model before the refit (PROV-04). */
public final class EarlierRefit {
    public static final String WARNING = "warning: release 0.5 trained this model with --refit, so its intervals can be"
            + " far too narrow; repeat the train command with a new --data-dir";

    public static final String ROW_WARNING = "the interval can be far too narrow";

    /** The number that release 0.5 wrote into its records. */
    private static final int READER_VERSION = 4;

    private EarlierRefit() {}

    /** Whether the record in a model's folder or zip archive says so. Predictions need no record, so an unreadable one says nothing. */
    public static boolean isRecordedIn(Path source) {
        return ModelSource.with(source, files -> {
            try {
                return files.has(ModelStatement.FILE)
                        && ModelStatement.parse(files.read(ModelStatement.FILE, ModelStatement.MAX_BYTES))
                                .provenance()
                                .training()
                                .filter(training -> training.at("/data/options/refit")
                                                .asBoolean()
                                        && training.at("/data/readerVersion").asInt() == READER_VERSION)
                                .isPresent();
            } catch (IOException | UserError unreadable) {
                return false;
            }
        });
    }
}
