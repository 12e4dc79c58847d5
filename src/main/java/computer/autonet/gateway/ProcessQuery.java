package computer.autonet.gateway;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ListProcessesResponse;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.Source;

/**
 * A validated request of ListProcesses (GATE-40, GATE-41).
 *
 * @param kinds empty for all
 */
public record ProcessQuery(ListProcessesRequest request, Set<Kind> kinds, Set<Hash> members) {
    private static final Pattern PREFIX = Pattern.compile("[0-9a-f]{0,64}");

    /** @throws Problem if the request is malformed */
    public static ProcessQuery of(ListProcessesRequest request) {
        if (!PREFIX.matcher(request.getIdPrefix()).matches()) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "id_prefix is not the start of a hash",
                    "give at most 64 lower-case hexadecimal digits");
        }
        var query = new ProcessQuery(
                request,
                request.getKindsList().stream().map(ProcessQuery::kind).collect(Collectors.toSet()),
                request.getMembersList().stream().map(Ids::hash).collect(Collectors.toSet()));
        if ((request.getOpenProjects() || request.getOpenMarkets()) && query.wantsRevisions()) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "open_projects and open_markets give no revisions or cursor",
                    "ask for them in a separate request");
        }
        if (request.getMaxRows() < 0 || (request.getMaxRows() > 0 && query.wantsCursor())) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT, "max_rows is negative, or is combined with a cursor", "leave it out");
        }
        return query;
    }

    private static Kind kind(int number) {
        return Kind.ofNumber(number)
                .orElseThrow(() -> Problem.of(
                        Code.INVALID_ARGUMENT, "there is no kind " + number, "use a number that GetNetwork lists"));
    }

    public long limit() {
        return request.getMaxRows() == 0 ? Long.MAX_VALUE : request.getMaxRows();
    }

    public Bytes since() {
        return Ids.bytes(request.getSince());
    }

    public boolean wantsCursor() {
        return request.getWithCursor()
                || request.getCursorOnly()
                || !request.getSince().isEmpty();
    }

    private boolean wantsRevisions() {
        return request.getWithRevisions() || wantsCursor();
    }

    public boolean matches(ProcessId process) {
        return (kinds.isEmpty() || kinds.contains(process.kind()))
                && process.hash().toHex().startsWith(request.getIdPrefix());
    }

    public ListProcessesResponse row(ProcessId process, long revision) {
        return ListProcessesResponse.newBuilder()
                .setProcess(Ids.toProto(process))
                .setRevision(wantsRevisions() ? revision : 0)
                .build();
    }

    public static ListProcessesResponse end(Bytes cursor, boolean everything) {
        return ListProcessesResponse.newBuilder()
                .setCursor(Ids.bytes(cursor))
                .setEverything(everything)
                .build();
    }

    Source<ListProcessesResponse, NotUsed> answer(ProcessAccess log, ConsoleApi indexes) {
        Source<ListProcessesResponse, NotUsed> rows = request.getOpenMarkets()
                ? indexes.markets().open().filter(this::matches).map(id -> row(id, 0))
                : unlimited(log, indexes.projects());
        return rows.take(limit());
    }

    private Source<ListProcessesResponse, NotUsed> unlimited(ProcessAccess log, ProjectIndex projects) {
        if (request.getOpenProjects()) {
            return projects.unfinished(members).filter(this::matches).map(id -> row(id, 0));
        }
        if (!wantsRevisions()) {
            return log.processIds(kinds, request.getIdPrefix()).map(id -> row(id, 0));
        }
        return Source.lazyCompletionStage(() -> log.changedLogs(since(), kinds))
                .flatMapConcat(changed -> {
                    if (request.getCursorOnly()) {
                        return Source.single(end(changed.cursor(), false));
                    }
                    Source<ListProcessesResponse, NotUsed> rows = changed.revisions()
                            .filter(next -> matches(next.getKey()))
                            .map(next -> row(next.getKey(), next.getValue()));
                    return wantsCursor()
                            ? rows.concat(Source.single(end(changed.cursor(), changed.everything())))
                            : rows;
                })
                .mapError(CompletionException.class, Causes::of);
    }
}
