package computer.autonet.ml.data.dataset;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Random tables with and without a leak. The seed decides the sizes, the noise, the extra columns and the kind of label. */
final class SeededTable {
    enum Shape {
        NUMBERED_GROUPS("--split-by"),
        NAMED_GROUPS("--split-by"),
        GROUPS_WITHOUT_TRAITS("--split-by"),
        FEW_LARGE_GROUPS("--split-by"),
        PAIRS("--split-by"),
        RANDOM_WALK("--split-time"),
        LATE_SHIFT("--split-time"),
        DRIFTING_PANEL("--split-time"),
        CHANGING_EFFECT("--split-time"),
        COUNTED_SERIES("--split-time"),
        INDEPENDENT(""),
        HARMLESS_GROUPS(""),
        EXPLAINED_GROUPS(""),
        STRONG_CATEGORY(""),
        ROUNDED_MEASUREMENT(""),
        HARMLESS_DATES(""),
        WEEKLY_PATTERN(""),
        SORTED_BY_MEASUREMENT(""),
        SORTED_BY_CATEGORY(""),
        NOISE("");

        /** What a warning should advise; empty without a leak. */
        final String flag;

        Shape(String flag) {
            this.flag = flag;
        }
    }

    private record Row(String cells, double value) {}

    private final SplittableRandom random;
    private final List<Row> rows = new ArrayList<>();
    private final int size;
    private final int extraColumns;
    private final double noise;

    private SeededTable(long seed) {
        random = new SplittableRandom(seed);
        size = (int) (400 * StrictMath.pow(6, random.nextDouble()));
        extraColumns = random.nextInt(1, 7);
        noise = random.nextDouble(0.1, 0.5);
    }

    /** The lines of a CSV file with the label {@code y}. Its first column, {@code k}, has the groups or times. */
    static List<String> lines(Shape shape, long seed) {
        var table = new SeededTable(seed);
        table.fill(shape);
        return table.lines();
    }

    private void fill(Shape shape) {
        switch (shape) {
            case NUMBERED_GROUPS -> groups("", 3, 12, true, 1, 0.3);
            case NAMED_GROUPS -> groups("c-", 1, 30, true, 1, 0.3);
            case GROUPS_WITHOUT_TRAITS -> groups("u", 4, 12, false, 1, 0);
            case FEW_LARGE_GROUPS -> groups("site ", size / 30, size / 15, true, 1, 0);
            case PAIRS -> groups("x", 2, 3, true, 1, 0);
            case HARMLESS_GROUPS -> groups("c-", 2, 12, true, 0, 0);
            case EXPLAINED_GROUPS -> groups("", 2, 8, true, 0, 0.5);
            case STRONG_CATEGORY -> groups("kind ", size / 25, size / 10, false, 1, 0);
            case RANDOM_WALK -> wandering(SeededTable::date, 1);
            case DRIFTING_PANEL -> wandering(day -> Long.toString(1_600_000_000L + 86_400L * day), 5);
            case COUNTED_SERIES -> wandering(Integer::toString, 1);
            case LATE_SHIFT -> series(SeededTable::date, (i, a) -> a / 2 + (i > 0.87 * size ? 2 : 0));
            case CHANGING_EFFECT -> series(i -> date(i / 3), (i, a) -> a * StrictMath.cos(14.0 * i / size) * 2);
            case INDEPENDENT -> series(i -> "r" + i, (i, a) -> a * a);
            case ROUNDED_MEASUREMENT -> series(i -> Integer.toString(i % 70), (i, a) -> StrictMath.sin(i % 70 / 9.0));
            case HARMLESS_DATES -> series(i -> date(i / 2), (i, a) -> a);
            case WEEKLY_PATTERN -> series(SeededTable::date, (i, a) -> i % 7 < 2 ? 2.0 : 0);
            case SORTED_BY_MEASUREMENT -> series(i -> Integer.toString(500 + 3 * i), (i, a) -> 3.0 * i / size);
            case SORTED_BY_CATEGORY ->
                IntStream.range(0, size).forEach(i -> {
                    int kind = 3 * i / size;
                    add(Integer.toString(i), kind, random.nextGaussian(), kind);
                });
            case NOISE ->
                series(i -> date(random.nextInt(90)), (i, a) -> random.nextExponential() * random.nextExponential());
        }
    }

    private static String date(int day) {
        return LocalDate.of(2019, 3, 1).plusDays(day).toString();
    }

    /** Traits are constant within a group. Its effect has a {@code hidden} part, and a part that a trait explains. */
    private void groups(String prefix, int minRows, int maxRows, boolean traits, double hidden, double explained) {
        while (rows.size() < size) {
            String key = prefix + random.nextInt(100_000, 999_999);
            double a = random.nextGaussian();
            double b = random.nextGaussian();
            double effect = hidden * random.nextGaussian() + explained * a;
            for (int i = random.nextInt(minRows, maxRows + 1); i > 0; i--) {
                add(key, traits ? a : random.nextGaussian(), traits ? b : random.nextGaussian(), effect);
            }
        }
    }

    /** A level that wanders around 0, and a sensor that wanders on its own. */
    private void wandering(IntFunction<String> time, int rowsPerTime) {
        double memory = 1 - 25.0 * rowsPerTime / size;
        double level = 0;
        double sensor = 0;
        for (int step = 0; rows.size() < size; step++) {
            level = memory * level + 1.5 * Math.sqrt(1 - memory * memory) * random.nextGaussian();
            sensor += 1 + random.nextGaussian();
            for (int i = 0; i < rowsPerTime; i++) {
                add(time.apply(step), sensor + random.nextGaussian(), random.nextGaussian(), level);
            }
        }
    }

    private void series(IntFunction<String> key, BiFunction<Integer, Double, Double> effect) {
        for (int i = 0; i < size; i++) {
            double a = random.nextGaussian();
            add(key.apply(i), a, random.nextGaussian(), effect.apply(i, a));
        }
    }

    private void add(String key, double a, double b, double effect) {
        double x = random.nextGaussian();
        var cells = new StringBuilder(key + "," + rounded(a) + "," + rounded(b) + "," + rounded(x));
        for (int i = 1; i < extraColumns; i++) {
            cells.append(',').append(i % 2 == 0 ? rounded(random.nextGaussian()) : "v" + random.nextInt(2 + 3 * i));
        }
        rows.add(new Row(cells.toString(), effect + 0.4 * x + noise * random.nextGaussian()));
    }

    private static String rounded(double value) {
        return Double.toString(Math.rint(100 * value) / 100);
    }

    /** The label is the value itself, or one of two or three classes of equal size. */
    private List<String> lines() {
        int classes = random.nextInt(1, 4);
        double[] sorted = rows.stream().mapToDouble(Row::value).sorted().toArray();
        List<String> lines = new ArrayList<>();
        lines.add(IntStream.range(0, extraColumns)
                .mapToObj(i -> "x" + i)
                .collect(Collectors.joining(",", "k,a,b,", ",y")));
        for (Row row : rows) {
            int rank = Arrays.binarySearch(sorted, row.value());
            lines.add(row.cells() + "," + (classes == 1 ? rounded(row.value()) : "c" + classes * rank / sorted.length));
        }
        return lines;
    }
}
