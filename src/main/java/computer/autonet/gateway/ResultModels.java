package computer.autonet.gateway;

import computer.autonet.base.BlobId;
import computer.autonet.base.ProcessId;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.policy.RoundPolicies;
import io.grpc.Status;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Finds a project's result for downloads and single predictions, and says why a node does not open it (HTTP-16). */
record ResultModels(Queries queries, BlobSource blobs) {
    record Result(ProcessId project, ProjectState.Founded state) {
        Optional<Problem> refusal() {
            if (state.bannedBy().isPresent()) {
                return state.bannedBy().map(Models::banned);
            }
            if (RoundPolicies.access(state).isConfidential()) {
                return Optional.of(Inference.confidential());
            }
            return ModelDefinition.of(state.terms().recipe()) instanceof ModelManifest
                    ? Optional.empty()
                    : Optional.of(unusable("the project trains a built-in network", "use model get and infer instead"));
        }

        /** Only without a {@link #refusal}. */
        ModelManifest manifest() {
            return (ModelManifest) ModelDefinition.of(state.terms().recipe());
        }

        int round() {
            int best = state.ranking().best();
            if (best == 0) {
                throw Problem.of(
                        Status.Code.NOT_FOUND,
                        "NO_SUCH_MODEL",
                        "the project has no valid model yet",
                        "retry when a round is published");
            }
            return best;
        }

        BlobId parameters() {
            return state.models().get(round() - 1);
        }
    }

    CompletionStage<Result> find(ProcessId project) {
        return queries.project(project).thenApply(state -> new Result(project, state));
    }

    CompletionStage<byte[]> read(BlobRef blob) {
        return blobs.read(blob);
    }

    CompletionStage<Map<String, byte[]>> preprocessing(ModelManifest manifest) {
        return blobs.readAll(manifest.preprocessing());
    }

    static Problem tooLarge() {
        return unusable(
                "the model is too large for a node to open", "save it with train --resume PROJECT, then use predict");
    }

    static Problem unusable(String detail, String remedy) {
        return Problem.of(Status.Code.FAILED_PRECONDITION, "MODEL_UNUSABLE", detail, remedy);
    }
}
