package computer.autonet.gateway;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.ModelMessages;
import computer.autonet.protocol.court.ReportTrial;
import computer.autonet.protocol.trial.TrialRules;
import computer.autonet.v1.Model;
import computer.autonet.v1.ProjectState;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** The published models of projects, read from the projects' states: each round publishes one (GATE-10). */
final class Models {
    private final Queries queries;

    Models(Queries queries) {
        this.queries = queries;
    }

    CompletionStage<List<Model>> list(computer.autonet.v1.ProcessId project) {
        ProcessId id = Queries.idOf(Kind.PROJECT, project);
        return queries.state(id, ProjectState.class).thenApply(found -> ModelMessages.of(id, found.domain()));
    }

    /** @param round 0 asks for the latest */
    CompletionStage<Model> find(computer.autonet.v1.ProcessId project, int round) {
        ProcessId id = Queries.idOf(Kind.PROJECT, project);
        return queries.state(id, ProjectState.class).thenApply(found -> find(id, found.domain(), round));
    }

    /** As {@link #find}, for a model that the node is asked to run. */
    CompletionStage<Model> findOffered(computer.autonet.v1.ProcessId project, int round) {
        ProcessId id = Queries.idOf(Kind.PROJECT, project);
        return queries.state(id, ProjectState.class).thenApply(found -> {
            ProjectState.Founded state = found.domain().getFounded();
            if (state.hasBannedBy()) {
                throw banned(Queries.idOf(TrialRules.KIND, state.getBannedBy()));
            }
            return find(id, found.domain(), round);
        });
    }

    /** REPORT-07. */
    static Problem banned(ProcessId trial) {
        return Problem.of(ReportTrial.banned(trial));
    }

    static Model find(ProcessId project, ProjectState state, int round) {
        List<Model> models = ModelMessages.of(project, state);
        if (round < 0 || round > models.size() || models.isEmpty()) {
            throw Problem.of(
                    Status.Code.NOT_FOUND,
                    "NO_SUCH_MODEL",
                    models.isEmpty()
                            ? "the project has published no model"
                            : "round " + round + " has published no model, the last one is " + models.size(),
                    models.isEmpty()
                            ? "retry when a round is published; project show reports the progress"
                            : "wait for the round, or ask for round 0, the latest");
        }
        return round == 0 ? latest(models) : models.get(round - 1);
    }

    /** CHAL-06. Clients follow a project by asking for round 0, so it must advance with every round. */
    private static Model latest(List<Model> models) {
        return models.stream()
                .filter(model -> !model.hasWithdrawnBy())
                .reduce((earlier, later) -> later)
                .orElseThrow(() -> Problem.of(
                        Status.Code.NOT_FOUND,
                        "NO_SUCH_MODEL",
                        "every model of the project was withdrawn after a challenge",
                        "wait for the next round; model list names the trials"));
    }
}
