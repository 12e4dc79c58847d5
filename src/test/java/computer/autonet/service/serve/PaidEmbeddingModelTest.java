package computer.autonet.service.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaidEmbeddingModelTest {
    @ParameterizedTest
    @CsvSource({"512, 1, 8", "512, 9000, 8", "4096, 1, 8", "4096, 1000, 2", "4096, 1023, 1", "4096, 9000, 1"})
    void aRequestHasAsManyTextsAsAreSureToFit(int tokenLimit, int letters, int perRequest) {
        List<String> texts =
                IntStream.range(10, 26).mapToObj(i -> i + "ü".repeat(letters)).toList();

        List<List<String>> requests = PaidEmbeddingModel.requests(texts, tokenLimit);

        assertThat(requests).map(List::size).containsOnly(perRequest);
        assertThat(requests.stream().flatMap(List::stream)).containsExactlyElementsOf(texts);
    }
}
