package computer.autonet.ml.model.llama.grpo;

import computer.autonet.ml.model.TrainingLoop;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.EnvironmentModel;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.PromptTokenizers.PromptTokenizer;
import computer.autonet.port.training.TrainableModel;
import computer.autonet.port.training.TrainedSegment;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.port.training.TrainingPoint;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Trains and evaluates a language model's adapter on an environment's rewards. With a curriculum, the parameters end with each level's
 * reward variance, which is zero outside a training run (GRPO-06).
 */
record GrpoModel(TrainableModel language, GroupSampler sampler, ExampleSchema schema) implements EnvironmentModel {
    /** The tolerance for a round's harm is meant for nats. On this scale, a few more wrong answers do not discard the round. */
    private static final double LOSS_PER_REWARD = 0.1;

    /** The uses of a step's seed. */
    private static final int ANSWERS = 0;

    private static final int TASKS = 1;
    private static final int PROBE_TASKS = 2;
    private static final int PROBE_ANSWERS = 3;

    private int levels() {
        return ((ExampleSchema.Reward) schema.target()).levels();
    }

    private int levelParameters() {
        return sampler.settings().curriculum() ? levels() : 0;
    }

    @Override
    public List<TensorShape> tensors() {
        List<TensorShape> tensors = new ArrayList<>(language.tensors());
        if (levelParameters() > 0) {
            tensors.add(new TensorShape("level_weights", List.of(levels())));
        }
        return tensors;
    }

    @Override
    public float[] initial(long seed) {
        float[] adapter = language.initial(seed);
        return Arrays.copyOf(adapter, adapter.length + levelParameters());
    }

    @Override
    public TrainedSegment advance(TrainingPlan plan, TrainingPoint from, EncodedExamples examples) {
        Optional<Curriculum> curriculum = !sampler.worstCase()
                        && (levelParameters() > 0 || !plan.levelWeights().isEmpty())
                ? Optional.of(new Curriculum(examples, levels()))
                : Optional.empty();
        var loop = new TrainingLoop((point, shuffled, gradient) -> {
            long seed = SeedTree.derive(plan.seed(), point.step());
            int[] batch = curriculum
                    .map(levels -> levels.batch(
                            variances(plan, point, levels, examples, seed), plan.batch(), SeedTree.derive(seed, TASKS)))
                    .orElse(shuffled);
            return surprise(
                    sampler.sample(point.parameters(), examples, batch, SeedTree.derive(seed, ANSWERS), gradient));
        });
        TrainedSegment segment = loop.advance(plan, from, examples.count());
        if (segment.end().step() == plan.steps()) {
            float[] parameters = segment.end().parameters();
            Arrays.fill(parameters, parameters.length - levelParameters(), parameters.length, 0);
        }
        return segment;
    }

    /** The plan's variances, or those in the parameters, which the first step measures and writes. They have no gradient. */
    private float[] variances(
            TrainingPlan plan, TrainingPoint point, Curriculum curriculum, EncodedExamples examples, long seed) {
        if (!plan.levelWeights().isEmpty()) {
            float[] given = new float[levels()];
            for (int level = 0;
                    level < Math.min(given.length, plan.levelWeights().size());
                    level++) {
                given[level] = plan.levelWeights().get(level) / 1e6f;
            }
            return given;
        }
        float[] parameters = point.parameters();
        int start = parameters.length - levels();
        if (point.step() == 0) {
            int[] probes = curriculum.probes(SeedTree.derive(seed, PROBE_TASKS));
            float[] measured = Curriculum.variances(
                    sampler.sample(parameters, examples, probes, SeedTree.derive(seed, PROBE_ANSWERS), null),
                    Arrays.stream(probes).map(examples::level).toArray(),
                    levels());
            System.arraycopy(measured, 0, parameters, start, measured.length);
        }
        return Arrays.copyOfRange(parameters, start, parameters.length);
    }

    /** GRPO-07: the answers' mean negative log-probability. The policy loss is often zero, so a seat could guess it. */
    private static double surprise(List<Group> groups) {
        double[] values = groups.stream()
                .flatMap(group -> group.answers().stream())
                .mapToDouble(Answer::logProbability)
                .toArray();
        return -Arrays.stream(values).reduce(0, Double::sum) / values.length;
    }

    @Override
    public Trainer.Measured evaluate(float[] parameters, EncodedExamples examples) {
        List<Answer> answers = answer(parameters, examples);
        byte[] evidence = new byte[answers.size()];
        for (int i = 0; i < evidence.length; i++) {
            evidence[i] = (byte) Float.floatToIntBits((float) answers.get(i).logProbability());
        }
        return new Trainer.Measured(
                answers.stream()
                        .mapToDouble(answer -> LOSS_PER_REWARD * (1 - answer.reward()))
                        .toArray(),
                0,
                evidence,
                new Group(answers).meanReward());
    }

    @Override
    public Environment environment() {
        return sampler.environment();
    }

    @Override
    public Optional<EncodedExamples> task(int level, long seed, PromptTokenizer tokenizer) {
        int maxLength = ((ExampleSchema.Tokens) schema.input()).maxLength();
        return generate(level, seed)
                .flatMap(task -> Optional.of(tokenizer.encode(task.prompt()))
                        .filter(ids -> ids.length > 0 && ids.length <= maxLength)
                        .map(ids -> EncodedExamples.builder(schema)
                                .addTask(ids, level, task.truth())
                                .build()));
    }

    @Override
    public boolean isTask(EncodedExamples tasks, int index, long seed) {
        return tasks.schema().equals(schema)
                && generate(tasks.level(index), seed)
                        .filter(task -> task.truth().equals(tasks.truth(index))
                                && sampler.tokens().spells(tasks.tokens(index), task.prompt()))
                        .isPresent();
    }

    private Optional<Environment.Task> generate(int level, long seed) {
        try {
            return level >= 1 && level <= levels() ? Optional.of(environment().task(level, seed)) : Optional.empty();
        } catch (EnvironmentException sameOnEveryMachine) {
            return Optional.empty();
        }
    }

    @Override
    public List<Group> sample(float[] parameters, EncodedExamples tasks, long seed) {
        return sampler.sample(
                parameters, tasks, IntStream.range(0, tasks.count()).toArray(), seed, null);
    }

    @Override
    public List<Answer> answer(float[] parameters, EncodedExamples tasks) {
        return sampler.answer(parameters, tasks);
    }

    @Override
    public String prompt(EncodedExamples tasks, int index) {
        return sampler.tokens().prompt(tasks.tokens(index));
    }

    /** A probe costs at most as much as a trained task, and the probes' time is spread over the steps. */
    @Override
    public Duration slowestStep(TrainingPlan plan, Function<TrainableModel, Duration> timer) {
        GrpoSettings settings = sampler.settings();
        Duration step = timer.apply(new GrpoModel(language, sampler.inWorstCase(), schema))
                .plus(Environment.slowestCall(settings.gas()).multipliedBy((long) plan.batch() * settings.groupSize()));
        long tasks = (long) plan.steps() * plan.batch();
        return step.multipliedBy(tasks + (long) Curriculum.PROBES_PER_LEVEL * levelParameters())
                .dividedBy(tasks);
    }

    @Override
    public Duration slowestAnswer(Function<TrainableModel, Duration> timer) {
        return timer.apply(new GrpoModel(language, sampler.inWorstCase(), schema))
                .plus(Environment.slowestCall(sampler.settings().gas()));
    }

    @Override
    public float[][] predict(float[] parameters, EncodedExamples inputs) {
        throw new TrainingException(
                TrainingException.Reason.EXAMPLES_MISMATCH,
                "a language model has no classes to predict",
                "generate text with predict --prompt");
    }

    @Override
    public Optional<byte[]> toOnnx(float[] parameters) {
        return Optional.empty();
    }
}
