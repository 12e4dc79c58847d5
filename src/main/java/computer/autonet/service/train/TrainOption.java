package computer.autonet.service.train;

import computer.autonet.base.Identity;
import computer.autonet.ml.data.column.DateOrder;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.split.SplitChoice;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.ml.selection.ClassWeighting;
import computer.autonet.port.environment.Environment;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.support.Cores;
import computer.autonet.terminal.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An option of a training. Messages call it by its flag.
 *
 * @param fixedByProject whether it is part of a project, so that {@code --resume} cannot change it
 * @param fallback null if the default depends on the data, or if there is none
 */
public record TrainOption<T>(
        String flag, boolean fixedByProject, @Nullable T fallback) {
    public static final TrainOption<Path> DATA = term("DATA", null);
    public static final TrainOption<Path> OUT = other("--out", Path.of("model"));
    public static final TrainOption<Path> TEST = other("--test", null);
    public static final TrainOption<Path> PROBE = other("--probe", null);
    public static final TrainOption<Path> DATA_DIR = other("--data-dir", null);
    public static final TrainOption<Integer> THREADS = other("--threads", Cores.DEFAULT_THREADS);
    public static final TrainOption<TrainingEngine> ENGINE = other("--engine", TrainingEngine.CPU);
    public static final TrainOption<Integer> DEVICE = other("--device", null);
    public static final TrainOption<String> LABEL = other("--label", null);
    public static final TrainOption<String> TEXT = other("--text", null);
    public static final TrainOption<LearningTask> TASK = other("--task", null);
    public static final TrainOption<List<String>> IGNORE = other("--ignore", List.of());
    public static final TrainOption<List<String>> CATEGORICAL = other("--categorical", List.of());
    public static final TrainOption<List<String>> NUMERIC = other("--numeric", List.of());
    public static final TrainOption<DateOrder> DATE_ORDER = other("--date-order", null);
    public static final TrainOption<DecimalMark> DECIMAL = other("--decimal", null);
    public static final TrainOption<String> ENCODING = other("--encoding", null);
    public static final TrainOption<String> SHEET = other("--sheet", null);
    public static final TrainOption<Integer> IMAGE_SIZE = other("--image-size", null);
    public static final TrainOption<Integer> MAX_TOKENS = other("--max-tokens", null);
    public static final TrainOption<Path> VALIDATION = term("--validation", null);
    public static final TrainOption<SplitChoice> SPLIT = term("--split", SplitChoice.AUTO);
    public static final TrainOption<String> SPLIT_BY = term("--split-by", null);
    public static final TrainOption<String> SPLIT_TIME = term("--split-time", null);
    public static final TrainOption<Boolean> REFIT = term("--refit", false);
    public static final TrainOption<String> WEIGHT = term("--weight", null);
    public static final TrainOption<String> MODEL = term("--model", null);
    public static final TrainOption<Integer> LORA = term("--lora", 0);
    public static final TrainOption<List<String>> LORA_TARGETS = term("--lora-targets", List.of());
    public static final TrainOption<Path> FROM = term("--from", null);
    public static final TrainOption<List<String>> TRAIN = term("--train", List.of());
    public static final TrainOption<Long> SEED = term("--seed", 1L);
    public static final TrainOption<Integer> STEPS = term("--steps", null);
    public static final TrainOption<Integer> BATCH = term("--batch", null);
    public static final TrainOption<Integer> SOLVERS = term("--solvers", 3);
    public static final TrainOption<Integer> COORDINATORS = term("--coordinators", 3);
    public static final TrainOption<String> NAME = term("--name", null);
    public static final TrainOption<Integer> ROUNDS = term("--rounds", null);
    public static final TrainOption<Integer> EPOCHS = term("--epochs", null);
    public static final TrainOption<Double> BETA = term("--beta", null);
    public static final TrainOption<Double> LEARNING_RATE = term("--learning-rate", null);
    public static final TrainOption<Integer> SAMPLES = term("--samples", null);
    public static final TrainOption<Integer> SEARCH = term("--search", 1);
    public static final TrainOption<ClassWeighting> CLASS_WEIGHT = term("--class-weight", null);
    public static final TrainOption<Boolean> NO_FORCED_ERRORS = term("--no-forced-errors", false);
    public static final TrainOption<Aggregation> AGGREGATION = term("--aggregation", Aggregation.FEDAVG);
    public static final TrainOption<String> COURT = term("--court", null);
    public static final TrainOption<Duration> CHALLENGE_WINDOW = term("--challenge-window", null);
    public static final TrainOption<Path> ENVIRONMENT = term("--environment", null);
    public static final TrainOption<String> REWARD = term("--reward", null);
    public static final TrainOption<Boolean> CURRICULUM = term("--curriculum", false);
    public static final TrainOption<Integer> PROPOSERS = term("--proposers", null);
    public static final TrainOption<Integer> GROUP_SIZE = term("--group-size", GrpoSettings.DEFAULT_GROUP_SIZE);
    public static final TrainOption<Integer> ANSWER_TOKENS = term("--answer-tokens", null);
    public static final TrainOption<Double> KL = term("--kl", 0.0);
    public static final TrainOption<Double> EXPLORATION =
            term("--exploration", (double) GrpoSettings.DEFAULT_EXPLORATION);
    public static final TrainOption<Integer> GAS = term("--gas", Environment.DEFAULT_GAS);
    public static final TrainOption<Integer> TASKS = term("--tasks", null);
    public static final TrainOption<String> AS = other("--as", null);
    public static final TrainOption<String> BUDGET = term("--budget", null);
    public static final TrainOption<String> CIRCLE = term("--circle", null);
    public static final TrainOption<String> BOUNTY = term("--bounty", null);
    public static final TrainOption<Duration> JOINING_TIME = term("--joining-time", null);
    public static final TrainOption<Boolean> PUBLISH_DATA = other("--publish-data", false);
    public static final TrainOption<Boolean> PUBLISH_MODEL = other("--publish-model", false);
    public static final TrainOption<List<String>> MEMBER = term("--member", List.of());
    public static final TrainOption<Boolean> CONFIDENTIAL = term("--confidential", false);
    public static final TrainOption<Long> PHASE_SECONDS = term("--phase-seconds", null);
    public static final TrainOption<Double> WORKER_SPEED = term("--worker-speed", null);
    public static final TrainOption<Boolean> WAIT_FOR_WORKERS = other("--wait-for-workers", false);
    public static final TrainOption<Boolean> BUY_FEATURES = other("--buy-features", false);
    public static final TrainOption<Double> CHECK = other("--check", null);
    public static final TrainOption<String> MAX_PRICE = other("--max-price", null);
    public static final TrainOption<Duration> PIECE_TIME = other("--piece-time", null);
    public static final TrainOption<String> RESUME = other("--resume", null);
    public static final TrainOption<Path> FEDERATION = other("--federation", null);
    public static final TrainOption<Boolean> DRY_RUN = other("--dry-run", false);
    public static final TrainOption<Double> MAX_EPSILON = other("--max-epsilon", null);
    public static final TrainOption<String> COHORT = other("--cohort", null);
    
    public static final TrainOption<Supplier<Session>> GATEWAY = other("--gateway", null);
    public static final TrainOption<OwnerKeys> KEYSTORE = other("--keystore", null);
    public static final TrainOption<Boolean> ESTIMATE = term("--estimate", false);
    public static final TrainOption<Boolean> DETACH = term("--detach", false);

    /** A keystore, which is opened when a key is first needed. {@code identities} also takes addresses. */
    public record OwnerKeys(Path file, Function<String, SigningKey> signers, Function<String, Identity> identities) {}

    private static <T> TrainOption<T> term(String flag, @Nullable T fallback) {
        return new TrainOption<>(flag, true, fallback);
    }

    private static <T> TrainOption<T> other(String flag, @Nullable T fallback) {
        return new TrainOption<>(flag, false, fallback);
    }
}
