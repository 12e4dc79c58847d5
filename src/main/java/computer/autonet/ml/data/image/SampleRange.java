package computer.autonet.ml.data.image;

/** The sample values that become black and white when an image of more than 8 bits is reduced to 8. */
public record SampleRange(double low, double high) {
    public SampleRange {
        if (!Double.isFinite(high - low) || low >= high) {
            throw new IllegalArgumentException("a sample range is finite and not empty");
        }
    }

    /** For example {@code 100 to 4095}. */
    public String describe() {
        return ((float) low + " to " + (float) high).replaceAll("\\.0\\b", "");
    }

    /** From 0 to 255; 0 for NaN. */
    int level(double sample) {
        return (int) Math.round(Math.max(0, Math.min(1, (sample - low) / (high - low))) * 255);
    }
}
