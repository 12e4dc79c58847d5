package computer.autonet.service.batch;

import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.predict.Samples;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Classifies images with a built-in network. */
record BuiltInTask(ModelSpec model, Samples samples) implements FileTask {

    @Override
    public PieceFormat format() {
        return ModelFormats.predictions(model, false);
    }

    @Override
    public void read(RowSpool rows, InputLines lines) {
        samples.values().forEach(pixels -> rows.add(ModelFormats.jsonRow(model, RemoteModel.sample(pixels))));
    }

    @Override
    public JobOutput write(InputLines lines, Supplier<Iterator<RowResult>> results) {
        return new JobOutput.BuiltIn(samples, probabilities(results.get()));
    }

    @Override
    public void backUp(InputLines lines, Iterator<RowResult> results, Consumer<String> csv) {
        List<float[]> outputs = probabilities(results);
        for (int i = 0; i < outputs.size(); i++) {
            int label = TrainableModel.mostProbable(outputs.get(i));
            csv.accept(
                    (i == 0 ? "input,class,probability\n" : "") + i + "," + label + "," + outputs.get(i)[label] + "\n");
        }
    }

    private static List<float[]> probabilities(Iterator<RowResult> results) {
        List<float[]> outputs = new ArrayList<>();
        results.forEachRemaining(
                result -> outputs.add(PieceRows.floats(result.output()).orElseThrow()));
        return outputs;
    }
}
