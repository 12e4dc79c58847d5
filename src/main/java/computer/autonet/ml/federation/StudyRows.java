package computer.autonet.ml.federation;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.MemberReading;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.SavedModel;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** A member's data, and the way in which a model for such data is trained. */
interface StudyRows {
    /** The seed of a model's initial parameters, which all members share. */
    long SEED = 1;

    /**
     * A trained model. Everything but its scores is the same for all members.
     *
     * @param rows how many training rows the members have, which is noisy with a budget
     * @param schema how the data was read, as lines for people
     * @param dropped the columns that the model does not read
     * @param scores of this member's rows with the given indices
     */
    record Fitted(
            SavedModel model,
            double rows,
            List<String> schema,
            List<String> dropped,
            TrainingHistory history,
            Function<int[], List<RowScore>> scores) {}

    /** What the members' inputs must have in common. */
    List<String> columns();

    int count();

    MemberReading reading();

    /** The keys of the columns that enter sums, with the label. */
    List<String> used();

    /** Changes if any row changes in a way that matters. */
    Hash fingerprint();

    /** The length of the longest sum, as far as it is known before the first. */
    long longestSum();

    /** What the training sums contain, for people. */
    String shared();

    /** The sums of {@link #fit}. */
    List<StudyPreview.Sum> sums();

    /** With fewer training rows in all, the budget's noise drowns the data. */
    double rowsNeeded(PrivacyBudget budget, SecureSums.Quorum quorum);

    /** Runs every sum but that of the metrics, on the rows with these indices. The held-out rows may only choose the round. */
    Fitted fit(BudgetedSums sums, int[] rows, int[] heldOut) throws InterruptedException;

    static Map<String, BlobRef> references(Map<String, byte[]> files) {
        Map<String, BlobRef> references = new TreeMap<>();
        files.forEach((name, content) -> references.put(name, BlobRef.of(content)));
        return references;
    }
}
