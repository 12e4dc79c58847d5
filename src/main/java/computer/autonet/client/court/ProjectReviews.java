package computer.autonet.client.court;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.NetworkClient;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.court.Docket;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.Ruling;
import computer.autonet.protocol.trial.TrialState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/** A court's verdicts on projects' descriptions (JOIN-05). A review is an ordinary claim in a fixed form. Methods block. */
public record ProjectReviews(NetworkClient client, ProcessId court) {
    /** With the principles, it fits in a claim. */
    public static final int MAX_DESCRIPTION = 4_000;

    private static final List<Ruling> RULINGS =
            List.of(new Ruling("yes", Optional.empty()), new Ruling("no", Optional.empty()));

    /** The claim with which an owner asks for a review. */
    public CourtCommand.Claim claim(ProcessId id, ProjectState.Founded project, String description) {
        String text = "Principles: " + String.join("; ", await(client.genesis()).principles()) + ".\n\nProject: "
                + project.terms().name() + "\n\n" + description;
        return new CourtCommand.Claim(question(id), text, List.of(), RULINGS, Amount.ZERO);
    }

    private static String question(ProcessId project) {
        return "Does " + project.hash().toHex() + " respect all the principles?";
    }

    /** Each description that the owner has submitted to this court, by the time of its claim. */
    SortedMap<Long, String> descriptions(ProcessId id, ProjectState.Founded project, ReadDeadline deadline) {
        String form = claim(id, project, "").text();
        SortedMap<Long, String> descriptions = new TreeMap<>();
        for (Docket docket : dockets(deadline)) {
            review(docket, id, project, form, deadline)
                    .ifPresent(trial -> descriptions.put(
                            docket.raisedMillis(), trial.matter().text().substring(form.length())));
        }
        return descriptions;
    }

    /** The docket's trial, if it is the owner's review of the description. A review of a model never is. */
    private Optional<TrialState.Opened> review(
            Docket docket, ProcessId id, ProjectState.Founded project, String form, ReadDeadline deadline) {
        if (!docket.question().equals(question(id))
                || !docket.parties().get(0).equals(project.owner().address())) {
            return Optional.empty();
        }
        return deadline.await(client.state(docket.trial(), TrialState.Opened.class))
                .filter(trial -> !trial.matter().recomputed()
                        && trial.matter().rulings().equals(RULINGS)
                        && trial.matter().text().startsWith(form));
    }

    /** Why the project does not count as approved. One rejection is final, so asking again cannot outweigh it. */
    public Optional<String> objection(ProcessId id, ProjectState.Founded project) {
        String form = claim(id, project, "").text();
        var unlimited = new ReadDeadline(client.timer(), ReadDeadline.NEVER);
        List<TrialState.Opened> reviews = client.dockets.since(id, client, court, unlimited).stream()
                .flatMap(docket -> review(docket, id, project, form, unlimited).stream())
                .toList();
        if (reviews.isEmpty()) {
            return Optional.of("its owner has not asked " + court.brief() + " for a review");
        }
        if (reviews.stream().anyMatch(trial -> trial.stage() != TrialState.Stage.OVER)) {
            return Optional.of(court.brief() + " is still reviewing it");
        }
        if (reviews.stream().anyMatch(trial -> trial.ruling() == 2)) {
            return Optional.of(court.brief() + " rejected its description");
        }
        List<TrialState.Opened> approvals =
                reviews.stream().filter(trial -> trial.ruling() == 1).toList();
        if (!approvals.isEmpty() && approvals.stream().allMatch(this::excludesJudges)) {
            return Optional.of("its owner kept judges off the panel by naming other parties");
        }
        return !approvals.isEmpty()
                ? Optional.empty()
                : Optional.of(court.brief()
                        + " had too few judges or no clear verdict; decide yourself, and join with --project");
    }

    /** No party is drawn as a judge, so only the claimant and its registered root may be parties. */
    private boolean excludesJudges(TrialState.Opened trial) {
        List<Hash> parties = trial.matter().parties();
        Optional<Bytes> root = await(client.at(Freshness.RECENT).account(parties.get(0)))
                .state()
                .keys(KeyUse.OWNER)
                .now();
        return parties.stream().skip(1).anyMatch(party -> !root.equals(Optional.of(Bytes.of(party.toArray()))));
    }

    /** All trials of the court by number, including archived ones. */
    public List<Docket> dockets() {
        return dockets(new ReadDeadline(client.timer(), ReadDeadline.NEVER));
    }

    List<Docket> dockets(ReadDeadline deadline) {
        return client.dockets.all(client, court, deadline);
    }

    private <T> T await(CompletionStage<T> stage) {
        return client.timer().await(stage.toCompletableFuture());
    }
}
