package computer.autonet.service.train.plan;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Risk;
import computer.autonet.engine.work.Stake;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.AwardLock;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.coordinator.CoordinatorState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.solver.SolverState;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.search.SearchSpace;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The solvers and coordinators that have announced themselves to a network, by the ATN that they can stake. Some may have left since, so
 * these are upper bounds. An empty list proves nothing: a worker without {@code --auto} is unknown until its first project.
 *
 * @param released the same workers once their current projects have released their stakes; empty if that changes nothing
 */
public record KnownWorkers(List<Amount> solvers, List<Amount> coordinators, Optional<KnownWorkers> released) {
    public static final KnownWorkers NONE = new KnownWorkers(List.of(), List.of());

    private static final int FIRST_SAMPLE = 8;

    KnownWorkers(List<Amount> solvers, List<Amount> coordinators) {
        this(solvers, coordinators, Optional.empty());
    }

    /** Reads workers until they suffice, because a network remembers all that ever announced themselves. */
    public static KnownWorkers on(Session verified, Law law, Predicate<KnownWorkers> suffice) {
        Session session = verified.live().accept(Risk.OMISSION);
        return sample(
                accounts(
                        session,
                        Kind.SOLVER,
                        id -> session.await(session.client().state(id, SolverState.class))
                                .flatMap(SolverState::owner)),
                accounts(
                        session,
                        Kind.COORDINATOR,
                        id -> session.await(session.client().state(id, CoordinatorState.class))
                                .flatMap(CoordinatorState::owner)),
                law,
                suffice);
    }

    private static Iterator<AccountState> accounts(
            Session session, Kind kind, Function<ProcessId, Optional<Identity>> owner) {
        return session.await(session.client().processes(kind)).stream()
                .map(owner)
                .flatMap(Optional::stream)
                .map(each -> account(session, each))
                .iterator();
    }

    static KnownWorkers sample(
            Iterator<AccountState> allSolvers,
            Iterator<AccountState> allCoordinators,
            Law law,
            Predicate<KnownWorkers> suffice) {
        List<AccountState> solvers = new ArrayList<>();
        List<AccountState> coordinators = new ArrayList<>();
        for (int size = FIRST_SAMPLE; ; size *= 2) {
            while (solvers.size() < size && allSolvers.hasNext()) {
                solvers.add(allSolvers.next());
            }
            while (coordinators.size() < size && allCoordinators.hasNext()) {
                coordinators.add(allCoordinators.next());
            }
            KnownWorkers known = of(solvers, coordinators, law);
            if ((!allSolvers.hasNext() && !allCoordinators.hasNext()) || suffice.test(known)) {
                return known;
            }
        }
    }

    static KnownWorkers of(List<AccountState> solvers, List<AccountState> coordinators, Law law) {
        var released = new KnownWorkers(
                solvers.stream().map(KnownWorkers::withStakes).toList(),
                coordinators.stream().map(KnownWorkers::withStakes).toList());
        return new KnownWorkers(
                solvers.stream()
                        .map(account -> StakeReuse.available(account, law))
                        .toList(),
                coordinators.stream()
                        .map(account -> StakeReuse.available(account, law))
                        .toList(),
                Optional.of(released));
    }

    private static AccountState account(Session session, Identity owner) {
        return session.await(session.client().account(owner.address())).state();
    }

    private static Amount withStakes(AccountState account) {
        return account.locks().values().stream()
                .filter(lock -> StakeReuse.isProjectStake(lock) || AwardLock.isAward(lock))
                .map(Lock::amount)
                .reduce(account.balance(), Amount::plus);
    }

    public int count() {
        return solvers.size() + coordinators.size();
    }

    /** How many of an order's projects compete for each solver. With no solver known, all of them may. */
    int sharing(TrainingOrder order) {
        int slots = order.first().solvers();
        int machines = Math.max(slots, solvers.size());
        return (order.jobs().size() * slots + machines - 1) / machines;
    }

    /** The warning if the stakes suffice, but are in use. */
    Optional<String> stakeWarning(ProjectTerms terms, int trials, Law law) {
        return shortageNow(terms, trials, law)
                .filter(busy -> shortage(terms, trials, law).isEmpty())
                .map(
                        busy ->
                                "the workers' stakes are in use, so training waits until other projects release them; fund or add workers to start sooner");
    }

    /** The refusal if these workers cannot staff {@code trials} projects with these terms, even after their current ones. */
    Optional<UserError> shortage(ProjectTerms terms, int trials, Law law) {
        return released.orElse(this).shortageNow(terms, trials, law);
    }

    private Optional<UserError> shortageNow(ProjectTerms terms, int trials, Law law) {
        Amount stake = terms.minimumStake(Role.SOLVER, law);
        long able = places(solvers, stake, 1);
        if (!solvers.isEmpty() && able < terms.solvers()) {
            return tooSmall(
                    "the network has " + Plural.count(able, "solver") + " that can stake " + stake.briefUp()
                            + " ATN, and a round needs " + terms.solvers(),
                    able == 0 ? "lower --budget, which lowers the stake" : "use --solvers " + able);
        }
        long seats = places(coordinators, terms.minimumStake(Role.COORDINATOR, law), 1);
        if (!coordinators.isEmpty() && seats < terms.coordinators()) {
            return tooSmall(
                    "the network has " + Plural.count(seats, "coordinator") + " that can stake, and a round needs "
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
