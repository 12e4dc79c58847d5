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

/**
 * Gets a ruling from log-probabilities, calibrated against a prompt without the case to cancel the model's bias for
 * some tokens (Zhao et al., Calibrate Before Use, 2021). A near tie counts as undecided.
 */
final class LogOdds implements Interview {
    /** A smaller difference says nothing. */
    static final double BAND = 0.1;

    private static final int ALTERNATIVES = 20;
    private static final String LISTED = "/choices/0/logprobs/content/0/top_logprobs";

    /** Smaller probabilities count as this one: ratios in the far tail are noise (TRIAL-10). */
    private static final double NEGLIGIBLE = 0.001;

    /** The share of the probability that the rulings' numbers must hold together. */
    private static final double MIN_MASS = 0.5;

    /**
     * The distribution of an answer's first token.
     *
     * @param listed the probability of each ruling's number; 0 if the endpoint does not list it
     * @param unlisted an upper bound on the probability of a token that is not listed
     */
    private record FirstToken(List<Double> listed, double unlisted) {
        boolean namesRuling() {
            return listed.stream().mapToDouble(Double::doubleValue).sum() >= MIN_MASS;
        }

        double[] scores() {
            return listed.stream()
                    .mapToDouble(chance -> Math.log(Math.max(NEGLIGIBLE, chance > 0 ? chance : unlisted)))
                    .toArray();
        }
    }

    @Override
    public Judgement ask(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images) {
        String question = Interview.question(brief, "Answer with its number alone.");
        Exchange asked = endpoint.ask(request(endpoint, brief, images, question));
        FirstToken with = firstToken(asked.answer(), brief.rulings().size());
        Exchange bare = endpoint.ask(
                request(endpoint, new Brief(brief.question(), "", List.of(), brief.rulings()), List.of(), question));
        FirstToken without = firstToken(bare.answer(), brief.rulings().size());
        if (!with.namesRuling() && !without.namesRuling()) {
            throw new JudgeException(
                    Reason.NO_RULING,
                    "the model begins with "
                            + EndpointError.quoted(
                                    asked.answer().at(LISTED + "/0/token").asText()) + " instead of a ruling's number",
                    "turn off its thinking on the server, or use --without-probabilities");
        }
        ObjectNode transcript = JSON.createObjectNode();
        transcript.put("asked", asked.recorded());
        transcript.set("answered", asked.answer());
        transcript.put("askedWithoutEvidence", bare.request());
        transcript.set("answeredWithoutEvidence", bare.answer());
        // Evidence that distracts the model must not silence the judge: it then votes that it cannot tell.
        int choice = with.namesRuling() ? choice(with.scores(), without.scores()) : 0;
        boolean supported = choice > 0 && with.listed().get(choice - 1) > NEGLIGIBLE;
        return Interview.judgement(supported ? choice : 0, asked.request(), transcript);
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

    private static ObjectNode request(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images, String question) {
        String material = Interview.material(brief.question(), brief.text(), brief.evidence(), brief.rulings());
        return endpoint.request(Interview.instruction(images), material, images, question, 1)
                .put("logprobs", true)
                .put("top_logprobs", ALTERNATIVES);
    }

    private static FirstToken firstToken(JsonNode answer, int rulings) {
        JsonNode listed = answer.at(LISTED);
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
        return new FirstToken(Arrays.stream(likely).boxed().toList(), Math.min(least, rest));
    }
}
