package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedProject.CHECKED;
import static computer.autonet.protocol.sim.ScriptedProject.REWARD;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.sim.ScriptedMember.Conduct;
import computer.autonet.service.work.RosterTicket;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Looks for profit in reusing stakes and filling rosters, with undivided lock times. {@code -Dautonet.stakes.seeds=N} plays more seeds. */
class StakeAttacksTest {
    private static final int SEEDS = Integer.getInteger("autonet.stakes.seeds", 3);
    private static final long JOINING_MILLIS = 10_000;

    /** The fewest keys that deter anybody. */
    private static final int CROWD = 17;

    private static final List<Conduct> CHEATS =
            List.of(Conduct.FORGES, Conduct.COLLUDES, Conduct.MALFORMED, Conduct.VANISHED);

    /** A party's money, and its work valued at its pay. */
    private record Takings(double gain, double work) {
        static Takings of(ScriptedProject project, List<ScriptedMember> party) {
            return new Takings(
                    party.stream()
                            .mapToDouble(member -> project.gain(member.party))
                            .sum(),
                    party.stream().mapToInt(member -> member.trainings).sum() * project.price());
        }

        Takings plus(Takings other) {
            return new Takings(gain + other.gain, work + other.work);
        }
    }

    private static ProjectTerms terms(int slots, long joiningMillis) {
        return ScriptedProject.terms(1, slots, CHECKED.withJoiningTime(joiningMillis), 0, REWARD);
    }

    private static AccountState account(ScriptedProject project, ScriptedMember member) {
        return project.world
                .read(project.world.account(member.key.identity()), AccountState.class)
                .orElseThrow();
    }

    @Test
    void stake07AForgerThatLeavesCannotMoveItsStakeBeforeItIsSlashed() {
        ScriptedProject first = ScriptedProject.withRealLockTimes(1, terms(3, 0), 3, 3);
        ScriptedProject second = first.next();
        ScriptedMember forger = first.solvers.get(0);
        forger.conduct = Conduct.FORGES;
        first.start().until(() -> first.state().stage() instanceof Stage.Running);
        forger.party.act(
                first.world.account(forger.key.identity()),
                new AccountCommand.Transfer(
                        first.owner.identity.address(), account(first, forger).balance()));
        forger.party.act(first.id, new ProjectCommand.Leave(Role.SOLVER));
        Amount stake = account(first, forger).total();

        first.until(() -> {
            forger.party.act(
                    first.world.account(forger.key.identity()),
                    ProjectCommand.Join.stake(second.id, Role.SOLVER, stake, first.world.nowMillis()));
            return !first.state().roster().containsKey(forger.key) && first.world.isQuiet();
        });

        assertThat(first.slashed()).containsExactly(forger.key);
        assertThat(second.state().roster()).isEmpty();
        assertThat(StakeReuse.available(account(first, forger), first.world.genesis.law()))
                .isStrictlyBetween(Amount.ZERO, stake);
        new MoneyInvariants(first.world).assertPaymentsCovered(first.id);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, JOINING_MILLIS})
    void proj33OnlyAJoiningTimeLetsHonestWorkersIntoTheFirstRoundOfAFilledRoster(long joiningMillis) {
        ScriptedProject project = ScriptedProject.withRealLockTimes(1, terms(2, joiningMillis), CROWD + 15, 3);
        List<ScriptedMember> honest = fill(project, project.solvers.subList(0, CROWD));
        project.until(() -> project.state().stage() instanceof Stage.Running);

        assertThat(honest)
                .hasSizeBetween(1, 10)
                .allMatch(member -> project.state().frozen().containsKey(member.key) == (joiningMillis > 0));
    }

    @Test
    void proj33AJoiningTimeNeedsVersion4AndHasBounds() {
        Law law = ScriptedProject.LAW.with(Parameter.RULES_VERSION, 4);
        assertThat(terms(2, JOINING_MILLIS)
                        .unfit(ScriptedProject.LAW)
                        .orElseThrow()
                        .remedy())
                .contains("rules-version=4");
        assertThat(List.of(-1L, law.get(Parameter.LONGEST_PHASE) + 1))
                .map(millis -> terms(2, millis).unfit(law).orElseThrow().code())
                .containsOnly(Code.INVALID_ARGUMENT);
    }

    @Test
    void join12ALosingTicketJoinsOnlyWhereMembersAreFewOrHaveForged() {
        ScriptedProject project = ScriptedProject.withRealLockTimes(1, terms(1, JOINING_MILLIS), CROWD, 3);
        Law law = project.world.genesis.law();
        var ticket = new RosterTicket(Role.SOLVER, 0.9);
        assertThat(ticket.joins(project.state(), CROWD - 1, false, law)).isTrue();
        assertThat(ticket.joins(project.state(), CROWD, false, law)).isFalse();
        assertThat(List.of(1, 2, 3))
                .as("earlier rules versions")
                .allMatch(version ->
                        ticket.joins(project.state(), CROWD, false, law.with(Parameter.RULES_VERSION, version)));

        project.solvers.forEach(solver -> solver.conduct = Conduct.FORGES);
        assertThat(ticket.joins(project.start().state(), 0, false, law)).isFalse();
        project.until(() -> project.state().isWithdrawn(1));
        assertThat(ticket.joins(project.state(), 0, false, law)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"COORDINATOR, 7", "COORDINATOR, 40", "SOLVER, 7", "SOLVER, 13"})
    void join12FillingARosterKeepsNoCoordinatorAndNoneOfFewSolversOutOfTheFirstDraw(Role role, int keys) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            boolean seats = role == Role.COORDINATOR;
            ScriptedProject project = ScriptedProject.withRealLockTimes(
                    seed, terms(2, JOINING_MILLIS), seats ? 3 : keys + 3, seats ? keys + 3 : 3);
            fill(project, (seats ? project.coordinators : project.solvers).subList(0, keys));
            project.until(() -> project.state().stage() instanceof Stage.Running);

            assertThat(workers(project))
                    .as("seed %d", seed)
                    .allMatch(member -> project.state().frozen().containsKey(member.key));
        }
    }

    private static Stream<ScriptedMember> workers(ScriptedProject project) {
        return Stream.concat(project.solvers.stream(), project.coordinators.stream());
    }

    /** Starts the project with only the party in its role, and returns the others that then join. */
    private static List<ScriptedMember> fill(ScriptedProject project, List<ScriptedMember> party) {
        project.start(workers(project)
                .filter(member -> member.key.role() == party.get(0).key.role() && !party.contains(member))
                .toArray(ScriptedMember[]::new));
        return joinByTicket(project);
    }

    private static List<ScriptedMember> joinByTicket(ScriptedProject project) {
        List<ScriptedMember> joining = workers(project)
                .filter(member -> !project.state().roster().containsKey(member.key))
                .filter(member -> RosterTicket.of(
                                Ed25519Key.ofSeed(
                                        member.key.identity().address().toArray()),
                                project.id,
                                member.key.role())
                        .joins(project.state(), 0, false, project.world.genesis.law()))
                .toList();
        joining.forEach(ScriptedMember::join);
        project.pass(500);
        return joining;
    }

    @Tag("faults")
    @Tag("computing")
    @Test
    void join12CheatingInAFilledRosterEarnsLessThanHonesty() {
        assertNoCheatPays("a filled roster", (seed, conduct) -> {
            ScriptedProject project = ScriptedProject.withRealLockTimes(seed, terms(2, JOINING_MILLIS), 3 * CROWD, 3);
            List<ScriptedMember> party = project.solvers.subList(0, CROWD);
            party.forEach(member -> member.conduct = conduct);
            fill(project, party);
            project.until(() -> {
                joinByTicket(project);
                return project.state().stage() instanceof Stage.Complete;
            });
            return settle(project, party);
        });
    }

    @Tag("faults")
    @Tag("computing")
    @Test
    void stake07CheatingAndMovingOnWithTheStakeEarnsLessThanHonesty() {
        assertNoCheatPays("reused stakes", (seed, conduct) -> {
            ScriptedProject project = ScriptedProject.withRealLockTimes(seed, terms(4, 0), 6, 3);
            Takings takings = hitAndRun(project, conduct);
            for (int more = 0; more < 2; more++) {
                project = project.next();
                takings = hitAndRun(project, conduct).plus(new Takings(0, takings.work()));
            }
            assertThat(account(project, project.solvers.get(0)).locks()).hasSize(1);
            return takings;
        });
    }

    /** Two solvers ask for their stakes back as soon as the round has begun. */
    private static Takings hitAndRun(ScriptedProject project, Conduct conduct) {
        List<ScriptedMember> party = project.solvers.subList(0, 2);
        party.forEach(member -> member.conduct = conduct);
        project.start().until(() -> project.state().stage() instanceof Stage.Running);
        if (conduct != Conduct.HONEST) {
            party.forEach(member -> member.party.act(project.id, new ProjectCommand.Leave(Role.SOLVER)));
        }
        return settle(project, party);
    }

    private static Takings settle(ScriptedProject project, List<ScriptedMember> party) {
        assertThat(project.finish().slashed()).allMatch(key -> party.contains(project.member(key.identity())));
        new MoneyInvariants(project.world).assertPaymentsCovered(project.id);
        return Takings.of(project, party);
    }

    private static void assertNoCheatPays(String scenario, BiFunction<Integer, Conduct, Takings> play) {
        Takings honest = sum(play, Conduct.HONEST);
        for (Conduct cheat : CHEATS) {
            Takings cheating = sum(play, cheat);
            System.out.printf("%s with %s, seeds 1 to %d: %s against %s%n", cheat, scenario, SEEDS, cheating, honest);
            for (double costShare : List.of(0.0, 0.9)) {
                assertThat(cheating.gain() - costShare * cheating.work())
                        .as("%s, if computing costs %s of its pay", cheat, costShare)
                        .isLessThan(honest.gain() - costShare * honest.work());
            }
        }
    }

    private static Takings sum(BiFunction<Integer, Conduct, Takings> play, Conduct conduct) {
        return IntStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> play.apply(seed, conduct))
                .reduce(Takings::plus)
                .orElseThrow();
    }
}
