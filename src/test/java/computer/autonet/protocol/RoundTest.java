package computer.autonet.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.rewards.Payout;
import computer.autonet.protocol.scoring.Agreement;
import computer.autonet.protocol.scoring.OpenedVote;
import computer.autonet.protocol.scoring.Weights;
import computer.autonet.protocol.yuma.U16Matrix;
import computer.autonet.protocol.yuma.YumaEpoch;
import computer.autonet.protocol.yuma.YumaOutcome;
import computer.autonet.protocol.yuma.YumaParameters;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rules of one round together, from scores to money, over many rounds with one liar of each kind. */
class RoundTest {
    private static final Hash SEEN = Hash.digest("seen");
    private static final List<Identity> COORDINATORS = parties("coordinator", 5);
    private static final List<Identity> SOLVERS = parties("solver", 4);
    private static final Identity ESCROW = Weights.escrow(new ProcessId(Kind.PROJECT, Hash.digest("project")));
    private static final List<Identity> COLUMNS =
            Stream.concat(SOLVERS.stream(), Stream.of(ESCROW)).sorted().toList();
    private static final Amount REWARD = Amount.ofTokens(100);

    private static List<Identity> parties(String name, int count) {
        var parties = new ArrayList<Identity>();
        for (int i = 0; i < count; i++) {
            parties.add(new Identity(Hash.digest(name + i)));
        }
        return parties.stream().sorted().toList();
    }

    /** Solver 3 has earned nothing; coordinator 3 invents evidence, coordinator 4 copies it and invents scores. */
    private static List<OpenedVote> votes(SplittableRandom random) {
        var honest = new TreeMap<Identity, Long>();
        for (int j = 0; j < 3; j++) {
            honest.put(SOLVERS.get(j), 400_000L + random.nextInt(600_001));
        }
        honest.put(SOLVERS.get(3), 0L);
        var invented = new TreeMap<Identity, Long>();
        invented.put(SOLVERS.get(3), Law.WHOLE);

        var votes = new ArrayList<OpenedVote>();
        for (int i = 0; i < 3; i++) {
            votes.add(new OpenedVote(COORDINATORS.get(i), honest, SEEN));
        }
        votes.add(new OpenedVote(COORDINATORS.get(3), honest, Hash.digest("guess")));
        votes.add(new OpenedVote(COORDINATORS.get(4), invented, SEEN));
        return votes;
    }

    @Test
    void overManyRoundsTheHonestShareTheRewardAndLiarsEarnNothing() {
        long seed = 77;
        var random = new SplittableRandom(seed);
        var bonds = U16Matrix.zero(3, COLUMNS.size());
        for (int round = 0; round < 200; round++) {
            String at = "seed " + seed + ", round " + round;
            var reached = (Agreement.Reached) Agreement.among(Law.FIRST, votes(random), 5, SOLVERS);
            assertThat(reached.deviating()).as(at).containsExactlyElementsOf(COORDINATORS.subList(3, 5));

            var rows = reached.standing().stream().map(OpenedVote::coordinator).toList();
            var equal = Collections.nCopies(rows.size(), Amount.ofTokens(1));
            var weights = U16Matrix.of(
                    COLUMNS.size(),
                    reached.standing().stream()
                            .map(vote -> Weights.of(vote, COLUMNS, ESCROW, SOLVERS.size()))
                            .toArray(int[][]::new));
            var decided = (YumaOutcome.Decided) YumaEpoch.compute(YumaParameters.of(Law.FIRST), equal, weights, bonds);
            bonds = decided.bonds();

            var incentives = named(COLUMNS, decided.incentive());
            incentives.remove(ESCROW);
            var payout = Payout.of(
                    Law.FIRST,
                    REWARD,
                    Law.WHOLE / 2,
                    Tables.empty(),
                    Tables.empty(),
                    incentives,
                    named(rows, decided.dividend()));
            assertThat(payout.total()).as(at).isEqualTo(REWARD);
            assertThat(payout.solvers().keySet()).as(at).containsExactlyElementsOf(SOLVERS.subList(0, 3));
            assertThat(payout.coordinators().keySet()).as(at).containsExactlyElementsOf(COORDINATORS.subList(0, 3));
            Amount most = Law.FIRST.share(Parameter.SOLVER_PAY, REWARD).share(1, 2L * SOLVERS.size());
            payout.solvers().forEach((solver, amount) -> {
                long score = reached.standing().get(0).scoreOf(solver);
                assertThat(amount).as(at).isBetween(most.share(score - 100, Law.WHOLE), most.share(score, Law.WHOLE));
            });
        }
        int solver = COLUMNS.indexOf(SOLVERS.get(3));
        for (int coordinator = 0; coordinator < 3; coordinator++) {
            int[] expected = {65_535, 65_535, 65_535, 65_535, 65_535};
            expected[solver] = 0;
            assertThat(bonds.row(coordinator)).as("bonds").containsExactly(expected);
        }
    }

    private static SortedMap<Identity, Long> named(List<Identity> parties, List<Long> shares) {
        var named = new TreeMap<Identity, Long>();
        for (int i = 0; i < parties.size(); i++) {
            named.put(parties.get(i), shares.get(i));
        }
        return named;
    }
}
