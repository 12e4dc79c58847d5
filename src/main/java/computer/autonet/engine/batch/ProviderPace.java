package computer.autonet.engine.batch;

/** The speed and the recent failures of one provider in one job. */
final class ProviderPace {
    private static final double DECAY = 0.6;
    private static final int MAX_FAILURES = 3;

    /** The first pieces are small, and run on cold code. By this many answers they hardly count. */
    private static final int STEADY_ANSWERS = 6;

    /** In piece times: ten minutes by default, as in MARKET-11. */
    private static final int SUSPENSION = 60;

    private double units;
    private double millis;
    private long lastAnswerMillis = Long.MIN_VALUE;
    private long rowLimit = Integer.MAX_VALUE;
    private long answers;
    private int failures;
    private long restMillis = Long.MIN_VALUE;

    boolean isMeasured() {
        return units > 0;
    }

    boolean isSteady() {
        return answers >= STEADY_ANSWERS;
    }

    /** Units per millisecond. */
    double rate() {
        return units / Math.max(1, millis);
    }

    long rowLimit() {
        return rowLimit;
    }

    /** When the provider could begin with a piece, which may have waited behind another. */
    long begun(long askedMillis) {
        return Math.max(askedMillis, lastAnswerMillis);
    }

    void answered(long pieceUnits, long askedMillis, long now) {
        // The first piece may have waited for the model to load, so the second replaces it.
        double kept = answers == 1 ? 0 : DECAY;
        units = units * kept + pieceUnits;
        millis = millis * kept + (now - begun(askedMillis));
        lastAnswerMillis = now;
        answers++;
        failures = 0;
        limitRows(rowLimit + 1 + rowLimit / 8);
    }

    void limitRows(long rows) {
        rowLimit = Math.min(Integer.MAX_VALUE, rows);
    }

    /** Pieces that fail together count once. */
    void failed(long now, long pieceMillis) {
        if (!isResting(now)) {
            failures++;
            restMillis = now + (failures < MAX_FAILURES ? failures * pieceMillis / 10 : SUSPENSION * pieceMillis);
        }
    }

    boolean isResting(long now) {
        return now < restMillis;
    }

    boolean isSuspended(long now) {
        return failures >= MAX_FAILURES && isResting(now);
    }
}
