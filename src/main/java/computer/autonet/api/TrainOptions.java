package computer.autonet.api;

import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The immutable options of a training. Each method returns a changed copy, and has the meaning, default and limits of the flag of
 * {@code autonet train} with the same name. Ranges and combinations are checked when the training starts.
 */
public final class TrainOptions {
    final TrainSettings settings;

    private TrainOptions(TrainSettings settings) {
        this.settings = settings;
    }

    /** Trains on a table, a text file, a folder of images or an archive. */
    public static TrainOptions of(Path data) {
        return withoutData().with(TrainOption.DATA, data);
    }

    /** For {@link #environment} and {@link #resume}. */
    public static TrainOptions withoutData() {
        return new TrainOptions(TrainSettings.DEFAULTS);
    }

    /** The model folder to write; {@code model} by default. */
    public TrainOptions out(Path value) {
        return with(TrainOption.OUT, value);
    }

    /** Data on which the final model is measured. It is never uploaded. */
    public TrainOptions test(Path value) {
        return with(TrainOption.TEST, value);
    }

    /** Labelled images that test a JEPA encoder's embeddings. */
    public TrainOptions probe(Path value) {
        return with(TrainOption.PROBE, value);
    }

    /** Holds the run's journal and exported logs; a folder in {@code .autonet} by default. */
    public TrainOptions dataDir(Path value) {
        return with(TrainOption.DATA_DIR, value);
    }

    /** Threads for training. The model does not depend on them. */
    public TrainOptions threads(int value) {
        return with(TrainOption.THREADS, value);
    }

    /**
     * {@code cpu}, or the experimental {@code gpu} for LoRA. The model does not depend on it. Unless the card is NVIDIA's, the JVM
     * must start with the JDK's {@code lib/libjsig.so} in {@code LD_PRELOAD}.
     */
    public TrainOptions engine(String name) {
        return withAny(TrainOption.ENGINE, name);
    }

    /** The GPU, by its number in {@code autonet device check}. */
    public TrainOptions device(int number) {
        return with(TrainOption.DEVICE, number);
    }

    /** The column to predict. */
    public TrainOptions label(String value) {
        return with(TrainOption.LABEL, value);
    }

    /** A column of free text to learn from. */
    public TrainOptions text(String value) {
        return with(TrainOption.TEXT, value);
    }

    /** {@code classification}, {@code regression}, {@code count}, {@code amount}, {@code tags} or {@code generation}. */
    public TrainOptions task(String name) {
        return withAny(TrainOption.TASK, name);
    }

    /** Columns to leave out. */
    public TrainOptions ignore(String... names) {
        return with(TrainOption.IGNORE, List.of(names));
    }

    /** Columns to read as categories. */
    public TrainOptions categorical(String... names) {
        return with(TrainOption.CATEGORICAL, List.of(names));
    }

    /** Columns whose numbers are used as they are. */
    public TrainOptions numeric(String... names) {
        return with(TrainOption.NUMERIC, List.of(names));
    }

    /** {@code dmy}, {@code mdy} or {@code ymd}. */
    public TrainOptions dateOrder(String name) {
        return withAny(TrainOption.DATE_ORDER, name);
    }

    /** The decimal mark: {@code point} or {@code comma}. */
    public TrainOptions decimal(String name) {
        return withAny(TrainOption.DECIMAL, name);
    }

    /** The encoding of a text file, such as {@code windows-1251}. */
    public TrainOptions encoding(String value) {
        return with(TrainOption.ENCODING, value);
    }

    /** The sheet of a workbook, by name or number. */
    public TrainOptions sheet(String value) {
        return with(TrainOption.SHEET, value);
    }

    /** The side to which images are scaled, in pixels. */
    public TrainOptions imageSize(int value) {
        return with(TrainOption.IMAGE_SIZE, value);
    }

    /** The most tokens of one example. */
    public TrainOptions maxTokens(int value) {
        return with(TrainOption.MAX_TOKENS, value);
    }

    /** Validation data, in place of a part of the training data. */
    public TrainOptions validation(Path value) {
        return with(TrainOption.VALIDATION, value);
    }

    /** With {@code auto}, the default, groups or an order in time that would flatter the score decide the split; {@code random} opts out. */
    public TrainOptions split(String name) {
        return withAny(TrainOption.SPLIT, name);
    }

    /** Keeps rows with the same value in this column on one side of the split. */
    public TrainOptions splitBy(String value) {
        return with(TrainOption.SPLIT_BY, value);
    }

    /** Validates on the latest rows by this column. */
    public TrainOptions splitTime(String value) {
        return with(TrainOption.SPLIT_TIME, value);
    }

    /** Afterwards trains again on this machine with the validation rows included, and saves that model. The scores stay the held-out ones. */
    public TrainOptions refit(boolean value) {
        return with(TrainOption.REFIT, value);
    }

    /** The column that says how much each row counts. */
    public TrainOptions weight(String column) {
        return with(TrainOption.WEIGHT, column);
    }

    /** {@code auto}, a family such as {@code trees}, an ONNX file, or a pretrained model's name or folder. */
    public TrainOptions model(String value) {
        return with(TrainOption.MODEL, value);
    }

    /** The rank of LoRA adapters. */
    public TrainOptions lora(int value) {
        return with(TrainOption.LORA, value);
    }

    /** The layers that LoRA adapts, named as in peft. */
    public TrainOptions loraTargets(String... names) {
        return with(TrainOption.LORA_TARGETS, List.of(names));
    }

    /** A model folder to continue from. */
    public TrainOptions from(Path value) {
        return with(TrainOption.FROM, value);
    }

    /** The tensors of an ONNX model to train; {@code *} stands for any text. */
    public TrainOptions train(String... names) {
        return with(TrainOption.TRAIN, List.of(names));
    }

    /** Seeds the initial weights, the order of examples and the split. */
    public TrainOptions seed(long value) {
        return with(TrainOption.SEED, value);
    }

    /** The steps of each solver in a round. */
    public TrainOptions steps(int value) {
        return with(TrainOption.STEPS, value);
    }

    /** Examples per step. */
    public TrainOptions batch(int value) {
        return with(TrainOption.BATCH, value);
    }

    /** Solvers that train in each round. */
    public TrainOptions solvers(int value) {
        return with(TrainOption.SOLVERS, value);
    }

    /** Coordinators that verify each round. */
    public TrainOptions coordinators(int value) {
        return with(TrainOption.COORDINATORS, value);
    }

    /** The project's public name. */
    public TrainOptions name(String value) {
        return with(TrainOption.NAME, value);
    }

    /** Runs exactly this many rounds, without early stopping. */
    public TrainOptions rounds(int value) {
        return with(TrainOption.ROUNDS, value);
    }

    /** Passes over the data, in place of rounds and steps. */
    public TrainOptions epochs(int value) {
        return with(TrainOption.EPOCHS, value);
    }

    /** Learns preference pairs, even beside chats, by DPO with this beta, above 0 and at most 1. */
    public TrainOptions beta(double value) {
        return with(TrainOption.BETA, value);
    }

    /** The first round's learning rate. */
    public TrainOptions learningRate(double value) {
        return with(TrainOption.LEARNING_RATE, value);
    }

    /** Segments of each training that coordinators replay; 0 for all. */
    public TrainOptions samples(int value) {
        return with(TrainOption.SAMPLES, value);
    }

    /** Tries this many settings, and saves the best model. */
    public TrainOptions search(int value) {
        return with(TrainOption.SEARCH, value);
    }

    /** {@code balanced} or {@code none}. */
    public TrainOptions classWeight(String name) {
        return withAny(TrainOption.CLASS_WEIGHT, name);
    }

    /** Coordinators need not prove their replay. */
    public TrainOptions noForcedErrors(boolean value) {
        return with(TrainOption.NO_FORCED_ERRORS, value);
    }

    /** {@code fedavg}, {@code median}, {@code trimmed-mean} or {@code multi-krum}. */
    public TrainOptions aggregation(String name) {
        return withAny(TrainOption.AGGREGATION, name);
    }

    /** The id of a court at which anyone can challenge a round. */
    public TrainOptions court(String value) {
        return with(TrainOption.COURT, value);
    }

    /** How long a round can be challenged. */
    public TrainOptions challengeWindow(Duration value) {
        return with(TrainOption.CHALLENGE_WINDOW, value);
    }

    /** A Lua file or WebAssembly module that makes tasks and scores answers, in place of data. */
    public TrainOptions environment(Path value) {
        return with(TrainOption.ENVIRONMENT, value);
    }

    /** Scores answers to the data's prompts: {@code exact}, {@code number} or the path of a Lua file. */
    public TrainOptions reward(String value) {
        return with(TrainOption.REWARD, value);
    }

    /** Prefers the levels that the model solves only some of the time. */
    public TrainOptions curriculum(boolean value) {
        return with(TrainOption.CURRICULUM, value);
    }

    /** The most proposers of hidden tasks in a round. */
    public TrainOptions proposers(int value) {
        return with(TrainOption.PROPOSERS, value);
    }

    /** Answers sampled for each task. */
    public TrainOptions groupSize(int value) {
        return with(TrainOption.GROUP_SIZE, value);
    }

    /** The most tokens of an answer. */
    public TrainOptions answerTokens(int value) {
        return with(TrainOption.ANSWER_TOKENS, value);
    }

    /** The weight of the KL divergence from the base model. */
    public TrainOptions kl(double value) {
        return with(TrainOption.KL, value);
    }

    /** The share of an answer's probability that is subtracted from its reward. */
    public TrainOptions exploration(double value) {
        return with(TrainOption.EXPLORATION, value);
    }

    /** The gas for scoring one answer. */
    public TrainOptions gas(int value) {
        return with(TrainOption.GAS, value);
    }

    /** Training tasks to ask of the environment. */
    public TrainOptions tasks(int value) {
        return with(TrainOption.TASKS, value);
    }

    /** The name, in the keystore, of the identity that signs and pays. */
    public TrainOptions as(String value) {
        return with(TrainOption.AS, value);
    }

    /** The most ATN to spend, as a decimal number. */
    public TrainOptions budget(String value) {
        return with(TrainOption.BUDGET, value);
    }

    /**
     * Offers this many ATN to holders of private data, for the loss that they remove beyond what your data achieves alone. That data
     * is then the test rows, which become public. Fees of up to a tenth are added.
     */
    public TrainOptions bounty(String value) {
        return with(TrainOption.BOUNTY, value);
    }

    /** The least time that a bounty waits for holders before its first round. Default: 10 minutes. */
    public TrainOptions joiningTime(Duration time) {
        return with(TrainOption.JOINING_TIME, time);
    }

    /** Uploads the data unencrypted, so that anyone on the network can read it. */
    public TrainOptions publishData(boolean value) {
        return with(TrainOption.PUBLISH_DATA, value);
    }

    /** Lets anyone read the models of a training with {@link #members}, or weights of your own that a public training starts from. */
    public TrainOptions publishModel(boolean value) {
        return with(TrainOption.PUBLISH_MODEL, value);
    }

    /** Buys only a frozen encoder's features from the network, and trains on this machine. Providers get no labels. */
    public TrainOptions buyFeatures(boolean value) {
        return with(TrainOption.BUY_FEATURES, value);
    }

    /** The share of the bought features to recompute, from 0 to 1. */
    public TrainOptions check(double fraction) {
        return with(TrainOption.CHECK, fraction);
    }

    /** The highest price for one row's features, in ATN. */
    public TrainOptions maxPrice(String atn) {
        return with(TrainOption.MAX_PRICE, atn);
    }

    /** How long a provider should work on one request for features. Default: 10 seconds. */
    public TrainOptions pieceTime(Duration time) {
        return with(TrainOption.PIECE_TIME, time);
    }

    /** Encrypts the data and the models to these addresses, keystore names or files of addresses, and admits only them. */
    public TrainOptions members(String... names) {
        return with(TrainOption.MEMBER, List.of(names));
    }

    /** Insists on what {@link #members} does by default: the models are encrypted too. */
    public TrainOptions confidential(boolean value) {
        return with(TrainOption.CONFIDENTIAL, value);
    }

    /** Proposes the training to this organisation, which then pays for the project and owns it. */
    public TrainOptions circle(String id) {
        return with(TrainOption.CIRCLE, id);
    }

    /** The deadline of each phase of a round. */
    public TrainOptions phaseSeconds(long value) {
        return with(TrainOption.PHASE_SECONDS, value);
    }

    /** Sets deadlines and quorums for workers that train this many examples per second, instead of for this machine. */
    public TrainOptions workerSpeed(double value) {
        return with(TrainOption.WORKER_SPEED, value);
    }

    /** Creates the project even if the network has too few workers now. */
    public TrainOptions waitForWorkers(boolean value) {
        return with(TrainOption.WAIT_FOR_WORKERS, value);
    }

    /** The id of a project to follow and save, or the folder of a local run to continue. It needs no data. */
    public TrainOptions resume(String value) {
        return with(TrainOption.RESUME, value);
    }

    /** The study file of a federation to train in. */
    public TrainOptions federation(Path value) {
        return with(TrainOption.FEDERATION, value);
    }

    /** Refuses a study that would take the data's total in the privacy ledger past this epsilon, at delta 1e-6. */
    public TrainOptions maxEpsilon(double value) {
        return with(TrainOption.MAX_EPSILON, value);
    }

    /** Names the people in the data, so that the privacy ledger adds up their studies across files. */
    public TrainOptions cohort(String value) {
        return with(TrainOption.COHORT, value);
    }

    /** Trains on this network. Without it, no data leaves the machine. */
    public TrainOptions gateway(RemoteNetwork network) {
        Objects.requireNonNull(network);
        return with(TrainOption.GATEWAY, () -> NetworkSessions.open(network));
    }

    /** Holds the identities that {@link #as} and {@link #members} name. */
    public TrainOptions keystore(Keyring keys) {
        return with(TrainOption.KEYSTORE, new TrainOption.OwnerKeys(keys.file(), keys::signer, keys::identity));
    }

    /**
     * Sets an option by its flag, such as {@code --rounds}, for a program that has the names as data.
     *
     * @param value of the type that the option's own method takes; a {@code List} for several names
     */
    public TrainOptions option(String flag, Object value) {
        return withAny(
                AutonetException.guard(() -> TrainOption.flags().stream()
                        .filter(option -> option.flag().equals(flag) && !TrainOption.CALLS.contains(option))
                        .findFirst()
                        .orElseThrow(() -> new UserError(
                                "FLAG_INVALID", flag + " is no option of a training", "see train --help"))),
                value);
    }

    private <T> TrainOptions with(TrainOption<T> option, T value) {
        return new TrainOptions(settings.with(option, value));
    }

    private TrainOptions withAny(TrainOption<?> option, Object value) {
        return new TrainOptions(AutonetException.guard(() -> settings.withAny(option, value)));
    }
}
