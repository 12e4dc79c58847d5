package computer.autonet.adapter.llm;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.adapter.llm.ChatEndpoint.Exchange;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge.Brief;
import computer.autonet.port.llm.Judge.Judgement;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Gets a ruling from log-probabilities, calibrated against a prompt without the case to cancel the model's bias for
 * some tokens (Zhao et al., Calibrate Before Use, 2021). A near tie counts as undecided.
 */
final class LogOdds implements Interview {
    /** A smaller difference says nothing. */
    static final double BAND = 0.1;

    private static final int ALTERNATIVES = 20;
    private static final String TOKENS = "/choices/0/logprobs/content";
    private static final String LISTED = TOKENS + "/0/top_logprobs";
    private static final Pattern UP_TO_RULING = Pattern.compile("\\s*(```(json)?\\s*)?\\{\\s*\"ruling\"\\s*:\\s*[1-9]");

    /** Room for the key, with any whitespace that a server's grammar allows. */
    private static final int JSON_TOKENS = 32;

    /** Smaller probabilities count as this one: ratios in the far tail are noise (TRIAL-10). */
    private static final double NEGLIGIBLE = 0.001;

    /** The share of the probability that the rulings' numbers must hold together. */
    private static final double MIN_MASS = 0.5;

    /**
     * The distribution of one token of an answer.
     *
     * @param listed the probability of each ruling's number; 0 if the endpoint does not list it
     * @param unlisted an upper bound on the probability of a token that is not listed
     */
    private record RulingToken(List<Double> listed, double unlisted) {
        boolean namesRuling() {
            return listed.stream().mapToDouble(Double::doubleValue).sum() >= MIN_MASS;
        }

        double[] scores() {
            return listed.stream()
                    .mapToDouble(chance -> Math.log(Math.max(NEGLIGIBLE, chance > 0 ? chance : unlisted)))
                    .toArray();
        }
    }

    /** An exchange, and the distribution of the token that should be the ruling's number. */
    private record Reply(Exchange exchange, RulingToken token) {}

    @Override
    public Judgement ask(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images) {
        String question = Interview.question(brief, "Answer with its number alone.");
        Reply with = askFreely(endpoint, brief, images, question);
        Reply without = askFreely(endpoint, bare(brief), List.of(), question);
        if (with.token().namesRuling()) {
            return judgement(with, without);
        }
        Optional<Judgement> constrained = constrained(endpoint, brief, images);
        if (constrained.isEmpty() && !without.token().namesRuling()) {
            throw new JudgeException(
                    Reason.NO_RULING,
                    "the model begins with "
                            + EndpointError.quoted(with.exchange()
                                    .answer()
                                    .at(LISTED + "/0/token")
                                    .asText()) + " instead of a ruling's number",
                    "turn off its thinking on the server, or use --without-probabilities");
        }
        return constrained.orElseGet(() -> judgement(with, without));
    }

    private static Brief bare(Brief brief) {
        return new Brief(brief.question(), "", List.of(), brief.rulings());
    }

    private static Reply askFreely(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images, String question) {
        Exchange exchange = endpoint.ask(request(endpoint, brief, images, question, 1));
        return new Reply(
                exchange,
                distribution(exchange.answer().at(LISTED), brief.rulings().size()));
    }

    /** Asks both questions again under a schema that allows only the rulings. Empty if the endpoint cannot do that. */
    private static Optional<Judgement> constrained(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images) {
        String question = Interview.question(brief, "Answer with JSON that has its number as \"ruling\".");
        try {
            return askUnderSchema(endpoint, brief, images, question)
                    .flatMap(with -> askUnderSchema(endpoint, bare(brief), List.of(), question)
                            .map(without -> judgement(with, without)));
        } catch (JudgeException e) {
            if (e.reason() == Reason.UNREACHABLE) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Reads the token after the JSON key. There the numbers are likely even if the server reports unconstrained probabilities, as llama.cpp does. */
    private static Optional<Reply> askUnderSchema(
            ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images, String question) {
        int rulings = brief.rulings().size();
        Exchange exchange = endpoint.ask(
                Interview.constrained(request(endpoint, brief, images, question, JSON_TOKENS), 1, rulings));
        var written = new StringBuilder();
        for (JsonNode token : exchange.answer().at(TOKENS)) {
            if (UP_TO_RULING
                    .matcher(written.append(token.path("token").asText()))
                    .matches()) {
                return Optional.of(new Reply(exchange, distribution(token.path("top_logprobs"), rulings)))
                        .filter(reply -> reply.token().namesRuling());
            }
        }
        return Optional.empty();
    }

    private static Judgement judgement(Reply with, Reply without) {
        ObjectNode transcript = JSON.createObjectNode();
        transcript.put("asked", with.exchange().recorded());
        transcript.set("answered", with.exchange().answer());
        transcript.put("askedWithoutEvidence", without.exchange().request());
        transcript.set("answeredWithoutEvidence", without.exchange().answer());
        // Evidence that distracts the model must not silence the judge: it then votes that it cannot tell.
        int choice = with.token().namesRuling()
                ? choice(with.token().scores(), without.token().scores())
                : 0;
        boolean supported = choice > 0 && with.token().listed().get(choice - 1) > NEGLIGIBLE;
        return Interview.judgement(supported ? choice : 0, with.exchange().request(), transcript);
    }

    /** The ruling that evidence made likelier than all others, by more than the band; 0 if there is none. */
    static int choice(double[] with, double[] without) {
        int best = 0;
        double first = Double.NEGATIVE_INFINITY;
        double second = Double.NEGATIVE_INFINITY;
        for (int i = 0; i < with.length; i++) {
            double gain = with[i] - without[i];
            if (gain > first) {
                second = first;
                first = gain;
                best = i + 1;
            } else {
                second = Math.max(second, gain);
            }
        }
        // With a single ruling there is nothing to compare with but the prior.
        return with.length == 1 ? first > BAND ? 1 : 0 : first - second > BAND ? best : 0;
    }

    private static ObjectNode request(
            ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images, String question, int tokens) {
        String material = Interview.material(brief.question(), brief.text(), brief.evidence(), brief.rulings());
        return endpoint.request(Interview.instruction(images), material, images, question, tokens)
                .put("logprobs", true)
                .put("top_logprobs", ALTERNATIVES);
    }

    private static RulingToken distribution(JsonNode listed, int rulings) {
        if (listed.isEmpty()) {
            throw new JudgeException(
                    Reason.NO_PROBABILITIES,
                    "the endpoint gives no log-probabilities",
                    "use one that supports logprobs and top_logprobs, or a large model with --without-probabilities");
        }
        var likely = new double[rulings];
        double least = 1;
        double rest = 1;
        for (JsonNode token : listed) {
            // JSON has no minus infinity, so some servers write null.
            double chance = Math.exp(token.path("logprob").asDouble(Double.NEGATIVE_INFINITY));
            least = Math.min(least, chance);
            rest -= chance;
            String text = token.path("token").asText().strip();
            if (text.matches("[1-9]") && Integer.parseInt(text) <= rulings) {
                likely[Integer.parseInt(text) - 1] += chance;
            }
        }
        return new RulingToken(Arrays.stream(likely).boxed().toList(), Math.min(least, rest));
    }
}
