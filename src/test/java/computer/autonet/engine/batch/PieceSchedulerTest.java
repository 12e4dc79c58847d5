package computer.autonet.engine.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PieceSchedulerTest {
    private static final long ROWS = 30_000;
    private static final double LOCAL_MILLIS = ROWS * SimulatedJob.ROW_MILLIS;

    @ParameterizedTest
    @CsvSource({"8,1,1", "16,1,2", "16,128,3"})
    void batch01ProvidersStayBusyAndNoRowIsPaidTwice(int providers, int batchRows, long seed) {
        var job = new SimulatedJob(ROWS, providers, seed);
        job.batchRows = batchRows;

        assertThat(LOCAL_MILLIS / job.run()).isGreaterThan(0.85 * providers);
        assertThat(job.paidRows()).isEqualTo(ROWS);
        assertThat(job.checkedRows)
                .isBetween(2L * providers * RowSampler.LEAST, 13L * providers * RowSampler.FULL / 10);
        assertThat(job.sellers).allMatch(seller -> seller.largestPiece * SimulatedJob.ROW_MILLIS < 12_000);
    }

    @Test
    void theTimeLeftIsShownOnlyOnceLoadingTheModelNoLongerDistortsIt() {
        var job = new SimulatedJob(ROWS, 8, 1);
        job.loadMillis = 8_000;

        long end = job.run();

        assertThat(job.forecasts).containsKey(60_000L);
        job.forecasts.forEach(
                (now, left) -> assertThat(now + left).as("end, at %d ms", now).isBetween(0.8 * end, 1.5 * end));
    }

    @Test
    void batch01AProviderThatJoinsLateGetsItsShare() {
        var job = new SimulatedJob(6_000, 2, 1);
        job.sellers.get(1).joinMillis = 100_000;

        job.run();

        assertThat(job.sellers.get(1).rows).isBetween(1_800L, 2_200L);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 60_000, 195_000})
    void batch03OneKilledAndOneSlowProviderOfEightAddAtMost40Percent(long deathMillis) {
        var job = new SimulatedJob(ROWS, 8, deathMillis);
        job.sellers.get(0).deathMillis = deathMillis;
        job.sellers.get(1).slowness = 3;

        assertThat((double) job.run()).isLessThan(1.4 * LOCAL_MILLIS / 8);
        assertThat(job.paidRows()).isEqualTo(ROWS);
    }

    @ParameterizedTest
    @CsvSource({"100,100,false,1", "3000,100,false,2", "3000,100,true,3", "3000,0.03,true,1"})
    void batch02DearerProvidersNeedALongJobOrALimitAndSpareBudget(long rows, String budget, boolean limit, int used) {
        var job = new SimulatedJob(rows, 3, 1);
        job.sellers.get(1).price = SimulatedJob.PRICE.share(3, 2);
        job.sellers.get(2).price = SimulatedJob.PRICE.share(2, 1);
        job.budget = Amount.parseTokens(budget);
        job.maxPrice = Optional.of(job.sellers.get(2).price).filter(price -> limit);

        job.run();

        assertThat(job.sellers).filteredOn(seller -> seller.rows > 0).isEqualTo(job.sellers.subList(0, used));
    }

    @Test
    void batch02ADearProviderGainsNothingByJoiningFirst() {
        var job = new SimulatedJob(1_000, 2, 1);
        job.sellers.get(0).price = Amount.ofTokens(1);
        job.sellers.get(1).joinMillis = 20_000;

        job.run();

        assertThat(job.sellers.get(0).rows).isZero();
    }

    @Test
    void batch02TheOnlyProviderGetsAtMostTenTimesTheUsualPriceUnlessTheJobHasALimit() {
        var job = new SimulatedJob(100, 1, 1);
        job.sellers.get(0).price = SimulatedJob.PRICE.share(11, 1);
        assertThatThrownBy(job::run).hasMessage("the job stalls after 0 rows");

        for (int factor : new int[] {10, 11}) {
            var accepted = new SimulatedJob(100, 1, 1);
            accepted.sellers.get(0).price = SimulatedJob.PRICE.share(factor, 1);
            accepted.maxPrice = Optional.of(accepted.sellers.get(0).price).filter(price -> factor > 10);
            accepted.run();
            assertThat(accepted.paidRows()).isEqualTo(100);
        }
    }

    @Test
    void batch02ACheapProviderWithoutRoomDoesNotExcludeTheUsualPrice() {
        var job = new SimulatedJob(1_000, 2, 1);
        job.sellers.get(0).price = SimulatedJob.PRICE.share(1, 10);
        job.sellers.get(0).room = Amount.ZERO;

        assertThat(job.run()).isLessThan(70_000);
    }

    @Test
    void market22AProviderIsHeldWhileItsOpenAndUnclearedPiecesCostAQuarterOfASlash() {
        var checks = new PieceChecks(SimulatedJob.WINDOW_MILLIS, 0);
        Hash provider = Hash.digest("provider");
        Amount one = Amount.ofTokens(1);
        checks.quote(List.of(new ProviderQuote(provider, one, 4, one, one, Amount.ofTokens(3), false)));
        checks.answered(provider, 1, one);
        checks.begin(2, 1);
        checks.answered(provider, 2, one);
        checks.answered(provider, 3, one);
        assertThat(checks.held()).isEmpty();

        checks.open(new PieceScheduler.Piece(4, provider, new RowRange(0, 1), 1, one, 0, 0));
        assertThat(checks.held()).containsExactly(provider);
        assertThat(checks.isCleared(3)).isFalse();

        checks.end(provider, 2, 1);
        assertThat(checks.held()).isEmpty();
        assertThat(checks.isCleared(3)).isTrue();
    }

    @Test
    void batch05AProviderThatIsAThousandTimesFasterThanTheBuyerNeverWaitsForIt() {
        long[] millis = new long[2];
        for (int checked = 0; checked < 2; checked++) {
            var job = new SimulatedJob(2_000_000, 1, 1);
            job.sellers.get(0).slowness = 0.001;
            job.share = checked * BatchPolicy.DEFAULT_CHECK;
            millis[checked] = job.run();
            assertThat(job.checkedRows).isBetween(checked * 300L, 400L);
        }

        assertThat(millis[1]).isLessThan(millis[0] + 1_000);
    }

    @Test
    void batch04AJobWaitsForRoomInTheStake() {
        var job = new SimulatedJob(1_500, 1, 1);
        job.sellers.get(0).room = SimulatedJob.PRICE.share(1_000, 1);

        assertThat(job.run()).isBetween(SimulatedJob.WINDOW_MILLIS, SimulatedJob.WINDOW_MILLIS + 60_000);
    }

    @Test
    void batch05ChecksEndWithinTheWindowEvenIfTheyCannotKeepUp() {
        var job = new SimulatedJob(ROWS, 16, 1);
        job.share = Law.WHOLE;

        job.run();

        assertThat(job.checkedRows).isEqualTo(ROWS);
        assertThat(job.longestCheckMillis).isLessThan(SimulatedJob.WINDOW_MILLIS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.03", "100"})
    void batch02Batch03AProjectsMarketGetsTheLowestPriceOnceForEachRow(String budget) {
        var job = new SimulatedJob(3_000, 4, 1);
        job.market = BatchPolicy.Market.PROJECT;
        job.budget = Amount.parseTokens(budget);
        job.sellers.get(2).slowness = 300;
        job.sellers.get(3).price = SimulatedJob.PRICE.share(3, 2);

        job.run();

        assertThat(job.paidRows()).isEqualTo(3_000);
        assertThat(job.sellers.subList(0, 2)).allMatch(seller -> seller.rows > 1_000);
        assertThat(job.sellers.get(3).rows).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0.015,0", "100,500"})
    void batch02AtAProjectsMarketTheNextPriceGetsOnlyRowsWithoutRoom(String budget, long dearer) {
        var job = new SimulatedJob(1_500, 3, 1);
        job.market = BatchPolicy.Market.PROJECT;
        job.budget = Amount.parseTokens(budget);
        job.sellers.get(0).room = SimulatedJob.PRICE.share(1_000, 1);
        job.sellers.get(1).price = SimulatedJob.PRICE.share(3, 1);
        job.sellers.get(2).price = SimulatedJob.PRICE.share(4, 1);

        job.run();

        assertThat(job.sellers).map(seller -> seller.rows).containsExactly(1_500 - dearer, dearer, 0L);
    }

    @Test
    void batch02AConvictedProviderThatJoinsFirstGetsNoRowsAndAllOthersShareThem() {
        var job = new SimulatedJob(10_000, 4, 1);
        job.sellers.get(0).convicted = true;
        job.sellers.subList(1, 4).forEach(seller -> seller.joinMillis = 15_000);

        job.run();

        assertThat(job.sellers.get(0).rows).isZero();
        assertThat(job.sellers.subList(1, 4)).allMatch(seller -> seller.rows > 2_500);
    }
}
