package computer.autonet.ml.model.vision;

/** The kernel of cubic convolution (Keys, 1981). Libraries differ in its slope at a distance of 1. */
public record CubicKernel(double slope) {
    public static final CubicKernel PILLOW = new CubicKernel(-0.5);
    static final CubicKernel PYTORCH = new CubicKernel(-0.75);

    /** The weight of a sample at this offset; zero from a distance of 2. */
    public double weight(double offset) {
        double d = Math.min(2, Math.abs(offset));
        return d < 1 ? (d - 1) * ((slope + 2) * d * d - d - 1) : slope * (d - 1) * (d - 2) * (d - 2);
    }
}
