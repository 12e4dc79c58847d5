package computer.autonet.service.judge;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ArrayNode;
import computer.autonet.ml.grammar.ContentFormat;
import computer.autonet.ml.grammar.ReplyGrammar;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GenerationException;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.language.ToolChat;
import computer.autonet.port.llm.JudgeException;
import computer.autonet.port.llm.JudgeException.Reason;
import computer.autonet.port.training.PackedForm;
import computer.autonet.port.training.SavedModel;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** The one copy of a chat model in this process. Its weights are loaded for the first answer. */
final class ChatModel {
    /** Models such as Qwen3 and SmolLM3 would otherwise think for hundreds of tokens. */
    private static final String WITHOUT_THINKING = "{\"enable_thinking\": false}";

    private final SavedModel saved;
    private final ModelLoader loader;

    /** Answers share the lock, and closing waits for them. */
    private final ReadWriteLock inUse = new ReentrantReadWriteLock();

    private @Nullable TextGenerator generator;
    private volatile boolean closed;

    /** Takes a model whose manifest names its quantization. */
    ChatModel(SavedModel saved, ModelLoader loader) {
        this.saved = saved;
        this.loader = loader;
    }

    long weightBytes() {
        return PackedForm.heldBytes(saved.manifest());
    }

    private synchronized TextGenerator generator() {
        if (closed) {
            throw new CancellationException("the model is closed");
        }
        if (generator == null) {
            generator = loader.generator(saved).withPrefixCache("judge");
        }
        return generator;
    }

    /** As {@code LocalJudge.Chat}; without a schema, a text that reaches the limit is cut. Special tokens in a turn stay text. */
    String answer(List<ChatTurn> turns, Optional<String> schema, int maxTokens) {
        inUse.readLock().lock();
        try {
            return answer(generator(), chat(turns), schema, maxTokens);
        } finally {
            inUse.readLock().unlock();
        }
    }

    private String answer(TextGenerator model, ToolChat chat, Optional<String> schema, int maxTokens) {
        try {
            return generate(model, chat, schema, maxTokens);
        } catch (GenerationException e) {
            throw switch (e.reason()) {
                case CONTEXT_EXCEEDED -> new JudgeException(Reason.CONTEXT_EXCEEDED, e.problem(), e.remedy());
                case CACHE_FULL -> new JudgeException(Reason.OUT_OF_MEMORY, e.problem(), e.remedy());
                // A party can choose a text that the vocabulary cannot spell, which must not end the judge.
                default -> new JudgeException(Reason.OTHER_FORM, e.problem(), e.remedy());
            };
        }
    }

    private String generate(TextGenerator model, ToolChat chat, Optional<String> schema, int maxTokens) {
        int[] prompt = model.encodeChat(chat);
        if (prompt.length > model.contextLength() - maxTokens) {
            throw new JudgeException(
                    Reason.CONTEXT_EXCEEDED,
                    "the prompt has " + prompt.length + " tokens and the answer up to " + maxTokens
                            + ", and the model's context holds " + model.contextLength(),
                    "shorten the text, or use a model with a longer context");
        }
        TextGenerator view = schema.map(
                        json -> model.restrictedTo(ReplyGrammar.of(format(json)).toGrammar()))
                .orElse(model);
        Thread caller = Thread.currentThread();
        GeneratedText answer = view.generate(
                prompt, GenerationSettings.greedy(maxTokens), () -> closed || caller.isInterrupted(), token -> {});
        if (answer.finish() == GeneratedText.Finish.CANCELLED) {
            throw new CancellationException("the model was stopped");
        }
        if (schema.isPresent() && answer.finish() == GeneratedText.Finish.LENGTH) {
            throw new JudgeException(
                    Reason.OUT_OF_TOKENS,
                    "the model did not finish within " + maxTokens + " tokens",
                    "use another model");
        }
        return answer.text();
    }

    static ToolChat chat(List<ChatTurn> turns) {
        ArrayNode messages = JSON.createArrayNode();
        turns.forEach(turn -> messages.addObject().put("role", turn.role()).put("content", turn.content()));
        return new ToolChat(messages.toString(), "[]", WITHOUT_THINKING);
    }

    private static ContentFormat format(String schema) {
        try {
            return ContentFormat.schema(JSON.readTree(schema));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("the schema is not JSON", e);
        }
    }

    /** Cancels the running answers. */
    void close() {
        closed = true;
        inUse.writeLock().lock();
        try {
            release();
        } finally {
            inUse.writeLock().unlock();
        }
    }

    private synchronized void release() {
        if (generator != null) {
            generator.close();
            generator = null;
        }
    }
}
