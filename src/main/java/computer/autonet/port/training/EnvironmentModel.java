package computer.autonet.port.training;

import computer.autonet.port.environment.Environment;
import computer.autonet.port.training.PromptTokenizers.PromptTokenizer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A language model that learns from an environment's rewards (docs/spec/self-play.md). Its examples are tasks, with the target
 * {@link ExampleSchema.Reward}. Unlike other models it is thread-safe. All but {@link #task} give the same bits on every machine.
 */
public interface EnvironmentModel extends TrainableModel {
    /**
     * A scored answer.
     *
     * @param tokens with the end token, if the model wrote one
     * @param text the bytes that were scored
     * @param logProbability of the tokens, in nats
     */
    @SuppressWarnings("ArrayRecordComponent") // Never compared as a whole.
    record Answer(int[] tokens, byte[] text, double logProbability, float reward) {}

    /** The answers that were sampled for one task. */
    record Group(List<Answer> answers) {
        public double meanReward() {
            return answers.stream().mapToDouble(Answer::reward).reduce(0, Double::sum) / answers.size();
        }

        /** The population variance of the rewards, from 0 to 0.25. It is 0 if there is nothing to learn from the task. */
        public double variance() {
            double mean = meanReward();
            return answers.stream()
                            .mapToDouble(answer -> (answer.reward() - mean) * (answer.reward() - mean))
                            .reduce(0, Double::sum)
                    / answers.size();
        }
    }

    Environment environment();

    /** The environment's task as a set of one example. Empty if the environment fails, or the prompt is too long for the schema. */
    Optional<EncodedExamples> task(int level, long seed, PromptTokenizer tokenizer);

    /**
     * Whether an example is the environment's task for its level and this seed: it has the same truth, and its tokens spell the prompt.
     * Another tokenization of the same text passes, because this uses no tokenizer.
     */
    boolean isTask(EncodedExamples tasks, int index, long seed);

    /** Samples and scores a group of answers for each task, as a training step does. A group depends on the seed and on its index. */
    List<Group> sample(float[] parameters, EncodedExamples tasks, long seed);

    /** The greedy answer to each task, as {@link #evaluate} scores it. */
    List<Answer> answer(float[] parameters, EncodedExamples tasks);

    /** The text of a task's prompt, without the chat template. */
    String prompt(EncodedExamples tasks, int index);

    /**
     * The time to allow for one step of a plan, whatever is sampled and whatever the scorer does (GRPO-08).
     *
     * @param timer measures a step of the given model
     */
    Duration slowestStep(TrainingPlan plan, Function<TrainableModel, Duration> timer);

    /**
     * The same for one validation task.
     *
     * @param timer measures the given model's evaluation of one task
     */
    Duration slowestAnswer(Function<TrainableModel, Duration> timer);
}
