package computer.autonet.cli.governance;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.court.ModelReview;
import computer.autonet.client.court.ModelReviews;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Formats courts' reviews of models. Anybody can found a court, so a verdict always stands beside its court and asker (TRIAL-17). */
public final class ModelReviewReport {
    /** The most that a search of all courts adds to a command. */
    private static final long SEARCH_MILLIS = 2_000;

    private ModelReviewReport() {}

    /** Adds the reviews of the chosen rounds' models, if there are any. It never fails, and says if some may be missing. */
    public static Report add(Report report, Session session, ProcessId project, IntPredicate rounds) {
        long end = session.client().timer().millis() + SEARCH_MILLIS;
        ModelReviews.Search search = new ModelReviews(session.client(), end).search(project);
        Report shown = add(report, search.reviews(), rounds);
        return search.complete()
                ? shown
                : shown.with("unread reviews", "not all courts were read; model list --court ID reads one in full");
    }

    /** Adds all reviews of one court. */
    public static Report addFrom(Report report, Session session, ProcessId project, ProcessId court) {
        return add(report, new ModelReviews(session.client()).at(project, court), round -> true);
    }

    private static Report add(Report report, List<ModelReviews.Tried> reviews, IntPredicate rounds) {
        List<Report> rows = reviews.stream()
                .filter(tried -> rounds.test(tried.review().round()))
                .map(tried -> verdict(new Report(), tried).with("trial", tried.id()))
                .toList();
        return rows.isEmpty() ? report : report.with("reviews", rows);
    }

    private static Report verdict(Report report, ModelReviews.Tried tried) {
        return report.with("round", tried.review().round())
                .with("verdict", tried.verdict())
                .with("court", tried.trial().matter().court())
                .with("asked by", tried.asker());
    }

    /** Adds all that one review binds. */
    static void describe(Report report, Session session, ModelReviews.Tried tried) {
        ModelReview review = tried.review();
        String description = session.await(session.client().state(review.project(), ProjectState.Founded.class))
                .map(project -> new ModelReviews(session.client())
                        .description(review, project, tried.trial().matter()))
                .filter(text -> Hash.digest(text).equals(review.description()))
                .orElse("(not the project's)");
        verdict(report.with("project", review.project()).with("model", review.model()), tried)
                .with("description", description)
                .with("answers", answers(review));
    }

    /** The prompts and answers as plain text. */
    public static List<Report> answers(ModelReview review) {
        return review.generations().stream()
                .map(generation -> new Report()
                        .with("prompt", field(generation.request(), "content", "prompt"))
                        .with("max tokens", field(generation.request(), "max_tokens"))
                        .with("answer", field(generation.answer(), "text")))
                .toList();
    }

    /** An asker may have sent anything, which is then shown as it is. */
    private static String field(String json, String... names) {
        try {
            JsonNode tree = JSON.readTree(json);
            return Stream.of(names)
                    .flatMap(name -> tree.findValuesAsText(name).stream())
                    .findFirst()
                    .orElse(json);
        } catch (JsonProcessingException e) {
            return json;
        }
    }
}
