package computer.autonet.service.train.plan;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.task.ScalingTerms;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class TrainingQuoteTest {
    private final PenguinOrders penguins = new PenguinOrders();

    @AfterEach
    void close() {
        penguins.close();
    }

    private static ProjectTerms terms(TrainingQuote quote) {
        assertThat(quote.refusal(false)).isEmpty();
        return quote.draft(quote.order().first());
    }

    private String refusal(String budget, KnownWorkers workers, String... flags) {
        return penguins.quote(budget, workers, flags)
                .refusal(false)
                .map(UserError::getMessage)
                .orElse("");
    }

    @Test
    void aNewProjectHasCheckersAQuorumAndItsFamilysOptimiser() {
        TrainingQuote quote = penguins.quote("500", KnownWorkers.NONE, "--solvers=8");
        TrainingJob job = quote.order().first();
        ScalingTerms scaling = terms(quote).scalingOrNone();

        assertThat(scaling.checkers()).isTrue();
        assertThat(scaling.quorum()).isPresent();
        assertThat(scaling.optimization())
                .isEqualTo(ModelFamily.named("mlp")
                        .scaledDefaults(job.initial().manifest(), job.data().trainingCount(), 8)
                        .optimization());
    }

    @Test
    void theOuterOptimiserKeepsTheWorkOfAGivenSchedule() {
        TrainingJob small = penguins.order("--solvers=8").first();
        var large =
                new ImportedData(small.data().shards(), 102_400, small.data().validation(), List.of(), 0);
        for (String flag : List.of("--seed=1", "--rounds=4", "--steps=100")) {
            JobPlanner flags = PenguinOrders.flags("--solvers=8", flag);
            TrainingJob plain = flags.job(small.initial(), large, JobPlanner.Scaling.OFF);
            TrainingJob scaled = flags.job(small.initial(), large, JobPlanner.Scaling.ON);

            assertThat(scaled.plan().optimization().momentumMicros()).isPositive();
            assertThat(scaled.rounds() * scaled.plan().steps())
                    .as(flag)
                    .isEqualTo(plain.rounds() * plain.plan().steps());
        }
    }

    @Test
    void samplesKeepTheCommitteesReplayAndAGivenRateKeepsStandardAdam() {
        ProjectTerms terms =
                terms(penguins.quote("50", KnownWorkers.NONE, "--solvers=8", "--samples=2", "--learning-rate=0.003"));

        assertThat(terms.samples()).isEqualTo(2);
        assertThat(terms.scalingOrNone().checkers()).isFalse();
        assertThat(terms.scalingOrNone().relativeEpsilonMicros()).isZero();
        assertThat(terms.scalingOrNone().momentumMicros()).isZero();
    }

    @Test
    void aBudgetBeyondTheBondsKeepsTheCheckersAndIsNotSpent() {
        TrainingQuote quote = penguins.quote("100000", KnownWorkers.NONE, "--rounds=2");

        assertThat(terms(quote).scalingOrNone().checkers()).isTrue();
        assertThat(quote.cost())
                .isEqualTo(ProjectBudget.needed(terms(quote), PenguinOrders.LAW).plus(quote.reserve()))
                .isLessThan(Amount.ofTokens(500));
        assertThat(quote.solverStake()).isBetween(Amount.ofTokens(499), Amount.ofTokens(500));
        assertThat(terms(penguins.quote("300", KnownWorkers.NONE, "--rounds=2")).reward())
                .isEqualTo(Amount.ofTokens(100));
    }

    @Test
    void theBudgetOfATrainingOrSearchIncludesAReserveOfOneReward() {
        for (String flag : List.of("--samples=2", "--seed=1", "--search=4")) {
            TrainingQuote quote = penguins.quote("60", KnownWorkers.NONE, "--rounds=2", flag);
            Amount reward = terms(quote).reward();

            assertThat(quote.cost()).isEqualTo(Amount.ofTokens(60));
            assertThat(quote.reserve()).isEqualTo(reward);
            assertThat(reward)
                    .as(flag)
                    .isEqualTo(quote.cost().share(1, quote.order().schedule().totalRounds() + 1));
        }
    }

    @Test
    void aSmallNetworkIsRefusedWithTheNumberThatFitsUnlessTheOwnerWaits() {
        KnownWorkers workers = PenguinOrders.workers(3, 5_000);

        assertThat(refusal("50", workers, "--solvers=8")).contains("NETWORK_TOO_SMALL", "use --solvers 3,");
        assertThat(refusal("50", workers, "--search=16")).contains("NETWORK_TOO_SMALL", "use --search 5,");
        assertThat(refusal("50", workers, "--coordinators=5")).contains("NETWORK_TOO_SMALL", "use --coordinators 3,");
        assertThat(refusal("50", workers, "--search=5")).isEmpty();
        assertThat(penguins.quote("50", workers, "--solvers=8").refusal(true)).isEmpty();
    }

    /** What an owner is told if three workers of each role have this balance and a stake of 1,000 ATN. */
    private String stakeAdvice(long balance, boolean released) {
        Law law = PenguinOrders.LAW;
        var stake = new Lock(
                new ProcessId(Kind.PROJECT, Hash.digest("earlier")),
                "solver",
                Asset.ATN,
                Amount.ofTokens(1_000),
                1,
                released,
                Optional.empty(),
                Optional.empty());
        List<AccountState> accounts = Collections.nCopies(
                3,
                new AccountState(
                        Optional.empty(),
                        Amount.ofTokens(balance),
                        Tables.with(Tables.empty(), 0L, stake),
                        1,
                        Tables.empty(),
                        1,
                        Tables.empty(),
                        Tables.empty(),
                        List.of()));
        var quote = new TrainingQuote(
                penguins.order(), PenguinOrders.offer("50"), KnownWorkers.of(accounts, accounts, law), law);
        List<String> lines = new ArrayList<>();
        quote.reportStake(lines::add);
        quote.refusal(false).ifPresent(refusal -> lines.add(refusal.getMessage()));
        return String.join("\n", lines.subList(1, lines.size()));
    }

    @Test
    void theOwnerIsWarnedWhenStakesRunShort() {
        assertThat(stakeAdvice(0, true)).isEmpty();
        assertThat(stakeAdvice(0, false)).contains("stakes are in use").doesNotContain("NETWORK_TOO_SMALL");
    }

    @Test
    void proj33APublicProjectGivesWorkersTimeToJoin() {
        assertThat(terms(penguins.quote("50", KnownWorkers.NONE))
                        .scalingOrNone()
                        .joiningMillis())
                .isBetween(10_000L, 12_000L);
    }

    @Test
    void aSmallBudgetIsRefusedWithTheLargestNumberThatFits() {
        for (String flag : List.of("--solvers", "--search")) {
            String refusal = refusal("0.13", KnownWorkers.NONE, "--rounds=4", flag + "=64");
            assertThat(refusal).startsWith("BUDGET_TOO_SMALL");
            int fit = Integer.parseInt(refusal.replaceAll(".*use " + flag + " ([0-9]+).*", "$1"));

            assertThat(refusal("0.13", KnownWorkers.NONE, "--rounds=4", flag + "=" + fit))
                    .isEmpty();
            assertThat(refusal("0.13", KnownWorkers.NONE, "--rounds=4", flag + "=" + (fit + 1)))
                    .startsWith("BUDGET_TOO_SMALL");
        }
    }

    @Test
    void workersAreReadOnlyUntilEnoughOfThemCanStake() {
        Law law = KnownVersions.latest();
        TrainingOrder order = penguins.order();
        for (int penniless : List.of(0, 20)) {
            List<AccountState> accounts = IntStream.range(0, 10_000)
                    .mapToObj(i -> new AccountState(
                            Optional.empty(),
                            Amount.ofTokens(i < penniless ? 0 : 20_000),
                            Tables.empty(),
                            0,
                            Tables.empty(),
                            1,
                            Tables.empty(),
                            Tables.empty(),
                            List.of()))
                    .toList();

            KnownWorkers read = KnownWorkers.sample(
                    accounts.iterator(),
                    accounts.iterator(),
                    law,
                    known -> new TrainingQuote(order, PenguinOrders.offer("50"), known, law).hasAmpleWorkers());

            assertThat(read.solvers()).hasSize(penniless == 0 ? 8 : 32);
        }
    }
}
