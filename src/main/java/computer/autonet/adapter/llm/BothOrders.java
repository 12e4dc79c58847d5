package computer.autonet.adapter.llm;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.adapter.llm.ChatEndpoint.Exchange;
import computer.autonet.port.llm.EvidenceImage;
import computer.autonet.port.llm.Judge.Brief;
import computer.autonet.port.llm.Judge.Judgement;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Gets a ruling from an endpoint without log-probabilities, by asking for JSON twice with the options in opposite
 * orders. Different answers show position bias and count as undecided.
 */
final class BothOrders implements Interview {
    /** Room for a model that thinks aloud before it answers. */
    private static final int TOKENS = 2_000;

    private static final String ANSWER = "Answer with JSON, as in {\"ruling\": 1}; 0 if you cannot tell.";

    @Override
    public Judgement ask(ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images) {
        List<String> reversed = new ArrayList<>(brief.rulings());
        Collections.reverse(reversed);
        int count = reversed.size();
        Exchange asked = endpoint.askForText(request(endpoint, brief, images, brief.rulings()), true);
        Exchange other = endpoint.askForText(request(endpoint, brief, images, reversed), true);
        ObjectNode transcript = JSON.createObjectNode();
        transcript.put("asked", asked.recorded());
        transcript.set("answered", asked.answer());
        transcript.put("askedInReverse", other.recorded());
        transcript.set("answeredInReverse", other.answer());
        int choice = ruling(asked.content(), count);
        int mirrored = ruling(other.content(), count);
        return Interview.judgement(
                choice > 0 && choice == count + 1 - mirrored ? choice : 0, asked.request(), transcript);
    }

    private static ObjectNode request(
            ChatEndpoint endpoint, Brief brief, List<EvidenceImage> images, List<String> rulings) {
        String material = Interview.material(brief.question(), brief.text(), brief.evidence(), rulings);
        ObjectNode request = endpoint.request(
                Interview.instruction(images), material, images, Interview.question(brief, ANSWER), TOKENS);
        return Interview.constrained(request, 0, rulings.size());
    }

    private static int ruling(String content, int rulings) {
        try {
            JsonNode ruling = JSON.readTree(content.strip().replaceAll("^```(json)?|```$", ""))
                    .path("ruling");
            if (ruling.isInt() && ruling.asInt() >= 0 && ruling.asInt() <= rulings) {
                return ruling.asInt();
            }
        } catch (JsonProcessingException e) {
            // As useless as another form.
        }
        throw new JudgeException(
                Reason.OTHER_FORM,
                "the model does not answer as the schema says: " + EndpointError.quoted(content),
                "use an endpoint that supports response_format with json_schema");
    }
}
