package computer.autonet.service.train.run;

import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.EntryChain;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.project.Earning;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectEvent;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.WithdrawnModel;
import computer.autonet.protocol.project.policy.DataPolicy;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.task.TaskCommand;
import computer.autonet.protocol.task.TaskTerms;
import computer.autonet.service.train.bounty.BountyShares;
import computer.autonet.service.train.record.RecordedRound;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A project's state, published rounds and pay, folded from its events. The state alone keeps only the latest rounds. */
public final class ProjectHistory {
    private final ProcessId project;
    private final EntryChain chain = new EntryChain();
    private final List<RoundSummary> published = new ArrayList<>();
    private final SortedMap<MemberKey, Amount> pay = new TreeMap<>();
    private final Map<Integer, RecordedRound> recorded = new HashMap<>();
    private final Map<ProcessId, TaskTerms> openTasks = new HashMap<>();
    private ProjectState state = new ProjectState.Unfounded();
    private long nextSlot;
    private int reports;

    public ProjectHistory(ProcessId project) {
        this.project = project;
    }

    /** @param observer sees each event as soon as it is folded in */
    public void add(SealedEntry entry, Consumer<Event> observer) {
        chain.add(entry);
        nextSlot++;
        for (Parcel parcel : entry.draft().outbox()) {
            if (parcel.payload() instanceof Payload.Ask request && request.command() instanceof TaskCommand.Open open) {
                openTasks.put(parcel.receiver(), open.terms());
            }
        }
        for (Event event : entry.draft().events()) {
            add(event);
            observer.accept(event);
        }
    }

    private void add(Event event) {
        if (event instanceof ProjectEvent.AttemptEnded ended) {
            ended.summary()
                    .task()
                    .map(openTasks::remove)
                    .filter(task -> ended.summary().model().isPresent())
                    .ifPresent(this::record);
        }
        if (event instanceof ProjectEvent change) {
            state = change.evolve(state);
        }
        if (event instanceof ProjectEvent.Described) {
            reports++;
        } else if (event instanceof ProjectEvent.RoundSettled settled) {
            addPay(settled.earnings());
        } else if (event instanceof ProjectEvent.RewardSpent spent) {
            state().summaries().stream()
                    .filter(summary -> summary.task().equals(Optional.of(spent.task())))
                    .forEach(summary -> published.set(summary.round() - 1, summary));
        } else if (event instanceof ProjectEvent.AttemptEnded ended) {
            addPay(ended.earnings());
            if (ended.summary().model().isPresent()) {
                published.add(ended.summary());
            }
        }
    }

    private void record(TaskTerms task) {
        DataPolicy data = RoundPolicies.data(state().terms());
        if (data.shardCount() > 0) {
            recorded.put(
                    task.round(), RecordedRound.of(task, ((Stage.Averaging) state().stage()).result(), data.blobs()));
        }
    }

    private void addPay(List<Earning> earnings) {
        earnings.forEach(earning -> pay.merge(earning.member(), earning.amount(), Amount::plus));
    }

    /** Waits until a checkpoint covers the entries so far, which name the model to deliver. */
    void confirm(Session session) {
        session.await(chain.confirm(session.client()));
    }

    long nextSlot() {
        return nextSlot;
    }

    /** How often a court has asked about the project because of a report. */
    int reports() {
        return reports;
    }

    /** Valid after the first event. */
    public ProjectState.Founded state() {
        return (ProjectState.Founded) state;
    }

    /** The published rounds that are not withdrawn, in order. */
    public List<RoundSummary> rounds() {
        return published.stream()
                .filter(round -> !state().isWithdrawn(round.round()))
                .toList();
    }

    /** BEST-04: the best of these rounds. */
    public Optional<RoundSummary> best(List<RoundSummary> rounds) {
        int best = state().ranking().best(number -> rounds.stream().anyMatch(round -> round.round() == number));
        return rounds.stream().filter(round -> round.round() == best).findFirst();
    }

    public Amount totalPay() {
        return pay.values().stream().reduce(Amount.ZERO, Amount::plus);
    }

    /** Whether the project has ended, and none of its models can still be withdrawn. */
    public boolean isSettled() {
        return state instanceof ProjectState.Founded founded
                && founded.stage() instanceof Stage.Complete
                && founded.nonFinal().pending().isEmpty();
    }

    /** The result of a settled project, whose model is that of the best of {@code rounds}. */
    ProjectFollower.Finished finished(List<RoundSummary> rounds, Optional<EncoderMonitor> encoder) {
        if (!isSettled()) {
            throw new IllegalStateException(project + " is not settled");
        }
        List<Integer> withdrawn = state().nonFinal().withdrawn().stream()
                .map(WithdrawnModel::round)
                .toList();
        RoundSummary result = best(rounds)
                .orElseThrow(() -> new UserError(
                        "NO_SUCH_MODEL",
                        "the project was " + (state().bannedBy().isPresent() ? "banned" : "closed")
                                + " before it published a model, or all its models were withdrawn",
                        state().bannedBy()
                                .map(trial -> "read the case with jury show " + trial.brief())
                                .orElse("train again")));
        return new ProjectFollower.Finished(
                project,
                state().terms(),
                rounds,
                result,
                state().hasStoppedEarly(),
                withdrawn,
                pay,
                encoder,
                rounds.stream()
                        .flatMap(round -> Stream.ofNullable(recorded.get(round.round())))
                        .toList(),
                BountyShares.of(state(), totalPay()));
    }
}
