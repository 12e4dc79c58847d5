package computer.autonet.client.court;

import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.Matter;
import computer.autonet.protocol.trial.TrialState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds, in all courts, a project's description and the reviews of its models (TRIAL-16, TRIAL-17). Methods block.
 *
 * @param endMillis when reads give up, by the client's timer, because anybody can found courts and fill them with trials
 */
public record ModelReviews(NetworkClient client, long endMillis) {
    /** Without a time limit. */
    public ModelReviews(NetworkClient client) {
        this(client, ReadDeadline.NEVER);
    }

    /** @param complete false if a court could not be read, or not in time */
    public record Search(List<Tried> reviews, boolean complete) {}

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
        for (ProcessId court : courts()) {
            given.putAll(new ProjectReviews(client, court)
                    .descriptions(id, project, deadline())
                    .headMap(beforeMillis));
        }
        return project.terms().name() + (given.isEmpty() ? "" : "\n\n" + given.get(given.lastKey()));
    }

    /** The description that applies to a review, which is the one in force when it was filed. */
    public String description(ModelReview review, ProjectState.Founded project, Matter matter) {
        Docket docket = new ProjectReviews(client, matter.court())
                .dockets(deadline())
                .get(Math.toIntExact(matter.number() - 1));
        return description(review.project(), project, docket.raisedMillis());
    }

    /** Searches all courts for reviews of the project's published models. A failed read only makes the search incomplete. */
    public Search search(ProcessId id) {
        List<Tried> found = new ArrayList<>();
        boolean complete = true;
        try {
            Optional<ProjectState.Founded> project = reviewable(id);
            for (ProcessId court : project.isEmpty() ? List.<ProcessId>of() : courts()) {
                if (deadline().isOver()) {
                    return new Search(found, false);
                }
                try {
                    collect(id, project.orElseThrow(), court, found);
                } catch (RuntimeException unreadable) {
                    complete = false;
                }
            }
        } catch (RuntimeException unreadable) {
            complete = false;
        }
        return new Search(found, complete);
    }

    /** All reviews of the project's published models at one court. */
    public List<Tried> at(ProcessId id, ProcessId court) {
        List<Tried> found = new ArrayList<>();
        reviewable(id).ifPresent(project -> collect(id, project, court, found));
        return found;
    }

    /** The project, if it can have reviews at all. */
    private Optional<ProjectState.Founded> reviewable(ProcessId id) {
        if (!RulesFeature.MODEL_REVIEWS.isEnacted(deadline().await(client.law()))) {
            return Optional.empty();
        }
        return deadline()
                .await(client.state(id, ProjectState.Founded.class))
                .filter(project -> !project.models().isEmpty()
                        && ModelReview.FAMILIES.contains(
                                project.terms().recipe().model()));
    }

    private void collect(ProcessId id, ProjectState.Founded project, ProcessId court, List<Tried> found) {
        for (Docket docket : new ProjectReviews(client, court).dockets(deadline())) {
            if (docket.question().equals(ModelReview.question(id))) {
                deadline()
                        .await(client.state(docket.trial(), TrialState.Opened.class))
                        .ifPresent(trial -> ModelReview.of(trial.matter())
                                .filter(review -> review.isOfModelOf(project))
                                .ifPresent(review -> found.add(new Tried(docket.trial(), trial, review))));
            }
        }
    }

    private List<ProcessId> courts() {
        return deadline().await(client.processes(Kind.COURT)).stream().sorted().toList();
    }

    private ReadDeadline deadline() {
        return new ReadDeadline(client.timer(), endMillis);
    }
}
