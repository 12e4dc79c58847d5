package computer.autonet.adapter.llm;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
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

    /** Less likely than anything that an endpoint lists. */
    private static final double UNLISTED = -20;

    @Override
    public Judgement ask(ChatEndpoint endpoint, Brief brief) {
        String question = Interview.question(brief, "Answer with its number alone.");
        String asked = request(endpoint, brief, question);
        String bare = request(endpoint, new Brief(brief.question(), "", List.of(), brief.rulings()), question);
        JsonNode answer = endpoint.ask(asked);
        JsonNode prior = endpoint.ask(bare);
        ObjectNode transcript = JSON.createObjectNode();
        transcript.put("asked", asked);
        transcript.set("answered", answer);
        transcript.put("askedWithoutEvidence", bare);
        transcript.set("answeredWithoutEvidence", prior);
        int rulings = brief.rulings().size();
        return Interview.judgement(choice(scores(answer, rulings), scores(prior, rulings)), asked, transcript);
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

    private static String request(ChatEndpoint endpoint, Brief brief, String question) {
        String material = Interview.material(brief.question(), brief.text(), brief.evidence(), brief.rulings());
        return endpoint.request(INSTRUCTION, material + question, 1)
                .put("logprobs", true)
                .put("top_logprobs", ALTERNATIVES)
                .toString();
    }

    /** The log-probability of each ruling's number as the first token. */
    private static double[] scores(JsonNode answer, int rulings) {
        JsonNode listed = answer.at("/choices/0/logprobs/content/0/top_logprobs");
        if (listed.isEmpty()) {
            throw new JudgeException(
                    Reason.NO_PROBABILITIES,
                    "the endpoint gives no log-probabilities",
                    "use one that supports logprobs and top_logprobs, or a large model with --without-probabilities");
        }
        var likely = new double[rulings];
        for (JsonNode token : listed) {
            String text = token.path("token").asText().strip();
            if (text.matches("[1-9]") && Integer.parseInt(text) <= rulings) {
                likely[Integer.parseInt(text) - 1] +=
                        Math.exp(token.path("logprob").asDouble());
            }
        }
        return Arrays.stream(likely)
                .map(chance -> chance > 0 ? Math.max(UNLISTED, Math.log(chance)) : UNLISTED)
                .toArray();
    }
}
