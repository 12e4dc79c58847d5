package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.port.market.Pieces;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No stake, quota or count holds a provider below 50,000 rows a second. */
class SellingPaceTest {
    private static final long TARGET_PER_MINUTE = 60 * 50_000;

    /** A little above the target, to make up for the first hour. */
    private static final int ROWS_PER_SECOND = 52_000;

    private static final Amount INVITATION = Amount.ofTokens(600);

    @Test
    void sell10Market39Blob22AProviderWithTheStakeSellsAtFullSpeedAcrossItsFirstSettlements() {
        var seller = new SimulatedSeller(ROWS_PER_SECOND, Pieces.MAX_ROWS, Amount.ofTokens(1_400)).run(25);
        assertThat(seller.rowsPerMinute.subList(1, 25)).allMatch(rows -> rows >= TARGET_PER_MINUTE);
        assertThat(seller.mostUnsettled).isGreaterThan(10_000);
    }

    @Test
    @Tag("faults")
    void sell10AnInvitedProviderSells50000RowsASecondForADay() {
        int minutes = 24 * 60;
        var seller = new SimulatedSeller(ROWS_PER_SECOND, Pieces.MAX_ROWS, INVITATION).run(minutes);
        List<Long> rows = seller.rowsPerMinute;
        long total = rows.stream().mapToLong(Long::longValue).sum();
        int steady = 1
                + IntStream.range(0, minutes)
                        .filter(minute -> rows.get(minute) < TARGET_PER_MINUTE)
                        .max()
                        .orElse(-1);
        System.out.printf(
                Locale.ROOT,
                "%,d rows a second; every minute from the %dth on has 50,000; stake %s ATN; at most %,d unsettled requests and %.1f GB on the node%n",
                total / 60 / minutes,
                steady + 1,
                seller.provider().stake().brief(),
                seller.mostUnsettled,
                seller.mostStoredBytes / 1e9);
        assertThat(total).isGreaterThanOrEqualTo(minutes * TARGET_PER_MINUTE);
        assertThat(steady).isLessThan(90);
    }
}
