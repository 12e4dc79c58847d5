package computer.autonet.protocol.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.genesis.Judiciary;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.trial.CourtTerms;
import java.time.Duration;
import java.util.Optional;

/**
 * The courts that a network has from its genesis: one of computing jurors (COURT-11), and optionally one of judges (COURT-16). Their
 * ids follow from the network's, so no gateway can substitute others.
 */
public final class NetworkCourt {
    private static final Amount FEE = Amount.ofTokens(1);
    private static final Amount BOND = Amount.ofTokens(2);

    /** A vote ends when all have voted, so its long deadline delays only a trial with a silent juror. */
    private static final long VOTE_MILLIS = Duration.ofMinutes(30).toMillis();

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

    /** Whether a court with this id can exist without a founding entry. */
    public static boolean isFromGenesis(ProcessId id, Hash network) {
        return id.equals(id(network)) || id.equals(Judiciary.court(network));
    }

    static CourtState initial(ProcessId id, Genesis genesis) {
        if (of(genesis).equals(Optional.of(id))) {
            return computing(genesis);
        }
        return genesis.judgesCourt().equals(Optional.of(id)) ? judges(genesis) : new CourtState.Unfounded();
    }

    /** VOTE-15: the longest review with an appeal at the judges' court, without the wait for a beacon; 0 for any other court. */
    public static long reviewMillis(ProcessId court, Genesis genesis, Law law) {
        if (!genesis.judgesCourt().equals(Optional.of(court))) {
            return 0;
        }
        CourtTerms terms = judgesTerms(genesis);
        long judges = terms.evidenceMillis() + terms.sealMillis() + terms.openMillis();
        return judges + terms.appealMillis() + 2 * law.get(Parameter.REPORT_VOTE_TIME);
    }

    private static CourtState judges(Genesis genesis) {
        return new CourtEvent.Begun(genesis.treasury(), "judges", judgesTerms(genesis)).begun();
    }

    /** A slow machine may have several long cases before it. People need as long to appeal as to answer a report. */
    private static CourtTerms judgesTerms(Genesis genesis) {
        long appeal = ReportTrial.reportMillis(genesis, genesis.law());
        Judiciary named = genesis.judiciary();
        return new CourtTerms(
                3, FEE, BOND, 1_000, 2 * VOTE_MILLIS, VOTE_MILLIS, appeal, 1, false, named.jurors(), named.judge());
    }

    private static CourtState computing(Genesis genesis) {
        long wait = Math.max(5_000, genesis.scaledMillis(Duration.ofMinutes(10).toMillis()));
        var terms = new CourtTerms(
                3,
                FEE,
                BOND,
                wait,
                VOTE_MILLIS,
                VOTE_MILLIS,
                wait,
                0,
                false,
                genesis.judiciary().jurors(),
                "");
        return new CourtEvent.Begun(genesis.treasury(), "network", terms).begun();
    }
}
