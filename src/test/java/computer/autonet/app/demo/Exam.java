package computer.autonet.app.demo;

import java.util.List;
import java.util.Locale;

/** Demos without adversaries, and the least that the median of five seeds must reach. */
enum Exam {
    HONEST(0.95, 0.98, 10, "digits", "mlp", "iid"),
    UNEVEN(0.93, 0.80, 10, "digits", "mlp", "dirichlet:0.5"),
    FASHION(0.85, 0.98, 20, "fashion", "cnn", "iid");

    private final double least;
    private final double leastPaid;
    private final int rounds;
    private final String dataset;
    private final String model;
    private final String split;

    Exam(double least, double leastPaid, int rounds, String dataset, String model, String split) {
        this.least = least;
        this.leastPaid = leastPaid;
        this.rounds = rounds;
        this.dataset = dataset;
        this.model = model;
        this.split = split;
    }

    String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The accuracy of the last model. */
    double least() {
        return least;
    }

    /** How many of the updates are accepted, and so paid for their work (REWARD-05). */
    double leastPaid() {
        return leastPaid;
    }

    DemoOptions options(long seed) {
        var options = new DemoOptions();
        options.rounds = rounds;
        options.dataset = dataset;
        options.model = model;
        options.split = split;
        options.seed = seed;
        return options;
    }

    static double median(List<Double> values) {
        return values.stream().sorted().toList().get(values.size() / 2);
    }
}
