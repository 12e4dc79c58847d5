package computer.autonet.audit;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.project.ProjectEvent;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The logs and blobs that belong to a project (AUDIT-18). */
final class ProjectScope {
    private ProjectScope() {}

    /** The project's aggregator and escrow account, and the tasks that it has created. */
    static List<ProcessId> members(Genesis genesis, ProcessId project, Set<ProcessId> receivers) {
        return Stream.concat(
                        Stream.of(Kind.AGGREGATOR, Kind.ACCOUNT)
                                .map(kind -> ProcessId.owned(kind, genesis.networkId(), project.hash())),
                        receivers.stream().filter(receiver -> receiver.kind().equals(Kind.TASK)))
                .toList();
    }

    /** Every process that belongs in an export of the projects among these logs. */
    static Stream<ProcessId> all(Genesis genesis, SortedMap<ProcessId, AuditedLog> logs) {
        Set<ProcessId> all = new TreeSet<>(Set.of(ExportedLaws.constitution(genesis)));
        logs.forEach((process, log) -> {
            if (process.kind().equals(Kind.PROJECT)) {
                all.add(process);
                all.addAll(members(genesis, process, log.traffic().sent.keySet()));
            }
        });
        return all.stream();
    }

    /** The initial model, which other exports find in the owner's log. */
    static Stream<BlobId> initialModel(SealedEntry entry) {
        return entry.draft().events().stream()
                .filter(ProjectEvent.Founded.class::isInstance)
                .map(event -> ((ProjectEvent.Founded) event).terms())
                .flatMap(terms -> Stream.concat(
                        Stream.of(terms.initialModel()),
                        terms.recipe().manifest().stream().flatMap(model -> model.blobs().stream())));
    }

    /**
     * Finds a log that is missing although it belongs to the projects, or present although it does not.
     *
     * @param senders those whose messages were received, and whose logs the export lacks
     */
    static Optional<Finding> check(
            Genesis genesis, List<String> projects, SortedMap<ProcessId, AuditedLog> logs, Set<ProcessId> senders) {
        Set<ProcessId> own = new HashSet<>(Set.of(ExportedLaws.constitution(genesis)));
        Set<String> unmatched = new TreeSet<>(projects);
        logs.forEach((process, log) -> {
            if (process.kind().equals(Kind.PROJECT) && unmatched.remove(process.toString())) {
                own.add(process);
                own.addAll(members(genesis, process, log.traffic().sent.keySet()));
            }
        });
        return Stream.concat(
                        Stream.concat(
                                        unmatched.stream(),
                                        senders.stream().filter(own::contains).map(ProcessId::toString))
                                .map(process ->
                                        new Finding(process, -1, "its log is missing from the project's export")),
                        logs.keySet().stream()
                                .filter(process -> !own.contains(process))
                                .map(process ->
                                        new Finding(process.toString(), -1, "it belongs to no exported project")))
                .findFirst();
    }
}
