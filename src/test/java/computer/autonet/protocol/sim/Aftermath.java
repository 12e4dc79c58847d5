package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.agreement.AgreementState;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.coordinator.CoordinatorState;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.project.Member;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.solver.SolverState;
import computer.autonet.protocol.task.TaskState;
import java.math.BigInteger;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** When a simulation is over, and what must hold then, whatever has happened. */
record Aftermath(World world) {
    boolean isOver(Collection<ProcessId> projects) {
        return world.isQuiet()
                && world.all().stream().allMatch(host -> hasEnded(host.domain()))
                && projects.stream()
                        .allMatch(project -> world.read(project, ProjectState.Founded.class)
                                .filter(state -> isIdle(state.stage()))
                                .isPresent());
    }

    /** A project may have given up on a task or an aggregation whose host was down for long; both go on, and end by themselves. */
    private static boolean hasEnded(Object domain) {
        if (domain instanceof AggregatorState aggregator) {
            return aggregator.job().isEmpty();
        }
        if (domain instanceof AgreementState agreement) {
            return agreement.standing().stream().allMatch(AgreementState.Standing::over);
        }
        return !(domain instanceof TaskState)
                || domain instanceof TaskState.Decided
                || domain instanceof TaskState.Void
                || domain instanceof TaskState.Unopened;
    }

    private static boolean isIdle(Stage stage) {
        return stage instanceof Stage.Complete || stage instanceof Stage.Paused || stage instanceof Stage.Gathering;
    }

    /** @param careless accounts whose owners lock money for nobody */
    void check(Set<ProcessId> careless) {
        var sums = new TreeMap<Asset, Amount>();
        var scored = new HashSet<Object>();
        for (Host<?, ?, ?> host : world.all()) {
            host.verify();
            if (host.domain() instanceof AccountState account) {
                account.totals().forEach((asset, amount) -> sums.merge(asset, amount, Amount::plus));
                if (!careless.contains(host.id)) {
                    account.locks().forEach((number, lock) -> {
                        if (!fundsOpenReport(host.id, number, lock)) {
                            assertBacked(host.id, number, lock);
                        }
                    });
                }
            } else if (host.domain() instanceof SolverState solver) {
                assertThat(solver.assignments()).as("no solver stays assigned").isEmpty();
            } else if (host.domain() instanceof CoordinatorState coordinator) {
                assertThat(coordinator.seats())
                        .as("no coordinator stays seated")
                        .isEmpty();
            } else if (host.domain() instanceof AggregatorState aggregator) {
                assertThat(aggregator.job()).as("no aggregation stays open").isEmpty();
            } else if (host.domain() instanceof TaskState.Decided decided
                    && !decided.evidence().terms().hasOwnerData()) {
                assertThat(decided.result().truths())
                        .as("somebody's truth judged")
                        .isNotEmpty();
                ProcessId project = decided.evidence().terms().project();
                assertThat(decided.evidence().truths().values())
                        .as("no truth scores twice")
                        .allMatch(truth -> scored.add(List.of(project, truth.plaintext())));
            } else if (host.domain() instanceof ProjectState.Founded project) {
                project.roster().forEach((key, member) -> assertLocked(host.id, key, member));
                assertThat(project.roster().values().stream().filter(Member::leaving))
                        .as("who wanted to leave has left")
                        .isEmpty();
            }
        }
        new MoneyInvariants(world).assertLocksEnd(held -> !careless.contains(held.account()));
        assertThat(world.invariants.inFlight().values()).containsOnly(BigInteger.ZERO);
        assertThat(sums).as("issued = accounts").isEqualTo(world.genesis.issued());
    }

    private void assertBacked(ProcessId account, long number, Lock lock) {
        boolean member = world.read(lock.holder(), CourtState.Founded.class).stream()
                        .flatMap(court -> court.jurors().values().stream())
                        .anyMatch(juror -> lock.purpose().equals(CourtCommand.Enlist.PURPOSE) && juror.lock() == number)
                || world.read(lock.holder(), ProjectState.Founded.class).stream()
                        .flatMap(state -> state.roster().values().stream())
                        .anyMatch(m -> m.lock() == number && m.stake().equals(lock.amount()))
                || world.read(lock.holder(), CommitteeState.class).stream()
                        .flatMap(state -> state.members().values().stream())
                        .anyMatch(m -> m.lock() == number && m.stake().equals(lock.amount()));
        assertThat(member || lock.released())
                .as("lock %s of %s backs a member or is free", number, account)
                .isTrue();
    }

    private void assertLocked(ProcessId project, MemberKey key, Member member) {
        AccountState account =
                world.read(world.account(key.identity()), AccountState.class).orElseThrow();
        Lock lock = account.locks().get(member.lock());
        assertThat(lock).as("%s is staked", key).isNotNull();
        assertThat(lock.holder()).isEqualTo(project);
        assertThat(lock.purpose()).isEqualTo(key.role().label());
        assertThat(lock.amount()).isEqualTo(member.stake());
        assertThat(lock.released()).isFalse();
    }

    /** A report can outlast its project. */
    private boolean fundsOpenReport(ProcessId account, long number, Lock lock) {
        return world.read(lock.holder(), CourtState.Founded.class).stream()
                .flatMap(court -> court.trials().values().stream())
                .filter(docket -> !docket.over() && docket.report().isPresent())
                .flatMap(docket -> docket.funds().stream())
                .anyMatch(fund -> fund.lock() == number
                        && world.owned(Kind.ACCOUNT, fund.owner()).equals(account));
    }
}
