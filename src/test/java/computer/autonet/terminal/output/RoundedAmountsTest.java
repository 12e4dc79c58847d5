package computer.autonet.terminal.output;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoundedAmountsTest {
    @ParameterizedTest
    @CsvSource({
        "0, 0, 0",
        "600, 600, 600",
        "133.333333333333333332, 133.3333, 133.3334",
        "0.99999, 0.9999, 1",
        "0.00001259, 0.0000125, 0.0000126",
        "0.000000000000000001, 0.000000000000000001, 0.000000000000000001"
    })
    void cli30TextIsRoundedAndJsonIsExact(String exact, String down, String up) {
        Amount amount = Amount.parseTokens(exact);
        Report report = new Report().with("has", amount).withCost("fee", amount);
        assertThat(report.text()).isEqualTo("has  %s ATN\nfee  %s ATN\n", down, up);
        assertThat(new Report().with("rows", List.of(report)).text()).contains(down + " ATN  " + up + " ATN");
        assertThat(report.json()).isEqualTo("{\"has\":\"%s\",\"fee\":\"%s\"}", exact, exact);
    }

    @Test
    void cli30AShownBalanceCanBeSpentAndAShownShortfallIsEnough() {
        var random = new Random(1);
        for (int i = 0; i < 2_000; i++) {
            var amount = new Amount(new BigInteger(random.nextInt(120), random));
            Amount percent = amount.share(1, 100);
            assertThat(Amount.parseTokens(amount.brief())).isBetween(amount.minus(percent), amount);
            assertThat(Amount.parseTokens(amount.briefUp())).isBetween(amount, amount.plus(percent));
        }
    }
}
