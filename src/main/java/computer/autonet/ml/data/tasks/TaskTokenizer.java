package computer.autonet.ml.data.tasks;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.data.text.ChatTokenizer;
import computer.autonet.ml.model.llama.grpo.TokenTable;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.training.PromptTokenizers.PromptTokenizer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tokenizes prompts as {@code predict} and {@code serve} do: as the start of a text, or in the chat template. */
final class TaskTokenizer implements PromptTokenizer {
    private final Preprocessing.CorpusInput input;
    private final ChatTokenizer tokenizer;
    private final boolean chat;

    /** @param chat empty to use the chat template if the model has one */
    TaskTokenizer(Map<String, byte[]> preprocessing, Optional<Boolean> chat) {
        if (!(Preprocessing.from(preprocessing).input() instanceof Preprocessing.CorpusInput corpus)) {
            throw new DataException(
                    DataException.Reason.MODEL_UNSUPPORTED,
                    "only a language model can learn from rewards",
                    "name one with --model");
        }
        this.input = corpus;
        this.tokenizer = new ChatTokenizer(preprocessing, corpus.vocabulary());
        this.chat = chat.orElse(tokenizer.hasTemplate());
    }

    boolean chat() {
        return chat;
    }

    @Override
    public int[] encode(String prompt) {
        return encode(TaskText.asking(prompt));
    }

    int[] encode(List<ChatTurn> prompt) {
        return chat
                ? tokenizer.encodeChat(prompt, true)
                : tokenizer.encode(prompt.stream().map(ChatTurn::content).collect(Collectors.joining("\n")), true);
    }

    int countTokens(String text) {
        return tokenizer.encode(text, false).length;
    }

    /** A table for a model with this many outputs, which can be more than the tokenizer's tokens. */
    TokenTable table(int vocabulary) {
        Set<Integer> ends = new HashSet<>(input.endTokens());
        tokenizer.endToken().ifPresent(ends::add);
        return TokenTable.of(vocabulary, tokenizer::bytes, ends, this::encode);
    }

    @Override
    public void close() {
        tokenizer.close();
    }
}
