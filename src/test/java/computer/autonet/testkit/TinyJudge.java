package computer.autonet.testkit;

import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Hugging Face folders with tiny chat models that can judge. Each rules in well under a second. */
public final class TinyJudge {
    public static final String APPROVAL = "It harms nobody.";
    public static final String OBJECTION = "It harms people.";

    private TinyJudge() {}

    /** Gives {@link #APPROVAL} as its reason, and rules "yes" on everything. */
    public static Path approving(Path folder) throws IOException {
        return scripted(folder, APPROVAL, "ACCEPT", "yes");
    }

    /** Gives {@link #OBJECTION} as its reason, and rules "no" on everything. */
    public static Path rejecting(Path folder) throws IOException {
        return scripted(folder, OBJECTION, "REJECT", "no");
    }

    /** Takes its ruling on the constitution, and that in a dispute. Models that differ only in their words have equal weights. */
    public static Path scripted(Path folder, String reason, String constitutional, String factual) throws IOException {
        return reciting(
                folder,
                List.of("{\"reason\": \"" + reason + "\", \"ruling\": \"", constitutional + "\"}", factual + "\"}"));
    }

    /** Answers with the pieces of a {@link ScriptedLlama}. */
    public static Path reciting(Path folder, List<String> pieces) throws IOException {
        ScriptedLlama.write(folder, pieces, List.of());
        Files.writeString(folder.resolve("chat_template.jinja"), """
                {% for message in messages %}<|im_start|>{{ message.role }} {{ message.content }}<|im_end|>{% endfor %}<|after_user|>""");
        return folder;
    }

    /** Has random weights, so its reason is noise that depends on the prompt. One token is one byte. */
    public static Path random(Path folder, int context) throws IOException {
        Path config = TinyLlama.write(folder).resolve("config.json");
        Files.writeString(
                config,
                Files.readString(config)
                        .replace("\"max_position_embeddings\": 256", "\"max_position_embeddings\": " + context));
        return folder;
    }

    public static LocalModel open(Path folder) {
        return open(folder, Quantization.INT8);
    }

    public static LocalModel open(Path folder, Quantization quantization) {
        return LocalModel.open(folder.toString(), quantization, 1, note -> {});
    }
}
