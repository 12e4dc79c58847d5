package computer.autonet.service.train.search;

import static computer.autonet.base.Amount.ofTokens;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SearchReserveTest {
    private final SearchReserve reserve = new SearchReserve(ofTokens(100));

    @Test
    void aTrialGetsWhatAVoidAttemptTookUntilAllTrialsTogetherHaveUsedTheReserve() {
        assertThat(reserve.topUp(ofTokens(65), List.of(ofTokens(100), ofTokens(200))))
                .contains(ofTokens(35));
        assertThat(reserve.topUp(ofTokens(65), List.of(ofTokens(135), ofTokens(200))))
                .contains(ofTokens(35));
        assertThat(reserve.topUp(ofTokens(65), List.of(ofTokens(135), ofTokens(235))))
                .isEmpty();
    }

    @Test
    void aTopUpIsNeverNeedlessAndNeverLooksLikeAPaidRound() {
        assertThat(reserve.topUp(ofTokens(120), List.of(ofTokens(200)))).isEmpty();
        assertThat(reserve.topUp(ofTokens(0), List.of(ofTokens(200)))).isEmpty();
    }
}
