package computer.autonet.adapter.llm;

import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import computer.autonet.port.llm.JudgeTranscript;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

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

    /** Failures after which an endpoint may still give one token. */
    private static final Set<Reason> GIVES_NO_REASON =
            Set.of(Reason.OTHER_FORM, Reason.OUT_OF_TOKENS, Reason.CONTEXT_EXCEEDED);

    /** In characters. A reason adds a fixed cost, mostly its worked examples, so one token saves little on a long case. */
    private static final int SHORT_CASE = 2_000;

    private static final String LOW_ON_TOKENS = "today's token budget is running low; allow more with --tokens-per-day";

    private final Consumer<String> notices;
    private final List<ChatEndpoint> endpoints;
    private final RulingMethod method;

    /** How each endpoint is asked, once it has answered the trial question. */
    private final Map<ChatEndpoint, Probe> probes = new ConcurrentHashMap<>();

    /** A way of asking that works at an endpoint, its ruling on the trial question, and why it gives no reasons. */
    private record Probe(Interview interview, int choice, Optional<String> whyOneToken) {}

    public ChatJudge(ChatEndpoint endpoint) {
        this(List.of(endpoint), RulingMethod.REASONS);
    }

    /** @param endpoints of the same model, at least one; each is asked if those before it give nothing that can be used */
    public ChatJudge(List<ChatEndpoint> endpoints, RulingMethod method) {
        this(endpoints, method, notice -> {});
    }

    /** @param notices takes warnings for the judge's operator */
    public ChatJudge(List<ChatEndpoint> endpoints, RulingMethod method, Consumer<String> notices) {
        this.notices = notices;
        this.endpoints = List.copyOf(endpoints);
        this.method = method;
    }

    @Override
    public String model() {
        return endpoints.get(0).model();
    }

    @Override
    public Judgement judge(Brief brief) {
        return judge(brief, List.of());
    }

    @Override
    public Judgement judge(Brief brief, List<EvidenceImage> images) {
        return judge(brief, images, TimelyReasons::of);
    }

    @Override
    public Judgement judge(Brief brief, List<EvidenceImage> images, Duration left) {
        return judge(brief, images, endpoint -> TimelyReasons.of(endpoint).within(left));
    }

    /** TRIAL-15: an endpoint gets images only after it has passed the probe, and is never asked without them instead. */
    private Judgement judge(Brief brief, List<EvidenceImage> images, Function<ChatEndpoint, TimelyReasons> time) {
        return firstAnswer(endpoint -> {
            try {
                if (!images.isEmpty()) {
                    VisionProbe.check(endpoint);
                }
                return withinBudget(endpoint, brief, images, time.apply(endpoint));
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

    /** TRIAL-11: a judge without tokens misses its votes, so it saves them on short cases once half are spent. */
    private Judgement withinBudget(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images, TimelyReasons time) {
        Supplier<Judgement> usual = () -> inTime(endpoint, brief, images, time);
        if (method != RulingMethod.REASONS) {
            return usual.get();
        }
        if (!endpoint.isLowOnTokens() || !images.isEmpty() || EvidenceBudget.characters(brief) > SHORT_CASE) {
            try {
                return usual.get();
            } catch (JudgeException e) {
                if (e.reason() != Reason.TOO_EXPENSIVE) {
                    throw e;
                }
            }
        }
        return TimelyReasons.preferOneToken(usual, () -> byOneToken(endpoint, brief, images, LOW_ON_TOKENS));
    }

    private Judgement inTime(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images, TimelyReasons time) {
        Supplier<Judgement> usual = () -> fitted(endpoint, interview(endpoint), brief, images);
        // If the vote is nearly due, a pending trial question counts against the time for the reason.
        boolean hurried = method == RulingMethod.REASONS && !probes.containsKey(endpoint) && time.isShortAt(endpoint);
        return hurried || interview(endpoint) instanceof ReasonFirst
                ? time.ask(usual, () -> byOneToken(endpoint, brief, images, time.cause()))
                : usual.get();
    }

    private Judgement byOneToken(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images, String cause) {
        Judgement judgement = fitted(endpoint, new LogOdds(), brief, images);
        notices.accept("the judge ruled on a case by one token, which is far less accurate, because " + cause);
        return judgement;
    }

    /** TRIAL-09: halves the parties' texts until the endpoint reads the whole prompt. */
    private Judgement fitted(ChatEndpoint endpoint, Interview interview, Brief brief, List<EvidenceImage> images) {
        int all = EvidenceBudget.characters(brief);
        return EvidenceBudget.halving(brief, (shortened, budget) -> {
            Judgement judgement = interview.ask(endpoint, shortened, images);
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

    private Interview interview(ChatEndpoint endpoint) {
        return switch (method) {
            case REASONS -> probed(endpoint).interview();
            case ONE_TOKEN -> new LogOdds();
            case BOTH_ORDERS -> new BothOrders();
        };
    }

    private Probe probed(ChatEndpoint endpoint) {
        Probe probe = probes.get(endpoint);
        return probe != null ? probe : keepFirst(endpoint, probe(endpoint, TimelyReasons.of(endpoint)));
    }

    /** A concurrent probe that ends later may have waited behind a long case, so it must not choose the method. */
    private Probe keepFirst(ChatEndpoint endpoint, Probe probe) {
        Probe earlier = probes.putIfAbsent(endpoint, probe);
        if (earlier != null) {
            return earlier;
        }
        probe.whyOneToken()
                .ifPresent(cause -> notices.accept(
                        "the judge reads one token and gives no reasons, which is far less accurate, because "
                                + cause));
        return probe;
    }

    /** At the start, a budget that covers no reason never will. Later it may only be spent for the day. */
    private Probe firstProbe(ChatEndpoint endpoint) {
        try {
            return probed(endpoint);
        } catch (JudgeException e) {
            if (e.reason() != Reason.TOO_EXPENSIVE) {
                throw e;
            }
            String cause = "its token budget covers no reason; allow more with --tokens-per-day";
            return keepFirst(endpoint, oneToken(endpoint, cause));
        }
    }

    /** TRIAL-11: the trial question decides the method, so that no party's evidence can switch an endpoint to the weaker one. */
    private static Probe probe(ChatEndpoint endpoint, TimelyReasons time) {
        try {
            return time.ask(
                    () -> new Probe(
                            new ReasonFirst(false), trialRuling(new ReasonFirst(true), endpoint), Optional.empty()),
                    () -> oneToken(endpoint, time.cause()));
        } catch (JudgeException noReason) {
            if (!GIVES_NO_REASON.contains(noReason.reason())) {
                throw noReason;
            }
            try {
                return oneToken(endpoint, noReason.problem());
            } catch (JudgeException noToken) {
                noReason.addSuppressed(noToken);
                throw noToken.reason() == Reason.UNREACHABLE ? noToken : noReason;
            }
        }
    }

    private static Probe oneToken(ChatEndpoint endpoint, String cause) {
        return new Probe(new LogOdds(), trialRuling(new LogOdds(), endpoint), Optional.of(cause));
    }

    private static int trialRuling(Interview interview, ChatEndpoint endpoint) {
        return interview.ask(endpoint, TRIAL_QUESTION, List.of()).choice();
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
                int choice = method == RulingMethod.REASONS
                        ? firstProbe(endpoint).choice()
                        : trialRuling(interview(endpoint), endpoint);
                if (choice != 1) {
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
