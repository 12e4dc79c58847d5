package computer.autonet.engine.survival;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.agreement.AgreementState.Standing;
import computer.autonet.protocol.agreement.AgreementTerms;
import computer.autonet.protocol.law.Parameter;
import java.util.HashSet;
import java.util.Set;

/** Which free places a node takes by itself: anybody can offer some that only cost whoever takes them (AGREE-02). */
final class GoodOffers {
    private record Place(Hash agreement, int number) {}

    private final Amount leastPay;
    private final long leastAnswerMillis;
    private final Set<Place> had = new HashSet<>();

    /**
     * None was taken yet.
     *
     * @param leastPay for a GiB and a day
     * @param leastAnswerMillis that the node needs to answer an audit
     */
    GoodOffers(Amount leastPay, long leastAnswerMillis) {
        this.leastPay = leastPay;
        this.leastAnswerMillis = leastAnswerMillis;
    }

    /** Who is silent until its place is free again must not lose more than it can earn; and who was would be so again. */
    boolean include(Hash agreement, int place, Standing standing) {
        AgreementTerms terms = standing.terms();
        Amount risk = standing.silenceFine(terms.bond()).share(standing.law().get(Parameter.AUDIT_SILENCES), 1);
        return !standing.ending()
                && !had.contains(new Place(agreement, place))
                && terms.pays(leastPay)
                && terms.answerMillis() >= leastAnswerMillis
                && terms.price().share(terms.periods() - standing.period(), 1).covers(risk);
    }

    /** The node has this place now. */
    void take(Hash agreement, int place) {
        had.add(new Place(agreement, place));
    }

    /** Nobody offers its places any more. */
    void forget(Hash agreement) {
        had.removeIf(place -> place.agreement().equals(agreement));
    }
}
