package computer.autonet.api;

import computer.autonet.base.ProcessId;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.service.train.StatusLine;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.TrainingRun;
import computer.autonet.support.Activity;
import computer.autonet.support.Notice;
import computer.autonet.support.ProgressScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs one training on the caller's thread, and passes its events to the caller's listener. */
final class TrainingCall implements TrainingListener {
    private final Thread caller = Thread.currentThread();
    private final Consumer<? super Progress> listener;
    private final List<Progress.Warning> warnings = new ArrayList<>();
    private @Nullable Throwable listenerFailure;
    private boolean ended;
    private final StatusLine status = new StatusLine();

    TrainingCall(Consumer<? super Progress> listener) {
        this.listener = Objects.requireNonNull(listener);
    }

    /** A training's outcome, and its JSON form with every warning that the listener received. */
    record Ended(TrainingOutcome outcome, String json) {}

    Ended train(TrainSettings settings) {
        return run(() -> {
            TrainingRun.Result result = new TrainingRun(settings, this).run();
            return new Ended(result.outcome(), TrainingJson.of(result, warnings()));
        });
    }

    <T> T run(Callable<T> work) {
        try (var scope = ProgressScope.open(this::metered)) {
            return AutonetException.guard(work);
        } finally {
            end();
        }
    }

    /** A listener's failure replaces the cancellation that it caused. */
    private synchronized void end() {
        ended = true;
        if (listenerFailure instanceof RuntimeException failure) {
            throw failure;
        }
        if (listenerFailure instanceof Error failure) {
            throw failure;
        }
    }

    synchronized List<Progress.Warning> warnings() {
        return List.copyOf(warnings);
    }

    /** Throws only on the caller's thread, because a participant would take an exception for a failure of its work. */
    private synchronized void emit(Progress event) {
        if (!ended && listenerFailure == null) {
            if (event instanceof Progress.Warning warning) {
                warnings.add(warning);
            }
            // A model that the listener runs must not report to this call, whose lock the listener holds.
            try (var own = ProgressScope.open(activity -> {})) {
                listener.accept(event);
            } catch (RuntimeException | Error e) {
                listenerFailure = e;
            }
        }
        if (caller.equals(Thread.currentThread()) && (listenerFailure != null || caller.isInterrupted())) {
            throw new CancellationException();
        }
    }

    @Override
    public void info(String line) {
        emit(new Progress.Info(line));
    }

    @Override
    public void notice(Notice notice) {
        emit(ProgressEvents.of(notice));
    }

    @Override
    public void activity(String text) {
        progress(Activity.of(text));
    }

    @Override
    public synchronized void progress(Activity activity) {
        emit(ProgressEvents.of(status.stage(activity)));
    }

    private synchronized void metered(Activity phase) {
        emit(ProgressEvents.of(status.phase(phase)));
    }

    @Override
    public void round(RoundSummary round, String line) {
        Map<String, Double> metrics = new HashMap<>();
        round.report().ifPresent(report -> {
            metrics.put(report.metric(), report.value());
            metrics.put("loss", report.loss());
        });
        emit(new Progress.Round(round.round(), round.model().orElseThrow().toString(), Map.copyOf(metrics), line));
    }

    @Override
    public void funded(ProcessId project, String line) {
        emit(new Progress.Funded(project.toString(), line));
    }
}
