package computer.autonet.ml.model.llama.grpo;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.model.llama.TreeDecoder;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel.Answer;
import computer.autonet.port.training.EnvironmentModel.Group;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Samples and scores groups of answers, and computes the gradient of group relative policy optimization (Shao et al., "DeepSeekMath",
 * 2024) for them (GRPO-05).
 *
 * @param worstCase for timing only: no answer ends early, nothing is merged, and rewards are made up without the scorer
 */
record GroupSampler(
        TreeDecoder decoder, TokenTable tokens, Environment environment, GrpoSettings settings, boolean worstCase) {
    /** The most nodes of a tree, unless one group needs more. It bounds memory, and fixes the order of the gradient's sum. */
    static final int PASS_TOKENS = 768;

    GroupSampler inWorstCase() {
        return new GroupSampler(decoder, tokens, environment, settings, true);
    }

    /** The greedy answer to each task. */
    List<Answer> answer(float[] parameters, EncodedExamples tasks) {
        List<Answer> answers = new ArrayList<>();
        int[] all = IntStream.range(0, tasks.count()).toArray();
        try (var meter = ProgressMeter.start("answering", all.length, "tasks")) {
            for (int[] part : passes(tasks, all, settings.answerTokens() - 1)) {
                var rollout = new Rollout(
                        decoder.begin(parameters, false),
                        prompts(tasks, part),
                        limits(1),
                        (answer, position, distributions, row) -> distributions.mostProbable(row));
                for (int i = 0; i < part.length; i++) {
                    answers.add(scored(rollout, i, tasks.truth(part[i])));
                }
                meter.advance(part.length);
            }
        }
        return answers;
    }

    /**
     * A group for each of these tasks, at temperature 1.
     *
     * @param gradient unless null, the gradient of the groups' loss is added to it
     */
    List<Group> sample(
            float[] parameters, EncodedExamples tasks, int[] indices, long seed, float @Nullable [] gradient) {
        int size = settings.groupSize();
        List<Group> groups = new ArrayList<>();
        try (var meter = ProgressMeter.start("sampling answers", indices.length, "tasks")) {
            for (int[] part : passes(tasks, indices, settings.answerNodes())) {
                int done = groups.size();
                var rollout = new Rollout(
                        decoder.begin(parameters, gradient != null),
                        prompts(tasks, part),
                        limits(size),
                        (answer, position, distributions, row) ->
                                distributions.draw(row, uniform(seed, done + answer / size, answer % size, position)));
                for (int task = 0; task < part.length; task++) {
                    String truth = tasks.truth(part[task]);
                    groups.add(new Group(IntStream.range(task * size, (task + 1) * size)
                            .mapToObj(answer -> scored(rollout, answer, truth))
                            .toList()));
                }
                if (gradient != null) {
                    addGradient(rollout, groups.subList(done, groups.size()), indices.length, gradient);
                }
                meter.advance(part.length);
            }
        }
        return groups;
    }

    private static double uniform(long seed, int task, int answer, int position) {
        return SeedTree.uniform(SeedTree.derive(SeedTree.derive(SeedTree.derive(seed, task), answer), position));
    }

    /** Every token has the same share, whatever its answer's length, so that the loss favours no length (Liu et al., 2025). */
    private void addGradient(Rollout rollout, List<Group> groups, int batch, float[] gradient) {
        double share = 1.0 / ((double) batch * settings.groupSize() * settings.answerTokens());
        double[] advantages = groups.stream()
                .flatMapToDouble(group -> Arrays.stream(advantages(group)))
                .toArray();
        if (settings.kl() == 0) {
            rollout.addGradient((answer, position, draw) -> (float) (share * advantages[answer]), gradient);
            return;
        }
        double[][] slopes = rollout.klSlopes(decoder.begin(new float[gradient.length], false));
        rollout.addGradient(
                (answer, position, draw) ->
                        (float) (share * (advantages[answer] + settings.kl() * slopes[position][draw])),
                gradient);
    }

    /** Subtracting the first value before the mean makes the advantages of equal answers exactly zero. */
    private double[] advantages(Group group) {
        double[] values = group.answers().stream()
                .mapToDouble(
                        answer -> answer.reward() - settings.exploration() * StrictMath.exp(answer.logProbability()))
                .toArray();
        double mean = Arrays.stream(values).map(value -> value - values[0]).reduce(0, Double::sum) / values.length;
        return Arrays.stream(values).map(value -> value - values[0] - mean).toArray();
    }

    private Answer scored(Rollout rollout, int answer, String truth) {
        int[] ids = rollout.tokens(answer);
        byte[] text = tokens.answer(ids);
        float reward = worstCase ? answer % 2 : environment.score(text, truth).value();
        return new Answer(ids, text, rollout.logProbability(answer), reward);
    }

    private Rollout.Limits limits(int answersPerPrompt) {
        return new Rollout.Limits(
                answersPerPrompt, settings.answerTokens(), token -> !worstCase && tokens.isEnd(token), !worstCase);
    }

    private static List<int[]> prompts(EncodedExamples tasks, int[] indices) {
        return Arrays.stream(indices).mapToObj(tasks::tokens).toList();
    }

    private static List<int[]> passes(EncodedExamples tasks, int[] indices, int answerNodes) {
        return NeuralNetwork.split(indices, index -> tasks.tokens(index).length + answerNodes, PASS_TOKENS);
    }
}
