package computer.autonet.service.train;

import computer.autonet.base.Identity;
import computer.autonet.ml.data.column.DateOrder;
import computer.autonet.ml.data.dataset.LearningTask;
import computer.autonet.ml.data.dataset.split.SplitChoice;
import computer.autonet.ml.data.table.DecimalMark;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.ml.selection.ClassWeighting;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.environment.Environment;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.support.Cores;
import computer.autonet.terminal.Session;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * An option of a training, declared once for the command line and the library. Messages call it by its flag.
 */
public final class TrainOption<T> {
    /** The heading under which the help lists an option. */
    public enum Topic {
        GENERAL("Options"),
        READING("Reading the data"),
        VALIDATION("Validation"),
        MODEL("Model and training"),
        SAFEGUARDS("Safeguards"),
        REWARDS("Learning from rewards"),
        NETWORK("Training on a network"),
        FEDERATION("Training in a federation");

        private final String heading;

        Topic(String heading) {
            this.heading = heading;
        }

        public String heading() {
            return heading;
        }
    }

    /** How a value is written on a command line. */
    public enum Syntax {
        /** As is usual for its type. */
        PLAIN,
        /** A list with commas. */
        NAMES,
        /** The same, where a backslash makes a comma part of a name (CLI-21). */
        COLUMNS,
        /** A list with commas or in several words. */
        WORDS,
        /** A number that is rounded to a float. */
        FLOAT,
        /** Such as {@code 5%}. */
        SHARE,
        /** A number of seconds, or a duration. */
        SECONDS
    }

    /** @param label stands for the value; empty for a switch */
    public record Help(Topic topic, String label, String text) {}

    private static final List<TrainOption<?>> FLAGS = new ArrayList<>();

    public static final TrainOption<Path> DATA = unlisted("DATA", Path.class, true);
    public static final TrainOption<Supplier<Session>> GATEWAY = unlisted("--gateway", Supplier.class, false);
    public static final TrainOption<OwnerKeys> KEYSTORE = unlisted("--keystore", OwnerKeys.class, false);

    public static final TrainOption<Path> OUT = value(
                    Topic.GENERAL, "--out", "DIR", Path.class, "The model folder to write (default: {default}).")
            .orElse(Path.of("model"));
    public static final TrainOption<Path> TEST = value(
            Topic.GENERAL,
            "--test",
            "DATA",
            Path.class,
            "Measure the final model on this data, which is never uploaded.");
    public static final TrainOption<Path> PROBE = value(
            Topic.GENERAL,
            "--probe",
            "DATA",
            Path.class,
            "With --model conv-jepa or jepa: labelled images on which a linear classifier tests each round's embeddings. They are never uploaded.");
    public static final TrainOption<Path> DATA_DIR = value(
            Topic.GENERAL,
            "--data-dir",
            "DIR",
            Path.class,
            "Holds the embedded network's journal and the exported logs. Default: a folder in .autonet.");
    public static final TrainOption<Integer> THREADS = value(
                    Topic.GENERAL,
                    "--threads",
                    "N",
                    Integer.class,
                    "Threads for training. Default: one per core, at most 8.")
            .orElse(Cores.DEFAULT_THREADS);
    public static final TrainOption<ComputeEngine> ENGINE = value(
                    Topic.GENERAL,
                    "--engine",
                    "NAME",
                    ComputeEngine.class,
                    "cpu, or gpu for LoRA on a GPU (experimental); both give the same model (default: {default}).")
            .orElse(ComputeEngine.CPU);
    public static final TrainOption<Integer> DEVICE =
            value(Topic.GENERAL, "--device", "N", Integer.class, EngineChoice.DEVICE_HELP);
    public static final TrainOption<Boolean> ESTIMATE = toggle(
                    Topic.GENERAL, "--estimate", "Only print the expected time, cost and upload. Nothing is spent.")
            .fixed();

    public static final TrainOption<String> LABEL =
            value(Topic.READING, "--label", "COLUMN", String.class, "The column of a table to predict.");
    public static final TrainOption<String> TEXT = value(
            Topic.READING,
            "--text",
            "COLUMN",
            String.class,
            "Learn from this column of free text; with --model auto, also from the other columns.");
    public static final TrainOption<LearningTask> TASK = value(
            Topic.READING,
            "--task",
            "TASK",
            LearningTask.class,
            "classification, regression, count, amount (never negative), tags (several per row) or generation. Default: by the label's values.");
    public static final TrainOption<List<String>> IGNORE =
            list(Topic.READING, "--ignore", "COLUMN", Syntax.COLUMNS, "Columns to leave out.");
    public static final TrainOption<List<String>> CATEGORICAL = list(
            Topic.READING,
            "--categorical",
            "COLUMN",
            Syntax.COLUMNS,
            "Columns to read as categories, such as postal codes.");
    public static final TrainOption<List<String>> NUMERIC = list(
            Topic.READING,
            "--numeric",
            "COLUMN",
            Syntax.COLUMNS,
            "Columns whose numbers are used as they are, even if they look like identifiers or outliers.");
    public static final TrainOption<DateOrder> DATE_ORDER = value(
            Topic.READING,
            "--date-order",
            "ORDER",
            DateOrder.class,
            "How to read 01/02/03: dmy, mdy or ymd. Default: inferred from the dates.");
    public static final TrainOption<DecimalMark> DECIMAL = value(
            Topic.READING,
            "--decimal",
            "MARK",
            DecimalMark.class,
            "The decimal mark: point or comma. Default: inferred from the numbers.");
    public static final TrainOption<String> ENCODING = value(
            Topic.READING,
            "--encoding",
            "NAME",
            String.class,
            "The encoding of a text file, such as windows-1251. Default: UTF-8.");
    public static final TrainOption<String> SHEET = value(
            Topic.READING,
            "--sheet",
            "NAME",
            String.class,
            "The sheet of an xlsx workbook, by name or number. Default: the first with the named columns.");
    public static final TrainOption<Integer> IMAGE_SIZE = value(
            Topic.READING,
            "--image-size",
            "PIXELS",
            Integer.class,
            "The side to which images are scaled, from 8 to 256. Default: a pretrained model's own size, otherwise 32; less for small images.");
    public static final TrainOption<Integer> MAX_TOKENS = value(
            Topic.READING,
            "--max-tokens",
            "N",
            Integer.class,
            "The tokens of one example: 8 to 512, or to 8192 for a language model. Default: enough for the longest text or chat; 64 for a language model's plain text.");
    public static final TrainOption<String> WEIGHT = value(
                    Topic.READING,
                    "--weight",
                    "COLUMN",
                    String.class,
                    "The column that says how much each row counts in training and in the scores; 0 leaves a row out. It is not learned from.")
            .fixed();

    public static final TrainOption<Path> VALIDATION = value(
                    Topic.VALIDATION,
                    "--validation",
                    "DATA",
                    Path.class,
                    "Validate each round on this data, which is uploaded like the training data. Default: a stratified part of the training data.")
            .fixed();
    public static final TrainOption<SplitChoice> SPLIT = value(
                    Topic.VALIDATION,
                    "--split",
                    "auto|random",
                    SplitChoice.class,
                    "With auto (default), groups or an order in time that would flatter the score decide the split. Choose random if you will predict for the same groups and period.")
            .orElse(SplitChoice.AUTO)
            .fixed();
    public static final TrainOption<String> SPLIT_BY = value(
                    Topic.VALIDATION,
                    "--split-by",
                    "COLUMN",
                    String.class,
                    "Keep rows with the same value, such as one patient's, on one side of the split. The column is not learned from.")
            .fixed();
    public static final TrainOption<String> SPLIT_TIME = value(
                    Topic.VALIDATION,
                    "--split-time",
                    "COLUMN",
                    String.class,
                    "Validate on the latest rows by this column of dates, times or numbers. With --split-by, on those of groups that are not trained on.")
            .fixed();

    public static final TrainOption<Boolean> REFIT = toggle(
                    Topic.MODEL,
                    "--refit",
                    "Afterwards train again on this machine with the validation rows included, and save that model. The scores stay those of the first model.")
            .fixed();
    public static final TrainOption<String> MODEL = value(
                    Topic.MODEL,
                    "--model",
                    "NAME",
                    String.class,
                    "auto picks the best kind for the data. Or trees, mlp, cnn, conv-jepa, jepa, an installed family, an .onnx file, or a pretrained model's folder or name on Hugging Face. Default: mlp, cnn or a text encoder.")
            .fixed();
    public static final TrainOption<Integer> LORA = value(
                    Topic.MODEL,
                    "--lora",
                    "RANK",
                    Integer.class,
                    "Also train LoRA adapters of this rank. Default: 8 for a language model; an encoder stays frozen and only a head is trained.")
            .orElse(0)
            .fixed();
    public static final TrainOption<List<String>> LORA_TARGETS = list(
                    Topic.MODEL,
                    "--lora-targets",
                    "NAME",
                    Syntax.NAMES,
                    "The layers of a language model that LoRA adapts, named as in peft, or all-linear. Default: the attention's query and value projections.")
            .fixed();
    public static final TrainOption<Path> FROM = value(
                    Topic.MODEL,
                    "--from",
                    "MODEL_DIR",
                    Path.class,
                    "Continue from this model, with its preprocessing and labels.")
            .fixed();
    public static final TrainOption<List<String>> TRAIN = list(
                    Topic.MODEL,
                    "--train",
                    "PATTERN",
                    Syntax.NAMES,
                    "With --model FILE.onnx: the tensors to train; * stands for any text. Default: all weights.")
            .fixed();
    public static final TrainOption<Long> SEED = value(
                    Topic.MODEL,
                    "--seed",
                    "N",
                    Long.class,
                    "Seeds the weights, the order of examples and the split (default: {default}).")
            .orElse(1L)
            .fixed();
    public static final TrainOption<Integer> STEPS = value(
                    Topic.MODEL,
                    "--steps",
                    "N",
                    Integer.class,
                    "Steps of each solver in a round. Default: chosen for the model and the amount of data.")
            .fixed();
    public static final TrainOption<Integer> BATCH = value(
                    Topic.MODEL, "--batch", "N", Integer.class, "Examples per step. Default: chosen for the model.")
            .fixed();
    public static final TrainOption<Integer> SOLVERS = value(
                    Topic.MODEL,
                    "--solvers",
                    "N",
                    Integer.class,
                    "Solvers that train in each round (default: {default}; 1 for --search on a network, and for most local trainings that set no schedule).")
            .orElse(3)
            .fixed();
    public static final TrainOption<Integer> COORDINATORS = value(
                    Topic.MODEL,
                    "--coordinators",
                    "N",
                    Integer.class,
                    "Coordinators that verify each round (default: {default}).")
            .orElse(3)
            .fixed();
    public static final TrainOption<String> NAME = value(
                    Topic.MODEL,
                    "--name",
                    "TEXT",
                    String.class,
                    "The project's public name in the console and in project list, up to 60 characters.")
            .fixed();
    public static final TrainOption<Integer> ROUNDS = value(
                    Topic.MODEL,
                    "--rounds",
                    "N",
                    Integer.class,
                    "Run exactly this many rounds. Default: until the validation loss stops improving, up to a limit.")
            .fixed();
    public static final TrainOption<Integer> EPOCHS = value(
                    Topic.MODEL,
                    "--epochs",
                    "N",
                    Integer.class,
                    "Read each example this often, in place of --rounds and --steps.")
            .fixed();
    public static final TrainOption<Double> BETA = value(
                    Topic.MODEL,
                    "--beta",
                    "BETA",
                    Double.class,
                    "With preference pairs: DPO's beta, up to 1. A higher one keeps the model closer to its start. Default: 0.1.")
            .fixed();
    public static final TrainOption<Double> LEARNING_RATE = value(
                    Topic.MODEL,
                    "--learning-rate",
                    "RATE",
                    Double.class,
                    "The first round's rate, such as 0.003; it falls from round to round, except for trees. Turns the outer optimiser off. Default: chosen for the model.")
            .fixed();
    public static final TrainOption<Integer> SAMPLES = value(
                    Topic.MODEL,
                    "--samples",
                    "N",
                    Integer.class,
                    "Have coordinators replay this many segments of each training; 0 replays all. Default: a checker repeats each training while the next round runs.")
            .fixed();
    public static final TrainOption<Integer> SEARCH = value(
                    Topic.MODEL,
                    "--search",
                    "N",
                    Integer.class,
                    "Try N models and settings, and save the best. Given options stay fixed.")
            .orElse(1)
            .fixed();
    public static final TrainOption<ClassWeighting> CLASS_WEIGHT = value(
                    Topic.MODEL,
                    "--class-weight",
                    "MODE",
                    ClassWeighting.class,
                    "balanced gives every class the same total weight, so that rare classes are found more often; none weights every example equally. Default: none, or that of the --from model.")
            .fixed();

    public static final TrainOption<Boolean> NO_FORCED_ERRORS = toggle(
                    Topic.SAFEGUARDS, "--no-forced-errors", "Do not make coordinators prove their replay.")
            .fixed();
    public static final TrainOption<Aggregation> AGGREGATION = value(
                    Topic.SAFEGUARDS,
                    "--aggregation",
                    "RULE",
                    Aggregation.class,
                    "How updates are combined: fedavg (the default), median, trimmed-mean or multi-krum.")
            .orElse(Aggregation.FEDAVG)
            .fixed();
    public static final TrainOption<String> COURT = value(
                    Topic.SAFEGUARDS,
                    "--court",
                    "ID",
                    String.class,
                    "Let anyone challenge a published round at this court. Its pay is held meanwhile.")
            .fixed();
    public static final TrainOption<Duration> CHALLENGE_WINDOW = value(
                    Topic.SAFEGUARDS,
                    "--challenge-window",
                    "TIME",
                    Duration.class,
                    "With --court: how long a round can be challenged. Default: 1h.")
            .fixed();

    public static final TrainOption<Path> ENVIRONMENT = value(
                    Topic.REWARDS,
                    "--environment",
                    "FILE",
                    Path.class,
                    "Instead of DATA: a Lua file or WebAssembly module that makes tasks and scores a language model's answers.")
            .fixed();
    public static final TrainOption<String> REWARD = value(
                    Topic.REWARDS,
                    "--reward",
                    "REWARD",
                    String.class,
                    "DATA has prompts and answers, and the model's own answers are scored by exact, number or a Lua file.")
            .fixed();
    public static final TrainOption<Boolean> CURRICULUM = toggle(
                    Topic.REWARDS, "--curriculum", "Prefer the levels that the model solves only some of the time.")
            .fixed();
    public static final TrainOption<Integer> PROPOSERS = value(
                    Topic.REWARDS,
                    "--proposers",
                    "N",
                    Integer.class,
                    "Pay up to N proposers per round for hidden tasks that the model solves only some of the time. Their tasks choose the next round's levels.")
            .fixed();
    public static final TrainOption<Integer> GROUP_SIZE = value(
                    Topic.REWARDS,
                    "--group-size",
                    "N",
                    Integer.class,
                    "Answers sampled for each task (default: {default}).")
            .orElse(GrpoSettings.DEFAULT_GROUP_SIZE)
            .fixed();
    public static final TrainOption<Integer> ANSWER_TOKENS = value(
                    Topic.REWARDS,
                    "--answer-tokens",
                    "N",
                    Integer.class,
                    "The most tokens of an answer. Default: the environment's answer_tokens, or 32 if the true answers fit; for exact, enough for the longest one.")
            .fixed();
    public static final TrainOption<Double> KL = value(
                    Topic.REWARDS,
                    "--kl",
                    "WEIGHT",
                    Double.class,
                    "Penalize the KL divergence from the base model, such as 0.04. Costs a forward pass. Default: 0.")
            .written(Syntax.FLOAT)
            .orElse(0.0)
            .fixed();
    public static final TrainOption<Double> EXPLORATION = value(
                    Topic.REWARDS,
                    "--exploration",
                    "WEIGHT",
                    Double.class,
                    "Subtract this share of an answer's probability from its reward, so that other answers are still tried (default: {default}).")
            .written(Syntax.FLOAT)
            .orElse((double) GrpoSettings.DEFAULT_EXPLORATION)
            .fixed();
    public static final TrainOption<Integer> GAS = value(
                    Topic.REWARDS, "--gas", "N", Integer.class, "The gas for scoring one answer (default: {default}).")
            .orElse(Environment.DEFAULT_GAS)
            .fixed();
    public static final TrainOption<Integer> TASKS = value(
                    Topic.REWARDS,
                    "--tasks",
                    "N",
                    Integer.class,
                    "Training tasks to ask of the environment. Default: 1024 for each solver.")
            .fixed();

    public static final TrainOption<String> AS = value(
            Topic.NETWORK,
            "--as",
            "NAME",
            String.class,
            "The identity that owns and pays for the project: its name in the keystore. With --resume, only a confidential project or a running bounty needs it.");
    public static final TrainOption<String> BUDGET = value(
                    Topic.NETWORK,
                    "--budget",
                    "ATN",
                    String.class,
                    "The most that all rounds and trials together cost.")
            .fixed();
    public static final TrainOption<String> CIRCLE = value(
                    Topic.NETWORK,
                    "--circle",
                    "DAO",
                    String.class,
                    "Propose the training to your circle or other organisation, whose treasury pays. The data is uploaded before the vote. With --member, the circle's members can read it too.")
            .fixed();
    public static final TrainOption<String> BOUNTY = value(
                    Topic.NETWORK,
                    "--bounty",
                    "ATN",
                    String.class,
                    "Pay holders of private data for the loss that they remove on DATA, your test rows, beyond what those achieve alone. Fees add at most a tenth.")
            .fixed();
    public static final TrainOption<Duration> JOINING_TIME = value(
                    Topic.NETWORK,
                    "--joining-time",
                    "TIME",
                    Duration.class,
                    "With --bounty: wait this long, and for --solvers holders, before round 1 (default: 10m).")
            .fixed();
    public static final TrainOption<Boolean> PUBLISH_DATA = toggle(
            Topic.NETWORK,
            "--publish-data",
            "Upload the training data unencrypted. Anyone with access to the network can read it.");
    public static final TrainOption<Boolean> PUBLISH_MODEL = toggle(
            Topic.NETWORK,
            "--publish-model",
            "Let anyone read the models, updates, column names and labels of a training with --member, or weights of your own that a public training starts from.");
    public static final TrainOption<List<String>> MEMBER = list(
                    Topic.NETWORK,
                    "--member",
                    "ID",
                    Syntax.WORDS,
                    "Encrypt the data and the models to these participants, and admit only them: addresses, keystore names or files of addresses. Metrics, sizes and the model's settings stay public.")
            .fixed();
    public static final TrainOption<Boolean> CONFIDENTIAL = toggle(
                    Topic.NETWORK, "--confidential", "With --member: encrypt the models too, which is the default.")
            .fixed();
    public static final TrainOption<Long> PHASE_SECONDS = value(
                    Topic.NETWORK,
                    "--phase-seconds",
                    "SECONDS",
                    Long.class,
                    "The deadline of each phase of a round. Default: from --worker-speed, at least 60.")
            .written(Syntax.SECONDS)
            .fixed();
    public static final TrainOption<Double> WORKER_SPEED = value(
                    Topic.NETWORK,
                    "--worker-speed",
                    "N",
                    Double.class,
                    "Set deadlines and quorums for workers that train N examples per second. Workers and --estimate print a machine's speed. Default: this machine's.")
            .fixed();
    public static final TrainOption<Boolean> WAIT_FOR_WORKERS = toggle(
            Topic.NETWORK,
            "--wait-for-workers",
            "Create the project even if the network has too few workers for it now.");
    public static final TrainOption<Boolean> BUY_FEATURES = toggle(
            Topic.NETWORK,
            "--buy-features",
            "Buy only a frozen encoder's features, and train here. Providers get no labels.");
    public static final TrainOption<Double> CHECK = value(
                    Topic.NETWORK,
                    "--check",
                    "SHARE",
                    Double.class,
                    "With --buy-features: the share to recompute here. Default: 30 to 300 rows of each provider.")
            .written(Syntax.SHARE);
    public static final TrainOption<String> MAX_PRICE = value(
            Topic.NETWORK, "--max-price", "ATN", String.class, "With --buy-features: the highest price of a row.");
    public static final TrainOption<Duration> PIECE_TIME = value(
            Topic.NETWORK,
            "--piece-time",
            "TIME",
            Duration.class,
            "With --buy-features: the work in one request (default: 10s).");
    public static final TrainOption<String> RESUME = value(
            Topic.NETWORK,
            "--resume",
            "RUN",
            String.class,
            "Continue a local run's folder, or follow a project or a circle's proposal, and save its model. Needs no data.");
    public static final TrainOption<Boolean> DETACH = toggle(
                    Topic.NETWORK,
                    "--detach",
                    "Exit once the project is funded, or proposed to --circle; the network continues without you.")
            .fixed();

    public static final TrainOption<Path> FEDERATION = value(
            Topic.FEDERATION,
            "--federation",
            "FILE",
            Path.class,
            "Train with the other members of this study file. No row leaves your machine.");
    public static final TrainOption<Boolean> DRY_RUN = toggle(
            Topic.FEDERATION,
            "--dry-run",
            "Only list the columns, what each sum discloses, and the privacy budget. Connects to nobody.");
    public static final TrainOption<Double> MAX_EPSILON = value(
            Topic.FEDERATION,
            "--max-epsilon",
            "E",
            Double.class,
            "Refuse the study if all studies of this data would together exceed this epsilon.");
    public static final TrainOption<String> COHORT = value(
            Topic.FEDERATION,
            "--cohort",
            "NAME",
            String.class,
            "Your name for the people in the data. The privacy ledger adds up their studies across files.");

    /** These choose the library's call, and so are not among its options. */
    public static final List<TrainOption<?>> CALLS = List.of(ESTIMATE, DETACH, DRY_RUN);

    /** A keystore, which is opened when a key is first needed. {@code identities} also takes addresses. */
    public record OwnerKeys(Path file, Function<String, SigningKey> signers, Function<String, Identity> identities) {}

    private final String flag;
    private final Class<?> type;
    private final Help help;
    private Syntax syntax = Syntax.PLAIN;
    private boolean fixedByProject;
    private @Nullable T fallback;

    private TrainOption(String flag, Class<?> type, Help help) {
        this.flag = flag;
        this.type = type;
        this.help = help;
    }

    /** @param text may have {@code {default}} for the fallback */
    private static <T> TrainOption<T> value(Topic topic, String flag, String label, Class<T> type, String text) {
        return listed(new TrainOption<>(flag, type, new Help(topic, label, text)));
    }

    private static <T> TrainOption<T> listed(TrainOption<T> option) {
        FLAGS.add(option);
        return option;
    }

    private static TrainOption<Boolean> toggle(Topic topic, String flag, String text) {
        return value(topic, flag, "", Boolean.class, text).orElse(false);
    }

    private static TrainOption<List<String>> list(Topic topic, String flag, String label, Syntax syntax, String text) {
        return listed(new TrainOption<List<String>>(flag, List.class, new Help(topic, label, text)))
                .written(syntax)
                .orElse(List.of());
    }

    /** An option that a command fills from its argument, or from flags that other commands share. */
    private static <T> TrainOption<T> unlisted(String name, Class<?> type, boolean fixed) {
        var option = new TrainOption<T>(name, type, new Help(Topic.GENERAL, "", ""));
        return fixed ? option.fixed() : option;
    }

    private TrainOption<T> written(Syntax form) {
        syntax = form;
        return this;
    }

    private TrainOption<T> orElse(T value) {
        fallback = value;
        return this;
    }

    private TrainOption<T> fixed() {
        fixedByProject = true;
        return this;
    }

    /** The options that have a flag of their own, in the order of their declaration. */
    public static List<TrainOption<?>> flags() {
        return Collections.unmodifiableList(FLAGS);
    }

    public String flag() {
        return flag;
    }

    public Class<?> type() {
        return type;
    }

    public Syntax syntax() {
        return syntax;
    }

    public Help help() {
        return help;
    }

    /** Whether it is part of a project, so that {@code --resume} cannot change it. */
    public boolean fixedByProject() {
        return fixedByProject;
    }

    /** Null if the default depends on the data, or if there is none. */
    public @Nullable T fallback() {
        return fallback;
    }

    /** The values of an enum by their names, such as {@code trimmed-mean}; empty for any other type. */
    public Map<String, Object> choices() {
        Map<String, Object> choices = new LinkedHashMap<>();
        for (Object choice : type.isEnum() ? type.getEnumConstants() : new Object[0]) {
            // Trees choose this rule themselves.
            if (choice != Aggregation.APPEND) {
                choices.put(((Enum<?>) choice).name().toLowerCase(Locale.ROOT).replace('_', '-'), choice);
            }
        }
        return choices;
    }

    @Override
    public String toString() {
        return flag;
    }
}
