package computer.autonet.gateway;

import com.google.protobuf.ByteString;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.ListProjectsRequest;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A validated request for a page of projects (HTTP-14).
 *
 * @param search in lower case
 */
record ProjectQuery(
        Optional<Hash> owner,
        Optional<Hash> member,
        Set<ProcessId> named,
        boolean open,
        boolean openBounties,
        String search,
        int fromRow,
        int maxRows) {
    private static final int MAX_ROWS = 100;
    private static final int DEFAULT_ROWS = 20;
    private static final int MAX_SEARCH = 200;

    static ProjectQuery of(ListProjectsRequest request) {
        if (request.getFromRow() < 0 || request.getMaxRows() < 0) {
            throw Problem.of(Code.INVALID_ARGUMENT, "from_row or max_rows is negative", "count rows from 0");
        }
        if (request.getSearch().length() > MAX_SEARCH || request.getProjectsCount() > MAX_ROWS) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "the search has more than " + MAX_SEARCH + " characters, or names more than " + MAX_ROWS
                            + " projects",
                    "ask for less");
        }
        return new ProjectQuery(
                address(request.getOwner()),
                address(request.getMember()),
                request.getProjectsList().stream()
                        .map(project -> Queries.idOf(Kind.PROJECT, project))
                        .collect(Collectors.toSet()),
                request.getOpen(),
                request.getOpenBounties(),
                request.getSearch().strip().toLowerCase(Locale.ROOT),
                request.getFromRow(),
                request.getMaxRows() == 0 ? DEFAULT_ROWS : Math.min(request.getMaxRows(), MAX_ROWS));
    }

    private static Optional<Hash> address(ByteString bytes) {
        return bytes.isEmpty() ? Optional.empty() : Optional.of(Ids.hash(bytes));
    }

    /** Whether it has a filter other than the owner. */
    boolean isFiltered() {
        return member.isPresent() || !named.isEmpty() || open || openBounties || !search.isEmpty();
    }

    /** Applies the filters other than the owner. */
    boolean matches(ProjectRow row) {
        return (named.isEmpty() || named.contains(row.project()))
                && (!open || row.summary().getOpen())
                && (!openBounties || row.summary().getBounty().getOpen())
                && member.map(row.members()::contains).orElse(true)
                && (search.isEmpty() || matchesSearch(row));
    }

    private boolean matchesSearch(ProjectRow row) {
        return row.summary().getName().toLowerCase(Locale.ROOT).contains(search)
                || row.project().hash().toHex().startsWith(search.replace("project:", ""))
                || row.owner().toHex().startsWith(search);
    }
}
