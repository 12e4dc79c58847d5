package computer.autonet.engine.survival;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.agreement.AgreementState.Standing;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.agreement.KeptBlob;
import computer.autonet.protocol.law.Law;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a payer could offer to nodes that take places by themselves, so that they lose their bonds. */
class GoodOffersTest {
    private static final Hash AGREEMENT = Hash.digest("agreement");

    private final GoodOffers offers = new GoodOffers(Amount.ZERO, 4_000);

    /** Of ten periods at 1 ATN, in the one with this number. */
    private static Standing offer(int bondTokens, long answerMillis, int period) {
        var terms = new AgreementTerms(
                List.of(new KeptBlob(Hash.digest("manifest"), 9, List.of())),
                3,
                Amount.ofTokens(1),
                Amount.ofTokens(bondTokens),
                10,
                60_000,
                4,
                answerMillis);
        return new Standing(
                new Identity(Hash.digest("payer")),
                terms,
                Law.FIRST,
                0,
                Tables.empty(),
                period,
                60_000,
                60_000,
                Optional.empty(),
                false,
                false,
                false);
    }

    @Test
    void agree02Agree07ThreeSilencesNeverCostMoreThanAPlaceCanEarn() {
        assertThat(offers.include(AGREEMENT, 0, offer(333, 4_000, 0))).isTrue();
        assertThat(offers.include(AGREEMENT, 0, offer(334, 4_000, 0))).isFalse();
        assertThat(offers.include(AGREEMENT, 0, offer(333, 4_000, 1))).isFalse();
    }

    @Test
    void agree02NobodyTakesAPlaceWhoseAuditsItCannotAnswerInTime() {
        assertThat(offers.include(AGREEMENT, 0, offer(1, 3_999, 0))).isFalse();
    }

    /** Whoever lost it was silent too often, for a reason that may last. */
    @Test
    void agree02APlaceThatWasLostIsNotTakenAgain() {
        offers.take(AGREEMENT, 1);
        assertThat(offers.include(AGREEMENT, 1, offer(1, 4_000, 0))).isFalse();
        assertThat(offers.include(AGREEMENT, 0, offer(1, 4_000, 0))).isTrue();
        offers.forget(AGREEMENT);
        assertThat(offers.include(AGREEMENT, 1, offer(1, 4_000, 0))).isTrue();
    }
}
