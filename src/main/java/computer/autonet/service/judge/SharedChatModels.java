package computer.autonet.service.judge;

import computer.autonet.adapter.llm.LocalJudge;
import computer.autonet.adapter.llm.UntrustedText;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.file.PathNames;
import computer.autonet.port.language.ChatTurn;
import computer.autonet.port.language.PromptTokenizer;
import computer.autonet.port.llm.Judge;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.support.UserError;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Opens local models, and keeps one copy of each for all its handles in this process. */
public final class SharedChatModels implements LocalModel.Opener {
    /** A page or so. */
    private static final int TEXT_TOKENS = 800;

    private static final Map<ReplayableModel, Copy> OPEN = new HashMap<>();

    private record Copy(ChatModel model, Set<Handle> handles) {}

    @Override
    public LocalModel open(String nameOrFolder, Quantization quantization, int threads, Consumer<String> progress) {
        SavedModel loaded = LanguageModels.load(nameOrFolder, quantization, progress);
        requireChat(nameOrFolder, loaded);
        SavedModel saved = quantization.apply(loaded);
        ReplayableModel name = ModelHashes.of(saved);
        synchronized (OPEN) {
            Copy copy = OPEN.computeIfAbsent(
                    name, absent -> new Copy(new ChatModel(saved, ModelLoader.cpu(threads)), new HashSet<>()));
            var handle = new Handle(copy, name, PathNames.isFolder(nameOrFolder) ? "" : nameOrFolder);
            copy.handles().add(handle);
            return handle;
        }
    }

    private static void requireChat(String name, SavedModel saved) {
        if (LanguageModels.generatesText(saved.manifest())) {
            try (PromptTokenizer tokenizer = LanguageModels.tokenizer(saved.manifest(), saved.preprocessing())) {
                if (tokenizer.hasChatTemplate()) {
                    // A template may refuse a system message.
                    tokenizer.renderChat(ChatModel.chat(turns("instruction", "material")));
                    return;
                }
            }
        }
        throw new UserError(
                "MODEL_UNSUPPORTED",
                name + " is no chat model",
                "use an instruction-tuned language model, such as HuggingFaceTB/SmolLM3-3B");
    }

    private static List<ChatTurn> turns(String instruction, String material) {
        return List.of(new ChatTurn("system", instruction), new ChatTurn("user", material));
    }

    private static final class Handle implements LocalModel {
        private final Copy copy;
        private final ReplayableModel name;
        private final String source;

        Handle(Copy copy, ReplayableModel name, String source) {
            this.copy = copy;
            this.name = name;
            this.source = source;
        }

        @Override
        public ReplayableModel enlistment() {
            return name;
        }

        @Override
        public long weightBytes() {
            return copy.model().weightBytes();
        }

        @Override
        public Judge judge() {
            return new LocalJudge(
                    name.name(),
                    source,
                    (turns, schema, tokens) -> copy.model().answer(turns, Optional.of(schema), tokens));
        }

        @Override
        public String write(String instruction, String material) {
            return copy.model()
                    .answer(turns(instruction, UntrustedText.defused(material)), Optional.empty(), TEXT_TOKENS)
                    .replaceFirst("(?s)^.*?</think>", "")
                    .strip();
        }

        @Override
        public void close() {
            synchronized (OPEN) {
                if (!copy.handles().remove(this) || !copy.handles().isEmpty()) {
                    return;
                }
                OPEN.remove(name);
            }
            copy.model().close();
        }
    }
}
