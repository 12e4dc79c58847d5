package computer.autonet.ml.evaluation;

import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.TagSets;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/** The metrics of a model that gives each row a set of tags. Its score is the mean of the rows' F1 scores. */
public final class TagMetrics extends HeldOutMetrics {
    private static final int MAX_BASELINE_TAGS = 32;

    private final SampleMean scores = new SampleMean();
    private final List<ClassCounts> tags;
    private final ReservoirSample<PredictedValue> sample = new ReservoirSample<>(CalibrationBin.MAX_SAMPLE);
    /** By k, the summed score of always predicting the first k tags, which are the training data's most frequent. */
    private final double[] constantScores;

    TagMetrics(int count) {
        tags = IntStream.range(0, count).mapToObj(ClassCounts::new).toList();
        constantScores = new double[Math.min(count, MAX_BASELINE_TAGS) + 1];
    }

    @Override
    void add(EncodedExamples examples, int index, float[] probabilities, RowWeight weight) {
        BitSet actual = examples.tags(index);
        BitSet predicted = TagSets.chosen(probabilities, TagSets.THRESHOLD);
        for (int tag = 0; tag < tags.size(); tag++) {
            tags.get(tag).add(actual.get(tag), predicted.get(tag), weight);
            sample.add(new PredictedValue(probabilities[tag], actual.get(tag) ? 1 : 0, weight.value()));
        }
        scores.add(TagSets.f1(actual, predicted), weight);
        var constant = new BitSet();
        for (int k = 0; k < constantScores.length; k++) {
            constantScores[k] += weight.value() * TagSets.f1(actual, constant);
            constant.set(k);
        }
    }

    @Override
    public long count() {
        return scores.moments().count();
    }

    @Override
    public ConfidenceInterval score() {
        return scores.asProportion();
    }

    /** How many of the first tags the baseline predicts. */
    public int baselineTags() {
        return IntStream.range(0, constantScores.length)
                .reduce(0, (best, k) -> constantScores[k] > constantScores[best] ? k : best);
    }

    @Override
    public double baseline() {
        return constantScores[baselineTags()] / scores.moments().weight();
    }

    /** The F1 score over all pairs of a row and a tag. */
    public double microF1() {
        return ClassCounts.f1(tags);
    }

    @Override
    public List<ClassCounts> classes() {
        return tags;
    }

    @Override
    public List<CalibrationBin> calibration() {
        return CalibrationBin.ofProbabilities(sample.items());
    }
}
