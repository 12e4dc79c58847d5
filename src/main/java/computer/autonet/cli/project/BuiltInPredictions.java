package computer.autonet.cli.project;

import computer.autonet.port.training.ImageSets;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.service.predict.PredictionTable;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.predict.Samples;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.Prediction;
import java.util.ArrayList;
import java.util.List;

/** Reads the inputs of a built-in network, and shows its predictions. */
public record BuiltInPredictions(String input, ImageSets images, PredictionOptions options, OutputOptions output) {
    public static Prediction of(float[] probabilities) {
        return Prediction.newBuilder()
                .setLabel(TrainableModel.mostProbable(probabilities))
                .addAllProbabilities(RemoteModel.sample(probabilities).getValuesList())
                .build();
    }

    public Samples read(ModelSpec model) {
        if (options.anyGiven()) {
            throw CliException.users(
                    "OPTIONS_INVALID",
                    "--out, --keep, --text, --decimal and --date-order do not apply to a built-in network",
                    "leave them out; --json gives a result for programs");
        }
        return Samples.read(input, options::file, images, model, output::progress);
    }

    public Report addTo(Report report, Samples samples, List<Prediction> predictions) {
        List<Report> rows = new ArrayList<>();
        int right = 0;
        for (int i = 0; i < predictions.size(); i++) {
            Prediction prediction = predictions.get(i);
            Report row = new Report()
                    .with("input", i)
                    .with("class", prediction.getLabel())
                    .with("probability", PredictionTable.rounded(prediction.getProbabilities(prediction.getLabel())));
            if (!samples.labels().isEmpty()) {
                row.with("truth", samples.labels().get(i));
                right += samples.labels().get(i) == prediction.getLabel() ? 1 : 0;
            }
            if (options.probabilities && !output.json) {
                for (int label = 0; label < prediction.getProbabilitiesCount(); label++) {
                    row.with(
                            PredictionTable.PROBABILITY_PREFIX + label,
                            PredictionTable.rounded(prediction.getProbabilities(label)));
                }
            }
            rows.add(output.json ? row.with("probabilities", (Object) prediction.getProbabilitiesList()) : row);
        }

        if (!samples.labels().isEmpty()) {
            report.with("right", right + " of " + rows.size());
        }
        return report.with("predictions", rows);
    }
}
