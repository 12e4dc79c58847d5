package computer.autonet.testkit;

import computer.autonet.app.demo.TinyTask;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.tasks.TaskImporter;
import computer.autonet.ml.data.tasks.TaskSplit;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.environment.EnvironmentRuntime;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A model of the family llama-grpo with its tasks, built as {@code train} builds it. */
public record TinyGrpo(SavedModel initial, ImportedData data, EnvironmentModel model) {
    public static final int SOLVERS = 3;

    /** Name the largest of two to nine digits. Every answer from 1 to 9 is equally likely, so guessing earns a ninth. */
    public static final String LARGEST_DIGIT = """
            levels, answer_tokens = 8, 1

            function task(level)
              local largest, digits = math.random(9), {}
              for i = 1, level do
                digits[i] = math.random(0, largest - 1)
              end
              table.insert(digits, math.random(level + 1), largest)
              return table.concat(digits) .. '=', tostring(largest)
            end

            function score(answer, truth)
              return answer == truth
            end
            """;

    /** {@link #LARGEST_DIGIT} for the model of {@link TinyTask}. */
    public static TinyGrpo largestDigit(Path folder, boolean curriculum, int tasks) throws IOException {
        return of(TinyTask.writeModel(folder), LARGEST_DIGIT, settings(1, curriculum), tasks);
    }

    public static GrpoSettings settings(int answerTokens, boolean curriculum) {
        return new GrpoSettings(16, answerTokens, 0.75f, 0, curriculum, false, Environment.DEFAULT_GAS);
    }

    /** Any model folder and Lua environment, with about this many training tasks. */
    public static TinyGrpo of(Path base, String lua, GrpoSettings settings, int tasks) {
        return of(base, lua, lua, settings, tasks);
    }

    /** The same, but another program makes the tasks, as a hostile owner could arrange. */
    public static TinyGrpo of(Path base, String generator, String lua, GrpoSettings settings, int tasks) {
        EnvironmentProgram program = EnvironmentRuntime.installed().lua(lua);
        Environment environment = EnvironmentRuntime.installed()
                .open(EnvironmentRuntime.installed().lua(generator), settings.gas());
        SavedModel language = TaskImporter.withNewAdapter(
                PretrainedDecoder.fetch(base.toString(), note -> {}),
                new ModelDesigner.Choice(Optional.empty(), 0, Optional.empty(), 1, List.of()));
        try (var importer = new TaskImporter(language, TaskImporter.Source.ENVIRONMENT, Optional.of(settings.chat()))) {
            TaskImporter.Imported imported = importer.encode(
                    TaskSplit.generate(environment, environment.describe().levels(), tasks, 1),
                    program,
                    settings,
                    SOLVERS,
                    Optional.empty());
            return new TinyGrpo(imported.initial(), imported.data(), (EnvironmentModel)
                    imported.initial().open(1));
        }
    }

    /** The average of one round's updates with {@link TinyTask#OPTIONS}, without a network. Rounds count from 0. */
    public float[] round(float[] base, long seed, int round, int rounds, List<Integer> levelWeights) {
        float[] average = new float[base.length];
        for (int solver = 0; solver < SOLVERS; solver++) {
            var plan = new TrainingPlan(
                            initial.manifest(),
                            (seed * rounds + round) * SOLVERS + solver,
                            16,
                            8,
                            10_000 * (rounds - round) / rounds)
                    .withLevelWeights(levelWeights);
            float[] update = model.advance(
                            plan, TrainingPoint.start(base), data.shards().get(solver))
                    .end()
                    .parameters();
            for (int i = 0; i < average.length; i++) {
                average[i] += update[i] / SOLVERS;
            }
        }
        return average;
    }

    /** The parameters after all rounds, from an adapter of that seed. */
    public float[] train(long seed, int rounds) {
        float[] parameters = model.initial(seed);
        for (int round = 0; round < rounds; round++) {
            parameters = round(parameters, seed, round, rounds, List.of());
        }
        return parameters;
    }
}
