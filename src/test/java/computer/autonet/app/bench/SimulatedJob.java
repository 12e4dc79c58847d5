package computer.autonet.app.bench;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.service.train.BenchmarkProject;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.plan.LoraScaling;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * A job of {@code train} for a simulated network.
 *
 * @param solverMachines twice the solvers lets every check run beside the next round
 * @param options further options of {@code train}
 */
record SimulatedJob(
        LoraCosts costs,
        ProxyModel proxy,
        ModelFamily.Hyperparameters recipe,
        int solvers,
        int solverMachines,
        TrainSettings options) {
    /** The length of rounds in jobs that only measure time. */
    static final int TIMED_STEPS = 64;

    private static SimulatedJob of(LoraCosts costs, ProxyModel proxy, ModelFamily.Hyperparameters recipe, int solvers) {
        return new SimulatedJob(costs, proxy, recipe, solvers, 2 * solvers, TrainSettings.DEFAULTS);
    }

    /** Rounds of {@value #TIMED_STEPS} steps with LoRA's default optimiser. */
    static SimulatedJob timed(LoraCosts costs, int solvers, int rounds) {
        return of(costs, ProxyModel.Drift.SMALL, defaults(costs, solvers, rounds, TIMED_STEPS), solvers);
    }

    /** The rounds of a measured run, in which validation drops as many updates as it did there. */
    static SimulatedJob repeating(LoraCosts costs, LoraScaling.Run run) {
        ModelFamily.Hyperparameters recipe = defaults(costs, run.solvers(), run.rounds(), LoraScaling.ROUND_STEPS);
        return of(costs, new ProxyModel.Scripted(run.averaged(), recipe.learningRateMicros()), recipe, run.solvers());
    }

    private static ModelFamily.Hyperparameters defaults(LoraCosts costs, int solvers, int rounds, int steps) {
        return defaults(costs.manifest(), solvers, rounds, steps, costs.batch());
    }

    /** The recipe that {@code train} plans for a language model with these flags. */
    static ModelFamily.Hyperparameters defaults(ModelManifest manifest, int solvers, int rounds, int steps, int batch) {
        EncodedExamples texts = RandomExamples.of(manifest.schema(), batch, 0);
        return new BenchmarkProject(
                        new SavedModel(manifest, Map.of(), Map.of(), Parameters.of(new float[1])),
                        new ImportedData(
                                Collections.nCopies(solvers, texts), (long) solvers * batch, texts, List.of(), 0),
                        TrainSettings.DEFAULTS
                                .with(TrainOption.SOLVERS, solvers)
                                .with(TrainOption.ROUNDS, rounds)
                                .with(TrainOption.STEPS, steps)
                                .with(TrainOption.BATCH, batch))
                .recipe();
    }

    /** The same job with sampled replay, which needs no machines for checkers. */
    SimulatedJob sampled(int blobScale) {
        return new SimulatedJob(
                costs,
                new ProxyModel.Drift(costs.manifest().parameterCount() / blobScale),
                recipe,
                solvers,
                solvers,
                TrainSettings.DEFAULTS.with(TrainOption.SAMPLES, 2));
    }

    BenchmarkProject project(Parameters initial, ImportedData data) {
        return new BenchmarkProject(
                new SavedModel(costs.manifest(), Map.of(), Map.of(), initial),
                data,
                recipe,
                options.with(TrainOption.SOLVERS, solvers)
                        .with(TrainOption.STEPS, recipe.steps())
                        .with(TrainOption.BATCH, costs.batch()));
    }
}
