package computer.autonet.adapter.training;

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

    /** Touched by the training thread only. */
    private static boolean passed;

    private KnownRuns() {}

    /** Passes at once after the first time. */
    static void check(TorchEngine engine) {
        if (!passed) {
            for (Architecture architecture : Architecture.values()) {
                mustBe(architecture, Tables.at(ROOTS, architecture), root(engine, architecture));
            }
            passed = true;
        }
    }

    static void mustBe(Architecture architecture, Hash known, Hash here) {
        if (!known.equals(here)) {
            throw new TrainingException(
                    TrainingException.Reason.NOT_REPRODUCIBLE,
                    "this machine trains the known " + architecture.label() + " to " + here.brief() + ", not "
                            + known.brief(),
                    "take part from another machine: the network would take the work of this one for forged");
        }
    }

    static Hash root(TorchEngine engine, Architecture architecture) {
        var model = new ModelSpec(architecture, 8, 8, 10);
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
                        new TrainingPlan(model, 1, 12, 32, 2_000, 8),
                        network.initial(1),
                        GreyImages.of(model.rows(), model.cols(), model.classes(), 16, labels, pixels),
                        Watcher.NONE)
                .trace()
                .root();
    }
}
