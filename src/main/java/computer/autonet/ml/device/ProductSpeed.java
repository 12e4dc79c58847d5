package computer.autonet.ml.device;

import computer.autonet.ml.tensor.FloatMatrix;
import computer.autonet.ml.tensor.cpu.CpuOps;
import java.time.Duration;
import java.util.SplittableRandom;

/** The speed of a 256 × 576 × 1536 matrix product with frozen weights, in GFLOP/s by elapsed time. It leaves out transfers, so a whole step gains less. */
public record ProductSpeed(double deviceGflops, double cpuGflops) {
    private static final int ROWS = 256;
    private static final int INPUTS = 576;
    private static final int OUTPUTS = 1_536;

    /** Products in each timed batch, so that waiting for the device does not dominate. */
    private static final int BATCH = 8;

    /** The first batch includes compilation. */
    private static final int MIN_BATCHES = 2;

    private static final Duration TIMING = Duration.ofSeconds(1);

    /** Times each side for about a second, and takes its fastest batch. */
    public static ProductSpeed measure(Device device, int cpuThreads) {
        FloatMatrix x = operand(ROWS);
        FloatMatrix weight = operand(OUTPUTS);
        var cpu = new CpuOps(cpuThreads);
        return new ProductSpeed(
                gflopsOf(device), gflops(() -> cpu.linear(cpu.constant(x), cpu.frozen(weight), null), () -> {}));
    }

    /** Times only the device. */
    public static double gflopsOf(Device device) {
        FloatMatrix x = operand(ROWS);
        return device.withTape(tape -> {
            var ops = new DeviceOps(tape, true);
            var layer = DeviceLinear.of(tape, ops.constant(operand(OUTPUTS)));
            DeviceBuffer y = tape.activation(ROWS * OUTPUTS);
            return gflops(() -> layer.forward(ops.constant(x), 0, ROWS, null, y, Output.PLAIN), tape.queue()::finish);
        });
    }

    private static FloatMatrix operand(int rows) {
        return FloatMatrix.uniform(rows, INPUTS, 1, new SplittableRandom(rows));
    }

    private static double gflops(Runnable product, Runnable await) {
        long fastest = Long.MAX_VALUE;
        long start = System.nanoTime();
        for (int batch = 0; batch < MIN_BATCHES || System.nanoTime() - start < TIMING.toNanos(); batch++) {
            long began = System.nanoTime();
            for (int i = 0; i < BATCH; i++) {
                product.run();
            }
            await.run();
            fastest = Math.min(fastest, System.nanoTime() - began);
        }
        return 2.0 * BATCH * ROWS * INPUTS * OUTPUTS / fastest;
    }
}
