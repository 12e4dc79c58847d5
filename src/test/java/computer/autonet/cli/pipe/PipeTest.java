package computer.autonet.cli.pipe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.Model;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.port.training.SavedModel;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.LocalModels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bounds of CLI-22. The tests of the Python SDK cover its calls. */
class PipeTest {
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(sent, false, StandardCharsets.UTF_8);

    @TempDir
    Path temp;

    @Test
    void cli22AnOversizedMessageIsRefusedAndATruncatedOneIgnored() throws IOException {
        var server = new PipeServer(out, (error, err) -> 1);

        assertThatThrownBy(() -> server.read(new ByteArrayInputStream(new byte[] {1, 0, 0, 1})))
                .hasMessage("message too long");
        server.read(new ByteArrayInputStream(new byte[] {0, 0, 0, 9, '{'}));
        assertThat(sent.size()).isZero();
    }

    @Test
    void aFrameBeyondTheRoomIsOnDiskUntilTheCallEndsAndAModelIsRefused() throws IOException {
        var call = new PipeCall(new PipeReplies(out, 1), () -> {});

        call.append("frame", new byte[] {1, 2}, 2);
        call.append("frame", new byte[] {3}, 0);
        call.append("frame", new byte[] {4}, 2);
        call.append("model/weights", new byte[3], 2);

        Path frame = call.path("\0frame");
        assertThat(frame.toFile()).hasBinaryContent(new byte[] {1, 2, 3, 4});
        assertThat(call.bytes()).isZero();
        call.cancel();
        assertThat(frame.getParent()).doesNotExist();
        assertThat(sent.toString(StandardCharsets.UTF_8)).containsOnlyOnce("DATASET_TOO_LARGE");
    }

    @Test
    void aLongResultArrivesWholeInShortEvents() throws IOException {
        String text = "a" + "🐧".repeat(70_000);
        try (PrintWriter writer = new PipeReplies(out, 1).writer("out")) {
            writer.print(text);
        }

        List<String> pieces = new ArrayList<>();
        for (String line : sent.toString(StandardCharsets.UTF_8).lines().toList()) {
            pieces.add(JsonMappers.JSON.readTree(line).get("text").asText());
        }
        assertThat(pieces).allMatch(piece -> piece.length() <= 1 << 16);
        assertThat(String.join("", pieces)).isEqualTo(text);
    }

    @Test
    void modelsAreReusedUntilTheirNumberOrSizeEvictsThem() throws Exception {
        SavedModel saved = LocalModels.trees(LocalModels.PENGUINS, "species");
        var roomy = new LoadedModels(Long.MAX_VALUE);
        List<Model> loaded = new ArrayList<>();
        for (int i = 0; i <= LoadedModels.MAX_MODELS; i++) {
            ModelFolder.write(temp.resolve("m" + i), saved, LocalModels.CARD);
            loaded.add(use(roomy, "m" + i));
        }
        assertThat(use(roomy, "m1")).isSameAs(loaded.get(1));
        assertThatThrownBy(() -> loaded.get(0).predict(LocalModels.PENGUINS)).hasMessage("the model is closed");

        var tight = new LoadedModels(1);
        Model first = use(tight, "m0");
        tight.use(temp.resolve("m0"), () -> {}, model -> {
            tight.makeRoomForTraining();
            assertThat(first.predict(LocalModels.PENGUINS)).hasSize(344);
        });
        assertThat(use(tight, "m1")).isNotSameAs(first);
        assertThat(use(tight, "m0")).isNotSameAs(first);
    }

    private Model use(LoadedModels models, String folder) throws InterruptedException {
        List<Model> used = new ArrayList<>();
        models.use(temp.resolve(folder), () -> {}, used::add);
        return used.get(0);
    }
}
