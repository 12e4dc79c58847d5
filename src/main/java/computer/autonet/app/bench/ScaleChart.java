package computer.autonet.app.bench;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Draws speedup against the number of solvers as a small SVG. */
final class ScaleChart {
    private static final int LEFT = 50;
    private static final int WIDTH = 420;
    private static final int BOTTOM = 200;
    private static final int HEIGHT = 160;

    private final StringBuilder svg = new StringBuilder();
    private final int maxSolvers;
    private final int maxSpeedup;

    private ScaleChart(List<ScalePoint> curve) {
        this.maxSolvers = 2 + curve.stream().mapToInt(ScalePoint::solvers).max().orElse(0);
        this.maxSpeedup = (int)
                Math.ceil(0.3 + curve.stream().mapToDouble(ScalePoint::speedup).reduce(1, Math::max));
    }

    static String svg(List<ScalePoint> curve) {
        return new ScaleChart(curve).draw(curve);
    }

    private String draw(List<ScalePoint> curve) {
        svg.append(
                        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 500 260' width='500' font-family='sans-serif' font-size='12'>\n")
                .append("<rect width='500' height='260' fill='white'/>\n");
        text(LEFT, 20, "start", "Speedup to the same loss (simulated; a projection at LoRA's costs)");
        for (int speedup = 0; speedup <= maxSpeedup; speedup++) {
            path(
                    LEFT + " " + y(speedup) + "h" + WIDTH,
                    speedup == 1 ? "stroke='#888' stroke-dasharray='4 4'" : "stroke='#ddd'");
            text(LEFT - 8, y(speedup) + 4, "end", speedup + "×");
        }
        text(LEFT + WIDTH, y(1) + 15, "end", "one machine, no protocol");
        path(
                curve.stream().map(point -> x(point) + " " + y(point.speedup())).collect(Collectors.joining("L")),
                "stroke='#06c' stroke-width='2'");
        curve.forEach(this::mark);
        return svg.append("</svg>\n").toString();
    }

    private void mark(ScalePoint point) {
        svg.append("<circle cx='" + x(point) + "' cy='" + y(point.speedup()) + "' r='3' fill='#06c'/>\n");
        text(x(point), y(point.speedup()) - 9, "middle", String.format(Locale.ROOT, "%.2f×", point.speedup()));
        text(x(point), BOTTOM + 18, "middle", point.solvers() + " solvers");
        text(x(point), BOTTOM + 34, "middle", point.machines() + " machines");
        text(x(point), BOTTOM + 50, "middle", String.format(Locale.ROOT, "%.1f× CPU", point.cpuRatio()));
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
