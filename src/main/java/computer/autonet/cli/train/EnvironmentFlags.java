package computer.autonet.cli.train;

import computer.autonet.ml.data.tasks.TaskSplit;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.port.environment.Environment;
import computer.autonet.protocol.project.TaskProposers;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Topic;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;

/** The flags of {@code train} for reinforcement learning. */
@Topic("Learning from rewards")
final class EnvironmentFlags {
    private static final List<String> NEED_REWARDS = List.of(
            "--curriculum",
            "--proposers",
            "--group-size",
            "--answer-tokens",
            "--kl",
            "--exploration",
            "--gas",
            "--tasks");

    private static final int TASKS_PER_PROPOSER = 32;
    private static final List<String> NOT_WITH_REWARDS = List.of(
            "--search",
            "--class-weight",
            "--probe",
            "--train",
            "--task",
            "--split-by",
            "--split-time",
            "--ignore",
            "--categorical",
            "--numeric",
            "--date-order",
            "--image-size");
    private static final List<String> NEED_DATA =
            List.of("--reward", "--test", "--validation", "--label", "--text", "--decimal", "--sheet", "--encoding");

    @Option(
            names = "--environment",
            paramLabel = "FILE",
            description =
                    "Instead of DATA: a Lua file or WebAssembly module that makes tasks and scores a language model's answers.")
    @Nullable
    Path environment;

    @Option(
            names = "--reward",
            paramLabel = "REWARD",
            description =
                    "DATA has prompts and answers, and the model's own answers are scored by exact, number or a Lua file.")
    @Nullable
    String reward;

    @Option(names = "--curriculum", description = "Prefer the levels that the model solves only some of the time.")
    boolean curriculum;

    @Option(
            names = "--proposers",
            paramLabel = "N",
            description =
                    "Pay up to N proposers per round for hidden tasks that the model solves only some of the time. Their tasks choose the next round's levels.")
    @Nullable
    Integer proposers;

    @Option(
            names = "--group-size",
            paramLabel = "N",
            description = "Answers sampled for each task (default: ${DEFAULT-VALUE}).")
    int groupSize = GrpoSettings.DEFAULT_GROUP_SIZE;

    @Option(
            names = "--answer-tokens",
            paramLabel = "N",
            description =
                    "The most tokens of an answer. Default: the environment's answer_tokens, or 32; for exact, enough for the longest answer.")
    @Nullable
    Integer answerTokens;

    @Option(
            names = "--kl",
            paramLabel = "WEIGHT",
            description =
                    "Penalize the KL divergence from the base model, such as 0.04. Costs a forward pass. Default: 0.")
    float kl;

    @Option(
            names = "--exploration",
            paramLabel = "WEIGHT",
            description =
                    "Subtract this share of an answer's probability from its reward, so that other answers are still tried (default: ${DEFAULT-VALUE}).")
    float exploration = GrpoSettings.DEFAULT_EXPLORATION;

    @Option(
            names = "--gas",
            paramLabel = "N",
            description = "The gas for scoring one answer (default: ${DEFAULT-VALUE}).")
    int gas = Environment.DEFAULT_GAS;

    @Option(
            names = "--tasks",
            paramLabel = "N",
            description = "Training tasks to ask of the environment. Default: 1024 for each solver.")
    @Nullable
    Integer tasks;

    boolean isGiven() {
        return environment != null || reward != null;
    }

    /** What the command learns from: the environment or the data. */
    @Nullable
    Path source(@Nullable Path data) {
        return environment == null ? data : environment;
    }

    /** Refuses contradictions and numbers out of range before anything is read. */
    void check(ParseResult command, boolean hasData) {
        if (!isGiven()) {
            refuse(command, NEED_REWARDS, "applies only to learning from rewards", "add --environment or --reward");
            return;
        }
        refuse(command, NOT_WITH_REWARDS, "does not apply to learning from rewards", "leave it out");
        if (environment == null) {
            refuse(command, List.of("--tasks", "--proposers"), "applies only to --environment", "leave it out");
        } else if (hasData) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--environment makes its own tasks, and reads no data",
                    "leave out the data, or score its questions with --reward FILE");
        } else {
            refuse(command, NEED_DATA, "needs a file of questions, and --environment makes its own", "leave it out");
        }
        if (proposers != null) {
            refuse(
                    command,
                    List.of("--confidential"),
                    "cannot be combined with --proposers, whose tasks are published",
                    "use --curriculum instead of --proposers");
        }
        RecipeFlags.requireRange("--proposers", proposers, 1, TaskProposers.MAX_PROPOSERS);
        RecipeFlags.requireRange("--group-size", groupSize, 2, GrpoSettings.MAX_GROUP_SIZE);
        RecipeFlags.requireRange("--answer-tokens", answerTokens, 1, Environment.MAX_ANSWER_TOKENS);
        RecipeFlags.requireRange("--gas", gas, 1, Environment.MAX_GAS);
        RecipeFlags.requireRange("--tasks", tasks, 1, TaskSplit.MAX_TASKS);
        requireFraction("--kl", kl);
        requireFraction("--exploration", exploration);
    }

    private static void refuse(ParseResult command, Collection<String> flags, String problem, String remedy) {
        Optional<String> given =
                flags.stream().filter(command::hasMatchedOption).findFirst();
        if (given.isPresent()) {
            throw new UserError("FLAG_INVALID", given.get() + " " + problem, remedy);
        }
    }

    private static void requireFraction(String flag, float value) {
        if (!(value >= 0 && value <= 1)) {
            throw new UserError("FLAG_INVALID", flag + " " + value + " is out of range", "give 0 to 1");
        }
    }

    Optional<TaskProposers> taskProposers() {
        return Optional.ofNullable(proposers).map(count -> new TaskProposers(count, TASKS_PER_PROPOSER));
    }

    /** Adding zero turns -0 into 0. */
    GrpoSettings settings(int tokens, boolean chat) {
        return new GrpoSettings(groupSize, tokens, exploration + 0f, kl + 0f, curriculum, chat, gas);
    }
}
