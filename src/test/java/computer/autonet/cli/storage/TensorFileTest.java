package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TensorFileTest {
    @ParameterizedTest
    @CsvSource({"-1, FORMAT_UNKNOWN", "1, FORMAT_UNKNOWN", "8388609, TOO_LARGE", "100000001, FORMAT_UNKNOWN"})
    void aHeaderLengthOutOfRangeIsRefused(long length, String code) {
        byte[] prefix = ByteBuffer.allocate(Long.BYTES)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putLong(length)
                .array();
        assertThatThrownBy(() -> TensorFile.headerSize(prefix)).hasMessageStartingWith(code);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'w'",
                "[]",
                "{'w':1}",
                "{'w':{'data_offsets':[4,0]}}",
                "{'w':{'data_offsets':[0,9223372036854775807]}}",
                "{'w':{'data_offsets':[0,4]},'w':{'data_offsets':[4,8]}}"
            })
    void aMalformedHeaderIsRefused(String header) {
        byte[] json = header.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        assertThatThrownBy(() -> TensorFile.read(json)).hasMessageStartingWith("FORMAT_UNKNOWN");
    }
}
