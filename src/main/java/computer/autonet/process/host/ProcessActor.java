package computer.autonet.process.host;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.PayloadCodec;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Result;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.persistence.typed.JournalPersistFailed;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.RecoveryFailed;
import org.apache.pekko.persistence.typed.SnapshotAdapter;
import org.apache.pekko.persistence.typed.SnapshotCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EffectBuilder;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.RetentionCriteria;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;

/**
 * The host of one process of any kind: lets the kernel judge each input, records one entry, answers, and does the pending work,
 * also after every recovery.
 */
public class ProcessActor<S, C extends Command, E extends Event>
        extends EventSourcedBehavior<Request, JournalRecord, Hosted<S>> {
    /** Pekko's scheduler takes no longer delays than some months; a tick that comes early is put off again. */
    private static final Duration LONGEST_TIMER = Duration.ofHours(1);

    private static final Object TICK_TIMER = "tick";
    private static final Object IDLE_TIMER = "idle";
    private static final Object LAW_TIMER = "law";

    /** How soon what waits for the law, or for a mark of time, is looked at again. */
    private static final Duration LAW_PAUSE = Duration.ofMillis(200);

    private static final Object STANDSTILL_TIMER = "standstill";

    /** How soon a process that may not write looks again whether it may. */
    private static final Duration STANDSTILL_LOOK = Duration.ofMillis(500);

    private final ProcessPlacement placement;
    private final ProcessId id;
    private final Host host;
    private final Kernel<S, C, E> kernel;
    private final StateMachine<S, C, E> judge;
    private final long epoch;
    private final Courier courier;
    private final Inputs inputs;
    private final Subscribers subscribers;
    private final Checkpoints<S> checkpoints;
    private final JobRunner computer;
    private boolean writeDue;
    private boolean outdated;
    private boolean leaving;

    /** By the host's clock: when a write failed of which it is not known whether the journal has it (HOST-18). */
    private OptionalLong unsettledSince = OptionalLong.empty();

    /** By the host's clock: when the last write began. */
    private long writingSince;

    /** When the last request came, by the machine's clock for durations. */
    private long requestedNanos = System.nanoTime();

    protected ProcessActor(ProcessPlacement placement) {
        super(
                persistenceId(placement.id()),
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(3), 0.2));
        this.placement = placement;
        this.id = placement.id();
        this.host = placement.host();
        this.kernel = ProcessActor.<S, C, E>codec(id.kind()).kernel(host.genesis(), host.laws(), host.guard());
        this.judge = new StateMachine<>(id, kernel);
        this.epoch = host.fencing().epoch(placement.leaseName());
        this.courier = new Courier(
                host.routes(),
                placement.context().getSelf(),
                placement.timers(),
                host.settings(),
                placement.context().getLog());
        this.inputs = new Inputs(id, host.settings().maxArrivals());
        this.checkpoints = new Checkpoints<>(id, this::holds);
        this.computer = new JobRunner(
                placement,
                placement.context().getSystem().dispatchers().lookup(DispatcherSelector.fromConfig(Hosting.COMPUTING)));
        this.subscribers = new Subscribers(
                host.settings().maxSubscribers(),
                host.settings().renewal(),
                host.settings().askAttempt());
    }

    @SuppressWarnings("unchecked") // the table of codecs is by kind
    private static <S, C extends Command, E extends Event> KindCodec<S, C, E> codec(Kind kind) {
        return (KindCodec<S, C, E>) KindCodec.of(kind);
    }

    public static PersistenceId persistenceId(ProcessId id) {
        return PersistenceId.of(id.kind().label(), id.hash().toHex());
    }

    // Submissions

    @Override
    public CommandHandler<Request, JournalRecord, Hosted<S>> commandHandler() {
        CommandHandler<Request, JournalRecord, Hosted<S>> answers = newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(Request.Submit.class, this::onSubmit)
                .onCommand(Local.Verified.class, this::onVerified)
                .onCommand(Local.Write.class, this::onWrite)
                .onCommand(Request.Deliver.class, this::onDeliver)
                .onCommand(Local.Due.class, this::onDue)
                .onCommand(Request.Acknowledged.class, this::onAcknowledged)
                .onCommand(Request.Expected.class, this::onExpected)
                .onCommand(Local.Resend.class, this::onResend)
                .onCommand(Local.RecordMarks.class, (hosted, now) -> recordMarks())
                .onCommand(Request.Query.class, this::onQuery)
                .onCommand(Request.Prove.class, this::onProve)
                .onCommand(Request.Consult.class, this::onConsult)
                .onCommand(Request.Subscribe.class, this::onSubscribe)
                .onCommand(Request.Unsubscribe.class, this::onUnsubscribe)
                .onCommand(Request.Await.class, this::onAwait)
                .onCommand(Request.Wake.class, (hosted, wake) -> Effect().none())
                .onCommand(Local.Idle.class, this::onIdle)
                .onCommand(Local.LookAgain.class, (hosted, again) -> lookAgain(hosted))
                .onCommand(
                        Local.Outdated.class,
                        (hosted, outdated) -> leave("another node wrote under epoch "
                                + hosted.state().epoch() + " and this one holds " + epoch))
                .onCommand(Local.Computed.class, this::onComputed)
                .onCommand(Local.Compute.class, this::onCompute)
                .onCommand(Local.Stop.class, this::onStop)
                .build();
        return (hosted, request) -> {
            if (!(request instanceof Local.Idle)) {
                requestedNanos = System.nanoTime();
            }
            return answers.apply(hosted, request);
        };
    }

    private Effect<JournalRecord, Hosted<S>> onSubmit(Hosted<S> hosted, Request.Submit submit) {
        OptionalLong ticket = inputs.submitted(submit.message().bytes(), submit.replyTo());
        if (ticket.isEmpty()) {
            return Effect().none();
        }
        placement.context().pipeToSelf(host.verifier().verify(submit.message()), (verdict, failure) -> {
            CheckedMessage checked =
                    failure == null ? verdict : new CheckedMessage.Bad(ProgramFault.refusal(id, "checked", failure));
            return new Local.Verified(ticket.getAsLong(), checked);
        });
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onVerified(Hosted<S> hosted, Local.Verified verified) {
        inputs.verified(verified.ticket(), verified.verdict());
        return writeSoon();
    }

    /**
     * LAW-06, PROC-30: a node that has not heard of the constitution or of the committee for too long decides nothing; callers wait,
     * or ask again.
     */
    private boolean mayDecide(ProcessState<S> state, long now, Horizon horizon) {
        long timestamp = Math.max(now, state.timestampMillis());
        Law law = kernel.lawAt(state, timestamp);
        // The constitution knows every law from its own log, also those that this program lacks.
        return timestamp < kernel.knownUntilMillis(state)
                && KnownVersions.lacking(law).isEmpty()
                && horizon.allows(id.kind(), timestamp, law);
    }

    // Messages of other processes

    private Effect<JournalRecord, Hosted<S>> onDeliver(Hosted<S> hosted, Request.Deliver deliver) {
        Input.FromProcess message;
        try {
            message = PayloadCodec.decode(deliver.message());
        } catch (CodecException e) {
            placement.context().getLog().error("{} got a message that it cannot read: {}", id, e.getMessage());
            return Effect().none();
        }
        return take(message, (outcome, receipt) -> {
            // HOST-05: only what is on disk is acknowledged.
            if (outcome instanceof Outcome.OutOfOrder gap) {
                deliver.replyTo().tell(new Request.Expected(id.toString(), gap.expected()));
            } else if (outcome instanceof Outcome.Early early) {
                placement
                        .context()
                        .getLog()
                        .debug("{} takes a message of {} at {}", id, message.source(), early.sentMillis());
            } else {
                long upTo = outcome instanceof Outcome.Redelivered again ? again.upTo() : message.sequence();
                deliver.replyTo().tell(new Request.Acknowledged(id.toString(), upTo));
            }
        });
    }

    // Deadlines

    private Effect<JournalRecord, Hosted<S>> onDue(Hosted<S> hosted, Local.Due due) {
        return take(new Input.Tick(due.deadlineMillis()), (outcome, receipt) -> {});
    }

    /** HOST-08: by the host's clock; a timer that comes early is set again. */
    private void scheduleTick(ProcessState<S> state) {
        OptionalLong deadline = kernel.deadlineMillis(state);
        if (deadline.isEmpty()) {
            placement.timers().cancel(TICK_TIMER);
            return;
        }
        long wait = Math.max(1, deadline.getAsLong() - host.clock().millis());
        Duration delay = wait < LONGEST_TIMER.toMillis() ? Duration.ofMillis(wait) : LONGEST_TIMER;
        placement.timers().startSingleTimer(TICK_TIMER, new Local.Due(deadline.getAsLong()), delay);
    }

    // Results

    private Effect<JournalRecord, Hosted<S>> onComputed(Hosted<S> hosted, Local.Computed computed) {
        Optional<Result> result = computer.ended(computed);
        return result.isEmpty()
                ? Effect().none()
                : take(new Input.Computed(result.get()), (outcome, receipt) -> computer.judged(receipt.isPresent()));
    }

    private Effect<JournalRecord, Hosted<S>> onCompute(Hosted<S> hosted, Local.Compute compute) {
        computer.free();
        computer.begin(kernel.awaited(hosted.state()));
        return Effect().none();
    }

    // The one way in

    private Effect<JournalRecord, Hosted<S>> take(Input input, Inputs.Answering answer) {
        inputs.add(input, answer);
        return writeSoon();
    }

    /** After all that has come meanwhile, so that it shares the write. */
    private Effect<JournalRecord, Hosted<S>> writeSoon() {
        if (!writeDue) {
            writeDue = true;
            placement.context().getSelf().tell(new Local.Write());
        }
        return Effect().none();
    }

    /**
     * HOST-02: judges what waits, each input on the state that the one before leaves, records what they become in one write,
     * and answers then.
     */
    private Effect<JournalRecord, Hosted<S>> onWrite(Hosted<S> hosted, Local.Write write) {
        long now = host.clock().millis();
        Horizon horizon = host.horizon().get();
        if (!mayDecide(hosted.state(), now, horizon)) {
            // Processes send again; signers wait or ask again; a deadline stands.
            inputs.keepOwn();
            placement.timers().startSingleTimer(LAW_TIMER, write, LAW_PAUSE);
            return Effect().none();
        }
        writeDue = false;
        long lost = host.outages().lostMillis(hosted.state().timestampMillis(), now);
        StateMachine.Batch<S> batch =
                judge.judge(hosted.state(), inputs, lost, new StateMachine.Moment(now, epoch, horizon));
        if (batch.answers().isEmpty()) {
            return Effect().none();
        }
        if (inputs.hasReady()) {
            writeSoon();
        }
        if (!mayWrite()) {
            return standStill();
        }
        if (batch.entries().isEmpty()) {
            batch.answers().forEach(Runnable::run);
            scheduleTick(batch.after());
            computer.begin(kernel.awaited(batch.after()));
            return Effect().none();
        }
        writingSince = now;
        long beganNanos = System.nanoTime();
        return persisted(batch.records()).thenRun((Hosted<S> after) -> {
            host.monitor().wrote(System.nanoTime() - beganNanos);
            host.outages().note(now, host.clock().millis());
            mustHold();
            batch.answers().forEach(Runnable::run);
            batch.entries().forEach(made -> {
                MessageLog.recorded(made.sealed());
                subscribers.publish(made.sealed().draft().slot(), made.sealed().stored());
            });
            takeUp(after, batch.receivers());
        });
    }

    private EffectBuilder<JournalRecord, Hosted<S>> persisted(List<JournalRecord> records) {
        // Most writes have one, for which Pekko has a shorter way.
        return records.size() == 1 ? Effect().persist(records.get(0)) : Effect().persist(records);
    }

    /** HOST-11: a process writes only under the lease that it started with, and not on top of a write that it does not know. */
    private boolean mayWrite() {
        return !outdated && unsettledSince.isEmpty() && holds();
    }

    /**
     * HOST-11: a write that ended after the lease may be missing in what the next host has read, so nobody is told of it.
     */
    private void mustHold() {
        if (!holds()) {
            throw new JournalUncertainException(id, "a write has ended after the lease");
        }
    }

    /** Under the epoch with which the process started. */
    private boolean holds() {
        return host.fencing().held(placement.leaseName()) && host.fencing().epoch(placement.leaseName()) == epoch;
    }

    /**
     * HOST-17: while the lease is in doubt nothing is written and nobody answered: whoever waits asks again. If it is taken by
     * another, its shard ends all its processes.
     */
    private Effect<JournalRecord, Hosted<S>> standStill() {
        if (host.fencing().epoch(placement.leaseName()) != epoch) {
            throw new JournalUncertainException(id, "the lease is held under a later epoch than " + epoch);
        }
        if (!placement.timers().isTimerActive(STANDSTILL_TIMER)) {
            placement.timers().startSingleTimer(STANDSTILL_TIMER, new Local.LookAgain(), STANDSTILL_LOOK);
        }
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> lookAgain(Hosted<S> hosted) {
        if (unsettledSince.isPresent() && confirmedAfter(unsettledSince.getAsLong())) {
            host.outages().note(writingSince, host.clock().millis());
            throw new JournalUncertainException(id, "a write has failed");
        }
        if (!mayWrite()) {
            return standStill();
        }
        takeUpAll(hosted);
        return recordMarks();
    }

    private boolean confirmedAfter(long millis) {
        return host.clock().millis()
                        - host.fencing().sinceConfirmed(placement.leaseName()).toMillis()
                >= millis;
    }

    private Effect<JournalRecord, Hosted<S>> leave(String why) {
        placement.context().getLog().error("{} stops without writing: {}", id, why);
        return Effect().stop();
    }

    /** HOST-07: everything owed follows from what was recorded. */
    private void takeUp(Hosted<S> hosted, Set<ProcessId> receivers) {
        courier.deliver(hosted.outbox(), receivers);
        scheduleTick(hosted.state());
        computer.begin(kernel.awaited(hosted.state()));
    }

    private void takeUpAll(Hosted<S> hosted) {
        Set<ProcessId> receivers = new TreeSet<>();
        hosted.outbox().owed().keySet().forEach(owed -> receivers.add(owed.receiver()));
        takeUp(hosted, receivers);
    }

    private boolean owes(Hosted<S> hosted) {
        return !hosted.outbox().isEmpty()
                || kernel.deadlineMillis(hosted.state()).isPresent()
                || kernel.awaited(hosted.state()).isPresent()
                || !inputs.isEmpty();
    }

    // Delivery

    private Effect<JournalRecord, Hosted<S>> onAcknowledged(Hosted<S> hosted, Request.Acknowledged message) {
        return courier.acknowledged(ProcessId.parse(message.receiver()), message.upTo(), hosted.outbox())
                ? recordMarks()
                : Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onExpected(Hosted<S> hosted, Request.Expected message) {
        return courier.expected(ProcessId.parse(message.receiver()), message.from(), hosted.outbox())
                ? recordMarks()
                : Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onResend(Hosted<S> hosted, Local.Resend resend) {
        courier.resend(resend.receiver(), hosted.outbox());
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> recordMarks() {
        if (!courier.hasMarks()) {
            return Effect().none();
        }
        if (!mayWrite()) {
            return standStill();
        }
        writingSince = host.clock().millis();
        return Effect().persist(courier.takeMarks()).thenRun((Hosted<S> after) -> courier.tidy(after.outbox()));
    }

    // Reading

    private Effect<JournalRecord, Hosted<S>> onQuery(Hosted<S> hosted, Request.Query query) {
        if (!query.settled() || mayWrite()) {
            query.replyTo().tell(Answer.Told.of(ProcessView.of(hosted.state(), Question.of(query))));
        }
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onProve(Hosted<S> hosted, Request.Prove prove) {
        prove.replyTo().tell(Answer.Proved.of(hosted.state(), prove.table(), prove.key()));
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onConsult(Hosted<S> hosted, Request.Consult consult) {
        computer.answer(consult, hosted.state().nextSlot(), kernel.trial(hosted.state(), consult.question()));
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onSubscribe(Hosted<S> hosted, Request.Subscribe subscribe) {
        subscribers.renew(subscribe.subscriber(), hosted.state().nextSlot());
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onUnsubscribe(Hosted<S> hosted, Request.Unsubscribe unsubscribe) {
        subscribers.remove(unsubscribe.subscriber());
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onAwait(Hosted<S> hosted, Request.Await await) {
        subscribers.await(await.slot(), await.replyTo(), hosted.state().nextSlot());
        return Effect().none();
    }

    // Leaving memory

    /** One timer until the process may be idle: Pekko's own would be set anew by every message, also by the journal's. */
    private void lookWhenIdle(Duration delay) {
        placement.timers().startSingleTimer(IDLE_TIMER, new Local.Idle(), delay);
    }

    /** HOST-09: who owes nothing and is watched by nobody leaves memory. */
    private Effect<JournalRecord, Hosted<S>> onIdle(Hosted<S> hosted, Local.Idle idle) {
        Duration timeout = host.settings().idleTimeout();
        long leftNanos = timeout.toNanos() - (System.nanoTime() - requestedNanos);
        if (leftNanos > 0) {
            lookWhenIdle(Duration.ofNanos(leftNanos));
            return Effect().none();
        }
        lookWhenIdle(timeout);
        if (!owes(hosted) && subscribers.isEmpty()) {
            leaving = true;
            placement
                    .shard()
                    .tell(new ClusterSharding.Passivate<>(placement.context().getSelf()));
        }
        return Effect().none();
    }

    private Effect<JournalRecord, Hosted<S>> onStop(Hosted<S> hosted, Local.Stop stop) {
        if (leaving && owes(hosted)) {
            // Work came after the request to leave. (When a shard moves, the next host starts what is remembered.)
            host.routes().send(id, new Request.Wake());
        }
        return courier.hasMarks() && mayWrite()
                ? Effect().persist(courier.takeMarks()).thenStop()
                : Effect().stop();
    }

    // Events

    @Override
    public Hosted<S> emptyState() {
        return judge.initial();
    }

    @Override
    public EventHandler<Hosted<S>, JournalRecord> eventHandler() {
        return judge::after;
    }

    @Override
    public SignalHandler<Hosted<S>> signalHandler() {
        return newSignalHandlerBuilder()
                .onSignal(RecoveryCompleted.instance(), this::onRecovered)
                .onSignal(
                        RecoveryFailed.class,
                        (hosted, failed) -> host.monitor().recoveryFailed(id, failed.getFailure()))
                .onSignal(
                        SnapshotCompleted.class,
                        (hosted, done) ->
                                checkpoints.stored(done.getSnapshotMetadata().sequenceNr()))
                .onSignal(
                        JournalPersistFailed.class,
                        (hosted, failed) ->
                                unsettledSince = OptionalLong.of(host.clock().millis()))
                .build();
    }

    private void onRecovered(Hosted<S> hosted) {
        host.monitor().recovered(id);
        // After a failed write the same actor restarts; callers repeat their requests.
        inputs.clear();
        writeDue = false;
        courier.reset();
        computer.reset();
        if (hosted.state().epoch() > epoch) {
            outdated = true;
            placement.context().getSelf().tell(new Local.Outdated());
            return;
        }
        lookWhenIdle(host.settings().idleTimeout());
        if (unsettledSince.isPresent()) {
            placement.context().getSelf().tell(new Local.LookAgain());
        } else {
            takeUpAll(hosted);
        }
    }

    // Storage

    @Override
    public RetentionCriteria retentionCriteria() {
        // HOST-10: snapshots only shorten recovery; events are never deleted.
        return RetentionCriteria.snapshotEvery(host.settings().snapshotEvery(), 2);
    }

    @Override
    public SnapshotAdapter<Hosted<S>> snapshotAdapter() {
        return checkpoints;
    }

    @Override
    public String snapshotPluginId() {
        return host.settings().snapshotStore();
    }
}
