package computer.autonet.ml.inference;

import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.OutputGrammar;
import computer.autonet.port.language.SamplingControls;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.language.ToolChat;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A language model on a device, whose generations continue on the CPU when the device fails (DEVICE-03).
 *
 * @param first the model that was opened first, for the methods that need no weights
 */
record FailoverGenerator(ModelFailover<TextGenerator> models, TextGenerator first) implements TextGenerator {
    /** The CPU generates the same tokens again, so the listener gets only those that it lacks. */
    @Override
    public GeneratedText generate(
            int[] prompt, GenerationSettings settings, BooleanSupplier cancelled, Consumer<GeneratedToken> listener) {
        var delivered = new AtomicInteger();
        return models.apply(model -> {
            var generated = new AtomicInteger();
            return model.generate(prompt, settings, cancelled, token -> {
                if (generated.incrementAndGet() > delivered.get()) {
                    delivered.incrementAndGet();
                    listener.accept(token);
                }
            });
        });
    }

    @Override
    public List<GeneratedText> generateAll(List<Prompt> prompts, BooleanSupplier cancelled) {
        return models.apply(model -> model.generateAll(prompts, cancelled));
    }

    @Override
    public List<GeneratedToken> score(int[] prompt, int topLogprobs, BooleanSupplier cancelled) {
        return models.apply(model -> model.score(prompt, topLogprobs, cancelled));
    }

    @Override
    public TextGenerator restrictedTo(OutputGrammar grammar) {
        return new FailoverGenerator(models.map(model -> model.restrictedTo(grammar)), first);
    }

    @Override
    public TextGenerator withPrefixCache(String owner) {
        return new FailoverGenerator(models.map(model -> model.withPrefixCache(owner)), first);
    }

    @Override
    public int contextLength() {
        return first.contextLength();
    }

    @Override
    public int vocabularySize() {
        return first.vocabularySize();
    }

    @Override
    public boolean hasChatTemplate() {
        return first.hasChatTemplate();
    }

    @Override
    public int[] encode(String text) {
        return first.encode(text);
    }

    @Override
    public int[] encodeChat(List<ChatTurn> chat) {
        return first.encodeChat(chat);
    }

    @Override
    public int[] encodeChat(ToolChat chat) {
        return first.encodeChat(chat);
    }

    @Override
    public String renderChat(ToolChat chat) {
        return first.renderChat(chat);
    }

    @Override
    public String decode(int[] ids) {
        return first.decode(ids);
    }

    @Override
    public byte[] tokenBytes(int id) {
        return first.tokenBytes(id);
    }

    @Override
    public void check(int[] prompt, GenerationSettings settings) {
        first.check(prompt, settings);
    }

    @Override
    public void checkScored(int[] prompt) {
        first.checkScored(prompt);
    }

    @Override
    public double defaultTemperature() {
        return first.defaultTemperature();
    }

    @Override
    public double defaultTopP() {
        return first.defaultTopP();
    }

    @Override
    public SamplingControls defaultControls() {
        return first.defaultControls();
    }

    @Override
    public void close() {
        models.close();
    }
}
