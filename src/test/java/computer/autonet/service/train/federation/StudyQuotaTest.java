package computer.autonet.service.train.federation;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import computer.autonet.base.Amount;
import org.junit.jupiter.api.Test;

class StudyQuotaTest {
    @Test
    void fedt01AMemberIsWarnedBeyondTheDefaultQuotaOfItsBalance() {
        long quota = 2 * ConfigFactory.parseResources("application.conf").getBytes("autonet.blobs.per-atn");
        assertThat(new StudyQuota(quota).warning(Amount.ofTokens(2))).isEmpty();
        assertThat(new StudyQuota(quota + 1).warning(Amount.ofTokens(2)).orElseThrow())
                .contains("less than 3 ATN");
    }
}
