package computer.autonet.service.train;

import computer.autonet.ml.data.tasks.TaskSplit;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.port.environment.Environment;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.service.train.bounty.BountyOptions;
import computer.autonet.service.train.federation.MemberOptions;
import computer.autonet.service.train.search.SearchSpace;
import computer.autonet.support.UserError;
import java.util.List;
import java.util.stream.Stream;

/** Refuses options that contradict each other or are out of range, before any data is read. */
public record OptionRules(TrainSettings settings) {
    public static final int MAX_THREADS = 64;

    private static final int MAX_PARTICIPANTS = 64;

    private static final double MIN_SPEED = 1e-3;
    private static final double MAX_SPEED = 1e9;

    /** The constitution forbids smaller committees. */
    public static final int MIN_COORDINATORS = 3;

    private static final List<TrainOption<?>> NEED_REWARDS = List.of(
            TrainOption.CURRICULUM,
            TrainOption.PROPOSERS,
            TrainOption.GROUP_SIZE,
            TrainOption.ANSWER_TOKENS,
            TrainOption.KL,
            TrainOption.EXPLORATION,
            TrainOption.GAS,
            TrainOption.TASKS);

    private static final List<TrainOption<?>> NOT_WITH_REWARDS = List.of(
            TrainOption.SEARCH,
            TrainOption.CLASS_WEIGHT,
            TrainOption.WEIGHT,
            TrainOption.PROBE,
            TrainOption.TRAIN,
            TrainOption.BETA,
            TrainOption.TASK,
            TrainOption.SPLIT,
            TrainOption.SPLIT_BY,
            TrainOption.SPLIT_TIME,
            TrainOption.REFIT,
            TrainOption.IGNORE,
            TrainOption.CATEGORICAL,
            TrainOption.NUMERIC,
            TrainOption.DATE_ORDER,
            TrainOption.IMAGE_SIZE);

    private static final List<TrainOption<?>> NEED_DATA = List.of(
            TrainOption.REWARD,
            TrainOption.TEST,
            TrainOption.VALIDATION,
            TrainOption.LABEL,
            TrainOption.TEXT,
            TrainOption.DECIMAL,
            TrainOption.SHEET,
            TrainOption.ENCODING);

    public void check() {
        if (settings.has(TrainOption.FEDERATION)) {
            MemberOptions.check(settings);
            requireRange(TrainOption.THREADS, 1, MAX_THREADS);

            return;
        }
        refuse(
                List.of(TrainOption.DRY_RUN),
                "applies only to --federation",
                "use --estimate to preview another training");
        refuse(MemberOptions.OWN, "applies only to --federation", "name a study file, or leave it out");
        BountyOptions.check(settings);
        checkEngine();
        boolean estimate = settings.has(TrainOption.ESTIMATE);
        if (settings.isSearch()) {
            refuse(
                    List.of(TrainOption.CIRCLE),
                    "orders one project, and --search needs several",
                    "search on this machine first, and propose the best options");
        }
        if (settings.has(TrainOption.DETACH) && settings.isSearch()) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--search needs this command to choose and fund the trials that go on",
                    "leave out --detach; after Ctrl-C the trials wait, and the same command continues");
        }
        boolean resumesFolder = settings.resumedFolder().isPresent();
        if (resumesFolder) {
            refuse(
                    Stream.concat(
                                    TrainSettings.NETWORK_ONLY.stream()
                                            .filter(option -> !option.equals(TrainOption.RESUME)),
                                    Stream.of(TrainOption.GATEWAY, TrainOption.ESTIMATE))
                            .toList(),
                    "does not apply to --resume with the folder of a local run",
                    "leave it out");
        }
        // A local run's own command may be repeated with --resume.
        boolean onlyResumes = settings.has(TrainOption.RESUME)
                && !(resumesFolder && settings.source().isPresent());
        if (settings.has(TrainOption.DETACH) || onlyResumes) {
            refuse(
                    List.of(TrainOption.REFIT),
                    "needs a command that reads the data and waits for the project",
                    "add it to the project's original command, without --detach; that pays nothing twice");
        }
        if (settings.source().isEmpty() && !settings.has(TrainOption.RESUME)) {
            throw new UserError(
                    "DATA_MISSING",
                    "no training data is named",
                    "give a file or folder, as in train examples/penguins.csv --label species");
        }
        if (!settings.has(TrainOption.RESUME)) {
            checkConfidential();
        }
        if (settings.isRemote() && !settings.has(TrainOption.GATEWAY) && !estimate) {
            if (settings.networkOption().orElseThrow().equals(TrainOption.RESUME)) {
                throw new UserError(
                        "FLAG_INVALID",
                        "--resume needs a network, because " + settings.get(TrainOption.RESUME) + " is no folder",
                        "add --gateway HOST:PORT or --profile NAME for a project, or give a local run's path, such as .autonet/train-1a2b3c4d");
            }
            throw new UserError(
                    "FLAG_INVALID",
                    settings.networkOption().orElseThrow().flag() + " needs a network",
                    "add --gateway HOST:PORT or --profile NAME; a local run needs no such flag, and continues when its command is repeated");
        }
        if (onlyResumes) {
            if (settings.given().stream().anyMatch(TrainOption::fixedByProject)) {
                throw new UserError(
                        "FLAG_INVALID",
                        "--resume follows a project whose data and options are fixed",
                        "give only --gateway, --profile, --as, --out, --test and --probe with it");
            }
        } else if (settings.isRemote() && !estimate && !settings.has(TrainOption.BOUNTY)) {
            checkNewProject();
        }
        if (!settings.isRemote() && !estimate) {
            refuse(
                    List.of(TrainOption.PUBLISH_DATA, TrainOption.PUBLISH_MODEL),
                    "has no effect on a local run",
                    "add --gateway HOST:PORT or --profile NAME, or remove it");
        }
        checkRecipe();
        checkRewards();
        checkWorkerSpeed();
        requireRange(TrainOption.THREADS, 1, MAX_THREADS);
        if (!settings.has(TrainOption.DETACH) && !estimate) {
            ModelFolder.requireWritable(settings.get(TrainOption.OUT));
        }
    }

    private void checkWorkerSpeed() {
        double speed = settings.find(TrainOption.WORKER_SPEED).orElse(MIN_SPEED);
        if (!(speed >= MIN_SPEED && speed <= MAX_SPEED)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--worker-speed " + speed + " is out of range",
                    "give 0.001 to 1e9 examples per second; --estimate prints a machine's speed");
        }
    }

    private void checkEngine() {
        if (settings.get(TrainOption.ENGINE) == ComputeEngine.CPU) {
            refuse(List.of(TrainOption.DEVICE), "applies only to --engine gpu", "add that, or leave it out");
        } else if (!settings.get(TrainOption.ENGINE).isExact()) {
            throw new UserError("FLAG_INVALID", "a training with --engine djl cannot be replayed", "give cpu or gpu");
        } else if (settings.has(TrainOption.ESTIMATE)) {
            throw new UserError("FLAG_INVALID", "--estimate times only the CPU", "leave out --engine");
        } else if (settings.isRemote()) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--engine applies only to a local run, because a network's workers choose their own engines",
                    "leave it out, and set deadlines for faster workers with --worker-speed");
        }
    }

    private void checkConfidential() {
        if (settings.has(TrainOption.CONFIDENTIAL) && !settings.has(TrainOption.MEMBER)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--confidential encrypts to named workers, and none is named",
                    "add --member ID..., and leave out --publish-data; a local run uploads nothing and needs neither");
        }
        if (settings.has(TrainOption.PUBLISH_MODEL)) {
            refuse(List.of(TrainOption.CONFIDENTIAL), "and --publish-model contradict each other", "give one of them");
        }
    }

    /** Refuses to create a project without an owner, a budget and consent to share the data. */
    private void checkNewProject() {
        if (settings.has(TrainOption.PUBLISH_DATA) && settings.has(TrainOption.MEMBER)) {
            throw new UserError(
                    "FLAG_INVALID", "--publish-data and --member contradict each other", "give one of them");
        }
        if (!settings.has(TrainOption.PUBLISH_DATA) && !settings.has(TrainOption.MEMBER)) {
            throw new UserError(
                    "CONSENT_MISSING",
                    "the participants of a network must read your data to train on it",
                    "add --publish-data to let anyone read it, or --member ID... to encrypt it to named participants");
        }
        if (settings.has(TrainOption.PUBLISH_DATA)) {
            requireConsentForWeights();
        }
        if (!settings.has(TrainOption.AS) || !settings.has(TrainOption.BUDGET)) {
            throw new UserError(
                    "FLAG_MISSING",
                    "a network is paid for training",
                    "name your identity with --as and the most to spend with --budget");
        }
        if (settings.budget().isZero()) {
            throw new UserError("FLAG_INVALID", "--budget 0 pays nobody", "give a positive amount of ATN");
        }
    }

    /** For a job that uploads its initial model unencrypted. */
    public void requireConsentForWeights() {
        if (!settings.has(TrainOption.PUBLISH_MODEL)
                && (settings.has(TrainOption.FROM) || BaseModelName.mayBePrivate(settings))) {
            throw new UserError(
                    "CONSENT_MISSING",
                    "the network would get the weights in "
                            + settings.find(TrainOption.FROM)
                                    .map(String::valueOf)
                                    .orElseGet(() -> settings.get(TrainOption.MODEL))
                            + " unencrypted",
                    "add --publish-model to let anyone read them");
        }
    }

    private void checkRecipe() {
        var unused = settings.title();
        requireRange(TrainOption.SEARCH, 1, SearchSpace.MAX_TRIALS);
        requireRange(TrainOption.ROUNDS, 1, ProjectTerms.MAX_ROUNDS);
        requireRange(TrainOption.EPOCHS, 1, ProjectTerms.MAX_ROUNDS);
        if (settings.has(TrainOption.EPOCHS)
                && (settings.has(TrainOption.ROUNDS) || settings.has(TrainOption.STEPS) || settings.isSearch())) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--epochs sets the rounds and steps of one training",
                    "leave out either --epochs, or --rounds, --steps and --search");
        }
        double beta = settings.find(TrainOption.BETA).orElse(1.0);
        if (!((float) beta > 0 && beta <= 1)) {
            throw new UserError(
                    "FLAG_INVALID", "--beta " + beta + " is out of range", "give more than 0 and at most 1");
        }
        requireRange(TrainOption.STEPS, 1, Recipe.MAX_STEPS);
        requireRange(TrainOption.BATCH, 1, Recipe.MAX_BATCH);
        requireRange(TrainOption.SOLVERS, 1, MAX_PARTICIPANTS);
        requireRange(TrainOption.COORDINATORS, MIN_COORDINATORS, MAX_PARTICIPANTS);
        requireRange(TrainOption.SAMPLES, 0, ProjectTerms.MAX_SAMPLES);
        double learningRate = settings.find(TrainOption.LEARNING_RATE).orElse(1.0);
        if (!(learningRate >= 1.0 / Recipe.MICROS && learningRate <= 1)) {
            throw new UserError(
                    "FLAG_INVALID", "--learning-rate " + learningRate + " is out of range", "give 0.000001 to 1");
        }
    }

    private void checkRewards() {
        if (!settings.hasRewards()) {
            refuse(NEED_REWARDS, "applies only to learning from rewards", "add --environment or --reward");
            return;
        }
        refuse(NOT_WITH_REWARDS, "does not apply to learning from rewards", "leave it out");
        if (!settings.has(TrainOption.ENVIRONMENT)) {
            refuse(List.of(TrainOption.TASKS, TrainOption.PROPOSERS), "applies only to --environment", "leave it out");
        } else if (settings.has(TrainOption.DATA)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--environment makes its own tasks, and reads no data",
                    "leave out the data, or score its questions with --reward FILE");
        } else {
            refuse(NEED_DATA, "needs a file of questions, and --environment makes its own", "leave it out");
        }
        if (settings.has(TrainOption.PROPOSERS) && settings.isConfidential()) {
            throw new UserError(
                    "CONSENT_MISSING",
                    "the tasks of --proposers are published, so the model cannot be encrypted to the members",
                    "add --publish-model to let anyone read it, or use a curriculum instead");
        }
        requireRange(TrainOption.PROPOSERS, 1, TaskProposers.MAX_PROPOSERS);
        requireRange(TrainOption.GROUP_SIZE, 2, GrpoSettings.MAX_GROUP_SIZE);
        requireRange(TrainOption.ANSWER_TOKENS, 1, Environment.MAX_ANSWER_TOKENS);
        requireRange(TrainOption.GAS, 1, Environment.MAX_GAS);
        requireRange(TrainOption.TASKS, 1, TaskSplit.MAX_TASKS);
        requireFraction(TrainOption.KL);
        requireFraction(TrainOption.EXPLORATION);
    }

    private void refuse(List<TrainOption<?>> options, String problem, String remedy) {
        options.stream().filter(settings::has).findFirst().ifPresent(given -> {
            throw new UserError("FLAG_INVALID", given.flag() + " " + problem, remedy);
        });
    }

    public void requireRange(TrainOption<Integer> option, int min, int max) {
        int value = settings.find(option).orElse(min);
        if (value < min || value > max) {
            throw new UserError(
                    "FLAG_INVALID", option.flag() + " " + value + " is out of range", "give " + min + " to " + max);
        }
    }

    private void requireFraction(TrainOption<Double> option) {
        float value = settings.get(option).floatValue();
        if (!(value >= 0 && value <= 1)) {
            throw new UserError("FLAG_INVALID", option.flag() + " " + value + " is out of range", "give 0 to 1");
        }
    }
}
