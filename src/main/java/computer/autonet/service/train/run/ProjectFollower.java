package computer.autonet.service.train.run;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Observed;
import computer.autonet.client.Risk;
import computer.autonet.client.Subscription;
import computer.autonet.client.UnreachableException;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.training.Metric;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyRound;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.HiddenTaskSummary;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.bounty.BountyShares;
import computer.autonet.service.train.record.RecordedRound;
import computer.autonet.service.work.RoundRemarks;
import computer.autonet.support.Plural;
import computer.autonet.terminal.BountyText;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.ProjectStatus;
import computer.autonet.terminal.Session;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Follows a project's log to its end, and reports each round. */
public final class ProjectFollower {
    private static final long POLL_MILLIS = 1_000;

    /** The status line needs the project's whole state, which costs too much to fetch after every entry. */
    private static final Duration STATUS_PAUSE = Duration.ofMillis(500);

    /** A settled project: its valid rounds in order, the one that is delivered, the withdrawn ones, each participant's total pay, and what measured an encoder's rounds. {@code recorded} is empty if the solvers supplied the data. */
    public record Finished(
            ProcessId project,
            ProjectTerms terms,
            List<RoundSummary> rounds,
            RoundSummary result,
            boolean stoppedEarly,
            List<Integer> withdrawn,
            SortedMap<MemberKey, Amount> pay,
            Optional<EncoderMonitor> encoder,
            List<RecordedRound> recorded,
            Optional<BountyShares> bounty) {
        public Finished with(BountyShares shares) {
            return new Finished(
                    project,
                    terms,
                    rounds,
                    result,
                    stoppedEarly,
                    withdrawn,
                    pay,
                    encoder,
                    recorded,
                    Optional.of(shares));
        }
    }

    private final Session session;
    private final ProcessId project;
    private final TrainingListener listener;
    private final TrainingProgress progress;
    private final String afterPause;
    private final ProjectHistory history;
    private boolean showsPay = true;

    /** The text {@code afterPause} tells the user what to do if the project pauses. */
    ProjectFollower(
            Session session,
            ProcessId project,
            TrainingListener listener,
            TrainingProgress progress,
            String afterPause) {
        this.session = session.live().accept(Risk.DISPLAY);
        this.project = project;
        this.listener = listener;
        this.progress = progress;
        this.afterPause = afterPause;
        this.history = new ProjectHistory(project);
    }

    /** For a project on the embedded network, whose tokens are no money. */
    ProjectFollower withoutPay() {
        showsPay = false;
        return this;
    }

    Finished follow(ProjectTerms terms, Optional<EncoderMonitor> encoder) throws InterruptedException {
        return follow(terms, encoder, round -> {});
    }

    /** @param measure called after the line of each published round */
    Finished follow(ProjectTerms terms, Optional<EncoderMonitor> encoder, Consumer<RoundSummary> measure)
            throws InterruptedException {
        Metric metric = ModelDefinition.of(terms.recipe()).schema().metric();
        listener.line("");
        listener.line("round%s     loss  updates%s  model", metricCell(metric, metric.label()), payCell("paid ATN"));
        var reports = new ReportWatch(session, project, history, listener);
        var entries = new LinkedBlockingQueue<SealedEntry>();
        try (Subscription watch = session.client().watch(project, 0, entries::add)) {
            long statusDueNanos = System.nanoTime();
            while (!history.isSettled()) {
                SealedEntry entry = entries.poll(POLL_MILLIS, TimeUnit.MILLISECONDS);
                if (entry != null) {
                    history.add(entry, event -> take(event, metric, measure));
                }
                if (entries.isEmpty() && !history.isSettled() && System.nanoTime() - statusDueNanos >= 0) {
                    statusDueNanos = System.nanoTime() + STATUS_PAUSE.toNanos();
                    try {
                        reports.poll();
                        showState();
                    } catch (UnreachableException | CliException e) {
                        if (e instanceof CliException known && !known.isUnanswered()) {
                            throw e;
                        }
                        listener.status(
                                "waiting for the gateway to answer again; the project does not depend on this command");
                    }
                }
            }
        }
        reports.finish();
        history.confirm(session);
        Finished run = history.finished(history.rounds(), encoder);
        int lost = history.state().countedRounds() - run.rounds().size();
        if (lost > 0) {
            listener.warning(
                    "challenges withdrew %d of %d rounds, which are not repeated; --from continues from the saved model",
                    lost, lost + run.rounds().size());
        }
        if (run.stoppedEarly() && run.bounty().isPresent()) {
            listener.line(
                    "stopped    round %d gained nothing, so the bounty has ended; the unspent fees are returned",
                    run.result().round());
        } else if (run.stoppedEarly()) {
            int skipped = terms.rounds() - history.state().countedRounds();
            String refund = "; the unspent budget is returned, with "
                    + terms.reward().share(skipped, 1).twoDecimals() + " ATN for "
                    + Plural.count(skipped, "unused round");
            listener.line(
                    "stopped    the loss has not improved since round %d%s",
                    run.result().round(), showsPay ? refund : "");
        } else if (history.state().hasRoundsLeft()) {
            listener.line(
                    "closed     after %d of %d rounds; the unspent budget is returned",
                    history.state().countedRounds(), terms.rounds());
        }
        // A bounty's rounds are measured on different rows.
        if (run.bounty().isEmpty()) {
            warnIfWorseThanStart(run);
        }
        return run;
    }

    /** The initial model is no round, so it cannot be the result. */
    private void warnIfWorseThanStart(Finished run) {
        long start =
                run.rounds().get(0).report().map(RoundReport::baseLossMicros).orElse(0L);
        if (start > 0 && start < run.result().report().orElseThrow().lossMicros()) {
            listener.warning("the initial model had a lower validation loss than every round");
        }
    }

    private void take(Event event, Metric metric, Consumer<RoundSummary> measure) {

        if (event instanceof ProjectEvent.CheckRuled ruled) {
            listener.line(
                    "%5d  dispute: the update of %s is %s",
                    ruled.round(), ruled.solver().brief(), ruled.forged() ? "forged" : "honest");
        } else if (event instanceof ProjectEvent.CloseRequested) {
            listener.line("closing    %s", ProjectClosing.effect(history.state()));
        } else if (event instanceof ProjectEvent.ModelsWithdrawn withdrawn) {
            withdrawn
                    .rounds()
                    .forEach(round -> listener.line("%5d  %s", round, ProjectStatus.withdrawal(withdrawn.trial())));
        } else if (event instanceof ProjectEvent.AttemptEnded ended && !awaitsCheckers(ended.summary())) {
            report(ended.summary(), metric, measure);
        } else if (event instanceof ProjectEvent.RewardSpent spent) {
            history.rounds().stream()
                    .filter(round -> round.task().equals(Optional.of(spent.task())))
                    .forEach(round -> report(round, metric, measure));
        }
    }

    /** Such a round is printed when it is final, because its pay is not known before. */
    private boolean awaitsCheckers(RoundSummary round) {
        return history.state().nonFinal().pending().stream()
                .anyMatch(held -> held.round() == round.round() && held.checks().isPresent());
    }

    private void report(RoundSummary round, Metric metric, Consumer<RoundSummary> measure) {
        String remarks = RoundRemarks.in(round).text(Identity::brief);
        if (round.voided().isPresent()) {
            listener.line(
                    "%5d  failed: %s%s", round.round(), round.voided().get().meaning(), remarks);
            return;
        }
        Optional<RoundReport> measured = round.report().filter(report -> !report.keepsBase());
        String line = String.format(
                Locale.ROOT,
                "%5d%s  %7s  %7d%s  %s%s",
                round.round(),
                metricCell(
                        metric,
                        measured.map(report -> metric.format(report.value())).orElse("-")),
                measured.map(report -> String.format(Locale.ROOT, "%.4f", report.loss()))
                        .orElse("-"),
                round.accepted().size(),
                payCell(round.earned().twoDecimals()),
                round.model().orElseThrow().hash().brief(),
                remarks);
        listener.round(round, line);
        if (round.report().filter(report -> !report.diverged().isEmpty()).isPresent()) {
            listener.warning("training diverged: its numbers overflowed; use a smaller --learning-rate");
        } else if (!round.accepted().isEmpty() && round.unaveraged().containsAll(round.accepted())) {
            // After earlier progress this is ordinary overfitting, which needs no action.
            if (round.round() == 1) {
                listener.warning(
                        "training diverged or overfitted, so no update was used; use a smaller --learning-rate");
            } else {
                listener.note("the updates raised the validation loss, so none was used");
            }
        }
        HiddenTaskSummary.of(round).ifPresent(hidden -> listener.line("       %s", hidden.describe()));
        BountyStatus.of(history.state()).stream()
                .flatMap(status -> status.rounds().stream())
                .filter(award -> award.round() == round.round())
                .forEach(this::report);
        measure.accept(round);
    }

    private void report(BountyRound round) {
        listener.line("       %s", BountyText.award(round));
        round.holders()
                .forEach(pay -> listener.line("       %s earns %s", pay.holder().brief(), BountyText.pay(round, pay)));
    }

    private String payCell(String text) {
        return showsPay ? String.format(Locale.ROOT, "  %8s", text) : "";
    }

    /** The loss has a column already. */
    private static String metricCell(Metric metric, String text) {
        return metric == Metric.LOSS ? "" : String.format(Locale.ROOT, "  %10s", text);
    }

    private void showState() {
        Observed<ProjectState> seen = session.await(session.client().project(project));
        if (seen.nextSlot() > history.nextSlot() || !(seen.state() instanceof ProjectState.Founded state)) {
            return;
        }
        if (state.stage() instanceof Stage.Paused paused) {
            throw CliException.ours("PROJECT_PAUSED", RefusalWording.plain(paused.reason()), afterPause);
        }
        progress.update(state, describe(session, state));
    }

    public static String describe(Session session, ProjectState.Founded state) {
        if (state.stage() instanceof Stage.Running running && running.vacancy().isEmpty()) {
            return running.committees() == 0 ? "solvers are training" : "coordinators are verifying the updates";
        }
        return state.stage() instanceof Stage.Averaging
                ? "averaging the updates"
                : ProjectStatus.stage(state, session.await(session.client().law()));
    }
}
