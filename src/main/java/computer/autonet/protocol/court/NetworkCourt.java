package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import java.time.Duration;
import java.util.Optional;

/**
 * The court of computing jurors that a network has from its genesis (COURT-11). Its id follows from the network's, so no gateway
 * can substitute another.
 */
public final class NetworkCourt {
    private NetworkCourt() {}

    /** Empty for a network that began under earlier rules. */
    public static Optional<ProcessId> of(Genesis genesis) {
        return RulesFeature.NETWORK_COURT.isEnacted(genesis.law())
                ? Optional.of(id(genesis.networkId()))
                : Optional.empty();
    }

    /** The id that the court has, if the network has one. */
    public static ProcessId id(Hash network) {
        return ProcessId.owned(Kind.COURT, network, network);
    }

    /** A vote ends when all have voted, so its long deadline delays only a trial with a silent juror. */
    static CourtState initial(Genesis genesis) {
        long vote = Duration.ofMinutes(30).toMillis();
        long wait = Math.max(5_000, genesis.scaledMillis(Duration.ofMinutes(10).toMillis()));
        var terms = new CourtTerms(3, Amount.ofTokens(1), Amount.ofTokens(2), wait, vote, vote, wait, 0);
        return new CourtEvent.Begun(genesis.treasury(), "network", terms).begun();
    }
}
