package computer.autonet.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Result;
import computer.autonet.protocol.process.TimeMark;
import computer.autonet.v1.Entry;
import computer.autonet.v1.EntryEvents;
import computer.autonet.v1.EntryInput;
import computer.autonet.v1.EntryOutbox;
import computer.autonet.v1.TickInput;
import java.util.List;
import java.util.Optional;

/** Entries and their bytes. The hash covers the stored bytes of input, events and outbox, never a new encoding (PROC-13). */
public final class EntryCodec {
    private static final String TAG = "autonet/entry/1";

    private EntryCodec() {}

    /**
     * An entry as it was read.
     *
     * @param message that it records, if it records one; its signature is not checked
     */
    public record Opened(SealedEntry entry, Optional<MessageCodec.Accepted> message) {}

    /** Gives a draft its bytes and its hash. */
    public static SealedEntry seal(ProcessId process, Draft draft, Hash previous) {
        byte[] input = input(draft).toByteArray();
        byte[] events = events(KindCodec.of(process.kind()), draft).toByteArray();
        byte[] outbox = outbox(draft).toByteArray();
        Hash hash = hash(process, draft, input, events, outbox, previous);
        return new SealedEntry(
                process, draft, previous, hash, stored(process, draft, input, events, outbox, previous, hash));
    }

    /** Whether an entry whose hash holds is stored as {@link #seal} would have stored it: the same bytes have the same hash. */
    public static boolean isCanonical(SealedEntry entry) {
        Draft draft = entry.draft();
        return stored(
                        entry.process(),
                        draft,
                        input(draft).toByteArray(),
                        events(KindCodec.of(entry.process().kind()), draft).toByteArray(),
                        outbox(draft).toByteArray(),
                        entry.previous(),
                        entry.hash())
                .equals(entry.stored());
    }

    private static Bytes stored(
            ProcessId process, Draft draft, byte[] input, byte[] events, byte[] outbox, Hash previous, Hash hash) {
        return Bytes.of(Entry.newBuilder()
                .setProcess(Ids.toProto(process))
                .setSlot(draft.slot())
                .setEpoch(draft.epoch())
                .setTimestampMillis(draft.timestampMillis())
                .setInput(UnsafeByteOperations.unsafeWrap(input))
                .setEvents(UnsafeByteOperations.unsafeWrap(events))
                .setOutbox(UnsafeByteOperations.unsafeWrap(outbox))
                .setPrevious(Ids.bytes(previous))
                .setHash(Ids.bytes(hash))
                .build()
                .toByteArray());
    }

    /**
     * Reads an entry and checks its hash.
     *
     * @throws CorruptEntryException if the bytes are no entry of this process, or the hash does not hold
     */
    public static SealedEntry read(ProcessId process, Bytes stored) {
        return open(process, stored).entry();
    }

    /**
     * Reads an entry and checks its hash, for who also wants to see its message.
     *
     * @throws CorruptEntryException if the bytes are no entry of this process, or the hash does not hold
     */
    public static Opened open(ProcessId process, Bytes stored) {
        Opened opened = open(stored);
        if (!opened.entry().process().equals(process)) {
            throw new CorruptEntryException("an entry of " + opened.entry().process() + " is in the log of " + process);
        }
        return opened;
    }

    /**
     * Reads an entry of whatever process and checks its hash.
     *
     * @throws CorruptEntryException if the bytes are no entry, or the hash does not hold
     */
    public static SealedEntry read(Bytes stored) {
        return open(stored).entry();
    }

    private static Opened open(Bytes stored) {
        try {
            Entry entry = ProtoParser.parse(Entry.parser(), stored.toArray());
            ProcessId process = Ids.fromProto(entry.getProcess());
            EntryInput input = ProtoParser.parse(EntryInput.parser(), entry.getInput());
            EntryEvents events = ProtoParser.parse(EntryEvents.parser(), entry.getEvents());
            EntryOutbox outbox = ProtoParser.parse(EntryOutbox.parser(), entry.getOutbox());
            Optional<MessageCodec.Accepted> message = message(input);
            Draft draft = new Draft(
                    entry.getSlot(),
                    entry.getEpoch(),
                    entry.getTimestampMillis(),
                    law(process, input),
                    message.isPresent() ? message.get().input() : input(input),
                    events.getEventsList().stream()
                            .<Event>map(KindCodec.of(process.kind())::event)
                            .toList(),
                    events.hasBounced() ? Optional.of(PayloadCodec.refusal(events.getBounced())) : Optional.empty(),
                    events.getExtendedMillis(),
                    outbox.getParcelsList().stream()
                            .map(p -> new Parcel(
                                    Ids.fromProto(p.getReceiver()),
                                    p.getSequence(),
                                    PayloadCodec.payload(p.getPayload())))
                            .toList(),
                    mark(input));
            Hash previous = Ids.hash(entry.getPrevious());
            Hash hash = Ids.hash(entry.getHash());
            Hash computed = hash(
                    process,
                    draft,
                    entry.getInput().toByteArray(),
                    entry.getEvents().toByteArray(),
                    entry.getOutbox().toByteArray(),
                    previous);
            if (!computed.equals(hash)) {
                throw new CorruptEntryException(
                        "entry " + entry.getSlot() + " of " + process + " does not have the hash that it carries");
            }
            return new Opened(new SealedEntry(process, draft, previous, hash, stored), message);
        } catch (InvalidProtocolBufferException | CodecException | IllegalArgumentException e) {
            throw new CorruptEntryException("the bytes are not a journal entry: " + e.getMessage(), e);
        }
    }

    /** Where a stored entry stands in its log; all else of it stays unread, and its hash unchecked. */
    public static long slot(Bytes stored) {
        try {
            return ProtoParser.parse(Entry.parser(), stored.toArray()).getSlot();
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptEntryException("the bytes are not a journal entry: " + e.getMessage(), e);
        }
    }

    private static Hash hash(
            ProcessId process, Draft draft, byte[] input, byte[] events, byte[] outbox, Hash previous) {
        return Commitment.tagged(TAG)
                .with(process.hash())
                .with(draft.slot())
                .with(draft.epoch())
                .with(draft.timestampMillis())
                .with(Hash.digest(input))
                .with(Hash.digest(events))
                .with(Hash.digest(outbox))
                .with(previous)
                .hash();
    }

    private static EntryInput input(Draft draft) {
        var input = EntryInput.newBuilder();
        draft.law().map(LawCodec::toProto).ifPresent(input::setLaw);
        draft.mark()
                .ifPresent(mark ->
                        input.getMarkBuilder().setId(Ids.bytes(mark.id())).setAtMillis(mark.atMillis()));
        if (draft.input() instanceof Input.Signed signed) {
            input.setSigned(Ids.bytes(signed.raw()));
        } else if (draft.input() instanceof Input.Tick tick) {
            input.setTick(TickInput.newBuilder().setDueMillis(tick.dueMillis()).setLostMillis(tick.lostMillis()));
        } else if (draft.input() instanceof Input.Computed computed) {
            input.setComputed(KindCodec.anyCommand(computed.result()));
        } else {
            input.setFromProcess(PayloadCodec.toProto((Input.FromProcess) draft.input()));
        }
        return input.build();
    }

    private static Optional<TimeMark> mark(EntryInput input) {
        return input.hasMark()
                ? Optional.of(new TimeMark(
                        Ids.hash(input.getMark().getId()), input.getMark().getAtMillis()))
                : Optional.empty();
    }

    /** PROC-15. */
    private static Optional<Law> law(ProcessId process, EntryInput input) {
        if (!input.hasLaw()) {
            return Optional.empty();
        }
        try {
            return Optional.of(LawCodec.fromProto(input.getLaw()));
        } catch (CodecException e) {
            throw new CorruptEntryException("the log of " + process + " cannot be followed: " + e.getMessage(), e);
        }
    }

    private static Optional<MessageCodec.Accepted> message(EntryInput input) {
        if (input.getVariantCase() != EntryInput.VariantCase.SIGNED) {
            return Optional.empty();
        }
        if (MessageCodec.parse(Ids.bytes(input.getSigned())) instanceof MessageCodec.Accepted accepted) {
            return Optional.of(accepted);
        }
        throw new CodecException("the signed input is no message");
    }

    private static Input input(EntryInput input) {
        if (input.hasTick()) {
            return new Input.Tick(
                    input.getTick().getDueMillis(), input.getTick().getLostMillis());
        }
        if (input.hasComputed()) {
            if (KindCodec.command(input.getComputed()) instanceof Result result) {
                return new Input.Computed(result);
            }
            throw new CodecException(input.getComputed().getAction() + " is no result of a computation");
        }
        if (input.hasFromProcess()) {
            return PayloadCodec.fromProto(input.getFromProcess());
        }
        throw new CodecException("the entry has no input");
    }

    private static EntryEvents events(KindCodec<?, ?, ?> kind, Draft draft) {
        var events = EntryEvents.newBuilder().setExtendedMillis(draft.extendedMillis());
        for (Event event : draft.events()) {
            events.addEvents(kind.anyEvent(event));
        }
        draft.bounced().map(PayloadCodec::toProto).ifPresent(events::setBounced);
        return events.build();
    }

    private static EntryOutbox outbox(Draft draft) {
        if (draft.outbox().isEmpty()) {
            return EntryOutbox.getDefaultInstance();
        }
        List<computer.autonet.v1.Parcel> parcels = draft.outbox().stream()
                .map(p -> computer.autonet.v1.Parcel.newBuilder()
                        .setReceiver(Ids.toProto(p.receiver()))
                        .setSequence(p.sequence())
                        .setPayload(PayloadCodec.toProto(p.payload()))
                        .build())
                .toList();
        return EntryOutbox.newBuilder().addAllParcels(parcels).build();
    }
}
