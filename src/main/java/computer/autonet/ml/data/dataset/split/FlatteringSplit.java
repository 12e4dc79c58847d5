package computer.autonet.ml.data.dataset.split;

import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import java.util.List;

/** Abandons a split, so that {@link DataImporter#withSplit} can read the data again with the caveats' remedies. */
public final class FlatteringSplit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public final transient List<ScoreCaveat.Remedy> remedies;

    FlatteringSplit(List<ScoreCaveat.Remedy> remedies) {
        this.remedies = remedies;
    }
}
