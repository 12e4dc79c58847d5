package computer.autonet.service.train.run;

import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.ml.data.tasks.TaskSplit;
import computer.autonet.ml.model.llama.grpo.Curriculum;
import computer.autonet.ml.model.llama.grpo.GrpoSettings;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.EnvironmentModel.Answer;
import computer.autonet.port.training.EnvironmentModel.Group;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.support.Interruptibly;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Shows what a model answers to validation tasks. Replay cannot notice a reward that pays for nonsense; a reader can. */
public final class AnswerMonitor {
    private static final int SHOWN_ANSWERS = 3;
    private static final int MIN_GROUPS = 8;

    /** A level's variance needs several groups. */
    private static final int CURRICULUM_GROUPS_PER_LEVEL = 12;

    private static final int SHOWN_CHARS = 48;

    private final EnvironmentModel model;
    private final boolean curriculum;
    private final int levels;
    private final int parameterCount;
    private final EncodedExamples shown;
    private final EncodedExamples sampled;

    /** It shares the trainer's open model, but not its thread, so that it does not wait for the next round's training. */
    public AnswerMonitor(Trainer trainer, SavedModel initial, EncodedExamples validation) {
        this.model = Interruptibly.join(
                trainer.withBlobs(initial.frozenSource()).withEnvironment(initial.manifest(), Function.identity()));
        this.curriculum = GrpoSettings.of(initial.manifest()).curriculum();
        this.levels = ((ExampleSchema.Reward) validation.schema().target()).levels();
        this.parameterCount = initial.manifest().parameterCount();
        this.shown = validation.select(TaskSplit.spread(validation.count(), SHOWN_ANSWERS));
        this.sampled = validation.select(TaskSplit.spread(
                validation.count(), Math.max(MIN_GROUPS, levels * (curriculum ? CURRICULUM_GROUPS_PER_LEVEL : 2))));
    }

    /** The tasks of the groups that {@link #report} returns. */
    public EncodedExamples sampled() {
        return sampled;
    }

    /** Reports a few greedy answers and a summary of sampled ones, and returns those. Control characters are not escaped. */
    public List<Group> report(float[] parameters, TrainingListener listener) {
        List<Answer> answers = model.answer(parameters, shown);
        for (int i = 0; i < answers.size(); i++) {
            listener.line(
                    "       %.2f  \"%s\" -> \"%s\"",
                    answers.get(i).reward(),
                    end(model.prompt(shown, i)),
                    start(new String(answers.get(i).text(), StandardCharsets.UTF_8)));
        }
        List<Group> groups = model.sample(parameters, sampled, 0);
        listener.line(
                "       sampled answers earn %.2f; in %d of %d groups all score the same",
                groups.stream().mapToDouble(Group::meanReward).average().orElseThrow(),
                groups.stream().filter(group -> group.variance() == 0).count(),
                groups.size());
        if (curriculum) {
            reportLevels(groups, listener);
        }
        return groups;
    }

    /** The project goes on if its model cannot be fetched just now. */
    void reportRound(Session session, RoundSummary round, BlobCipher cipher, TrainingListener listener) {
        try {
            byte[] stored = session.await(
                    cipher.download(session.client(), round.model().orElseThrow(), Parameters.size(parameterCount)));
            report(Parameters.decode(stored).toArray(), listener);
        } catch (UnreachableException | RefusedException | CliException e) {
            listener.line("       no answers to show: the gateway did not send this model");
        }
    }

    /** An estimate: each solver probes its own shard. */
    private void reportLevels(List<Group> groups, TrainingListener listener) {
        double[] shares = Curriculum.shares(Curriculum.variances(
                groups, IntStream.range(0, sampled.count()).map(sampled::level).toArray(), levels));
        listener.line(
                "       next tasks by level, in percent: %s; mean level %.1f",
                IntStream.range(0, levels)
                        .mapToObj(level -> String.format(Locale.ROOT, "%.0f", 100 * shares[level]))
                        .collect(Collectors.joining(" ")),
                IntStream.range(0, levels)
                        .mapToDouble(level -> (level + 1) * shares[level])
                        .sum());
    }

    private static String start(String text) {
        return text.codePointCount(0, text.length()) <= SHOWN_CHARS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, SHOWN_CHARS)) + "...";
    }

    private static String end(String text) {
        return text.codePointCount(0, text.length()) <= SHOWN_CHARS
                ? text
                : "..." + text.substring(text.offsetByCodePoints(text.length(), -SHOWN_CHARS));
    }
}
