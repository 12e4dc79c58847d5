package computer.autonet.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.CorruptEntryException;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.process.Computation;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.support.ProgressMeter;
import computer.autonet.v1.ExportManifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks an export without a node: every signature, hash, decision, root, blob, and the ledger's sum (AUDIT-03 to
 * AUDIT-07). Each log is read once, in parts: signatures of a part on all cores, then its decisions; many logs side by
 * side. What stays in memory grows with processes and blobs, not with entries. The problem that is told does not depend on
 * which thread was faster: the first process in order, and what is wrong with a log in itself before what is wrong between
 * logs.
 */
public final class Verifier {
    /** From here on the native check of signatures is worth its loading. */
    private static final long MANY_ENTRIES = 5_000;

    private final ExportFolder folder;
    private final Optional<Hash> known;
    private final boolean trustsResults;
    private final Baseline baseline;
    private final boolean toleratesLoss;

    /** The number of each sender's entries in the baseline. */
    private final Map<ProcessId, Long> saved = new ConcurrentHashMap<>();

    public Verifier(ExportFolder folder) {
        this(folder, Optional.empty(), false);
    }

    /**
     * @param known a certificate of this network that the export must have
     * @param trustsResults whether what others computed is taken as the logs have it (AUDIT-08)
     */
    public Verifier(ExportFolder folder, Optional<Hash> known, boolean trustsResults) {
        this(folder, known, trustsResults, Baseline.NONE, false);
    }

    /**
     * For an operator's own copy, in which a result that needs a lost blob is no finding (AUDIT-19).
     *
     * @param baseline the parts before this folder, if it is an increment (AUDIT-21)
     */
    public static Verifier ofBackup(ExportFolder folder, Baseline baseline) {
        return new Verifier(folder, Optional.empty(), baseline.id().isPresent(), baseline, true);
    }

    private Verifier(
            ExportFolder folder,
            Optional<Hash> known,
            boolean trustsResults,
            Baseline baseline,
            boolean toleratesLoss) {
        this.baseline = baseline;
        this.toleratesLoss = toleratesLoss;
        this.folder = folder;
        this.known = known;
        this.trustsResults = trustsResults;
    }

    /** What the folder holds, as its manifest says. */
    private record Scope(
            Optional<ProjectCheckpoints> ofProjects, boolean increment, Set<ProcessId> logs, Set<String> absent) {
        boolean projects() {
            return ofProjects.isPresent();
        }

        /** Whether it has all causes of its entries, which the checkpoints' roots, time marks and the ledger need. */
        boolean isClosed() {
            return !projects() && !increment;
        }
    }

    /** An entry's bytes as they were read, and what is wrong with the message that it records. */
    private record Read(Optional<SealedEntry> entry, String damage, Optional<String> wrongMessage) {
        static Read of(Genesis genesis, ProcessId process, Bytes stored) {
            try {
                EntryCodec.Opened opened = EntryCodec.open(process, stored);
                return new Read(
                        Optional.of(opened.entry()),
                        "",
                        opened.message().flatMap(message -> Replay.message(genesis, process, message)));
            } catch (CorruptEntryException | IllegalArgumentException e) {
                return new Read(Optional.empty(), String.valueOf(e.getMessage()), Optional.empty());
            }
        }
    }

    /** @throws ExportException if the folder is no export, cannot be read, or cannot be compared with the known checkpoint */
    public AuditReport verify() {
        String genesisJson = folder.genesis();
        Genesis genesis;
        ExportManifest manifest;
        try {
            genesis = GenesisCodec.fromJson(genesisJson);
        } catch (CodecException e) {
            return AuditReport.unread(new Finding("genesis.json", -1, String.valueOf(e.getMessage())));
        }
        try {
            manifest = folder.manifest();
        } catch (CodecException e) {
            return AuditReport.unread(new Finding("manifest.json", -1, String.valueOf(e.getMessage())));
        }
        if (!manifest.getPrevious().equals(baseline.id().map(Hash::toHex).orElse(""))) {
            throw new ExportException(
                    folder.root() + " is one increment of a backup; name the folder that has all its parts");
        }
        List<ProcessId> processes = folder.processes();
        var scope = new Scope(
                manifest.getProjectsCount() > 0
                        ? Optional.of(new ProjectCheckpoints(folder, genesis, known))
                        : Optional.empty(),
                baseline.id().isPresent(),
                new HashSet<>(processes),
                new HashSet<>(manifest.getAbsentBlobsList()));
        long statedEntries = manifest.getProcessesList().stream()
                .mapToLong(log -> log.getEntries() - log.getFirstSlot())
                .sum();
        if (statedEntries >= MANY_ENTRIES) {
            SignatureScheme.hasten();
        }
        var stated = new ManifestCheck(folder, manifest);
        Optional<Finding> problem = stated.network(genesis);
        var certificates = ExportedCertificates.of(
                folder,
                manifest,
                genesis,
                scope.isClosed() && processes.contains(ProcessId.committee(genesis.networkId())));
        SortedMap<ProcessId, AuditedLog> logs =
                problem.isPresent() ? new TreeMap<>() : check(genesis, certificates, scope, statedEntries);
        certificates.conclude();
        SortedMap<Asset, Amount> underWay = new TreeMap<>();
        problem = problem.or(() -> first(logs.values(), AuditedLog::problem))
                .or(() -> stated.missing(logs))
                .or(() -> manifest.getComplete() ? certificates.missing(entries(logs)) : Optional.empty())
                .or(() -> scope.projects()
                        ? ProjectScope.check(genesis, manifest.getProjectsList(), logs, outsiders(logs))
                        : Optional.empty())
                .or(() -> justify(scope, logs, underWay))
                .or(() -> stated.logs(logs))
                .or(() -> stated.blobs(logs, baseline))
                .or(certificates::problem)
                .or(() -> scope.ofProjects()
                        .map(own -> own.problem(logs))
                        .orElseGet(() -> known.flatMap(certificates::lacking)))
                .or(() -> toleratesLoss ? Optional.empty() : certificates.mismatch());
        Optional<SortedMap<Asset, Amount>> held = Optional.empty();
        if (problem.isEmpty() && scope.isClosed()) {
            SortedMap<Asset, Amount> sums = Ledger.held(genesis, states(logs), underWay);
            held = Optional.of(sums);
            problem = balance(issued(genesis, logs), sums);
        }
        problem = problem.or(stated::strays);
        if (problem.isEmpty()) {
            scope.ofProjects().ifPresent(ProjectCheckpoints::requireComparable);
        }
        return verdict(genesis, logs, manifest, scope, certificates, held, problem);
    }

    private static SortedMap<ProcessId, ProcessState<?>> states(SortedMap<ProcessId, AuditedLog> logs) {
        SortedMap<ProcessId, ProcessState<?>> states = new TreeMap<>();
        logs.forEach((process, log) -> log.state().ifPresent(state -> states.put(process, state)));
        return states;
    }

    private static SortedMap<Asset, Amount> issued(Genesis genesis, SortedMap<ProcessId, AuditedLog> logs) {
        return Ledger.issued(genesis, states(logs).values());
    }

    private static Set<ProcessId> outsiders(SortedMap<ProcessId, AuditedLog> logs) {
        Set<ProcessId> all = new TreeSet<>();
        logs.values().forEach(log -> all.addAll(log.outsiders()));
        return all;
    }

    private static List<String> notCovered(
            SortedMap<ProcessId, AuditedLog> logs, Scope scope, ExportedCertificates certificates) {
        List<String> gaps = new ArrayList<>();
        if (scope.projects()) {
            Map<String, Integer> kinds = new TreeMap<>();
            outsiders(logs).forEach(sender -> kinds.merge(sender.kind().label(), 1, Integer::sum));
            gaps.add(kinds.entrySet().stream()
                    .map(kind -> kind.getValue() + " " + kind.getKey())
                    .collect(Collectors.joining(
                            ", ", "messages from logs outside the project (", "), such as funds, stakes and beacons")));
            gaps.add("time marks and the sum of all money (export --process includes them all)");
        }
        scope.ofProjects().ifPresent(own -> gaps.addAll(own.notCovered(logs)));
        certificates.notCovered().ifPresent(gaps::add);
        logs.forEach((process, log) -> {
            if (!log.recomputed()) {
                gaps.add("results of " + process + " that need a lost blob");
            }
        });
        return gaps;
    }

    private static Map<ProcessId, Long> entries(SortedMap<ProcessId, AuditedLog> logs) {
        Map<ProcessId, Long> entries = new HashMap<>();
        logs.forEach((process, log) -> entries.put(process, log.head().entries()));
        return entries;
    }

    /** AUDIT-07: the first asset of which more or less is there than was issued. */
    static Optional<Finding> balance(SortedMap<Asset, Amount> issued, SortedMap<Asset, Amount> found) {
        Set<Asset> all = new TreeSet<>(issued.keySet());
        all.addAll(found.keySet());
        for (Asset asset : all) {
            Amount begun = issued.getOrDefault(asset, Amount.ZERO);
            Amount there = found.getOrDefault(asset, Amount.ZERO);
            if (!there.equals(begun)) {
                return Optional.of(new Finding(
                        "ledger", -1, "issued " + asset.describe(begun) + ", found " + asset.describe(there)));
            }
        }
        return Optional.empty();
    }

    private static AuditReport verdict(
            Genesis genesis,
            SortedMap<ProcessId, AuditedLog> logs,
            ExportManifest manifest,
            Scope scope,
            ExportedCertificates certificates,
            Optional<SortedMap<Asset, Amount>> held,
            Optional<Finding> problem) {
        long entries = 0;
        long messages = 0;
        for (AuditedLog log : logs.values()) {
            entries += log.head().entries();
            messages += log.messages();
        }
        return new AuditReport(
                genesis.networkId().toHex(),
                logs.size(),
                messages,
                entries,
                manifest.getBlobsCount(),
                manifest.getAbsentBlobsCount(),
                scope.ofProjects().map(own -> own.compared(logs)).orElseGet(certificates::compared),
                issued(genesis, logs),
                held,
                problem,
                logs.values().stream().flatMap(log -> log.withdrawn().stream()).toList(),
                notCovered(logs, scope, certificates));
    }

    /** The common pool may have been given fewer threads than there are cores. A caller in a pool of its own stays in it. */
    private static SortedMap<ProcessId, AuditedLog> onAllCores(
            List<ProcessId> processes, Function<ProcessId, AuditedLog> work) {
        SortedMap<ProcessId, AuditedLog> results = new ConcurrentSkipListMap<>();
        Runnable all = () -> processes.parallelStream().forEach(process -> results.put(process, work.apply(process)));
        if (ForkJoinTask.inForkJoinPool() && !ForkJoinPool.commonPool().equals(ForkJoinTask.getPool())) {
            all.run();
            return results;
        }
        var threads = new ForkJoinPool(Runtime.getRuntime().availableProcessors());
        try {
            threads.submit(all).join();
            return results;
        } finally {
            threads.shutdown();
        }
    }

    private static <T> Optional<Finding> first(Iterable<T> results, Function<T, Optional<Finding>> problem) {
        for (T result : results) {
            Optional<Finding> found = problem.apply(result);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private SortedMap<ProcessId, AuditedLog> check(
            Genesis genesis, ExportedCertificates certificates, Scope scope, long entries) {
        ExportedLaws laws = laws(genesis, certificates, scope);
        scope.ofProjects().ifPresent(own -> own.takeLaw(laws.schedule().latest()));
        try (var meter = ProgressMeter.start("replaying", entries, "entries")) {
            return onAllCores(
                    List.copyOf(scope.logs()),
                    process -> check(genesis, laws, certificates, scope, process, () -> meter.advance(1)));
        }
    }

    /** Checks the computed results of one log. */
    private final class Results {
        private final Recomputation computing = new Recomputation(this::blob);
        private final Set<String> absent;
        private boolean missedBlob;
        private boolean gaveUp;

        Results(Set<String> absent) {
            this.absent = absent;
        }

        private Optional<Bytes> blob(BlobId id) {
            missedBlob |= absent.contains(id.toString());
            return folder.blob(id);
        }

        Optional<String> doubt(Computation claimed) {
            if (trustsResults || gaveUp) {
                return Optional.empty();
            }
            missedBlob = false;
            Optional<String> doubt = computing.doubt(claimed);
            gaveUp = toleratesLoss && missedBlob && doubt.isPresent();
            return gaveUp ? Optional.empty() : doubt;
        }
    }

    /** Whether the source entry of a message is rightly not in the folder. */
    private boolean isOutside(Scope scope, Input.FromProcess message) {
        if (scope.increment()) {
            return message.slot()
                    < saved.computeIfAbsent(
                            message.source(),
                            source -> baseline.state(source)
                                    .map(ProcessState::nextSlot)
                                    .orElse(0L));
        }
        return scope.projects() && !scope.logs().contains(message.source());
    }

    private AuditedLog check(
            Genesis genesis,
            ExportedLaws laws,
            ExportedCertificates certificates,
            Scope scope,
            ProcessId process,
            Runnable afterEntry) {
        Replay<?, ?, ?> replay = Replay.of(genesis, laws.schedule(), process);
        baseline.state(process).ifPresent(replay::from);
        var results = new Results(scope.absent());
        Set<ProcessId> outsiders = new HashSet<>();
        Optional<ProcessState<?>> inGap = Optional.empty();
        var traffic = new Traffic();
        var blobs = new TreeMap<String, Long>();
        long messages = 0;
        Optional<Finding> problem = Optional.empty();
        try (ExportFolder.LogReader reader = folder.read(process)) {
            for (List<Bytes> part = reader.next(); !part.isEmpty(); part = reader.next()) {
                List<Read> entries = part.parallelStream()
                        .map(stored -> Read.of(genesis, process, stored))
                        .toList();
                for (Read read : entries) {
                    long slot = replay.state().nextSlot();
                    if (read.entry().isEmpty()) {
                        throw new Replay.Broken(new Finding(process.toString(), slot, read.damage()));
                    }
                    SealedEntry entry = read.entry().get();
                    laws.requireFor(entry);
                    replay.judge(entry, read.wrongMessage(), results::doubt);
                    if (scope.isClosed()) {
                        certificates.marks().check(entry.draft(), replay.state());
                    }
                    if (scope.ofProjects().isPresent()) {
                        scope.ofProjects().get().check(replay.state());
                    }
                    if (certificates.isInGap(replay.state())) {
                        inGap = Optional.of(replay.state());
                    }
                    if (certificates.endsAt(replay.state())) {
                        certificates.compare(replay.state(), StateCodec.root(replay.state()));
                    }
                    traffic.note(entry);
                    if (entry.draft().input() instanceof Input.FromProcess from && isOutside(scope, from)) {
                        // Such messages precede all others of their sender, so the comparison starts after them.
                        traffic.received.remove(from.source());
                        outsiders.add(from.source());
                    }
                    Stream.concat(
                                    NamedBlobs.of(entry),
                                    scope.projects() ? ProjectScope.initialModel(entry) : Stream.<BlobId>empty())
                            .forEach(id -> blobs.putIfAbsent(id.toString(), slot));
                    messages += entry.draft().input() instanceof Input.Signed ? 1 : 0;
                    afterEntry.run();
                }
            }
            long end = replay.state().nextSlot();
            NamedBlobs.inUse(process, replay.state()).forEach(id -> blobs.putIfAbsent(id.toString(), end - 1));
            problem = reader.damage()
                    .or(() -> end == 0 ? Optional.of("the log is empty") : Optional.empty())
                    .map(what -> new Finding(process.toString(), end, what));
        } catch (Replay.Broken e) {
            problem = Optional.of(e.problem());
        }
        inGap.ifPresent(certificates::infer);
        return new AuditedLog(
                AuditedLog.headOf(replay.state()),
                AuditedLog.ifNeeded(replay.state()),
                AuditReport.Withdrawn.in(replay.state()).toList(),
                messages,
                traffic,
                blobs,
                Set.copyOf(outsiders),
                !results.gaveUp,
                problem);
    }

    /**
     * LAW-04: the constitution's log says by which law each entry of the others was to be decided. Where it does not hold,
     * that is found when it is checked itself.
     */
    private ExportedLaws laws(Genesis genesis, ExportedCertificates certificates, Scope scope) {
        ProcessId constitution = ExportedLaws.constitution(genesis);
        boolean there = scope.logs().contains(constitution);
        var first = new ExportedLaws(genesis, LawSchedule.unchanged(genesis.law()), there);
        Optional<ProcessState<?>> end = there
                ? Optional.of(check(genesis, first, certificates, scope, constitution, () -> {}))
                        .filter(log -> log.problem().isEmpty())
                        .flatMap(AuditedLog::state)
                : baseline.state(constitution);
        return end.isPresent() && end.get().domain() instanceof ConstitutionState state
                ? new ExportedLaws(genesis, state.laws(), true)
                : first;
    }

    /** Every entry of a log that was found to hold in itself, read as it is used; the caller closes it. */
    private Stream<SealedEntry> entries(ProcessId process) {
        ExportFolder.LogReader reader = folder.read(process);
        return Stream.generate(reader::next)
                .takeWhile(part -> !part.isEmpty())
                .flatMap(List::stream)
                .map(stored -> EntryCodec.read(process, stored))
                .onClose(reader::close);
    }

    /**
     * AUDIT-04. Where less was received than sent, the sender's log is read again: only it says which messages are under way.
     *
     * @param underWay is given the credits among them
     */
    private Optional<Finding> justify(
            Scope scope, SortedMap<ProcessId, AuditedLog> logs, SortedMap<Asset, Amount> underWay) {
        for (Map.Entry<ProcessId, AuditedLog> log : logs.entrySet()) {
            ProcessId source = log.getKey();
            SortedMap<ProcessId, Traffic.Chain> sent = log.getValue().traffic().sent;
            SortedMap<ProcessId, Long> arrived = new TreeMap<>();
            sent.forEach((receiver, all) -> {
                long count = receivedBy(logs, receiver, source).count();
                if (count < all.count()) {
                    arrived.put(receiver, count);
                }
            });
            if (!arrived.isEmpty()) {
                sent.keySet().removeIf(receiver -> arrived.containsKey(receiver));
                try (Stream<SealedEntry> entries = entries(source)) {
                    entries.forEach(entry -> Traffic.forEachSent(entry, (parcel, message) -> {
                        Long count = arrived.get(parcel.receiver());
                        if (count != null
                                && sent.getOrDefault(parcel.receiver(), Traffic.Chain.NONE)
                                                .count()
                                        < count) {
                            sent.merge(
                                    parcel.receiver(),
                                    Traffic.Chain.NONE.plus(message),
                                    (before, one) -> before.plus(message));
                        } else if (count != null) {
                            Ledger.addUnderWay(underWay, parcel.payload());
                        }
                    }));
                }
            }
        }
        for (Map.Entry<ProcessId, AuditedLog> log : logs.entrySet()) {
            for (Map.Entry<ProcessId, Traffic.Chain> from :
                    log.getValue().traffic().received.entrySet()) {
                AuditedLog source = logs.get(from.getKey());
                if (source == null
                        || !from.getValue().equals(source.traffic().sent.get(log.getKey()))) {
                    return Optional.of(unjustified(scope, log.getKey(), from.getKey(), source != null));
                }
            }
        }
        return Optional.empty();
    }

    private static Traffic.Chain receivedBy(
            SortedMap<ProcessId, AuditedLog> logs, ProcessId receiver, ProcessId source) {
        AuditedLog log = logs.get(receiver);
        return log == null ? Traffic.Chain.NONE : log.traffic().received.getOrDefault(source, Traffic.Chain.NONE);
    }

    /** The first entry of a log that received what the source did not send. Messages arrive in order, so both logs are read once. */
    private Finding unjustified(Scope scope, ProcessId receiver, ProcessId source, boolean sourceIsThere) {
        try (Stream<SealedEntry> received = entries(receiver);
                Stream<SealedEntry> sent = sourceIsThere ? entries(source) : Stream.empty()) {
            Iterator<SealedEntry> senders = sent.iterator();
            SealedEntry sender = null;
            for (Iterator<SealedEntry> each = received.iterator(); each.hasNext(); ) {
                Draft entry = each.next().draft();
                if (!(entry.input() instanceof Input.FromProcess from)
                        || !from.source().equals(source)
                        || isOutside(scope, from)) {
                    continue;
                }
                if (!sourceIsThere) {
                    return new Finding(
                            source.toString(),
                            -1,
                            "its log is missing: slot " + entry.slot() + " of " + receiver + " received what its entry "
                                    + from.slot() + " sent");
                }
                while (senders.hasNext() && (sender == null || sender.draft().slot() < from.slot())) {
                    sender = senders.next();
                }
                if (sender == null || sender.draft().slot() != from.slot() || !Replay.sent(sender, receiver, from)) {
                    return new Finding(
                            receiver.toString(),
                            entry.slot(),
                            "entry " + from.slot() + " of " + source + " did not send what was received");
                }
            }
        }
        if (scope.increment()) {
            return new Finding(source.toString(), -1, "its messages do not continue those of the earlier parts");
        }
        throw new IllegalStateException("the traffic of " + receiver + " differs, and no entry does");
    }
}
