package computer.autonet.ml.language;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Patience;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-11: the first start of a real model, in processes that are stopped, race each other or cannot write. */
@Tag("models")
@DisabledOnOs(OS.WINDOWS)
class PackingFaultsTest {
    private static Path model = Path.of("");
    private static String expected = "";

    @TempDir
    Path temp;

    @BeforeAll
    static void answerOnce(@TempDir Path home) throws Exception {
        model = PretrainedDecoder.fetch("HuggingFaceTB/SmolLM2-135M-Instruct", note -> {})
                .folder();
        expected = answer(predict(home, model, "first", "true"));
    }

    private static Forked predict(Path home, Path folder, String log, String before) throws IOException {
        var builder = new ProcessBuilder(
                "sh",
                "-c",
                before
                        + " && exec ./autonet predict \"$0\" --quantize int4 --prompt 'Paris is' --temperature 0 --max-tokens 12 --json",
                folder.toString());
        builder.environment().put("XDG_CACHE_HOME", home.toString());
        builder.environment().remove("AUTONET_MODEL_CACHE_GIB");
        return Forked.of(builder, home.resolve(log));
    }

    private static String answer(Forked command) throws Exception {
        try (command) {
            assertThat(command.status(300)).as(command.text()).isZero();
            assertThat(command.text()).containsPattern("\"text\" ?: ?\"[^\"]");
            return command.text().replaceAll("(?s).*\"text\" ?: ?(\"[^\"]*\").*", "$1");
        }
    }

    /** The packed weights and their drafts. */
    private List<File> largeFiles() {
        File[] files = temp.resolve("autonet/model-blobs").toFile().listFiles(file -> file.length() > 1 << 20);
        return Optional.ofNullable(files).map(List::of).orElse(List.of());
    }

    private Forked packing(Path folder) throws IOException {
        Forked command = predict(temp, folder, "packing", "true");
        Patience.await("a draft", 120, () -> !largeFiles().isEmpty());
        return command;
    }

    @Test
    void aStoppedStartLeavesNoDraft() throws Exception {
        try (Forked command = packing(model)) {
            // Java handles it as it does Ctrl-C, which a background process may ignore.
            command.terminate();
            assertThat(command.status(60)).isNotZero();
        }
        assertThat(largeFiles()).isEmpty();
    }

    @Test
    void aSecondProcessOvertakesOneThatIsPacking() throws Exception {
        try (Forked slow = packing(model)) {
            slow.suspend();
            assertThat(answer(predict(temp, model, "second", "true"))).isEqualTo(expected);
            slow.resume();
            assertThat(answer(slow)).isEqualTo(expected);
        }
        assertThat(largeFiles()).hasSize(1);
    }

    @Test
    void aDiskThatRefusesTheFileCostsOnlyTime() throws Exception {
        assertThat(answer(predict(temp, model, "limited", "ulimit -f 60000"))).isEqualTo(expected);
        assertThat(largeFiles()).isEmpty();
    }

    @Test
    void weightsThatChangeDuringThePackingAreRefusedAndNotCached() throws Exception {
        Path copy = Files.createDirectory(temp.resolve("copy"));
        for (String file :
                Stream.of("config.json", "tokenizer.json", "model.safetensors").toList()) {
            Files.copy(model.resolve(file), copy.resolve(file));
        }
        try (Forked command = packing(copy);
                var weights =
                        new RandomAccessFile(copy.resolve("model.safetensors").toFile(), "rw")) {
            command.suspend();
            weights.seek(weights.length() - 2);
            weights.writeShort(0);
            command.resume();

            assertThat(command.status(300)).isNotZero();
            assertThat(command.text()).contains("changed while they were in use");
        }
        assertThat(largeFiles()).isEmpty();
    }
}
