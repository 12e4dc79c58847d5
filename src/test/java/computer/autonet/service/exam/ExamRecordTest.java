package computer.autonet.service.exam;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExamRecordTest {
    @Test
    void aGradeBelongsToOneEndpointAndModel() {
        URI url = URI.create("http://127.0.0.1:8000/v1");
        assertThat(ExamRecord.ofUser(url, "a").file())
                .isEqualTo(ExamRecord.ofUser(URI.create(url + "/"), "a").file())
                .isNotIn(List.of(
                        ExamRecord.ofUser(url, "b").file(),
                        ExamRecord.ofUser(url.resolve("v2"), "a").file()));
    }
}
