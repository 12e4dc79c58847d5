package computer.autonet.lies;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.testkit.ManualLedger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A log with changed entries, and with the hash chain and the state's head recomputed. */
final class FalseLog implements Lie {
    private final ProcessId process;
    private final String change;
    private final Function<Draft, Optional<Draft>> forger;
    private final List<SealedEntry> forged = new ArrayList<>();
    private final Map<Hash, byte[]> blobs = new HashMap<>();

    /** @param forger gives nothing where the log is cut off */
    FalseLog(ProcessId process, String change, Function<Draft, Optional<Draft>> forger) {
        this.process = process;
        this.change = change;
        this.forger = forger;
    }

    /** Replaces all events of one type. */
    static <E extends Event> FalseLog ofEvents(
            ProcessId process, Class<E> type, String change, Function<E, List<Event>> forger) {
        return new FalseLog(
                process,
                type.getSimpleName() + change,
                real -> Optional.of(with(
                        real,
                        real.input(),
                        real.events().stream()
                                .flatMap(event -> type.isInstance(event)
                                        ? forger.apply(type.cast(event)).stream()
                                        : Stream.of(event))
                                .toList())));
    }

    static FalseLog ofEvents(ProcessId process, Class<? extends Event> type, Edit edit) {
        return ofEvents(
                process,
                type,
                edit.name(),
                event -> List.of(edited(KindCodec.of(process.kind()).events(), event, edit)));
    }

    static Draft with(Draft real, Input input, List<Event> events) {
        return new Draft(
                real.slot(),
                real.epoch(),
                real.timestampMillis(),
                real.law(),
                input,
                events,
                real.bounced(),
                real.extendedMillis(),
                real.outbox(),
                real.mark());
    }

    /** The gateway also has this blob. */
    FalseLog serving(byte[] blob) {
        blobs.put(Hash.digest(blob), blob);
        return this;
    }

    @Override
    public String name() {
        return "log of " + process.kind().label() + " " + change;
    }

    @Override
    public void prepare(SimulatedWorld world) {
        forged.clear();
        world.blobs.putAll(blobs);
    }

    @Override
    public Optional<List<SealedEntry>> log(ProcessId asked, ManualLedger ledger) {
        if (!asked.equals(process)) {
            return Optional.empty();
        }
        ledger.host(process).journal.stream()
                .skip(forged.size())
                .map(stored -> forger.apply(stored.draft()))
                .takeWhile(Optional::isPresent)
                .forEach(draft -> forged.add(EntryCodec.seal(process, draft.orElseThrow(), head())));
        return Optional.of(forged);
    }

    private Hash head() {
        return forged.isEmpty() ? process.hash() : forged.get(forged.size() - 1).hash();
    }

    @Override
    public ProcessState<?> state(ProcessState<?> honest, ManualLedger ledger) {
        return log(honest.id(), ledger).isPresent() ? Lie.with(honest, head(), honest.domain()) : honest;
    }

    /** A change that gives no well-formed event is not made. */
    static <E extends Event> Event edited(Vocabulary<E> events, Event honest, Edit edit) {
        try {
            return events.read(
                            events.name(events.type().cast(honest)),
                            Ids.bytes(
                                    edit.change().apply(message(events, honest)).toByteString()))
                    .orElseThrow();
        } catch (CodecException | IllegalArgumentException | ArithmeticException e) {
            return honest;
        }
    }

    static <E> Message message(Vocabulary<E> events, Event event) {
        E own = events.type().cast(event);
        try {
            return events.prototype(events.name(own))
                    .orElseThrow()
                    .getParserForType()
                    .parseFrom(events.body(own).toArray());
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
