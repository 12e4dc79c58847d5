package computer.autonet.service.batch;

import computer.autonet.service.output.ResultRow;
import computer.autonet.service.output.ResultSchema;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.Samples;
import java.util.List;
import java.util.Optional;

/** What a job has made of its results. Rows are listed only if they were not written to a file. */
public sealed interface JobOutput {
    long inputs();

    /** The inputs whose output has an error. */
    long failed();

    /** The classes, tags or values of a table's rows or of images. */
    record Predictions(PredictionOutput.Delivered delivered, long failed) implements JobOutput {
        @Override
        public long inputs() {
            return delivered.summary().inputs();
        }
    }

    /**
     * The answers of a language model or a pretrained text encoder.
     *
     * @param onlyChoice present if many rows all got this one of their choices
     */
    record Answers(long inputs, long failed, Optional<Listed> listed, Optional<String> onlyChoice)
            implements JobOutput {
        static Answers written(long inputs, long failed) {
            return new Answers(inputs, failed, Optional.empty(), Optional.empty());
        }
    }

    record Listed(ResultSchema schema, List<ResultRow> rows) {}

    /** A built-in network's probabilities for each image. */
    record BuiltIn(Samples samples, List<float[]> probabilities) implements JobOutput {
        @Override
        public long inputs() {
            return probabilities.size();
        }

        @Override
        public long failed() {
            return 0;
        }
    }
}
