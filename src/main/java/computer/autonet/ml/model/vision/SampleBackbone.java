package computer.autonet.ml.model.vision;

import java.util.List;
import java.util.Map;

/** Architectures for known-answer tests and benchmarks. */
public enum SampleBackbone {
    TINY_RESNET,
    TINY_TRANSFORMER,
    RESNET_18,
    DINOV2_SMALL;

    Map<String, String> settings() {
        return switch (this) {
            case TINY_RESNET -> ResNet.settings(26, false, List.of(1, 1), List.of(26, 50));
            case TINY_TRANSFORMER -> VisionTransformer.settings(2, 26, 2, 35, 4, 1e-6f);
            case RESNET_18 -> ResNet.settings(64, false, List.of(2, 2, 2, 2), List.of(64, 128, 256, 512));
            case DINOV2_SMALL -> VisionTransformer.settings(12, 384, 6, 1_536, 14, 1e-6f);
        };
    }
}
