package computer.autonet.ml.training.djl;

import computer.autonet.port.training.TrainingException;
import java.util.Set;

/** The one platform whose native PyTorch libraries the program carries. */
final class TorchPlatform {
    private TorchPlatform() {}

    static void requireSupported(String system, String architecture) {
        if (!system.equals("Linux") || !Set.of("amd64", "x86_64").contains(architecture)) {
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "this model needs PyTorch, which is bundled only for Linux on x86-64, and this is " + system
                            + " on " + architecture,
                    "run it on an x86-64 Linux machine");
        }
    }
}
