package computer.autonet.ml.data.tasks;

import computer.autonet.ml.data.DataException;
import computer.autonet.port.environment.Environment;
import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tasks for training, validation and testing. No held-out prompt is among the training tasks (GRPO-09). Each list is sorted by level.
 *
 * @param test empty for a file of questions without test data
 */
public record TaskSplit(int levels, List<TaskText> training, List<TaskText> validation, List<TaskText> test) {
    public static final int MAX_TASKS = 100_000;

    private static final int VALIDATION_TASKS = 100;
    private static final int TEST_TASKS = 200;
    private static final int MIN_QUESTIONS = 10;

    public TaskSplit {
        training = byLevel(training);
        validation = byLevel(validation);
        test = byLevel(test);
    }

    private static List<TaskText> byLevel(List<TaskText> tasks) {
        return tasks.stream().sorted(Comparator.comparingInt(TaskText::level)).toList();
    }

    /**
     * Asks an environment for about {@code count} training tasks, evenly by level, and for held-out ones. A small level repeats its
     * tasks, so at most half of its distinct prompts are held out.
     */
    public static TaskSplit generate(Environment environment, int levels, int count, long seed) {
        var random = new SplittableRandom(seed);
        int each = Math.max(1, count / levels);
        int heldOutEach = (VALIDATION_TASKS + TEST_TASKS + levels - 1) / levels;
        Set<List<ChatTurn>> seen = new HashSet<>();
        Set<List<ChatTurn>> heldOut = new HashSet<>();
        List<TaskText> training = new ArrayList<>();
        List<TaskText> validation = new ArrayList<>();
        List<TaskText> test = new ArrayList<>();
        try (var meter = ProgressMeter.start("generating", (long) levels * (each + heldOutEach), "tasks")) {
            for (int level = 1; level <= levels; level++) {
                List<TaskText> drawn =
                        draw(environment, level, each + heldOutEach, TaskText.MAX_TOTAL_CHARS / levels, random, meter);
                List<TaskText> fresh =
                        drawn.stream().filter(task -> seen.add(task.prompt())).toList();
                for (int i = 0; i < Math.min(heldOutEach, fresh.size() / 2); i++) {
                    heldOut.add(fresh.get(i).prompt());
                    (i % (1 + TEST_TASKS / VALIDATION_TASKS) == 0 ? validation : test).add(fresh.get(i));
                }
                List<TaskText> rest = without(drawn, heldOut);
                IntStream.range(0, rest.isEmpty() ? 0 : each).forEach(i -> training.add(rest.get(i % rest.size())));
            }
        }
        if (validation.isEmpty()) {
            throw new EnvironmentException(
                    "the environment makes only one prompt at each level, so none can be held out",
                    "vary the tasks with math.random, and do not call math.randomseed");
        }
        return new TaskSplit(levels, training, validation, test);
    }

    private static List<TaskText> draw(
            Environment environment,
            int level,
            int count,
            long maxChars,
            SplittableRandom random,
            ProgressMeter meter) {
        List<TaskText> tasks = new ArrayList<>();
        String place = "a task of level " + level;
        long chars = 0;
        while (tasks.size() < count) {
            Environment.Task task = environment.task(level, random.nextLong());
            tasks.add(new TaskText(level, TaskText.asking(task.prompt()), task.truth(), place));
            meter.advance(1);
            chars += tasks.get(tasks.size() - 1).chars();
            if (chars > maxChars) {
                throw new EnvironmentException(
                        "the tasks of level " + level + " have more than " + maxChars + " characters together",
                        "shorten them, or lower --tasks");
            }
        }
        return tasks;
    }

    /** Splits questions. Without validation data, a fifth of the distinct prompts is held out, up to a hundred. */
    public static TaskSplit of(
            List<TaskText> questions,
            Optional<List<TaskText>> validation,
            List<TaskText> test,
            long seed,
            Consumer<String> notes) {
        List<TaskText> shuffled = new ArrayList<>(without(questions, prompts(test)));
        Collections.shuffle(shuffled, new Random(seed));
        Map<List<ChatTurn>, TaskText> distinct = new LinkedHashMap<>();
        shuffled.forEach(task -> distinct.putIfAbsent(task.prompt(), task));
        List<TaskText> heldOut = validation.orElseGet(() -> distinct.values().stream()
                .limit(Math.min(VALIDATION_TASKS, distinct.size() / 5))
                .toList());
        List<TaskText> training = without(shuffled, prompts(heldOut));
        if (training.isEmpty() || (validation.isEmpty() && distinct.size() < MIN_QUESTIONS)) {
            throw new DataException(
                    DataException.Reason.DATASET_TOO_SMALL,
                    "there are only " + (validation.isEmpty() ? distinct.size() : 0)
                            + " different questions to learn from",
                    "give at least " + MIN_QUESTIONS + ", beside those of --validation and --test");
        }
        int repeated = questions.size() - training.size() - (validation.isEmpty() ? heldOut.size() : 0);
        if (repeated > 0) {
            notes.accept(
                    "note: " + repeated + " of " + questions.size()
                            + " questions are left out, because they repeat a prompt that is held out for validation or testing");
        }
        int levels = Stream.of(training, heldOut, test)
                .flatMap(List::stream)
                .mapToInt(TaskText::level)
                .max()
                .orElseThrow();
        return new TaskSplit(levels, training, heldOut, test);
    }

    private static Set<List<ChatTurn>> prompts(List<TaskText> tasks) {
        return tasks.stream().map(TaskText::prompt).collect(Collectors.toSet());
    }

    private static List<TaskText> without(List<TaskText> tasks, Set<List<ChatTurn>> prompts) {
        return tasks.stream().filter(task -> !prompts.contains(task.prompt())).toList();
    }

    /** Up to {@code count} evenly spaced indices into a list of {@code size} tasks, which thus come from all levels. */
    public static int[] spread(int size, int count) {
        int taken = Math.min(size, count);
        return IntStream.range(0, taken)
                .map(i -> (int) ((2L * i + 1) * size / (2L * taken)))
                .toArray();
    }
}
