package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedProject.CHECKED;
import static computer.autonet.protocol.sim.ScriptedProject.REWARD;
import static computer.autonet.protocol.sim.ScriptedProject.terms;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.sim.ScriptedMember.Conduct;
import computer.autonet.protocol.task.ScalingTerms;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded projects with checkers, under faults and cheats. {@code -Dautonet.checks.seeds=N} plays more of them. */
@Tag("integration")
class CheckPropertiesTest {
    private static final int SEEDS = Integer.getInteger("autonet.checks.seeds", 12);
    private static final List<Conduct> BLAMELESS =
            List.of(Conduct.HONEST, Conduct.SLOW, Conduct.VANISHED, Conduct.DECLINES, Conduct.IGNORES_CHECKS);

    static LongStream fewerSeeds() {
        return seeds().limit(SEEDS / 3);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, SEEDS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void moneyAddsUpLocksAreReleasedAndNoHonestMemberIsSlashed(long seed) {
        assertInvariants(seed, false);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("fewerSeeds")
    void theSameHoldsWithAHeadStart(long seed) {
        assertInvariants(seed, true);
    }

    private static ScriptedProject project(long seed, int slots, ScalingTerms scaling, int solvers, int coordinators) {
        ProjectTerms terms = terms(4, slots, scaling, 0, REWARD);
        return scaling.headStart()
                ? ScriptedProject.atVersion4(seed, terms, solvers, coordinators)
                : new ScriptedProject(seed, terms, solvers, coordinators);
    }

    private static void assertInvariants(long seed, boolean headStart) {
        var random = new SplittableRandom(seed);
        int slots = random.nextInt(1, 5);
        var scaling = new ScalingTerms(
                600_000,
                0,
                true,
                true,
                ScriptedProject.QUORUM.filter(quorum -> seed % 4 != 0),
                Optional.empty(),
                0,
                false);
        var project = project(
                        seed,
                        slots,
                        scaling.withHeadStart(headStart),
                        3 + slots + random.nextInt(4),
                        random.nextInt(4, 8))
                .start();
        project.solvers.get(0).conduct = Conduct.FORGES;
        for (ScriptedMember member :
                List.of(project.solvers.get(1), project.solvers.get(2), project.coordinators.get(0))) {
            member.conduct = List.of(Conduct.values()).get(random.nextInt(Conduct.values().length));
            member.appeals = random.nextBoolean();
        }
        project.world.disturb(seed % 3 == 0 ? World.Faults.NONE : World.Faults.MANY);
        boolean cancels = seed % 5 == 0;
        project.until(() -> {
            ProjectState.Founded state = project.state();
            if ((cancels && state.awaitsChecks()) || state.stage() instanceof Stage.Paused) {
                project.owner.act(project.id, new ProjectCommand.Close());
            }
            return state.stage() instanceof Stage.Complete;
        });
        project.finish();

        assertThat(project.slashed())
                .as("seed %d", seed)
                .noneMatch(key -> BLAMELESS.contains(project.member(key.identity()).conduct));
        if (Stream.concat(project.solvers.stream(), project.coordinators.stream())
                .noneMatch(member -> member.conduct == Conduct.COLLUDES || member.conduct == Conduct.TAKES_BRIBES)) {
            assertThat(project.settledForgeries()).as("seed %d", seed).isZero();
        }
        BlobId base = project.terms.initialModel();
        for (RoundSummary round : project.settled()) {
            assertThat(project.taskOf(round).base()).as("seed %d", seed).isEqualTo(base);
            base = round.model().orElseThrow();
        }
        assertThat(project.settled()).as("seed %d", seed).hasSizeBetween(cancels ? 0 : 4, 4);
    }

    /** A party's money and work, summed over the seeds; work is valued at its pay. */
    private record Takings(double gain, double work) {
        double profit(double costShare) {
            return gain - costShare * work;
        }
    }

    /** Plays a party that has three of nine solvers, and possibly the project. */
    private static Takings play(List<Conduct> conducts, boolean registered, boolean ownsProject) {
        return play(CHECKED, 9, 3, ownsProject, project -> {
            List<ScriptedMember> party = project.solvers.subList(0, 3);
            IntStream.range(0, party.size())
                    .forEach(i -> party.get(i).conduct = conducts.get(Math.min(i, conducts.size() - 1)));
            if (registered) {
                project.shareOwner(party);
            }
            return party;
        });
    }

    private static Takings play(
            ScalingTerms scaling,
            int solvers,
            int coordinators,
            boolean ownsProject,
            Function<ScriptedProject, List<ScriptedMember>> prepare) {
        double gain = 0;
        double work = 0;
        for (long seed = 1; seed <= SEEDS / 6; seed++) {
            var project = project(seed, 4, scaling, solvers, coordinators);
            List<ScriptedMember> party = prepare.apply(project);
            project.start().until(() -> project.state().stage() instanceof Stage.Complete && project.world.isQuiet());
            assertThat(project.slashed())
                    .as("seed %d", seed)
                    .allMatch(key -> party.contains(project.member(key.identity())));
            gain += party.stream()
                            .mapToDouble(member -> project.gain(member.party))
                            .sum()
                    + (ownsProject ? project.gain(project.owner) : 0);
            work += party.stream().mapToInt(member -> member.trainings).sum() * project.price();
        }
        return new Takings(gain, work);
    }

    private static void assertEarnsLess(Object cheat, Takings cheating, Takings honest) {
        System.out.printf("%s, seeds 1 to %d: %s against %s%n", cheat, SEEDS / 6, cheating, honest);
        for (double costShare : List.of(0.0, 0.9)) {
            assertThat(cheating.profit(costShare))
                    .as("%s, if computing costs %s of its pay", cheat, costShare)
                    .isLessThan(honest.profit(costShare));
        }
    }

    @Test
    void everyCheatEarnsLessThanHonesty() {
        Takings honest = play(List.of(Conduct.HONEST), false, false);
        for (Conduct cheat : List.of(
                Conduct.FORGES,
                Conduct.MALFORMED,
                Conduct.APPROVES_UNSEEN,
                Conduct.ACCUSES,
                Conduct.IGNORES_CHECKS,
                Conduct.DECLINES,
                Conduct.COLLUDES)) {
            assertEarnsLess(cheat, play(List.of(cheat), false, false), honest);
        }
        assertEarnsLess("bribing checkers", play(List.of(Conduct.FORGES, Conduct.TAKES_BRIBES), false, false), honest);
        assertEarnsLess(
                "passing a check on",
                play(List.of(Conduct.FORGES, Conduct.DECLINES, Conduct.TAKES_BRIBES), false, false),
                honest);
        assertEarnsLess("reporting oneself", play(List.of(Conduct.FORGES, Conduct.HONEST), false, false), honest);
    }

    @Test
    void collusionDoesNotPayWithAHeadStart() {
        Function<Conduct, Takings> takings = conduct -> play(CHECKED.withHeadStart(true), 8, 3, false, project -> {
            List<ScriptedMember> party = project.solvers.subList(0, 3);
            party.forEach(member -> member.conduct = conduct);
            return party;
        });
        assertEarnsLess("collusion with a head start", takings.apply(Conduct.COLLUDES), takings.apply(Conduct.HONEST));
    }

    @Test
    void checkersOfTheSolversOwnerGainNothing() {
        assertEarnsLess(
                "one owner", play(List.of(Conduct.COLLUDES), true, false), play(List.of(Conduct.HONEST), true, false));
    }

    @Test
    void anOwnerThatForcesARollbackPaysMore() {
        assertEarnsLess(
                "forced rollback",
                play(List.of(Conduct.FORGES, Conduct.HONEST), false, true),
                play(List.of(Conduct.HONEST), false, true));
    }

    @Test
    void everyJointAttackEarnsLessThanHonesty() {
        Takings honest = play(CHECKED, 5, 5, false, RingAttack.NONE::prepare);
        for (RingAttack attack : EnumSet.complementOf(EnumSet.of(RingAttack.NONE))) {
            assertEarnsLess(attack, play(CHECKED, 5, 5, false, attack::prepare), honest);
        }
    }
}
