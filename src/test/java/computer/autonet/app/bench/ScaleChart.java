package computer.autonet.app.bench;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Draws speedup against the number of solvers as a small SVG. */
final class ScaleChart {
    private static final int LEFT = 50;
    private static final int WIDTH = 420;
    private static final int BOTTOM = 270;
    private static final int HEIGHT = 210;

    private record Series(String name, String colour, ToDoubleFunction<ScalePoint> speedup) {}

    private final StringBuilder svg = new StringBuilder();
    private final List<ScalePoint> curve;
    private final List<Series> lines;
    private final int maxSolvers;
    private final int maxSpeedup;

    private ScaleChart(List<ScalePoint> curve, int baselineSteps) {
        var steps = new Series("serial windows", "#777", point -> (double) baselineSteps / point.serialSteps());
        this.curve = curve;
        this.lines = List.of(
                steps,
                new Series("time after setup", "#b50", ScalePoint::speedupAfterSetup),
                new Series("total time", "#06c", ScalePoint::speedup));
        this.maxSolvers = 2 + curve.stream().mapToInt(ScalePoint::solvers).max().orElse(0);
        this.maxSpeedup = (int)
                Math.ceil(0.3 + curve.stream().mapToDouble(steps.speedup()).reduce(1, Math::max));
    }

    static String svg(List<ScalePoint> curve, int baselineSteps) {
        return new ScaleChart(curve, baselineSteps).draw();
    }

    private String draw() {
        svg.append(
                        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 500 330' width='500' font-family='sans-serif' font-size='12'>\n")
                .append("<rect width='500' height='330' fill='white'/>\n");
        text(LEFT, 20, "start", "LoRA on SmolLM2-135M: speedup to the same loss (simulated links)");
        for (int speedup = 0; speedup <= maxSpeedup; speedup++) {
            path(
                    LEFT + " " + y(speedup) + "h" + WIDTH,
                    speedup == 1 ? "stroke='#888' stroke-dasharray='4 4'" : "stroke='#ddd'");
            text(LEFT - 8, y(speedup) + 4, "end", speedup + "×");
        }
        text(LEFT, y(1) + 13, "start", "one machine");
        for (int i = 0; i < lines.size(); i++) {
            plot(lines.get(i), LEFT + i * WIDTH / lines.size());
        }
        for (ScalePoint point : curve) {
            text(x(point), BOTTOM + 18, "middle", point.solvers() + " solvers");
            text(x(point), BOTTOM + 34, "middle", point.machines() + " machines");
            text(x(point), BOTTOM + 50, "middle", String.format(Locale.ROOT, "%.1f× CPU", point.cpuRatio()));
        }
        return svg.append("</svg>\n").toString();
    }

    private void plot(Series series, long legendX) {
        String stroke = "stroke='" + series.colour() + "' stroke-width='2'";
        path(legendX + " 38h16", stroke);
        text(legendX + 22, 42, "start", series.name());
        path(
                curve.stream()
                        .map(point -> x(point) + " " + y(series.speedup().applyAsDouble(point)))
                        .collect(Collectors.joining("L")),
                stroke);
        for (ScalePoint point : curve) {
            double speedup = series.speedup().applyAsDouble(point);
            svg.append(
                    "<circle cx='" + x(point) + "' cy='" + y(speedup) + "' r='3' fill='" + series.colour() + "'/>\n");
            text(
                    x(point),
                    y(speedup) + (series.equals(lines.get(lines.size() - 1)) ? 16 : -7),
                    "middle",
                    String.format(Locale.ROOT, "%s%.2f×", point.reached() ? "" : "under ", speedup));
        }
    }

    private void path(String points, String style) {
        svg.append("<path d='M" + points + "' fill='none' " + style + "/>\n");
    }

    private void text(long x, long y, String anchor, String text) {
        svg.append("<text x='" + x + "' y='" + y + "' text-anchor='" + anchor + "'>" + text + "</text>\n");
    }

    private long x(ScalePoint point) {
        return LEFT + (long) WIDTH * point.solvers() / maxSolvers;
    }

    private long y(double speedup) {
        return Math.round(BOTTOM - HEIGHT * speedup / maxSpeedup);
    }
}
