package computer.autonet.client;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.TrialState;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** Finds, in all courts, a project's description and the reviews of its models (TRIAL-16, TRIAL-17). Methods block. */
public record ModelReviews(NetworkClient client) {
    /** A review and its trial. */
    public record Tried(ProcessId id, TrialState.Opened trial, ModelReview review) {
        public Identity asker() {
            return new Identity(trial.matter().parties().get(0));
        }

        /** The outcome in words that no reader can take for another one. */
        public String verdict() {
            if (trial.stage() != TrialState.Stage.OVER) {
                return "pending";
            }
            return switch (trial.ruling()) {
                case 1 -> "meets the description";
                case 2 -> "does not meet the description";
                case ModelReview.REFUSED -> "no verdict: the asker's evidence was refused";
                default -> "no verdict";
            };
        }
    }

    /** The project's name, and the last description that its owner gave to any court with {@code judge review} before that time. */
    public String description(ProcessId id, ProjectState.Founded project, long beforeMillis) {
        SortedMap<Long, String> given = new TreeMap<>();
        courts().forEach(court -> given.putAll(court.descriptions(id, project).headMap(beforeMillis)));
        return project.terms().name() + (given.isEmpty() ? "" : "\n\n" + given.get(given.lastKey()));
    }

    /** The description that applies to a review, which is the one in force when it was filed. */
    public String description(ModelReview review, ProjectState.Founded project, Matter matter) {
        Docket docket = new ProjectReviews(client, matter.court()).dockets().get(Math.toIntExact(matter.number() - 1));
        return description(review.project(), project, docket.raisedMillis());
    }

    /** The reviews of models that the project has published. */
    public List<Tried> of(ProcessId id, ProjectState.Founded project) {
        List<Tried> found = new ArrayList<>();
        if (project.models().isEmpty() || project.terms().recipe().manifest().isEmpty()) {
            return found;
        }
        for (ProjectReviews court : courts()) {
            for (Docket docket : court.dockets()) {
                if (docket.question().equals(ModelReview.question(id))) {
                    await(client.state(docket.trial(), TrialState.Opened.class))
                            .ifPresent(trial -> ModelReview.of(trial.matter())
                                    .filter(review -> review.isOfModelOf(project))
                                    .ifPresent(review -> found.add(new Tried(docket.trial(), trial, review))));
                }
            }
        }
        return found;
    }

    private List<ProjectReviews> courts() {
        return await(client.processes()).stream()
                .filter(id -> id.kind() == Kind.COURT)
                .sorted()
                .map(court -> new ProjectReviews(client, court))
                .toList();
    }

    private <T> T await(CompletionStage<T> stage) {
        return client.timer().await(stage.toCompletableFuture());
    }
}
