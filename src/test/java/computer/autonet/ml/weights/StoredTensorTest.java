package computer.autonet.ml.weights;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StoredTensorTest {
    @ParameterizedTest
    @CsvSource({"F32, 0x7f80", "BF16, 0x7f80", "F16, 0x7c00"})
    void infinityAndNanAreFoundAtEveryPositionAmongTheLargestFiniteValues(
            StoredTensor.Encoding encoding, int infinity) {
        int count = 11;
        byte[] bytes = new byte[count * encoding.width()];
        Arrays.fill(bytes, (byte) -1);
        var tensor = new StoredTensor(encoding, ByteBuffer.wrap(bytes));
        int[] highHalves = IntStream.rangeClosed(1, count)
                .map(i -> i * encoding.width() - Short.BYTES)
                .toArray();
        short lowest = (short) (0x8000 | (infinity - 1));
        Arrays.stream(highHalves).forEach(at -> tensor.bytes().putShort(at, lowest));
        for (int at : highHalves) {
            for (short bits : new short[] {(short) infinity, -1, lowest}) {
                tensor.bytes().putShort(at, bits);
                assertThat(tensor.isFinite()).isEqualTo(bits == lowest);
            }
        }
    }
}
