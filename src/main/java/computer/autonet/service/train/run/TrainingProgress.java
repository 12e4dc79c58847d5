package computer.autonet.service.train.run;

import computer.autonet.base.Identity;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.support.Activity;
import computer.autonet.support.UserError;
import computer.autonet.terminal.ProjectStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/** The status line of {@code train}: the current activity and the time left. Embedded participants add their details. */
public final class TrainingProgress implements WorkListener {
    private final TrainingListener listener;
    private final LongSupplier clockMillis;
    private final Map<Identity, Double> trained = new HashMap<>();
    private final Set<String> troubles = new HashSet<>();
    private Optional<UserError> refusal = Optional.empty();
    private int round;
    private int rounds;
    private int pending;
    private int solvers = 1;
    private String stage = "";
    private String activity = "";
    private TimeLeft timeLeft = new TimeLeft(0, 1, 0, 0);

    public TrainingProgress(TrainingListener listener, LongSupplier clockMillis) {
        this.listener = listener;
        this.clockMillis = clockMillis;
    }

    /** Throws if an embedded participant has refused the project or given up, so that it could never end. */
    public synchronized void requireWorkable() {
        if (refusal.isPresent()) {
            throw refusal.get();
        }
    }

    /** Shows the project's state, after {@link #requireWorkable}. */
    synchronized void update(ProjectState.Founded project, String description) {
        requireWorkable();
        pending = project.nonFinal().pending().size();
        rounds = project.hasStoppedEarly() ? project.models().size() : ProjectStatus.lastRound(project);
        solvers = project.terms().solvers();
        if (round == 0 || (project.stage() instanceof Stage.Gathering && !project.awaitsChecks())) {
            timeLeft = new TimeLeft(project.round(), solvers, cachedShards(project.terms()), clockMillis.getAsLong());
        }
        if (round != project.round()) {
            round = project.round();
            trained.clear();
            estimate();
        }
        if (!stage.equals(description)) {
            stage = description;
            activity = description;
        }
        show();
    }

    @Override
    public synchronized void on(Identity who, Role role, WorkEvent event) {
        if (event instanceof WorkEvent.Training step && step.round() == round) {
            trained.put(who, (double) step.step() / step.steps());
            activity = String.format(
                    Locale.ROOT,
                    "solver %d of %d, step %d of %d, loss %.3f",
                    trained.size(),
                    solvers,
                    step.step(),
                    step.steps(),
                    step.lossNats());
            estimate();
            show();
        } else if (event instanceof WorkEvent.Troubled trouble && troubles.add(trouble.what())) {
            listener.line("retrying   %s %s: %s", role.label(), who.brief(), trouble.what());
            if (trouble.what().startsWith("INVALID_ARGUMENT")) {
                refusal = Optional.of(new UserError(
                        "WORK_IMPOSSIBLE", trouble.what(), "use fewer --steps or --samples, or a smaller model"));
            }
        } else if (event instanceof WorkEvent.Failed failed && refusal.isEmpty()) {
            refusal = Optional.of(new UserError(
                    "WORK_IMPOSSIBLE", "the " + role.label() + " gave up: " + failed.what(), failed.cause()));
        }
    }

    /** A pretrained encoder's output is cached, unless LoRA adapts it. */
    private static int cachedShards(ProjectTerms terms) {
        boolean caches = ModelDefinition.of(terms.recipe()) instanceof ModelManifest model
                && ModelFamily.named(model.family()).cachesEmbeddings(model);
        return caches ? RoundPolicies.data(terms).shardCount() : 0;
    }

    private void estimate() {
        timeLeft.update(round, rounds, trained.values(), clockMillis.getAsLong());
    }

    private void show() {
        long now = clockMillis.getAsLong();
        String text = String.format(
                Locale.ROOT,
                "round %d of %d%s%s: %s",
                Math.min(round, rounds),
                rounds,
                pending == 0 ? "" : ", " + pending + " pending",
                timeLeft.describe(now),
                activity);
        listener.progress(new Activity(text, timeLeft.fraction(now), timeLeft.left(now)));
    }
}
