package computer.autonet.service.batch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.BatchRow;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.support.UserError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** How the prompts of a file are continued. With {@code chat}, each is a user's message. */
public record PromptSettings(boolean chat, Optional<String> system, GenerationSettings generation) {
    /** Those of {@code predict --prompt}. */
    public static final PromptSettings DEFAULTS =
            new PromptSettings(false, Optional.empty(), new GenerationSettings(128, 0.7, 0.9, 1, List.of(), 0));

    /** Tokens that a chat template may add to a request's bytes. */
    public static final int TEMPLATE_TOKENS = 256;

    /** The row for a text, or for the turns of a chat if there are any. Each input takes the next seed, so that equal prompts differ. */
    BatchRow row(String text, List<ChatTurn> turns, long index) {
        List<ChatTurn> all = new ArrayList<>(turns.isEmpty() && chat ? List.of(new ChatTurn("user", text)) : turns);
        if (!all.isEmpty() && !all.get(0).role().equals("system")) {
            system.ifPresent(message -> all.add(0, new ChatTurn("system", message)));
        }
        if (text.isEmpty() && turns.isEmpty()) {
            throw new UserError("PROMPT_INVALID", "the prompt is empty", "give one");
        }
        ObjectNode request = MarketJson.object()
                .put("max_tokens", generation.maxTokens())
                .put("temperature", generation.temperature())
                .put("top_p", generation.topP())
                .put("seed", generation.seed() + index);
        generation.stop().forEach(stop -> request.withArrayProperty("stop").add(stop));
        all.forEach(turn -> request.withArrayProperty("messages")
                .addObject()
                .put("role", turn.role())
                .put("content", turn.content()));
        Bytes input = MarketJson.write(all.isEmpty() ? request.put("prompt", text) : request);
        int reply = Math.min(generation.maxTokens(), ExampleSchema.MAX_TOKENS);
        // A token has at least one byte.
        return new BatchRow(
                input, input.size() + (all.isEmpty() ? 0 : TEMPLATE_TOKENS) + reply, 16 * reply, Bytes.EMPTY);
    }
}
