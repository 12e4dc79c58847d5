package computer.autonet.lies;

import com.google.protobuf.Message;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.testkit.ManualLedger;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;

/** One falsehood, which the gateway keeps up for a whole run. Each method gets the truth, and returns what is shown. */
interface Lie {
    Lie NONE = () -> "nothing";

    /** How far the hashes above a false state are recomputed. */
    enum Depth {
        /** The proofs stay honest. */
        ANSWER,
        /** The proof has the false state. */
        STATE,
        /** Its path leads to a false root. */
        PATH,
        /** A checkpoint has that root, without the validators' signatures. */
        CHECKPOINT
    }

    String name();

    /** Called with the world of each run, before the run begins. */
    default void prepare(SimulatedWorld world) {}

    default Message answer(Message honest) {
        return honest;
    }

    default ProcessState<?> state(ProcessState<?> honest, ManualLedger ledger) {
        return honest;
    }

    /** Empty to show the true log. */
    default Optional<List<SealedEntry>> log(ProcessId process, ManualLedger ledger) {
        return Optional.empty();
    }

    default Checkpoint checkpoint(Checkpoint honest) {
        return honest;
    }

    /** The world from which reads are answered. */
    default SimulatedWorld world(SimulatedWorld honest) {
        return honest;
    }

    default Optional<Status> failure(String method) {
        return Optional.empty();
    }

    /** @param number counts the run's submissions from 0 */
    default Outcome outcome(int number, ProcessId target, Input input, ManualLedger ledger) {
        return ledger.handle(target, input);
    }

    /** An answer that carries neither a state nor an entry. */
    record FalseAnswer(Class<?> type, Edit edit) implements Lie {
        @Override
        public String name() {
            return type.getSimpleName() + edit.name();
        }

        @Override
        public Message answer(Message honest) {
            return type.isInstance(honest) ? edit.change().apply(honest) : honest;
        }
    }

    record FalseState(ProcessId process, Edit edit, Depth depth) implements Lie {
        @Override
        public String name() {
            return "state of " + process.kind().label() + edit.name() + ", up to the " + depth;
        }

        @Override
        public ProcessState<?> state(ProcessState<?> honest, ManualLedger ledger) {
            return honest.id().equals(process) ? forged(honest) : honest;
        }

        @Override
        public Checkpoint checkpoint(Checkpoint honest) {
            return honest.heads().entries(process) == 0
                    ? honest
                    : honest.forged(forged(Tables.at(honest.states(), process)), depth);
        }

        /** A change that gives no well-formed state is not made. */
        ProcessState<?> forged(ProcessState<?> honest) {
            try {
                return with(
                        honest,
                        honest.head(),
                        KindCodec.of(process.kind())
                                .stateFromProto(edit.change().apply(StateCodec.domain(honest))));
            } catch (CodecException | IllegalArgumentException | ArithmeticException e) {
                return honest;
            }
        }
    }

    /** The process has no entries. */
    record Denied(ProcessId process) implements Lie {
        @Override
        public String name() {
            return "denial of " + process.kind().label();
        }

        @Override
        public ProcessState<?> state(ProcessState<?> honest, ManualLedger ledger) {
            return honest.id().equals(process) ? new ManualLedger(Cast.GENESIS).process(process) : honest;
        }

        @Override
        public Optional<List<SealedEntry>> log(ProcessId asked, ManualLedger ledger) {
            return asked.equals(process) ? Optional.of(List.of()) : Optional.empty();
        }
    }

    /** Genuine answers and proofs, which are older than {@link Risk#STALE} allows. */
    record Replayed(SimulatedWorld old) implements Lie {
        static final long AGE_MILLIS = 4 * Cast.GENESIS.law().get(Parameter.HEARTBEAT);

        @Override
        public String name() {
            return "replay of old answers";
        }

        @Override
        public SimulatedWorld world(SimulatedWorld honest) {
            return old;
        }
    }

    record Withheld(String method, Status status) implements Lie {
        @Override
        public String name() {
            return status.getCode() + " for " + method;
        }

        @Override
        public Optional<Status> failure(String called) {
            return called.equals(method) ? Optional.of(status) : Optional.empty();
        }
    }

    /** The command is applied. */
    record FalseRefusal(int submission, Code code) implements Lie {
        @Override
        public String name() {
            return "refusal " + code + " of command " + submission;
        }

        @Override
        public Outcome outcome(int number, ProcessId target, Input input, ManualLedger ledger) {
            Outcome real = ledger.handle(target, input);
            return number == submission
                    ? new Outcome.Refused(new Refusal(code, "it was refused", "send it again"))
                    : real;
        }
    }

    /** The command is held back. */
    record FalseReceipt(int submission) implements Lie {
        @Override
        public String name() {
            return "receipt for held command " + submission;
        }

        @Override
        public Outcome outcome(int number, ProcessId target, Input input, ManualLedger ledger) {
            return number == submission
                            && ledger.host(target).decide(input, ledger.nowMillis) instanceof Outcome.Record entry
                    ? new Outcome.Known(Receipt.of(
                            target,
                            entry.draft(),
                            EntryCodec.seal(
                                            target,
                                            entry.draft(),
                                            ledger.process(target).head())
                                    .hash()))
                    : ledger.handle(target, input);
        }
    }

    static ProcessState<?> with(ProcessState<?> state, Hash head, Object domain) {
        return new ProcessState<>(
                state.id(),
                state.law(),
                state.nextSlot(),
                state.epoch(),
                state.timestampMillis(),
                head,
                state.nonces(),
                state.applied(),
                state.received(),
                state.sent(),
                domain);
    }
}
