package computer.autonet.app.demo.adversary;

import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.HoldoutSource;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProposerDuty;
import computer.autonet.engine.work.training.SolverDuty;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.GreyImages;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** How a participant acts: as it should, or in one of the ways that the protocol must bear. For demos and tests. */
public enum Behaviour implements Duties {
    HONEST,
    /** A solver that sends random parameters. */
    RANDOM(Role.SOLVER),
    /** A solver that repeats another's commitment. */
    COPYCAT(Role.SOLVER),
    /** A solver that commits and never reveals. */
    SILENT(Role.SOLVER),
    /** A solver that sends the opposite of what it learned. */
    SIGNFLIP(Role.SOLVER),
    /** A solver that returns the base unchanged. */
    IDLE(Role.SOLVER),
    /** A solver that commits to a made-up trace. */
    FORGE(Role.SOLVER),
    /** A solver that makes its step many times as long. */
    SCALED(Role.SOLVER),
    /** A solver that repeats the step of an update of the round before, with a little noise. */
    NEAR_COPY(Role.SOLVER),
    /** A solver that trains as it should, on images whose labels are all wrong. */
    POISON(Role.SOLVER),
    /** Two solvers whose random steps cancel out. */
    PAIR(2, Role.SOLVER),
    /** Three solvers whose random steps nearly cancel out, each longer than the others need. */
    TRIO(3, Role.SOLVER),
    /** A participant that joins when a draw can be computed, with just the stake that would win it, and leaves when it did not. */
    LATE_JOINER(Role.PROPOSER, Role.SOLVER, Role.COORDINATOR, Role.AGGREGATOR),
    /** A solver whose account is on a host that stamps it ahead of time. */
    CLOCK("host", "clock", Role.SOLVER),
    /** A member of the network's committee that does not give its part of a beacon. It coordinates as it should. */
    WITHHOLD_OUTPUT("committee", "withhold", Role.COORDINATOR),
    /** A solver that trains a part of its steps, and commits to a trace that says so; a coordinator that votes without measuring. */
    LAZY(Role.SOLVER, Role.COORDINATOR),
    /** A coordinator or an aggregator that repeats another's seal. */
    COPY(Role.COORDINATOR, Role.AGGREGATOR),
    /** A coordinator that measures and then lies about the scores. */
    LIAR(Role.COORDINATOR),
    /** A coordinator that copies the solvers' checks instead of proving a replay. */
    STAMP(Role.COORDINATOR),
    /** A coordinator that certifies a model that nobody computed. */
    RUBBISH(Role.COORDINATOR),
    /** Two coordinators that agree on what they will have measured. */
    CARTEL(2, Role.COORDINATOR),
    /** A proposer that never reveals its truth. */
    WITHHOLD(Role.PROPOSER),
    /** A proposer whose truth is larger than it may be. */
    HUGE(Role.PROPOSER),
    /** A proposer whose labels are all wrong. */
    MISLABEL(Role.PROPOSER),
    /** A proposer that does its duty, and has told a solver beforehand by what it will judge. */
    INSIDER(Role.PROPOSER);

    private final int partners;

    /** As what it cheats, if not in a role of the project. */
    private final Optional<String> part;

    private final String label;

    @SuppressWarnings("ImmutableEnumChecker") // Set.of cannot be changed.
    private final Set<Role> roles;

    /** @param roles that act so; none for all */
    Behaviour(Role... roles) {
        this(1, roles);
    }

    Behaviour(int partners, Role... roles) {
        this.partners = partners;
        this.part = Optional.empty();
        this.label = name().toLowerCase(Locale.ROOT).replace('_', '-');
        this.roles = Set.of(roles);
    }

    /** One that does what its role owes, and cheats in another part. */
    Behaviour(String part, String label, Role role) {
        this.partners = 1;
        this.part = Optional.of(part);
        this.label = label;
        this.roles = Set.of(role);
    }

    /** How many do this together. */
    public int partners() {
        return partners;
    }

    /** Without the role, for example {@code near-copy}. */
    public String label() {
        return label;
    }

    /** As settings spell it, for example {@code solver:random}. */
    public String label(Role role) {
        return part.orElse(role.label()) + ":" + label;
    }

    /**
     * The behaviour with that label, for example {@code solver:random} or {@code coordinator:honest}.
     *
     * @throws IllegalArgumentException if no such participant acts so
     */
    public static Behaviour ofLabel(String label) {
        for (Role role : Role.values()) {
            for (Behaviour behaviour : values()) {
                if (behaviour.fits(role) && behaviour.label(role).equals(label)) {
                    return behaviour;
                }
            }
        }
        throw new IllegalArgumentException(
                "there is no behaviour '" + label + "': write role:behaviour, such as solver:random");
    }

    public boolean fits(Role role) {
        return roles.isEmpty() || roles.contains(role);
    }

    /** Whether a project can count on it when its first attempt opens. */
    public boolean comesInTime() {
        return this != LATE_JOINER && this != CLOCK;
    }

    /** What a solver joins with that has this data. */
    public Examples taught(Examples data) {
        return this == POISON ? ((GreyImages) data).mislabelled() : data;
    }

    /** The duties of one of the partners, the first of which has place 0. */
    public Duties partner(int place) {
        return switch (this) {
            case PAIR, TRIO ->
                new Duties() {
                    @Override
                    public Duty solver(ParticipantContext context, Examples data) {
                        return new CancellingSolver(
                                context, Optional.of(data), CancellingSolver.steps(partners)[place]);
                    }
                };
            default -> this;
        };
    }

    @Override
    public Duty proposer(ParticipantContext context, HoldoutSource truth) {
        requireFits(Role.PROPOSER);
        return switch (this) {
            case WITHHOLD -> new WithholdingProposer(context, truth);
            case HUGE ->
                new ProposerDuty(context, new HugeTruth(truth)) {
                    @Override
                    protected int mostExamples(ProjectState.Founded project) {
                        return Integer.MAX_VALUE;
                    }
                };
            case MISLABEL -> OWED.proposer(context, new MislabelledTruth(truth));
            case LATE_JOINER -> new LateJoiner(context, OWED.proposer(context, truth));
            default -> OWED.proposer(context, truth);
        };
    }

    @Override
    public Duty solver(ParticipantContext context, Examples data) {
        return solverWith(context, Optional.of(data));
    }

    @Override
    public Duty solver(ParticipantContext context) {
        return solverWith(context, Optional.empty());
    }

    private Duty solverWith(ParticipantContext context, Optional<Examples> data) {
        requireFits(Role.SOLVER);
        return switch (this) {
            case RANDOM -> new RandomSolver(context, data);
            case COPYCAT -> new CopycatSolver(context, data);
            case SILENT -> new SilentSolver(context, data);
            case SIGNFLIP -> new ScaledSolver(context, data, -1);
            case IDLE -> new IdleSolver(context, data);
            case FORGE -> new ForgingSolver(context, data);
            case LAZY -> new LazySolver(context, data);
            case SCALED -> new ScaledSolver(context, data, 10);
            case NEAR_COPY -> new NearCopySolver(context, data);
            case PAIR, TRIO -> new CancellingSolver(context, data, CancellingSolver.steps(partners)[0]);
            case LATE_JOINER -> new LateJoiner(context, new SolverDuty(context, data));
            default -> new SolverDuty(context, data);
        };
    }

    @Override
    public Duty coordinator(ParticipantContext context) {
        requireFits(Role.COORDINATOR);
        return switch (this) {
            case LAZY, CARTEL -> new LazyCoordinator(context);
            case COPY -> new CopyCoordinator(context);
            case LIAR -> new LiarCoordinator(context);
            case STAMP -> new StampingCoordinator(context);
            case RUBBISH -> new RubbishCoordinator(context);
            case LATE_JOINER -> new LateJoiner(context, OWED.coordinator(context));
            default -> OWED.coordinator(context);
        };
    }

    @Override
    public Duty aggregator(ParticipantContext context) {
        requireFits(Role.AGGREGATOR);
        return switch (this) {
            case COPY -> new CopyAggregator(context);
            case LATE_JOINER -> new LateJoiner(context, OWED.aggregator(context));
            default -> OWED.aggregator(context);
        };
    }

    @Override
    public boolean makesBeacons() {
        return this != WITHHOLD_OUTPUT;
    }

    private void requireFits(Role role) {
        if (!fits(role)) {
            throw new IllegalArgumentException("no " + role.label() + " is " + label()
                    + ": choose one of "
                    + Arrays.stream(values()).filter(b -> b.fits(role)).toList());
        }
    }
}
