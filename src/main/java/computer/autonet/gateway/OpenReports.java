package computer.autonet.gateway;

import com.google.protobuf.Message;
import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.constitution.Citation;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.trial.TrialState;
import computer.autonet.v1.GetProjectStatusResponse;
import computer.autonet.v1.ListProjectsResponse;
import computer.autonet.v1.OpenReport;
import computer.autonet.v1.ProjectSummary;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;

/** Adds bans and open reports to project summaries (REPORT-10). A trial does not change its project, so no index can hold them. */
record OpenReports(Genesis genesis, Queries queries, Materializer materializer) {
    /** For each project; this bounds the reads that a flood of reports can cause. */
    private static final int MAX_REPORTS = 10;

    private static final int PAGE_ROWS = 1_000;
    private static final int PARALLEL_READS = 4;

    CompletionStage<ListProjectsResponse> addTo(ListProjectsResponse page) {
        return addTo(page.getProjectsList())
                .thenApply(rows ->
                        page.toBuilder().clearProjects().addAllProjects(rows).build());
    }

    CompletionStage<GetProjectStatusResponse> addTo(GetProjectStatusResponse status) {
        return addTo(List.of(status.getSummary()))
                .thenApply(rows -> status.toBuilder().setSummary(rows.get(0)).build());
    }

    private CompletionStage<List<ProjectSummary>> addTo(List<ProjectSummary> rows) {
        if (rows.isEmpty()) {
            return CompletableFuture.completedFuture(rows);
        }
        return read(GatewayEndpoint.constitution(genesis.networkId()), ConstitutionState.class, 0, 1)
                .thenApply(Optional::orElseThrow)
                .thenCompose(constitution -> Citation.of(constitution, genesis)
                        .reportCourt()
                        .map(court -> openReports(court, 0))
                        .orElseGet(() -> CompletableFuture.completedFuture(List.of()))
                        .thenCompose(dockets -> Source.from(rows)
                                .mapAsync(PARALLEL_READS, row -> addTo(row, constitution.banned(), dockets))
                                .runWith(Sink.seq(), materializer)));
    }

    private CompletionStage<ProjectSummary> addTo(ProjectSummary row, List<ProcessId> banned, List<Docket> dockets) {
        ProcessId project = Ids.fromProto(row.getProject());
        if (banned.contains(project)) {
            return CompletableFuture.completedFuture(
                    row.toBuilder().setBanned(true).build());
        }
        List<Docket> own = dockets.stream()
                .filter(docket -> docket.report().orElseThrow().project().equals(project))
                .toList();
        if (own.isEmpty()) {
            return CompletableFuture.completedFuture(row);
        }
        var owner = new ProcessId(Kind.DAO, own.get(0).report().orElseThrow().owner());
        return read(owner, DaoState.Founded.class, 0, 1)
                .thenCompose(organisation -> Source.from(own.subList(Math.max(0, own.size() - MAX_REPORTS), own.size()))
                        .mapAsync(1, docket -> describe(docket.trial(), organisation.map(state -> owner)))
                        .mapConcat(report -> report.stream().toList())
                        .runWith(Sink.seq(), materializer))
                .thenApply(reports -> row.toBuilder().addAllOpenReports(reports).build());
    }

    /** A court lists a trial a moment before it exists. */
    private CompletionStage<Optional<OpenReport>> describe(ProcessId id, Optional<ProcessId> organisation) {
        return read(id, TrialState.Opened.class, 0, PAGE_ROWS)
                .thenApply(found -> found.map(trial -> {
                    var open = OpenReport.newBuilder()
                            .setTrial(Ids.toProto(id))
                            .setAnswerUntilMillis(
                                    ReportTrial.answerUntilMillis(trial).orElse(0L))
                            .setAnswered(ReportTrial.isAnswered(trial));
                    organisation.map(Ids::toProto).ifPresent(open::setOrganisation);
                    return open.build();
                }));
    }

    private CompletionStage<List<Docket>> openReports(ProcessId court, int fromRow) {
        return read(court, CourtState.Founded.class, fromRow, PAGE_ROWS).thenCompose(state -> {
            List<Docket> page = state.stream()
                    .flatMap(founded -> founded.trials().values().stream())
                    .toList();
            List<Docket> open =
                    page.stream().filter(docket -> docket.report().isPresent()).toList();
            return page.size() < PAGE_ROWS
                    ? CompletableFuture.completedFuture(open)
                    : openReports(court, fromRow + PAGE_ROWS)
                            .thenApply(later ->
                                    Stream.concat(open.stream(), later.stream()).toList());
        });
    }

    /** Empty if nobody has created the process. */
    private <S> CompletionStage<Optional<S>> read(ProcessId id, Class<S> type, int fromRow, int rows) {
        return queries.state(id, Message.class, Question.rows(fromRow, rows))
                .thenApply(found -> Optional.of(KindCodec.of(id.kind()).stateFromProto(found.domain()))
                        .filter(type::isInstance)
                        .map(type::cast))
                .exceptionallyCompose(failure -> Causes.of(failure) instanceof Problem problem
                                && problem.reason().equals(Code.NO_SUCH_PROCESS.name())
                        ? CompletableFuture.completedFuture(Optional.empty())
                        : CompletableFuture.failedFuture(failure));
    }
}
