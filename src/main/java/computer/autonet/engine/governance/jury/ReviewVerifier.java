package computer.autonet.engine.governance.jury;

import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.court.ModelReview;
import computer.autonet.client.court.ModelReviews;
import computer.autonet.engine.market.AnswerExaminer;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.trial.Matter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Checks a model review against its project, and regenerates its answers, before a judge's model sees any of it (TRIAL-16). */
record ReviewVerifier(NetworkClient client, MarketModel.Loader loader, Consumer<String> log) {
    private static final String QUESTION =
            "Do the language model's answers show that it meets the description in the text?";

    Briefing verify(Matter matter) {
        if (!ModelReview.isAsked(matter)) {
            return new Briefing.Abstention("this question cannot be recomputed", false);
        }
        try {
            return ModelReview.of(matter)
                    .map(review -> verify(review, matter))
                    .orElseGet(() -> new Briefing.Rejection("the claim does not have the form of a model review"));
        } catch (MarketModel.InvalidRequestException e) {
            return AnswerExaminer.REQUEST_FAULTS.contains(e.code())
                    ? new Briefing.Rejection("a request has no answer (" + e.problem() + ")")
                    : new Briefing.Abstention("this release cannot run the model (" + e.problem() + ")", false);
        } catch (RuntimeException | OutOfMemoryError e) {
            // Anybody can publish a model that fails to load, and a limit of this machine proves nothing.
            log.accept("regenerating the answers of a review failed: "
                    + Causes.of(e).getMessage());
            return new Briefing.Abstention("it cannot regenerate the answers", e instanceof CompletionException);
        }
    }

    private Briefing verify(ModelReview review, Matter matter) {
        ProjectState.Founded project = client.timer()
                .await(client.state(review.project(), ProjectState.Founded.class)
                        .toCompletableFuture())
                .orElse(null);
        if (project == null || !review.isOfModelOf(project)) {
            return new Briefing.Rejection("the project did not publish this model in round " + review.round());
        }
        if (RoundPolicies.access(project).isConfidential()) {
            return new Briefing.Rejection("the project is confidential");
        }
        // Half of the shorter phase, so that no vote in another trial is revealed too late.
        long end = client.timer().millis()
                + Math.min(matter.terms().sealMillis(), matter.terms().openMillis()) / 2;
        String description = new ModelReviews(client, end).description(review, project, matter);
        if (!Hash.digest(description).equals(review.description())) {
            return new Briefing.Rejection("the description is not the project's");
        }
        BooleanSupplier late = () -> client.timer().millis() > end;
        List<String> evidence = new ArrayList<>();
        try (var generator = new ReviewGenerator(loaderUntil(late), client, project, review.round())) {
            for (ModelReview.Generation claimed : review.generations()) {
                if (!generator.generate(claimed.request(), late).equals(claimed)) {
                    return new Briefing.Rejection("the model gives another answer to prompt " + (evidence.size() + 1));
                }
                evidence.add("Request: " + claimed.request() + " The model's answer: " + claimed.answer());
            }
        }
        return new Briefing.Ready(
                new Judge.Brief(
                        QUESTION,
                        description,
                        evidence,
                        ModelReview.VERDICTS,
                        IntStream.range(0, evidence.size()).boxed().toList(),
                        Judge.Subject.MODEL,
                        ""),
                List.of(),
                0,
                List.of());
    }

    /** The weights can have gigabytes, so their download counts against the time limit too. */
    private MarketModel.Loader loaderUntil(BooleanSupplier late) {
        return (definition, parameters, blobs) -> loader.load(definition, parameters, blob -> {
            if (late.getAsBoolean()) {
                throw new CancellationException("the download took too long");
            }
            return blobs.read(blob);
        });
    }
}
