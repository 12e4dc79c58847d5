package computer.autonet.ml.language;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.training.BlobRef;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** LLAMA-07 */
class HeapShareTest {
    private static HeapShare.Weights weights(int bytes) {
        return new HeapShare.Weights(Map.of("001.safetensors", BlobRef.of(new byte[bytes])), bytes, 0);
    }

    private static long cacheBytes(long heap, List<HeapShare.Weights> models) {
        return HeapShare.cacheBytes(heap, models, models.size());
    }

    @Test
    void aCopyOnADeviceTakesNoRoomFromTheCpusCopy() {
        assertThat(HeapShare.cacheBytes(1_000, List.of(weights(600), weights(600)), 1))
                .isEqualTo(200);
    }

    @Test
    void twoAdaptersOfOneBaseCountItsWeightsOnce() {
        assertThat(cacheBytes(1_000, List.of(weights(600)))).isEqualTo(200);
        assertThat(cacheBytes(1_000, List.of(weights(600), weights(600)))).isEqualTo(100);
        assertThat(cacheBytes(1_000, List.of(weights(600), weights(200)))).isEqualTo(50);
    }

    @Test
    void quantizedWeightsLeaveMoreRoomAndAreHeldBesideTheExactOnes() {
        var quantized = new HeapShare.Weights(weights(640).blobs(), 0, 400);
        assertThat(cacheBytes(1_000, List.of(quantized))).isEqualTo(400);
        assertThat(cacheBytes(1_000, List.of(quantized, weights(640)))).isEqualTo(40);
        assertThat(cacheBytes(10_000, List.of(quantized))).isEqualTo(5_000);
    }
}
