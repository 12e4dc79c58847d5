package computer.autonet.client;

import computer.autonet.base.Changes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProcessesResponse;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Collects one answer of ListProcesses. It applies the filters again, because a gateway is not trusted to. */
final class ListingReader {
    private final ListProcessesRequest request;
    private final Map<ProcessId, Long> revisions = new LinkedHashMap<>();
    private Changes changes = Changes.untracked(revisions);

    private ListingReader(ListProcessesRequest request) {
        this.request = request;
    }

    static CompletionStage<Changes> read(
            GatewayApi gateway, Timer timer, Retries retries, ListProcessesRequest request) {
        return retries.read(
                timer,
                "asking for the processes",
                () -> gateway.listProcesses(request),
                () -> new ListingReader(request),
                ListingReader::add,
                reader -> reader.changes);
    }

    private ListingReader add(ListProcessesResponse next) {
        if (!next.hasProcess()) {
            changes = new Changes(revisions, Ids.bytes(next.getCursor()), next.getEverything());
        } else if (request.getKindsCount() == 0
                || request.getKindsList().contains(next.getProcess().getKind())) {
            ProcessId process = Ids.fromProto(next.getProcess());
            if (process.hash().toHex().startsWith(request.getIdPrefix())) {
                revisions.put(process, next.getRevision());
            }
        }
        return this;
    }
}
