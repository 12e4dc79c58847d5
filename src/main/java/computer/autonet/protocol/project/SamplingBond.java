package computer.autonet.protocol.project;

import computer.autonet.base.Amount;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import java.math.BigInteger;
import java.util.Optional;

/**
 * What a solver on owner-supplied data forfeits when a sample exposes it (OWNED-19). It outweighs the pay for the forgeries that
 * escape. It is limited to a coordinator's minimum stake, so that an owner's terms cannot put a worker's whole balance at risk.
 */
public record SamplingBond(ProjectTerms terms, Law law) {
    /** The pay for an update, divided by the probability that one forged segment is replayed; zero under full replay. */
    public Amount amount() {
        if (!applies()) {
            return Amount.ZERO;
        }
        // The law may have changed since the terms were accepted.
        return terms.samples() < minimumSamples()
                ? limit()
                : terms.updatePay(law).share(terms.recipe().segments(), terms.samples());
    }

    /** The stake that still covers the bond when it has shrunk as far as PROJ-04 allows. */
    public Amount stake() {
        return amount().share(Law.WHOLE, law.get(Parameter.STAKE_LEFT));
    }

    /** The terms' number of samples, raised until the bond is within its limit; 0 if that takes full replay. */
    public int sufficientSamples() {
        if (!applies()) {
            return terms.samples();
        }
        int samples = Math.max(terms.samples(), minimumSamples());
        return samples < terms.recipe().segments() && samples <= ProjectTerms.MAX_SAMPLES ? samples : 0;
    }

    Optional<Refusal> unfit() {
        return sufficientSamples() == terms.samples()
                ? Optional.empty()
                : ProjectTerms.no(
                        "with " + terms.samples()
                                + " samples and this reward, forging would pay despite the largest bond, " + limit()
                                + " ATN",
                        "lower the reward, or set samples to " + sufficientSamples());
    }

    private boolean applies() {
        return RoundPolicies.verification(terms).bondedSamples() > 0;
    }

    private int minimumSamples() {
        BigInteger segments = BigInteger.valueOf(terms.recipe().segments());
        BigInteger[] quotient = terms.updatePay(law).units().multiply(segments).divideAndRemainder(limit().units());
        return quotient[0].min(segments).intValueExact() + quotient[1].signum();
    }

    private Amount limit() {
        return law.minimumStake(Role.COORDINATOR);
    }
}
