package computer.autonet.cli.project;

/** Forwards to the library's table. */
final class PredictionTable {
    static final String PROBABILITY_PREFIX = computer.autonet.service.serve.PredictionTable.PROBABILITY_PREFIX;

    private PredictionTable() {}

    static String rounded(float probability) {
        return computer.autonet.service.serve.PredictionTable.rounded(probability);
    }
}
