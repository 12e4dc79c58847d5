package computer.autonet.service.train.plan;

import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.tasks.EnvironmentCheck;
import computer.autonet.ml.data.tasks.EnvironmentFile;
import computer.autonet.ml.data.tasks.QuestionFile;
import computer.autonet.ml.data.tasks.TaskImporter;
import computer.autonet.ml.data.tasks.TaskSplit;
import computer.autonet.ml.data.tasks.TaskText;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.port.environment.EnvironmentRuntime;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.SavedModel;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.run.AnswerMonitor;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** Prepares {@code train --environment} and {@code train --reward}: makes the tasks, builds the model and tries the scorer. */
public final class EnvironmentPreparation {
    private static final int TASKS_PER_SOLVER = 1_024;
    private static final int DEFAULT_ANSWER_TOKENS = 32;

    /** For an end token, and a tokenization of the answer that is not the shortest. */
    private static final int SPARE_TOKENS = 2;

    private final TrainWorkflow workflow;
    private final TrainingListener listener;
    private final DataImporter importer;
    private final JobPlanner planner;
    private final TrainSettings options;
    private final ModelDesigner.Choice choice;
    private final EnvironmentFile file;

    public EnvironmentPreparation(TrainWorkflow workflow, JobPlanner planner) {
        this.workflow = workflow;
        this.listener = workflow.listener();
        this.importer = workflow.importer();
        this.planner = planner;
        this.options = planner.settings();
        this.choice = requireLanguageModel(options.choice());
        this.file = options.has(TrainOption.ENVIRONMENT)
                ? EnvironmentFile.read(options.get(TrainOption.ENVIRONMENT))
                : EnvironmentFile.reward(
                        options.get(TrainOption.REWARD), importer.options().revision());
    }

    private static ModelDesigner.Choice requireLanguageModel(ModelDesigner.Choice choice) {
        if (choice.from().isPresent()) {
            if (choice.model().isPresent()
                    || choice.loraRank() != 0
                    || !choice.loraTargets().isEmpty()) {
                throw new UserError(
                        "FLAG_INVALID", "--from already fixes the model", "leave out --model and the LoRA options");
            }
        } else if (choice.model()
                .filter(name -> name.contains("/") || PathNames.isFolder(name))
                .isEmpty()) {
            throw new UserError(
                    "MODEL_UNSUPPORTED",
                    "learning from rewards needs a pretrained language model",
                    "name one, such as --model HuggingFaceTB/SmolLM2-135M-Instruct");
        }
        return choice;
    }

    /** @param path the file of questions, if there is one */
    public TrainWorkflow.Prepared prepare(Path path, JobPlanner.Scaling scaling) {
        try {
            return prepareUnlocated(path, scaling);
        } catch (EnvironmentException e) {
            throw file.locate(e);
        }
    }

    /** The tasks and the model, without trying either. */
    public TrainingInputs inputs(Path path) {
        try {
            return load(path).inputs();
        } catch (EnvironmentException e) {
            throw file.locate(e);
        }
    }

    private record Loaded(TrainingInputs inputs, EnvironmentCheck check) {}

    private Loaded load(Path path) {
        listener.status("starting the environment");
        Environment environment = EnvironmentRuntime.installed().open(file.program(), options.get(TrainOption.GAS));
        Environment.Description description = environment.describe();
        TaskSplit tasks = options.has(TrainOption.ENVIRONMENT) ? generate(environment, description) : read(path);
        var check = new EnvironmentCheck(environment, options.get(TrainOption.GAS), tasks.training());
        TaskImporter.Imported imported = encode(tasks, description, check);
        List<String> summary = summary(tasks, GrpoSettings.of(imported.initial().manifest()));
        summary.forEach(listener::relay);
        return new Loaded(new TrainingInputs(imported.initial(), imported.data(), summary), check);
    }

    private TrainWorkflow.Prepared prepareUnlocated(Path path, JobPlanner.Scaling scaling) {
        Loaded loaded = load(path);
        SavedModel initial = loaded.inputs().initial();
        ImportedData data = loaded.inputs().data();
        listener.line(
                "model      %s, %,d trainable parameters",
                initial.manifest().family(), initial.manifest().parameterCount());
        listener.status("trying the model on some tasks");
        var monitor = new AnswerMonitor(workflow.trainer(), initial, data.validation());
        listener.info("untrained  answers and their rewards:");
        loaded.check()
                .finish(monitor.sampled(), monitor.report(initial.parameters().toArray(), listener))
                .forEach(warning -> importer.note("warning: " + file.locate(warning)));
        return workflow.prepared(
                new TrainingOrder(planner.job(initial, data, scaling)), path, planner, scaling, loaded.inputs());
    }

    private TaskSplit generate(Environment environment, Environment.Description description) {
        if (!description.makesTasks()) {
            throw new EnvironmentException(
                    file.name() + " defines no global function task(level)",
                    "add it, or give a file of questions and score it with --reward " + file.name());
        }
        listener.status("making tasks");
        int count = options.find(TrainOption.TASKS).orElse(TASKS_PER_SOLVER * planner.solvers());
        return TaskSplit.generate(environment, description.levels(), count, choice.seed());
    }

    private TaskSplit read(Path path) {
        listener.status("reading the questions");
        Function<Path, List<TaskText>> reader =
                QuestionFile.reader(importer, options.get(TrainOption.REWARD), options.has(TrainOption.CURRICULUM));
        return TaskSplit.of(
                reader.apply(path),
                importer.splitting().validation().map(reader),
                workflow.locations().test().map(reader).orElse(List.of()),
                choice.seed(),
                importer::note);
    }

    private TaskImporter.Imported encode(TaskSplit tasks, Environment.Description description, EnvironmentCheck check) {
        if ((options.has(TrainOption.CURRICULUM) || options.has(TrainOption.PROPOSERS)) && tasks.levels() == 1) {
            throw new UserError(
                    "FLAG_INVALID",
                    (options.has(TrainOption.CURRICULUM) ? "--curriculum" : "--proposers")
                            + " chooses among levels, and all tasks have the same",
                    options.has(TrainOption.ENVIRONMENT) ? "set levels in " + file.name() : "add a column named level");
        }
        listener.status("building the model");
        SavedModel base = choice.from()
                .map(ModelFolder::read)
                .orElseGet(() -> TaskImporter.withNewAdapter(
                        PretrainedDecoder.fetch(choice.model().orElseThrow(), listener::relay), choice));
        boolean generated = options.has(TrainOption.ENVIRONMENT);
        try (var encoder = new TaskImporter(
                base,
                generated ? TaskImporter.Source.ENVIRONMENT : TaskImporter.Source.QUESTIONS,
                generated ? description.chat().or(() -> Optional.of(false)) : description.chat())) {
            int needed = encoder.longestTruth(check.answeredByTruth());
            int usual = needed > DEFAULT_ANSWER_TOKENS
                            && importer.options().revision().has(ReaderFeature.FITTED_LENGTHS)
                    ? Math.min(Environment.MAX_ANSWER_TOKENS, needed + SPARE_TOKENS)
                    : DEFAULT_ANSWER_TOKENS;
            int answerTokens = options.has(TrainOption.ANSWER_TOKENS)
                    ? options.get(TrainOption.ANSWER_TOKENS)
                    : description
                            .answerTokens()
                            .orElseGet(() -> EnvironmentFile.EXACT.equals(
                                            options.find(TrainOption.REWARD).orElse(""))
                                    ? Math.min(
                                            Environment.MAX_ANSWER_TOKENS,
                                            encoder.longestTruth(tasks.training()) + SPARE_TOKENS)
                                    : usual);
            if (needed > answerTokens) {
                importer.note("warning: some true answers have " + needed + " tokens, and the model may write "
                        + answerTokens + "; raise --answer-tokens");
            }
            return encoder.encode(
                    tasks,
                    file.program(),
                    grpo(answerTokens, encoder.usesChatTemplate()),
                    planner.solvers() * planner.minRoundsPerPass(),
                    importer.options().maxTokens());
        }
    }

    private List<String> summary(TaskSplit tasks, GrpoSettings settings) {
        return List.of(
                String.format(
                        Locale.ROOT,
                        "tasks      %,d for training in %s, %,d for validation%s",
                        tasks.training().size(),
                        Plural.count(tasks.levels(), "level"),
                        tasks.validation().size(),
                        tasks.test().isEmpty()
                                ? ""
                                : String.format(
                                        Locale.ROOT,
                                        ", %,d for testing",
                                        tasks.test().size())),
                "answers    " + settings.groupSize() + " for each task, of up to "
                        + Plural.count(settings.answerTokens(), "token")
                        + (settings.chat() ? ", in the chat template" : ""));
    }

    /** Adding zero turns -0 into 0. */
    private GrpoSettings grpo(int answerTokens, boolean chat) {
        return new GrpoSettings(
                options.get(TrainOption.GROUP_SIZE),
                answerTokens,
                options.get(TrainOption.EXPLORATION).floatValue() + 0f,
                options.get(TrainOption.KL).floatValue() + 0f,
                options.has(TrainOption.CURRICULUM),
                chat,
                options.get(TrainOption.GAS));
    }
}
