package computer.autonet.protocol.process;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.law.Parameter;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The rules that all processes share: judges an input against the state, and applies a recorded entry to the state. Pure; the
 * host persists between the two calls, and replay calls the second alone.
 */
public final class Kernel<S, C extends Command, E extends Event> {
    /** PROC-05: how far ahead a message may expire. Bounds how long receipts and nonces must be remembered. */
    public static final long MAX_LIFE_MILLIS = 10 * 60 * 1000;

    /** PROC-06: receipts remembered per process; as many submissions as a host lets wait there. */
    public static final int MAX_APPLIED = 256;

    /** PROC-19: the most time that participants get back after an outage. Longer than a cluster needs to recover. */
    public static final long RETURN_MILLIS = 10 * 60 * 1000;

    private final ByVersion<Rules<S, C, E>> rules;
    private final Class<C> commandType;
    private final Class<E> eventType;
    private final Genesis genesis;
    private final Supplier<LawSchedule> laws;
    private final Guard guard;
    private final Function<Command, String> actions;
    private final Admission admission;
    private final BiFunction<S, C, Optional<Hash>> digests;

    /**
     * @param laws what its host knows of them now; what was known once stays so
     * @param actions what messages and logs call a command; stands in refusals that logs keep, and so in their hashes
     * @param admission how signed messages are applied once
     */
    public Kernel(
            ByVersion<Rules<S, C, E>> rules,
            Class<C> commandType,
            Class<E> eventType,
            Genesis genesis,
            Supplier<LawSchedule> laws,
            Guard guard,
            Function<Command, String> actions,
            Admission admission) {
        this(
                rules,
                commandType,
                eventType,
                genesis,
                laws,
                guard,
                actions,
                admission,
                (state, command) -> Optional.empty());
    }

    /** @param digests gives the digest of the content that a {@link BindableAct} votes on */
    public Kernel(
            ByVersion<Rules<S, C, E>> rules,
            Class<C> commandType,
            Class<E> eventType,
            Genesis genesis,
            Supplier<LawSchedule> laws,
            Guard guard,
            Function<Command, String> actions,
            Admission admission,
            BiFunction<S, C, Optional<Hash>> digests) {
        this.rules = rules;
        this.commandType = commandType;
        this.eventType = eventType;
        this.genesis = genesis;
        this.laws = laws;
        this.guard = guard;
        this.actions = actions;
        this.admission = admission;
        this.digests = digests;
    }

    public Kind kind() {
        return rules(genesis.law()).kind();
    }

    private Rules<S, C, E> rules(Law law) {
        return rules.at(law.rulesVersion());
    }

    /** LAW-04: the law in force at a time. */
    public Law lawAt(ProcessState<S> state, long timestampMillis) {
        return laws(state).at(timestampMillis);
    }

    private LawSchedule laws(ProcessState<S> state) {
        return rules(state.law()).laws(state.domain()).orElseGet(laws);
    }

    /** LAW-06: from when on the process decides nothing, unless its host reads the laws again before. */
    public long knownUntilMillis(ProcessState<S> state) {
        return laws(state).knownUntilMillis();
    }

    private Context context(ProcessState<S> state, Origin origin, long timestamp) {
        return new Context(
                state.id(),
                origin,
                state.nextSlot(),
                timestamp,
                genesis,
                lawAt(state, timestamp),
                state.sent().keySet());
    }

    public ProcessState<S> initial(ProcessId id) {
        if (id.kind() != kind()) {
            throw new IllegalArgumentException(id + " is not of kind " + kind());
        }
        return new ProcessState<>(
                id,
                genesis.law(),
                0,
                0,
                0,
                id.hash(),
                Nonces.NONE,
                Receipts.NONE,
                Tables.empty(),
                Tables.empty(),
                rules(genesis.law()).initial(id, genesis));
    }

    /** PROC-26: what the host is to compute for the process now. */
    public Optional<Job> awaited(ProcessState<S> state) {
        return rules(state.law()).awaited(state.domain());
    }

    /** PROC-28. */
    public Optional<Job> trial(ProcessState<S> state, Bytes question) {
        return rules(state.law()).trial(state.domain(), question);
    }

    /** PROC-21: what an entry that follows on this state takes over and does not compute. */
    public Optional<Computation> computation(ProcessState<S> state, Draft entry) {
        Optional<Command> judged = entry.input() instanceof Input.Signed signed
                ? Optional.of(signed.command())
                : entry.input() instanceof Input.Computed computed
                        ? Optional.of(computed.result())
                        : entry.input() instanceof Input.FromProcess from && from.payload() instanceof Payload.Ask ask
                                ? Optional.of(ask.command())
                                : Optional.empty();
        Rules<S, C, E> rules = rules(entry.law().orElse(state.law()));
        if (entry.input() instanceof Input.Tick) {
            return entry.extendedMillis() > 0 ? Optional.empty() : rules.noted(state.domain());
        }
        return entry.bounced().isPresent()
                        || entry.input() instanceof Input.Computed && rules.notesResults(state.domain())
                ? Optional.empty()
                : judged.flatMap(command -> rules.computation(state.domain(), commandType.cast(command)));
    }

    /** When the process acts by itself if nothing arrives before. */
    public OptionalLong deadlineMillis(ProcessState<S> state) {
        return rules(state.law()).deadlineMillis(state.domain());
    }

    /** PROC-03: judges an input that arrives at {@code nowMillis} under lease {@code epoch}. Changes nothing. */
    public Outcome decide(ProcessState<S> state, Input input, long nowMillis, long epoch) {
        // PROC-01
        long timestamp = Math.max(nowMillis, state.timestampMillis());
        if (input instanceof Input.FromProcess message) {
            // PROC-25
            if (message.sentMillis() - timestamp > lawAt(state, timestamp).get(Parameter.CLOCK_SKEW)) {
                return new Outcome.Early(message.sentMillis());
            }
            timestamp = Math.max(timestamp, message.sentMillis());
        }
        if (!laws(state).knows(timestamp)) {
            return new Outcome.LawUnknown(knownUntilMillis(state));
        }
        if (input instanceof Input.Tick tick) {
            return tick(state, tick, timestamp, epoch);
        }
        OptionalLong due = deadlineMillis(state);
        if (due.isPresent()
                && (due.getAsLong() <= timestamp || lostMillis(state, due.getAsLong(), timestamp, epoch) > 0)) {
            return new Outcome.TickFirst(new Input.Tick(due.getAsLong()), timestamp);
        }
        if (input instanceof Input.Computed computed) {
            return computed(state, computed, timestamp, epoch);
        }
        return input instanceof Input.Signed signed
                ? signed(state, signed, timestamp, epoch)
                : fromProcess(state, (Input.FromProcess) input, timestamp, epoch);
    }

    private Outcome signed(ProcessState<S> state, Input.Signed message, long timestamp, long epoch) {
        Applied before = state.applied().byMessage().get(message.id());
        if (before != null) {
            return new Outcome.Known(new Receipt(
                    state.id(), before.slot(), before.timestampMillis(), before.entryHash(), before.created()));
        }
        Context context = context(state, new Origin.Signer(message.sender()), timestamp);
        Optional<Refusal> envelope = admission
                .refusal(state, message, timestamp)
                .or(() -> MessageRules.unlessSchemeEnacted(message, context.law()));
        if (envelope.isPresent()) {
            return new Outcome.Refused(envelope.get());
        }
        if (!commandType.isInstance(message.command())) {
            return new Outcome.Refused(notOfThisKind(message.command()));
        }
        C command = commandType.cast(message.command());
        if (!(command instanceof Act)) {
            return refused(
                    Code.NOT_A_SIGNED_ACT,
                    actions.apply(command) + " is sent between processes only",
                    "use an act that docs/spec lists as signed");
        }
        if (!rules(context.law()).exists(state.domain())) {
            return refused(
                    Code.NO_SUCH_PROCESS,
                    "nobody created " + state.id(),
                    "check the target, which receipts tell; what was created just now is there a moment later");
        }
        Decision<E> decision = judge(state, command, context);
        if (decision instanceof Decision.Refused<E> refused) {
            return new Outcome.Refused(refused.refusal());
        }
        Optional<Refusal> misled =
                MessageRules.unlessDigestMatches(message, context.law(), () -> digests.apply(state.domain(), command));
        if (misled.isPresent()) {
            return new Outcome.Refused(misled.get());
        }
        return record(state, message, (Decision.Accepted<E>) decision, context, epoch);
    }

    /** PROC-26: a result for which the process does not wait any more is refused, and its host forgets it. */
    private Outcome computed(ProcessState<S> state, Input.Computed computed, long timestamp, long epoch) {
        if (!commandType.isInstance(computed.result())) {
            return new Outcome.Refused(notOfThisKind(computed.result()));
        }
        C result = commandType.cast(computed.result());
        Context context = context(state, new Origin.Computer(), timestamp);
        if (rules(context.law()).computation(state.domain(), result).isEmpty()) {
            return new Outcome.Stale();
        }
        Decision<E> decision = rules(context.law()).decide(state.domain(), result, context);
        return decision instanceof Decision.Refused<E> refused
                ? new Outcome.Refused(refused.refusal())
                : record(state, computed, (Decision.Accepted<E>) decision, context, epoch);
    }

    /** The last nonce that this sender used here; 0 before the first, and when it is forgotten (PROC-18). */
    public static long lastNonce(ProcessState<?> state, Identity sender) {
        return state.nonces().last(sender);
    }

    /** PROC-07. */
    private Outcome fromProcess(ProcessState<S> state, Input.FromProcess message, long timestamp, long epoch) {
        long last = state.received().getOrDefault(message.source(), 0L);
        if (message.sequence() <= last) {
            return new Outcome.Redelivered(last);
        }
        if (message.sequence() != last + 1) {
            return new Outcome.OutOfOrder(last + 1);
        }
        if (message.payload() instanceof Payload.Ask && rules(state.law()).isBusy(state.domain())) {
            return new Outcome.Early(message.sentMillis());
        }
        var origin = new Origin.Process(message.source(), message.slot(), message.index(), message.sentMillis());
        Context context = context(state, origin, timestamp);
        if (!(message.payload() instanceof Payload.Ask ask)) {
            return record(state, message, answered(state, message, context), context, epoch);
        }
        Decision<E> decision = asked(state, ask.command(), origin, context);
        if (decision instanceof Decision.Refused<E> refused) {
            var back = new Outgoing(message.source(), new Payload.Bounce(ask.command(), refused.refusal()));
            return new Outcome.Record(draft(
                    state, message, List.of(), Optional.of(refused.refusal()), 0, List.of(back), timestamp, epoch));
        }
        var accepted = (Decision.Accepted<E>) decision;
        return record(state, message, ask.awaited() ? withDone(accepted, message, ask) : accepted, context, epoch);
    }

    /** PROC-12: what became of a request of ours. Who was asked nothing has nothing to answer. */
    private Decision.Accepted<E> answered(ProcessState<S> state, Input.FromProcess message, Context context) {
        Rules<S, C, E> rules = rules(context.law());
        if (!rules.exists(state.domain()) || !state.sent().containsKey(message.source())) {
            return new Decision.Accepted<>(List.of(), List.of());
        }
        return message.payload() instanceof Payload.Done done
                ? rules.onDone(state.domain(), done.command(), done.events(), context)
                : rules.onBounce(
                        state.domain(),
                        message.payload().command(),
                        ((Payload.Bounce) message.payload()).refusal(),
                        context);
    }

    /** PROC-12: the answer is the last message of the entry, so that it does not change the place of others. */
    private static <E extends Event> Decision.Accepted<E> withDone(
            Decision.Accepted<E> accepted, Input.FromProcess message, Payload.Ask ask) {
        var outbox = new ArrayList<>(accepted.outbox());
        outbox.add(new Outgoing(message.source(), new Payload.Done(ask.command(), List.copyOf(accepted.events()))));
        return new Decision.Accepted<>(accepted.events(), outbox);
    }

    private Decision<E> asked(ProcessState<S> state, Command command, Origin.Process origin, Context context) {
        if (!rules(context.law()).exists(state.domain()) && !createdBy(state.id(), origin)) {
            return Decision.refuse(
                    Code.NOT_THE_CREATOR,
                    origin.id() + " did not create " + state.id(),
                    "send to the id that the creating entry gives");
        }
        if (!commandType.isInstance(command)) {
            return new Decision.Refused<>(notOfThisKind(command));
        }
        C act = commandType.cast(command);
        if (act instanceof Result) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED, actions.apply(command) + " is computed, not sent", "leave it to the host");
        }
        return !(act instanceof Act) || act instanceof OwnersAct
                ? judge(state, act, context)
                : Decision.refuse(
                        Code.NOT_AUTHORISED,
                        actions.apply(command) + " needs a signature",
                        "let the holder of a key sign it");
    }

    /** PROC-11. */
    private Refusal notOfThisKind(Command command) {
        return new Refusal(
                Code.UNKNOWN_ACTION,
                actions.apply(command) + " is no act of a process of kind " + kind().label(),
                "send it to the kind that docs/spec lists it for");
    }

    private Outcome tick(ProcessState<S> state, Input.Tick tick, long timestamp, long epoch) {
        OptionalLong due = deadlineMillis(state);
        if (due.isEmpty() || due.getAsLong() != tick.dueMillis()) {
            return new Outcome.Stale();
        }
        long lost = lostMillis(state, tick.dueMillis(), timestamp, epoch);
        if (lost > 0) {
            return moved(state, tick, lost, timestamp, epoch);
        }
        if (tick.lostMillis() != 0) {
            return isLost(state, tick.lostMillis(), timestamp)
                    ? moved(state, tick, 2 * Math.min(tick.lostMillis(), RETURN_MILLIS), timestamp, epoch)
                    : new Outcome.Stale();
        }
        if (tick.dueMillis() > timestamp) {
            return new Outcome.Stale();
        }
        // PROC-09
        long late = timestamp - tick.dueMillis();
        Context context = context(state, new Origin.Clock(), timestamp);
        long grace = context.law().get(Parameter.TICK_GRACE);
        if (late > grace && !rules(context.law()).keepsSchedule(state.domain())) {
            long remaining = Math.max(0, tick.dueMillis() - state.timestampMillis());
            return moved(state, tick, late + Math.max(grace, Math.min(remaining, late)), timestamp, epoch);
        }
        return record(state, tick, rules(context.law()).onDeadline(state.domain(), context), context, epoch);
    }

    /** A tick that acts on nothing. */
    private Outcome moved(ProcessState<S> state, Input.Tick tick, long extension, long timestamp, long epoch) {
        return new Outcome.Record(
                draft(state, tick, List.of(), Optional.empty(), extension, List.of(), timestamp, epoch));
    }

    /**
     * PROC-24: what a host records before anything else that could record nothing for some of the time since the last entry.
     *
     * @return nothing where no deadline ran, or too little was lost
     */
    public Optional<Input.Tick> afterOutage(ProcessState<S> state, long lostMillis, long nowMillis) {
        OptionalLong due =
                rules(state.law()).keepsSchedule(state.domain()) ? OptionalLong.empty() : deadlineMillis(state);
        return due.isPresent() && isLost(state, lostMillis, Math.max(nowMillis, state.timestampMillis()))
                ? Optional.of(new Input.Tick(due.getAsLong(), lostMillis))
                : Optional.empty();
    }

    private boolean isLost(ProcessState<S> state, long lostMillis, long timestamp) {
        return lostMillis > lawAt(state, timestamp).get(Parameter.TICK_GRACE)
                && lostMillis <= timestamp - state.timestampMillis();
    }

    /**
     * PROC-19: by how much a deadline is to be moved because the lease is held anew: since the last entry there was a time in
     * which nobody could record, of unknown length.
     */
    private long lostMillis(ProcessState<S> state, long due, long timestamp, long epoch) {
        if (epoch <= state.epoch()
                || state.nextSlot() == 0
                || rules(state.law()).keepsSchedule(state.domain())) {
            return 0;
        }
        long left = Math.min(due - state.timestampMillis(), RETURN_MILLIS);
        long grace = lawAt(state, timestamp).get(Parameter.TICK_GRACE);
        return Math.max(0, timestamp + Math.max(grace, left) - due);
    }

    private Decision<E> judge(ProcessState<S> state, C command, Context context) {
        Optional<Refusal> unconstitutional = guard.judge(command, context);
        return unconstitutional.isPresent()
                ? new Decision.Refused<>(unconstitutional.get())
                : rules(context.law()).decide(state.domain(), command, context);
    }

    private Outcome record(
            ProcessState<S> state, Input input, Decision.Accepted<E> accepted, Context context, long epoch) {
        return new Outcome.Record(draft(
                state,
                input,
                accepted.events(),
                Optional.empty(),
                0,
                accepted.outbox(),
                context.timestampMillis(),
                epoch));
    }

    private Draft draft(
            ProcessState<S> state,
            Input input,
            List<? extends Event> events,
            Optional<Refusal> bounced,
            long extension,
            List<Outgoing> outbox,
            long timestamp,
            long epoch) {
        Map<ProcessId, Long> sent = new HashMap<>();
        List<Parcel> parcels = new ArrayList<>();
        for (Outgoing out : outbox) {
            long sequence = sent.merge(
                    out.receiver(), state.sent().getOrDefault(out.receiver(), 0L) + 1, (old, first) -> old + 1);
            parcels.add(new Parcel(out.receiver(), sequence, out.payload()));
        }
        Law law = lawAt(state, timestamp);
        return new Draft(
                state.nextSlot(),
                epoch,
                timestamp,
                state.nextSlot() == 0 || !law.equals(state.law()) ? Optional.of(law) : Optional.empty(),
                input,
                List.copyOf(events),
                bounced,
                extension,
                parcels,
                Optional.empty());
    }

    /**
     * PROC-04: the state after an entry.
     *
     * @throws IllegalStateException if the entry cannot follow: another writer's, or not of this log
     */
    public ProcessState<S> evolve(ProcessState<S> state, Draft entry, Hash entryHash) {
        if (entry.slot() != state.nextSlot() || entry.epoch() < state.epoch()) {
            throw new IllegalStateException("entry " + entry.slot() + " of epoch " + entry.epoch()
                    + " cannot follow slot " + (state.nextSlot() - 1) + " of epoch " + state.epoch() + " in "
                    + state.id());
        }
        Law law = entry.law().orElse(state.law());
        Rules<S, C, E> rules = rules(law);
        S domain = entry.extendedMillis() > 0 ? rules.extended(state.domain(), entry.extendedMillis()) : state.domain();
        for (Event event : entry.events()) {
            domain = rules.evolve(domain, eventType.cast(event), entry);
        }
        var nonces = state.nonces();
        var applied = state.applied();
        var received = state.received();
        if (entry.input() instanceof Input.Signed signed) {
            nonces = admission.nonces(nonces, signed, entry.timestampMillis());
            applied = admission.applied(
                    applied,
                    signed.id(),
                    new Applied(entry.slot(), entry.timestampMillis(), entryHash, entry.created(state.id())));
        } else if (entry.input() instanceof Input.FromProcess from) {
            received = Tables.with(received, from.source(), from.sequence());
        }
        var sent = state.sent();
        for (Parcel parcel : entry.outbox()) {
            sent = Tables.with(sent, parcel.receiver(), parcel.sequence());
        }
        return new ProcessState<>(
                state.id(),
                law,
                entry.slot() + 1,
                entry.epoch(),
                entry.timestampMillis(),
                entryHash,
                nonces,
                applied,
                received,
                sent,
                domain);
    }

    private static boolean createdBy(ProcessId id, Origin.Process origin) {
        return ProcessId.created(id.kind(), origin.id(), origin.slot(), origin.index())
                .equals(id);
    }

    private static Outcome refused(Code code, String detail, String remedy) {
        return new Outcome.Refused(new Refusal(code, detail, remedy));
    }
}
