package computer.autonet.audit;

import computer.autonet.base.ProcessId;
import computer.autonet.codec.CorruptEntryException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Computation;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.ProcessState;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Replays one log from its inputs, entry by entry, and keeps nothing but the state. */
final class Replay<S, C extends Command, E extends Event> {
    private final ProcessId process;
    private final Kernel<S, C, E> kernel;
    private ProcessState<S> state;

    private Replay(Genesis genesis, LawSchedule laws, ProcessId process, KindCodec<S, C, E> kind) {
        this.process = process;
        this.kernel = kind.kernel(genesis, () -> laws, new ConstitutionGuard());
        this.state = kernel.initial(process);
    }

    /** Goes on from a state of this process. */
    @SuppressWarnings("unchecked") // a process has a state of its own kind
    Replay<S, C, E> from(ProcessState<?> known) {
        if (!known.id().equals(process)) {
            throw new IllegalArgumentException(known.id() + " is not " + process);
        }
        state = (ProcessState<S>) known;
        return this;
    }

    /** @param laws that the constitution's log enacts; the constitution itself follows its own */
    static Replay<?, ?, ?> of(Genesis genesis, LawSchedule laws, ProcessId process) {
        return new Replay<>(genesis, laws, process, KindCodec.of(process.kind()));
    }

    /** What does not hold, and where. */
    static final class Broken extends Exception {
        private static final long serialVersionUID = 1L;

        private final transient Finding problem;

        Broken(Finding problem) {
            super(problem.toString());
            this.problem = problem;
        }

        Finding problem() {
            return problem;
        }
    }

    /** The state after the entries so far. */
    ProcessState<?> state() {
        return state;
    }

    /** Takes an entry as it is, of a log that is known to hold. */
    void follow(SealedEntry entry) {
        state = kernel.evolve(state, entry.draft(), entry.hash());
    }

    /** Only then does a head that others have signed stand for all entries before it. */
    void requireChained(SealedEntry entry) throws Broken {
        if (!entry.previous().equals(state.head())) {
            throw broken(entry.draft().slot(), "the hash chain is broken: previous is not the entry before");
        }
    }

    /** What the next entry takes over from a computation. */
    Optional<Computation> computation(SealedEntry entry) {
        return kernel.computation(state, entry.draft());
    }

    /**
     * Judges the next input of a log again and compares (AUDIT-03). What other processes sent is taken as it stands here;
     * {@link Traffic} compares it with their logs, and {@link TimeMarks} the stamp with the committee's.
     *
     * @param wrongMessage what {@link #message} found
     * @param results what is wrong with something that was computed elsewhere
     * @throws Broken if the entry does not hold
     */
    void judge(SealedEntry entry, Optional<String> wrongMessage, Function<Computation, Optional<String>> results)
            throws Broken {
        Draft draft = entry.draft();
        if (draft.slot() != state.nextSlot()) {
            throw broken(state.nextSlot(), "the log goes on with slot " + draft.slot());
        }
        // LAW-04
        Law named = draft.law().orElse(state.law());
        Law inForce = kernel.lawAt(state, draft.timestampMillis());
        if (!named.equals(inForce)) {
            throw broken(draft.slot(), "it was decided by " + named + ", and in force was " + inForce);
        }
        requireChained(entry);
        if (draft.timestampMillis() < state.timestampMillis() || draft.epoch() < state.epoch()) {
            throw broken(draft.slot(), "time or epoch goes back");
        }
        if (wrongMessage.isPresent()) {
            throw broken(draft.slot(), wrongMessage.get());
        }
        try {
            checkDecision(entry, kernel.decide(state, draft.input(), draft.timestampMillis(), draft.epoch()));
            Optional<String> doubt = kernel.computation(state, draft).flatMap(results);
            if (doubt.isPresent()) {
                throw broken(draft.slot(), doubt.get());
            }
            follow(entry);
        } catch (RuntimeException e) {
            // Rules trust their host to pass only what can be; a forged log is not bound by that.
            throw broken(draft.slot(), "the rules cannot evaluate this input: " + e);
        }
    }

    /** What is wrong with a signed input in itself: it needs no state, so that many are checked at once. */
    static Optional<String> message(Genesis genesis, ProcessId process, MessageCodec.Accepted message) {
        if (!message.isFor(genesis.networkId())) {
            return Optional.of("the input is not a message for this network");
        }
        ProcessId target = message.target(genesis.networkId());
        if (!target.equals(process)) {
            return Optional.of("the message is for " + target);
        }
        return message.item().signatureValid()
                ? Optional.empty()
                : Optional.of("the signature of message " + message.input().id() + " is invalid");
    }

    /** Whether an entry sent {@code received} to {@code receiver} (AUDIT-04). */
    static boolean sent(SealedEntry source, ProcessId receiver, Input.FromProcess received) {
        List<Parcel> outbox = source.draft().outbox();
        if (!source.hash().equals(received.entryHash())
                || source.draft().timestampMillis() != received.sentMillis()
                || received.index() < 0
                || received.index() >= outbox.size()) {
            return false;
        }
        Parcel parcel = outbox.get(received.index());
        return parcel.receiver().equals(receiver)
                && parcel.sequence() == received.sequence()
                && parcel.payload().equals(received.payload());
    }

    private void checkDecision(SealedEntry entry, Outcome outcome) throws Broken {
        Draft draft = entry.draft();
        if (!(outcome instanceof Outcome.Record record)) {
            throw broken(draft.slot(), "the rules do not record this input: " + outcome);
        }
        if (!record.draft().naming(draft.mark()).equals(draft)) {
            throw broken(
                    draft.slot(),
                    "replay gives a different result: " + record.draft().events() + " and "
                            + record.draft().outbox().size() + " outgoing messages");
        }
        try {
            if (!EntryCodec.isCanonical(entry)) {
                throw broken(draft.slot(), "the stored bytes are not the canonical ones");
            }
        } catch (CorruptEntryException e) {
            throw broken(draft.slot(), String.valueOf(e.getMessage()));
        }
    }

    private Broken broken(long slot, String what) {
        return new Broken(new Finding(process.toString(), slot, what));
    }
}
