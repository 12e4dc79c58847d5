package computer.autonet.audit;

import computer.autonet.audit.ReadAhead.Note;
import computer.autonet.audit.ReadAhead.Stretch;
import computer.autonet.audit.ReadAhead.Way;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.codec.PayloadCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.ProcessState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All logs up to the last certificate, from which the next one is made and checked (CERT-08 to CERT-10). It keeps the head of
 * every log, the states that are not on disk, and of entries only the hashes of messages that are under way. What it has read beyond that certificate it
 * reads once, however long the next one takes. For one thread, which may have others help to read.
 */
public final class CertifiedLogs {
    /** Each proposal can bring as many as there are members. */
    private static final int MOST_DOUBTED = 1_024;

    /** A message that a log says it received, in which entry. */
    private record Received(Hash message, long slot) {}

    /** An entry that does not hold, in itself or for want of what it says that it received. */
    private record Break(ProcessId process, long slot) {
        static Break of(ProcessId process, Replay.Broken broken) {
            return new Break(process, broken.problem().slot());
        }
    }

    /**
     * What came of reading a log on.
     *
     * @param known with which it began
     * @param read what is new, if anything is
     * @param early whether it ended before an entry that is stamped too late
     * @param broken the entry that does not hold, if there is one
     */
    private record Reading(
            ProcessId process,
            @Nullable Stretch known,
            @Nullable Stretch read,
            boolean early,
            @Nullable Break broken) {}

    private final Genesis genesis;
    private final LogSource source;
    private final TimeMarks marks;
    private final ProcessId constitution;

    private CertifiedHeads heads = CertifiedHeads.NONE;
    private CertifiedStates states = new CertifiedStates(process -> {
        throw new IllegalStateException("the state of " + process + " was never saved");
    });
    private final Map<Way, Deque<Hash>> underWay = new HashMap<>();
    private final ReadAhead ahead = new ReadAhead();
    private final PendingLogs pending;

    /** Logs that did not hold here, or that a member objected to. */
    private final Set<ProcessId> doubted = Collections.newSetFromMap(new LruMap<>(MOST_DOUBTED));

    private final int threads;

    /**
     * @param marks of the committee's log, at least up to the proposal that is checked: what that covers was written before it
     * @param threads that read and judge logs at the same time; a source must then answer several at once
     */
    public CertifiedLogs(Genesis genesis, LogSource source, TimeMarks marks, int threads) {
        this.marks = marks;
        this.genesis = genesis;
        this.source = source;
        this.threads = threads;
        this.pending = new PendingLogs(source);
        this.constitution = ExportedLaws.constitution(genesis);
    }

    public CertifiedHeads heads() {
        return heads;
    }

    public PendingLogs pending() {
        return pending;
    }

    /** The state of a process at the last certificate. */
    public ProcessState<?> certified(ProcessId process) {
        return before(process);
    }

    /** Reads certified states on other threads. A state may be of another checkpoint, so compare it with the heads. */
    public Function<ProcessId, ProcessState<?>> concurrentStates() {
        return states::peek;
    }

    /** The laws that were adopted up to the last certificate. */
    public LawSchedule certifiedLaws() {
        return laws(before(constitution));
    }

    /** The processes that have yet to receive a certified message. */
    public List<ProcessId> receivers() {
        return underWay.keySet().stream().map(Way::receiver).distinct().sorted().toList();
    }

    public static LogHead headOf(ProcessState<?> state) {
        return new LogHead(state.nextSlot(), state.head(), StateCodec.root(state));
    }

    /**
     * The messages in flight, and the states that changed since {@link #saved}.
     *
     * @param number of the last certificate that was taken
     */
    public LogsSnapshot snapshot(long number) {
        List<LogsSnapshot.UnderWay> messages = new ArrayList<>();
        underWay.forEach((way, open) ->
                messages.add(new LogsSnapshot.UnderWay(way.source(), way.receiver(), List.copyOf(open))));
        return new LogsSnapshot(number, states.unsaved(), messages);
    }

    /** Says that the last {@link #snapshot} is on disk, so that its states may leave memory. */
    public void saved() {
        states.saved();
    }

    /**
     * CERT-19: begins at a verified snapshot, before anything was read.
     *
     * @param disk returns the saved state of a process
     */
    public void resume(
            CertifiedHeads certified, List<LogsSnapshot.UnderWay> messages, Function<ProcessId, ProcessState<?>> disk) {
        heads = certified;
        states = new CertifiedStates(disk);
        messages.forEach(
                open -> underWay.put(new Way(open.source(), open.receiver()), new ArrayDeque<>(open.messages())));
    }

    /** CERT-05: from now on this log is judged, whoever is drawn for it. Otherwise most proposals would name it again. */
    public void doubt(ProcessId process) {
        doubted.add(process);
    }

    private Predicate<ProcessId> orDoubted(Predicate<ProcessId> drawn) {
        return drawn.or(Set.copyOf(doubted)::contains);
    }

    /** Logs read on from the last certificate. */
    public final class Part {
        private final SortedMap<ProcessId, Stretch> after = new TreeMap<>();
        private final Map<Way, List<Hash>> sent = new HashMap<>();
        private final Map<Way, List<Received>> received = new HashMap<>();
        private final Predicate<ProcessId> judged;
        private LawSchedule laws;

        private Part(Predicate<ProcessId> judged) {
            this.judged = judged;
            // A part without the constitution goes by what it had decided before.
            this.laws = laws(before(constitution));
        }

        private ProcessState<?> state(ProcessId process) {
            Stretch read = after.get(process);
            return read != null ? read.state : before(process);
        }

        private long length(ProcessId process) {
            return lengthOf(process, after.get(process));
        }

        /** Where {@link #read} begins. */
        private LogSource.Place begin(ProcessId process, long entries, long atMillis) {
            Stretch known = ahead.known(process, entries, atMillis, judged.test(process));
            return new LogSource.Place(process, lengthOf(process, known));
        }

        /**
         * Reads a log on, and changes nothing: {@link #take} does.
         *
         * @param entries how many it has then, unless one is stamped too late before
         */
        private Reading read(ProcessId process, long entries, long atMillis) {
            boolean mine = judged.test(process);
            Stretch here = after.get(process);
            Stretch known = here != null ? here : ahead.known(process, entries, atMillis, mine);
            long from = lengthOf(process, known);
            List<Bytes> first = from < entries ? source.entries(process, from) : List.of();
            if (first.isEmpty()) {
                return new Reading(process, known, null, false, null);
            }
            ProcessState<?> begin = known != null ? known.state : before(process);
            Replay<?, ?, ?> log = Replay.of(genesis, laws, process).from(begin);
            List<Note> notes = new ArrayList<>();
            var results = new Recomputation(blob -> source.blob(blob).map(Bytes::of));
            boolean early = false;
            boolean more = true;
            try {
                while (more && log.state().nextSlot() < entries) {
                    List<Bytes> part = log.state().nextSlot() == from
                            ? first
                            : source.entries(process, log.state().nextSlot());
                    more = LogSource.isFull(part);
                    for (Bytes stored : part) {
                        EntryCodec.Opened opened = EntryCodec.open(process, stored);
                        SealedEntry entry = opened.entry();
                        early = entry.draft().timestampMillis() > atMillis;
                        if (early || log.state().nextSlot() == entries) {
                            more = false;
                            break;
                        }
                        if (mine) {
                            log.judge(
                                    entry,
                                    opened.message().flatMap(message -> Replay.message(genesis, process, message)),
                                    claimed -> results.doubt(
                                            claimed,
                                            () -> results.repeat(
                                                    genesis,
                                                    source,
                                                    process,
                                                    entry.draft().slot())));
                            marks.check(entry.draft(), log.state());
                        } else {
                            log.requireChained(entry);
                            log.follow(entry);
                        }
                        ahead.note(entry, notes);
                    }
                }
            } catch (Replay.Broken e) {
                return new Reading(process, known, null, early, Break.of(process, e));
            }
            var read = log.state().nextSlot() > begin.nextSlot() ? new Stretch(known, notes, log.state(), mine) : null;
            return new Reading(process, known, read, early, null);
        }

        /** Returns why the log does not hold, if it does not. */
        private Optional<Break> take(Reading reading) {
            ProcessId process = reading.process();
            Stretch known = reading.known();
            if (known != null && !after.containsKey(process)) {
                known.forEachNote(this::count);
                after.put(process, known);
            }
            Stretch read = reading.read();
            if (read != null) {
                read.notes.forEach(this::count);
                after.put(process, read);
                ahead.add(process, read);
            }
            if (process.equals(constitution)) {
                laws = laws(state(process));
            }
            if (reading.broken() != null) {
                ahead.forget(process);
            }
            return Optional.ofNullable(reading.broken());
        }

        private void count(Note note) {
            if (note.slot().isPresent()) {
                received.computeIfAbsent(note.way(), way -> new ArrayList<>())
                        .add(new Received(note.message(), note.slot().getAsLong()));
            } else {
                sent.computeIfAbsent(note.way(), way -> new ArrayList<>()).add(note.message());
            }
        }

        /** AUDIT-04: senders, each with the first entry that received from it what is not known to be sent. */
        private Map<ProcessId, Break> unjustified() {
            Map<ProcessId, Break> open = new LinkedHashMap<>();
            received.forEach((way, messages) -> {
                Iterator<Hash> known = Stream.concat(
                                underWay.getOrDefault(way, new ArrayDeque<>()).stream(),
                                sent.getOrDefault(way, List.of()).stream())
                        .iterator();
                for (Received one : messages) {
                    if (!known.hasNext() || !known.next().equals(one.message())) {
                        open.putIfAbsent(way.source(), new Break(way.receiver(), one.slot()));
                        return;
                    }
                }
            });
            return open;
        }

        /** @param whole whether the log was read to its end */
        private void remember(ProcessId process, boolean whole) {
            if (whole) {
                pending.readToEnd(process, length(process));
            } else {
                pending.add(process);
            }
        }

        private SortedMap<ProcessId, LogHead> grown() {
            var grown = new TreeMap<ProcessId, LogHead>();
            after.forEach((process, read) -> grown.put(process, read.head()));
            return grown;
        }
    }

    private LawSchedule laws(ProcessState<?> read) {
        return read.domain() instanceof ConstitutionState state ? state.laws() : LawSchedule.unchanged(genesis.law());
    }

    /** The hash under which a message in flight is kept. */
    public static Hash digest(Input.FromProcess message) {
        return Hash.digest(PayloadCodec.encode(message).toArray());
    }

    private long lengthOf(ProcessId process, @Nullable Stretch read) {
        return read != null ? read.state.nextSlot() : heads.entries(process);
    }

    private ProcessState<?> before(ProcessId process) {
        return heads.entries(process) > 0
                ? states.get(process)
                : Replay.of(genesis, LawSchedule.unchanged(genesis.law()), process)
                        .state();
    }

    /** What a batch is, with the logs read for it. */
    public record Made(Batch batch, Part part) {}

    /** What checking a batch gave: a part if it holds, the log that does not, or neither while entries are still missing here. */
    public record Checked(Optional<Part> part, Optional<ProcessId> broken) {
        public static final Checked NOT_YET = new Checked(Optional.empty(), Optional.empty());

        public static Checked holds(Part part) {
            return new Checked(Optional.of(part), Optional.empty());
        }

        private static Checked broken(ProcessId process) {
            return new Checked(Optional.empty(), Optional.of(process));
        }
    }

    /**
     * CERT-08: all that is recorded and stamped no later than {@code atMillis}. A log is named up to the entry that does not hold,
     * and each log that received something from there up to that.
     *
     * @param judged whose entries are judged again, and not only followed
     */
    public Made next(long number, long atMillis, Beacon beacon, Predicate<ProcessId> judged) {
        Map<ProcessId, Long> limits = new HashMap<>();
        while (true) {
            var part = new Part(orDoubted(judged));
            Optional<Break> broken = readAll(part, limits, atMillis);
            if (broken.isEmpty()) {
                return new Made(
                        new Batch(genesis.networkId(), number, atMillis, beacon, part.laws.at(atMillis), part.grown()),
                        part);
            }
            limits.put(broken.get().process(), broken.get().slot());
            doubt(broken.get().process());
        }
    }

    private Optional<Break> readAll(Part part, Map<ProcessId, Long> limits, long atMillis) {
        pending.refresh(heads);
        List<ProcessId> all = new ArrayList<>(pending.logs());
        all.remove(constitution);
        all.add(0, constitution);
        source.expect(all.stream()
                .map(process -> part.begin(process, limits.getOrDefault(process, Long.MAX_VALUE), atMillis))
                .toList());
        // The others went by its laws.
        Optional<Break> broken = readOn(part, all.subList(0, 1), limits, atMillis)
                .or(() -> readOn(part, all.subList(1, all.size()), limits, atMillis));
        // A message may have been sent after its source was read, and received before its receiver was.
        for (var open = part.unjustified(); broken.isEmpty() && !open.isEmpty(); open = part.unjustified()) {
            broken = readSenders(part, open, limits, atMillis);
        }
        pending.dropCovered(heads);
        return broken;
    }

    /** @param open what received something from each of them that is not known to be sent; it does not hold if there is no more to read */
    private Optional<Break> readSenders(
            Part part, Map<ProcessId, Break> open, Map<ProcessId, Long> limits, long atMillis) {
        Map<ProcessId, Long> had = new HashMap<>();
        open.keySet().forEach(sender -> had.put(sender, part.state(sender).nextSlot()));
        return readOn(part, List.copyOf(open.keySet()), limits, atMillis)
                .or(() -> open.entrySet().stream()
                        .filter(sender -> part.state(sender.getKey()).nextSlot() == Tables.at(had, sender.getKey()))
                        .map(Map.Entry::getValue)
                        .findFirst());
    }

    /** Returns the first that does not hold. */
    private Optional<Break> readOn(Part part, List<ProcessId> some, Map<ProcessId, Long> limits, long atMillis) {
        List<Reading> readings = Workers.map(
                threads, some, process -> part.read(process, limits.getOrDefault(process, Long.MAX_VALUE), atMillis));
        Optional<Break> first = Optional.empty();
        for (Reading reading : readings) {
            Optional<Break> broken = part.take(reading);
            part.remember(
                    reading.process(), broken.isEmpty() && !reading.early() && !limits.containsKey(reading.process()));
            first = first.isPresent() ? first : broken;
        }
        return first;
    }

    /**
     * CERT-09: whether a batch names all its logs as they are, and the network and the law that these have.
     *
     * @param judged whose entries are judged again, and not only followed
     */
    public Checked check(Batch batch, Predicate<ProcessId> judged) {
        Checked checked = check(batch, new Part(orDoubted(judged)));
        checked.broken().ifPresent(this::doubt);
        return checked;
    }

    private Checked check(Batch batch, Part part) {
        List<ProcessId> all = new ArrayList<>(batch.logs().keySet());
        if (all.remove(constitution)) {
            all.add(0, constitution);
        }
        source.expect(all.stream()
                .map(process ->
                        part.begin(process, Tables.at(batch.logs(), process).entries(), batch.atMillis()))
                .filter(place -> place.fromSlot()
                        < Tables.at(batch.logs(), place.process()).entries())
                .toList());
        int first = all.contains(constitution) ? 1 : 0;
        return wrong(part, all.subList(0, first), batch)
                .or(() -> wrong(part, all.subList(first, all.size()), batch))
                .or(() -> part.unjustified().values().stream().findFirst().map(open -> Checked.broken(open.process())))
                .orElseGet(() -> isOfThisNetwork(batch, part) ? Checked.holds(part) : Checked.NOT_YET);
    }

    /** An outsider takes network and law from a certified batch. Where they are false there is no log to object to. */
    private boolean isOfThisNetwork(Batch batch, Part part) {
        return batch.network().equals(genesis.networkId()) && batch.law().equals(part.laws.at(batch.atMillis()));
    }

    /** Reads logs up to what a batch says of them, and returns what is not so. */
    private Optional<Checked> wrong(Part part, List<ProcessId> some, Batch batch) {
        List<Reading> readings = Workers.map(
                threads,
                some,
                process -> part.read(process, Tables.at(batch.logs(), process).entries(), batch.atMillis()));
        for (Reading reading : readings) {
            ProcessId process = reading.process();
            LogHead head = Tables.at(batch.logs(), process);
            if (part.take(reading).isPresent()) {
                return Optional.of(broken(process));
            }
            if (part.state(process).nextSlot() < head.entries() && !reading.early()) {
                return Optional.of(Checked.NOT_YET);
            }
            Stretch read = part.after.get(process);
            if (read == null || !read.head().equals(head)) {
                return Optional.of(broken(process));
            }
        }
        return Optional.empty();
    }

    private Checked broken(ProcessId process) {
        ahead.forget(process);
        return Checked.broken(process);
    }

    /** Goes on to a certificate whose logs were read here. */
    public void take(Batch batch, Part part) {
        heads = heads.with(batch);
        ahead.forgetWays();
        part.after.forEach((process, last) -> {
            states.put(last.state);
            ahead.forget(process);
        });
        part.sent.forEach((way, messages) ->
                underWay.computeIfAbsent(way, any -> new ArrayDeque<>()).addAll(messages));
        part.received.forEach((way, messages) -> {
            Deque<Hash> open = underWay.getOrDefault(way, new ArrayDeque<>());
            messages.forEach(message -> open.poll());
            if (open.isEmpty()) {
                underWay.remove(way);
            }
        });
    }

    /**
     * Goes on to a certificate that others have made, whose logs are followed and not judged.
     *
     * @throws ExportException if a log is not what the certificate says
     */
    public void follow(Batch batch) {
        Checked checked = check(batch, new Part(any -> false));
        take(
                batch,
                checked.part()
                        .orElseThrow(() -> new ExportException("the node does not return the log of "
                                + checked.broken().map(ProcessId::toString).orElse("every process")
                                + " that checkpoint " + batch.number() + " names; ask another node")));
    }
}
