package computer.autonet.ml.training.cpu1;

import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.port.training.GreyImages;
import computer.autonet.port.training.ModelSpec;
import computer.autonet.port.training.ModelSpec.Architecture;
import computer.autonet.port.training.Trainer.Watcher;
import computer.autonet.port.training.TrainingException;
import computer.autonet.port.training.TrainingPlan;
import java.util.EnumMap;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * One short run of each architecture whose trace is known (TRAIN-08). A machine on which it comes out otherwise would have its
 * own work taken for forged, and take that of others for it: it neither trains nor measures.
 */
final class KnownRuns {
    private static final int IMAGES = 64;

    private static final Map<Architecture, Hash> ROOTS = new EnumMap<>(Map.of(
            Architecture.MLP, Hash.ofHex("35c9e5985b837e8ee4faefae326d7b2065a762e94a49c8545446a339e4018fcb"),
            Architecture.CNN, Hash.ofHex("df8f5b7456aafb9e8633d5140d8a1d7960b0994d65b0ebe246a8f4a3813723c1")));

    /** oneDNN splits the convolutions of large images by the size of the processor's cache, which 8 x 8 pixels never fill. */
    private static final TrainingPlan LARGE_CNN =
            new TrainingPlan(new ModelSpec(Architecture.CNN, 64, 64, 10), 1, 2, 8, 2_000, 2);

    private static final Hash LARGE_CNN_ROOT =
            Hash.ofHex("1c2186055dd6826d4ddb3f5097dbdf40d80e04ec52a4a76c0bcadc83e37271f6");

    /** Touched by the training thread only. */
    private static boolean passed;

    private KnownRuns() {}

    /** Passes at once after the first time. */
    static void check(TorchEngine engine) {
        if (!passed) {
            for (Architecture architecture : Architecture.values()) {
                mustBe(architecture, Tables.at(ROOTS, architecture), root(engine, architecture));
            }
            mustBe(Architecture.CNN, LARGE_CNN_ROOT, root(engine, LARGE_CNN));
            passed = true;
        }
    }

    static void mustBe(Architecture architecture, Hash known, Hash here) {
        if (!known.equals(here)) {
            throw new TrainingException(
                    TrainingException.Reason.NOT_REPRODUCIBLE,
                    "this machine trains the known " + architecture.label() + " to " + here.brief() + ", not "
                            + known.brief(),
                    "use another machine: the network would treat this machine's work as forged");
        }
    }

    static Hash root(TorchEngine engine, Architecture architecture) {
        return root(engine, new TrainingPlan(new ModelSpec(architecture, 8, 8, 10), 1, 12, 32, 2_000, 8));
    }

    private static Hash root(TorchEngine engine, TrainingPlan plan) {
        var model = (ModelSpec) plan.model();
        var random = new SplittableRandom(IMAGES);
        byte[] labels = new byte[IMAGES];
        byte[] pixels = new byte[IMAGES * model.pixels()];
        for (int i = 0; i < labels.length; i++) {
            labels[i] = (byte) random.nextInt(model.classes());
        }
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = (byte) random.nextInt(17);
        }
        var network = new Network(model);
        return engine.train(
                        network,
                        plan,
                        network.initial(1),
                        GreyImages.of(model.rows(), model.cols(), model.classes(), 16, labels, pixels),
                        Watcher.NONE)
                .trace()
                .root();
    }
}
