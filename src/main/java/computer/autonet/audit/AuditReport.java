package computer.autonet.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.project.ProjectState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The result of verifying an export.
 *
 * @param blobs checked against their names
 * @param absentBlobs named by the logs, and no longer kept by the network when the export was made
 * @param certified the newest certificate that the export has, with all entries that it and those before it cover
 * @param issued of each asset, at genesis or by an organisation
 * @param held of each asset: balances, locks, and what is in flight; nothing if a problem stood in the way of adding up
 * @param problem the first thing that does not hold, if any
 * @param notCovered what could not be checked, each as a phrase
 */
public record AuditReport(
        String networkId,
        int processes,
        long messages,
        long entries,
        int blobs,
        int absentBlobs,
        Optional<Certified> certified,
        SortedMap<Asset, Amount> issued,
        Optional<SortedMap<Asset, Amount>> held,
        Optional<Finding> problem,
        List<Withdrawn> withdrawn,
        List<String> notCovered) {
    public AuditReport {
        issued = Tables.copyOf(issued);
        withdrawn = List.copyOf(withdrawn);
        notCovered = List.copyOf(notCovered);
        held = held.map(Tables::copyOf);
    }

    /** A model that a challenge has withdrawn. The logs that record this are valid. */
    public record Withdrawn(ProcessId project, int round, BlobId model, ProcessId trial) {
        static Stream<Withdrawn> in(ProcessState<?> process) {
            return process.domain() instanceof ProjectState.Founded state
                    ? state.nonFinal().withdrawn().stream()
                            .map(each -> new Withdrawn(
                                    process.id(), each.round(), state.models().get(each.round() - 1), each.trial()))
                    : Stream.empty();
        }
    }

    /** How far an export is certified. */
    public record Certified(long number, Hash id, long atMillis, long entries) {}

    /** What was issued of an asset. */
    public Amount issued(Asset asset) {
        return issued.getOrDefault(asset, Amount.ZERO);
    }

    /** What was found of an asset, if it could be added up. */
    public Optional<Amount> held(Asset asset) {
        return held.map(sums -> sums.getOrDefault(asset, Amount.ZERO));
    }

    /** A verdict on an export of which nothing could be checked. */
    static AuditReport unread(Finding problem) {
        return new AuditReport(
                "",
                0,
                0,
                0,
                0,
                0,
                Optional.empty(),
                Tables.empty(),
                Optional.empty(),
                Optional.of(problem),
                List.of(),
                List.of());
    }

    public boolean holds() {
        return problem.isEmpty();
    }
}
