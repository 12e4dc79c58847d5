package computer.autonet.ml.report;

import java.util.ArrayList;
import java.util.List;

/** Draws points and lines between two axes. A style is a class of report.css. */
final class SvgChart {
    private static final int WIDTH = 380;
    private static final int HEIGHT = 270;
    private static final double TOP = 10;
    private static final double BOTTOM = HEIGHT - 42;
    private static final double DIGIT_WIDTH = 7.5;

    private final ChartAxis horizontal;
    private final ChartAxis vertical;
    private final double left;
    private final double right;
    private final List<Markup> shapes = new ArrayList<>();

    SvgChart(ChartAxis horizontal, ChartAxis vertical) {
        this.horizontal = horizontal;
        this.vertical = vertical;
        this.left = 26 + DIGIT_WIDTH * vertical.longestLabel();
        this.right = WIDTH - 6 - DIGIT_WIDTH * horizontal.longestLabel() / 2;
        drawHorizontalAxis();
        drawVerticalAxis();
    }

    private void drawHorizontalAxis() {
        double spacing = (right - left) / (horizontal.last() - horizontal.first());
        int labelEvery = (int) Math.ceil(DIGIT_WIDTH * (horizontal.longestLabel() + 1) / spacing);
        for (long tick = horizontal.first(); tick <= horizontal.last(); tick++) {
            double value = horizontal.value(tick);
            line("grid", value, vertical.min(), value, vertical.max());
            if (tick % labelEvery == 0) {
                shapes.add(Markup.of("<text x='{}' y='{}'>{}</text>", x(value), BOTTOM + 18, horizontal.label(tick)));
            }
        }
        shapes.add(Markup.of("<text x='{}' y='{}'>{}</text>", (left + right) / 2, HEIGHT - 5, horizontal.title()));
    }

    private void drawVerticalAxis() {
        for (long tick = vertical.first(); tick <= vertical.last(); tick++) {
            double value = vertical.value(tick);
            line("grid", horizontal.min(), value, horizontal.max(), value);
            shapes.add(Markup.of(
                    "<text class='end' x='{}' y='{}'>{}</text>", left - 6, y(value) + 4, vertical.label(tick)));
        }
        shapes.add(Markup.of(
                "<text transform='translate(12 {}) rotate(-90)'>{}</text>", (TOP + BOTTOM) / 2, vertical.title()));
    }

    private double x(double value) {
        return left + (right - left) * horizontal.position(value);
    }

    private double y(double value) {
        return BOTTOM - (BOTTOM - TOP) * vertical.position(value);
    }

    void line(String style, double x1, double y1, double x2, double y2) {
        shapes.add(Markup.of("<path class='{}' d='M{} {}L{} {}'/>", style, x(x1), y(y1), x(x2), y(y2)));
    }

    /** One of many points. */
    void dot(double x, double y) {
        shapes.add(Markup.of("<circle class='dot' cx='{}' cy='{}' r='2.2'/>", x(x), y(y)));
    }

    void marker(String style, double radius, double x, double y, String tooltip) {
        shapes.add(Markup.of(
                "<circle class='{}' cx='{}' cy='{}' r='{}'><title>{}</title></circle>",
                style,
                x(x),
                y(y),
                radius,
                tooltip));
    }

    Markup render() {
        return Markup.of(
                "<svg viewBox='0 0 {} {}' role='img' aria-label='{} by {}'>\n{}</svg>",
                WIDTH,
                HEIGHT,
                vertical.title(),
                horizontal.title(),
                Markup.join(shapes));
    }
}
