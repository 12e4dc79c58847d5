package computer.autonet.service.train;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.Stake;
import computer.autonet.protocol.coordinator.CoordinatorState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverState;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The solvers and coordinators that have announced themselves to a network, by their free balances. Some may have left since, so
 * these are upper bounds. An empty list proves nothing: a worker without {@code --auto} is unknown until its first project.
 */
record KnownWorkers(List<Amount> solvers, List<Amount> coordinators) {
    static final KnownWorkers NONE = new KnownWorkers(List.of(), List.of());

    static KnownWorkers on(Session session) {
        List<Amount> solvers = new ArrayList<>();
        List<Amount> coordinators = new ArrayList<>();
        for (ProcessId id : session.await(session.client().processes(Kind.SOLVER))) {
            session.await(session.client().state(id, SolverState.class))
                    .flatMap(SolverState::owner)
                    .ifPresent(owner -> solvers.add(balance(session, owner)));
        }
        for (ProcessId id : session.await(session.client().processes(Kind.COORDINATOR))) {
            session.await(session.client().state(id, CoordinatorState.class))
                    .flatMap(CoordinatorState::owner)
                    .ifPresent(owner -> coordinators.add(balance(session, owner)));
        }
        return new KnownWorkers(solvers, coordinators);
    }

    private static Amount balance(Session session, Identity owner) {
        return session.await(session.client().account(owner.address())).state().balance();
    }

    int count() {
        return solvers.size() + coordinators.size();
    }

    /** How many of an order's projects compete for each solver. With no solver known, all of them may. */
    int sharing(TrainingOrder order) {
        int slots = order.first().solvers();
        int machines = Math.max(slots, solvers.size());
        return (order.jobs().size() * slots + machines - 1) / machines;
    }

    /** The refusal if these workers cannot staff {@code trials} projects with these terms. */
    Optional<UserError> shortage(ProjectTerms terms, int trials, Law law) {
        Amount stake = terms.minimumStake(Role.SOLVER, law);
        long able = places(solvers, stake, 1);
        if (!solvers.isEmpty() && able < terms.solvers()) {
            return tooSmall(
                    "the network has " + Report.count(able, "solver") + " that can stake " + stake.toTokens(2)
                            + " ATN, and a round needs " + terms.solvers(),
                    able == 0 ? "lower --budget, which lowers the stake" : "use --solvers " + able);
        }
        long seats = places(coordinators, terms.minimumStake(Role.COORDINATOR, law), 1);
        if (!coordinators.isEmpty() && seats < terms.coordinators()) {
            return tooSmall(
                    "the network has " + Report.count(seats, "coordinator") + " that can stake, and a round needs "
                            + terms.coordinators(),
                    seats < OptionRules.MIN_COORDINATORS
                            ? "start or fund more coordinators"
                            : "use --coordinators " + seats);
        }
        int fit = trials;
        while (fit > 1
                && !(canStaff(solvers, stake, terms.solvers(), fit)
                        && canStaff(
                                coordinators, terms.minimumStake(Role.COORDINATOR, law), terms.coordinators(), fit))) {
            fit--;
        }
        return fit == trials
                ? Optional.empty()
                : tooSmall(
                        "every trial needs its own stakes, and the workers' balances do not cover " + trials,
                        SearchSpace.remedy(fit));
    }

    private static boolean canStaff(List<Amount> balances, Amount stake, int perProject, int projects) {
        return balances.isEmpty() || places(balances, stake, projects) >= (long) perProject * projects;
    }

    /** A worker joins each project once. It locks the usual stake while it can, and then the minimum. */
    private static long places(List<Amount> balances, Amount minimum, int projects) {
        long places = 0;
        for (Amount balance : balances) {
            Amount left = balance;
            for (int joined = 0; joined < projects && left.covers(minimum); joined++) {
                left = left.minus(left.min(Stake.USUAL.of(minimum)));
                places++;
            }
        }
        return places;
    }

    private static Optional<UserError> tooSmall(String cause, String remedy) {
        return Optional.of(
                new UserError("NETWORK_TOO_SMALL", cause, remedy + ", or add --wait-for-workers if more will join"));
    }
}
