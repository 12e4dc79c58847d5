package computer.autonet.adapter.llm;

import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A judge backed by one or more chat endpoints. The first that answers gives the whole judgement, because two servers
 * differ even with the same model file.
 */
public final class ChatJudge implements Judge {
    /** With fewer characters from all parties together, a judgement would be a guess. */
    private static final int MIN_BUDGET = 500;

    /** The right ruling is the first. */
    private static final Brief TRIAL_QUESTION = new Brief(
            "Was the parcel delivered?",
            "",
            List.of("The recipient signed for the parcel and confirms that it arrived."),
            List.of("yes", "no"));

    private final Consumer<String> notices;
    private final List<ChatEndpoint> endpoints;
    private final Interview interview;

    public ChatJudge(ChatEndpoint endpoint) {
        this(List.of(endpoint), true);
    }

    /**
     * @param endpoints of the same model, at least one; each is asked if those before it give nothing that can be used
     * @param probabilities whether they tell how likely each word was
     */
    public ChatJudge(List<ChatEndpoint> endpoints, boolean probabilities) {
        this(endpoints, probabilities, notice -> {});
    }

    /** @param notices takes warnings for the judge's operator */
    public ChatJudge(List<ChatEndpoint> endpoints, boolean probabilities, Consumer<String> notices) {
        this.notices = notices;
        this.endpoints = List.copyOf(endpoints);
        this.interview = probabilities ? new LogOdds() : new BothOrders();
    }

    @Override
    public String model() {
        return endpoints.get(0).model();
    }

    @Override
    public Judgement judge(Brief brief) {
        return judge(brief, List.of());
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
        for (int budget = all; ; budget /= 2) {
            try {
                Judgement judgement = interview.ask(endpoint, EvidenceBudget.fit(brief, budget), images);
                if (budget == all) {
                    return judgement;
                }
                notices.accept(
                        "the model read " + budget + " of " + all + " characters, shared equally among the parties;"
                                + " start the server with a larger context to have it read all");
                // Without evidence the text itself is judged, and its unread part could say anything.
                return brief.evidence().isEmpty()
                        ? new Judgement(0, judgement.prompt(), judgement.transcript())
                        : judgement;
            } catch (JudgeException e) {
                if (e.reason() != Reason.CONTEXT_EXCEEDED || budget / 2 < MIN_BUDGET) {
                    throw e;
                }
            }
        }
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
                if (interview.ask(endpoint, TRIAL_QUESTION, List.of()).choice() != 1) {
                    notices.accept(
                            "the model did not find the right ruling of an easy trial question; it may lose its bonds");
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
