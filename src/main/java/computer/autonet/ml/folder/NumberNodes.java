package computer.autonet.ml.folder;

import computer.autonet.ml.data.column.CalendarCycle;
import computer.autonet.ml.data.column.ValueAdjustment;
import computer.autonet.ml.data.dataset.encode.Preprocessing.NumericColumn;
import computer.autonet.ml.data.dataset.encode.RankScale;
import computer.autonet.ml.weights.OnnxPipelineWriter;
import computer.autonet.ml.weights.OnnxPipelineWriter.Element;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/** The encoding of a {@link NumericColumn} as ONNX nodes. They round where {@code predict} does, because a last bit can decide a split. */
record NumberNodes(OnnxPipelineWriter graph) {
    private static final double DAY_SECONDS = 86_400;
    /** The calendar repeats after 400 years, and 1970 starts on a Thursday. */
    private static final int CYCLE_YEARS = 400;

    private static final int CYCLE_DAYS = 146_097;
    private static final int THURSDAY = 3;

    /** The model's float inputs for a column of doubles. */
    List<String> encode(String raw, NumericColumn column, boolean date) {
        ValueAdjustment adjustment = Objects.requireNonNullElse(column.adjustment(), ValueAdjustment.NONE);
        String present = apply("Less", graph.node("Abs", raw), Double.POSITIVE_INFINITY);
        String value = graph.node("Where", present, raw, graph.doubles(0));
        if (!date) {
            for (double placeholder : adjustment.placeholders()) {
                present = graph.node("And", present, graph.node("Not", apply("Equal", raw, placeholder)));
            }
            if (adjustment.exactOffset().isPresent()) {
                value = apply("Sub", value, adjustment.exactOffset().get().doubleValue());
            }
            if (column.ranks() == null) {
                value = graph.cast(graph.cast(value, Element.FLOAT), Element.DOUBLE);
            }
        }
        List<String> inputs = new ArrayList<>();
        RankScale ranks = column.ranks();
        inputs.add(orZero(present, ranks == null ? standardize(value, column, adjustment) : rank(value, ranks)));
        if (column.missingFlag()) {
            inputs.add(graph.cast(graph.node("Not", present), Element.FLOAT));
        }
        for (CalendarCycle cycle : Objects.requireNonNullElse(column.cycles(), List.<CalendarCycle>of())) {
            inputs.add(orZero(present, cycle(cycle, apply("Div", value, DAY_SECONDS))));
        }
        return inputs;
    }

    private String apply(String operator, String value, double constant) {
        return graph.node(operator, value, graph.doubles(constant));
    }

    private String orZero(String present, String value) {
        return graph.cast(graph.node("Where", present, value, graph.doubles(0)), Element.FLOAT);
    }

    private String standardize(String value, NumericColumn column, ValueAdjustment adjustment) {
        Double min = adjustment.min();
        Double max = adjustment.max();
        String raised = min == null ? value : apply("Max", value, min);
        String clipped = max == null ? raised : apply("Min", raised, max);
        return apply("Div", apply("Sub", clipped, column.mean()), column.scale());
    }

    private String rank(String value, RankScale ranks) {
        Interval interval =
                locate(value, ranks.knots().stream().mapToDouble(knot -> knot).toArray());
        String share = graph.node("Div", interval.distance(), interval.length());
        String inside = apply("Max", apply("Min", share, 1), 0);
        String beyond = graph.node("Log", apply("Add", graph.node("Abs", graph.node("Sub", share, inside)), 1));
        String position = graph.node(
                "Add",
                graph.node("Add", graph.cast(interval.index(), Element.DOUBLE), inside),
                graph.node("Mul", beyond, graph.node("Sign", share)));
        return apply(
                "Sub",
                apply(
                        "Div",
                        apply("Add", apply("Mul", position, 4), 1),
                        ranks.knots().size()),
                2);
    }

    /** The interval between two knots that is nearest to a value, and the value's distance from its start. */
    private record Interval(String index, String distance, String length) {}

    /** A binary search, so that memory does not grow with rows times knots. */
    private Interval locate(String value, double[] knots) {
        String table = graph.doubles(knots);
        String index = graph.integers(0);
        for (int left = knots.length - 1; left > 1; left -= left / 2) {
            String middle = graph.node("Add", index, graph.integers(left / 2));
            index = graph.node("Where", graph.node("Less", value, graph.node("Gather", table, middle)), index, middle);
        }
        String start = graph.node("Gather", table, index);
        String end = graph.node("Gather", table, graph.node("Add", index, graph.integers(1)));
        return new Interval(index, graph.node("Sub", value, start), graph.node("Sub", end, start));
    }

    private String cycle(CalendarCycle cycle, String days) {
        String truncated = graph.cast(days, Element.INT64);
        String roundedUp = graph.node("Less", days, graph.cast(truncated, Element.DOUBLE));
        String day = graph.node("Sub", truncated, graph.cast(roundedUp, Element.INT64));
        return switch (cycle) {
            case WEEKDAY -> {
                String weekday = graph.node("Mod", graph.node("Add", day, graph.integers(THURSDAY)), graph.integers(7));
                yield graph.cast(graph.node("Equal", weekday, graph.integers(0, 1, 2, 3, 4, 5, 6)), Element.DOUBLE);
            }
            case DAY_OF_YEAR -> {
                Interval year = locate(
                        graph.cast(graph.node("Mod", day, graph.integers(CYCLE_DAYS)), Element.DOUBLE),
                        IntStream.rangeClosed(0, CYCLE_YEARS)
                                .mapToDouble(years -> (double)
                                        LocalDate.EPOCH.plusYears(years).toEpochDay())
                                .toArray());
                yield sineAndCosine(graph.node("Div", year.distance(), year.length()));
            }
            case TIME_OF_DAY -> sineAndCosine(graph.node("Sub", days, graph.cast(day, Element.DOUBLE)));
        };
    }

    /** Runtimes lack a cosine of doubles. At quarter turns one result is pure rounding error, so those are constants. */
    private String sineAndCosine(String turn) {
        String both =
                graph.node("Sin", graph.node("Add", apply("Mul", turn, 2 * Math.PI), graph.doubles(0, Math.PI / 2)));
        for (double quarter : new double[] {0.25, 0.5, 0.75}) {
            double angle = 2 * Math.PI * quarter;
            both = graph.node(
                    "Where",
                    apply("Equal", turn, quarter),
                    graph.doubles(StrictMath.sin(angle), StrictMath.cos(angle)),
                    both);
        }
        return both;
    }
}
