package computer.autonet.app.bench;

import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.service.train.BenchmarkProject;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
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

    static SimulatedJob of(LoraCosts costs, ProxyModel proxy, ModelFamily.Hyperparameters recipe, int solvers) {
        return new SimulatedJob(costs, proxy, recipe, solvers, 2 * solvers, TrainSettings.DEFAULTS);
    }

    /** Rounds of {@value #TIMED_STEPS} steps with LoRA's default optimiser. */
    static SimulatedJob timed(LoraCosts costs, int solvers, int rounds) {
        ModelFamily.Hyperparameters usual =
                new LlamaFamily().scaledDefaults(costs.manifest(), SimulatedTraining.TEXTS, solvers);
        return of(
                costs,
                ProxyModel.Drift.SMALL,
                new ModelFamily.Hyperparameters(
                        rounds,
                        TIMED_STEPS,
                        usual.batch(),
                        usual.learningRateMicros(),
                        usual.segmentSteps(),
                        usual.optimization()),
                solvers);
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
                        .with(TrainOption.BATCH, LoraCosts.BATCH));
    }
}
