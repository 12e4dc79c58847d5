package computer.autonet.cli.market;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CheckSamplerTest {
    private final Random random = new Random(1);

    /** The checked ones of requests with ten inputs each. */
    private List<Integer> checked(long share, int requests) {
        var sampler = new CheckSampler(share, random);
        sampler.expect(10L * requests);
        List<Integer> checked = IntStream.range(0, requests)
                .filter(request -> sampler.choose(10))
                .boxed()
                .toList();
        assertThat(sampler.chosen()).isEqualTo(checked.size());
        return checked;
    }

    @Test
    void theSmallestShareChecksOneRequestThatCanBeAny() {
        assertThat(IntStream.range(0, 100).mapToObj(run -> checked(1, 3)))
                .containsOnly(List.of(0), List.of(1), List.of(2));
        assertThat(new CheckSampler(1, random).choose(1)).isTrue();
    }

    @Test
    void theShareDecidesAmongManyRequests() {
        assertThat(checked(0, 1_000)).isEmpty();
        assertThat(checked(100_000, 1_000)).hasSizeBetween(70, 130);
        assertThat(checked(1_000_000, 1_000)).hasSize(1_000);
    }
}
