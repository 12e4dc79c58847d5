package computer.autonet.cli.project;

import computer.autonet.port.training.ImageSets;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.service.predict.Samples;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.output.OutputOptions;

/** Reads the inputs of a built-in network. */
public record BuiltInPredictions(String input, ImageSets images, PredictionOptions options, OutputOptions output) {
    

    public Samples read(ModelSpec model) {
        if (options.anyGiven()) {
            throw CliException.users(
                    "OPTIONS_INVALID",
                    "--out, --keep, --text, --decimal and --date-order do not apply to a built-in network",
                    "leave them out; --json gives a result for programs");
        }
        return Samples.read(input, options::file, images, model, output::progress);
    }

    
}
