package computer.autonet.adapter.llm;

import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.support.DaemonThreads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A judge backed by one or more chat endpoints. The first that answers gives the whole judgement, because two servers
 * differ even with the same model file.
 */
public final class ChatJudge implements Judge {
    /** The right ruling is the first. */
    static final Brief TRIAL_QUESTION = new Brief(
            "Was the parcel delivered?",
            "",
            List.of("The recipient signed for the parcel and confirms that it arrived."),
            List.of("yes", "no"));

    static final String MISSED_TRIAL_QUESTION =
            "the model did not find the right ruling of an easy trial question; it may lose its bonds";

    private final Consumer<String> notices;
    private final List<ChatEndpoint> endpoints;

    public ChatJudge(ChatEndpoint endpoint) {
        this(List.of(endpoint), notice -> {});
    }

    /**
     * @param endpoints of the same model, at least one; each is asked if those before it give nothing that can be used
     * @param notices takes warnings for the judge's operator
     */
    public ChatJudge(List<ChatEndpoint> endpoints, Consumer<String> notices) {
        this.notices = notices;
        this.endpoints = List.copyOf(endpoints);
    }

    @Override
    public String model() {
        return endpoints.get(0).model();
    }

    @Override
    public Judgement judge(Brief brief) {
        return judge(brief, List.of());
    }

    /** TRIAL-10: leaves a third of the time for the vote and for other trials. */
    @Override
    public Judgement judge(Brief brief, List<EvidenceImage> images, Duration left) {
        long limitMillis = Math.max(0, left.toMillis() / 3 * 2);
        var answer = new FutureTask<>(() -> judge(brief, images));
        DaemonThreads.start("autonet-reason", answer);
        try {
            return answer.get(limitMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new JudgeException(
                    Reason.TOO_SLOW,
                    "the model gave no ruling within " + limitMillis / 1_000 + " s, and the vote is nearly due",
                    "use a faster server");
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new JudgeException(Reason.UNREACHABLE, "the request was cancelled", "ask again");
        } finally {
            // A server with one slot would answer no other request while it computes a late one.
            answer.cancel(true);
        }
    }

    /** TRIAL-15: an endpoint gets images only after it has passed the probe, and is never asked without them instead. */
    @Override
    public Judgement judge(Brief brief, List<EvidenceImage> images) {
        return firstAnswer(endpoint -> {
            try {
                if (!images.isEmpty()) {
                    VisionProbe.check(endpoint);
                }
                return fitted(endpoint, brief, images);
            } catch (JudgeException e) {
                boolean tooLarge = !images.isEmpty() && e.reason() == Reason.CONTEXT_EXCEEDED;
                throw tooLarge ? EndpointError.cannotSee("the images do not fit: " + e.problem()) : e;
            }
        });
    }

    @Override
    public void requireSight() {
        firstAnswer(endpoint -> {
            VisionProbe.check(endpoint);
            return endpoint;
        });
    }

    private <T> T firstAnswer(Function<ChatEndpoint, T> question) {
        List<JudgeException> failures = new ArrayList<>();
        for (ChatEndpoint endpoint : endpoints) {
            try {
                return question.apply(endpoint);
            } catch (JudgeException e) {
                failures.add(e);
            }
        }
        // An endpoint that is only down may still see later.
        failures.sort(Comparator.comparing(failure -> failure.reason() == Reason.CANNOT_SEE));
        JudgeException first = failures.get(0);
        failures.stream().skip(1).forEach(first::addSuppressed);
        throw first;
    }

    /**
     * Asks the trial question with an image of the largest size from each of two parties (TRIAL-11).
     *
     * @throws JudgeException if no endpoint sees them and gives a usable answer
     */
    public void checkVision() {
        EvidenceImage largest = VisionProbe.picture(0xFFFFFF, EvidenceImage.MAX_SIDE);
        judge(TRIAL_QUESTION, List.of(largest, largest));
    }

    /** TRIAL-09: halves the parties' texts until the endpoint reads the whole prompt. */
    private Judgement fitted(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images) {
        int all = EvidenceBudget.characters(brief);
        return EvidenceBudget.halving(brief, (shortened, budget) -> {
            Judgement judgement = new ReasonFirst(false).ask(endpoint, shortened, images);
            if (budget == all) {
                return judgement;
            }
            notices.accept("the model read " + budget + " of " + all + " characters, shared equally among the parties;"
                    + " start the server with a larger context to have it read all");
            return brief.evidence().isEmpty() ? undecided(judgement) : judgement;
        });
    }

    /** Without evidence the text itself is judged, and its unread part could say anything. */
    private static Judgement undecided(Judgement partial) {
        byte[] transcript = JudgeTranscript.parse(partial.transcript())
                .map(read -> new JudgeTranscript(
                                LocalJudge.TOO_LONG.reason(), "", List.of(), read.asked(), read.answered())
                        .encode())
                .orElse(partial.transcript());
        return new Judgement(0, partial.prompt(), transcript);
    }

    /**
     * Asks each endpoint a trial question (TRIAL-11).
     *
     * @throws JudgeException if none gives a usable answer
     */
    public void check() {
        List<JudgeException> failures = new ArrayList<>();
        for (ChatEndpoint endpoint : endpoints) {
            try {
                if (new ReasonFirst(true)
                                .ask(endpoint, TRIAL_QUESTION, List.of())
                                .choice()
                        != 1) {
                    notices.accept(MISSED_TRIAL_QUESTION);
                }
                endpoint.notices().forEach(notices);
            } catch (JudgeException e) {
                failures.add(e);
            }
        }
        boolean unusable = failures.size() == endpoints.size();
        failures.stream()
                .skip(unusable ? 1 : 0)
                .forEach(failure -> notices.accept(String.valueOf(failure.getMessage())));
        if (unusable) {
            throw failures.get(0);
        }
    }
}
