package computer.autonet.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.gateway.LiveNode;
import computer.autonet.protocol.program.ProgramState;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client that ao's users have, as its authors publish it, talks to a node. */
@Tag("integration")
class AoClientTest {
    private static final Path LIBRARIES = Path.of("contracts");

    @TempDir
    private Path directory;

    private static InputStream resource(String name) {
        return AoClientTest.class.getResourceAsStream(name);
    }

    @Test
    void prog01Prog03AoconnectFindsAllThatItAsksFor() throws Exception {
        assumeTrue(
                Files.isDirectory(LIBRARIES.resolve("node_modules/@permaweb/aoconnect")),
                "left out: @permaweb/aoconnect, ao's client, is not installed; run npm ci in contracts/");
        try (var node = new LiveNode(directory);
                InputStream lua = resource("/computer/autonet/adapter/wasm/lua-2.wasm")) {
            var module =
                    node.storage.access().blobs().put(lua).toCompletableFuture().join();
            HttpBinding binding = HttpBinding.bind(node.system, "127.0.0.1", 0, List.of(), node.endpoint)
                    .toCompletableFuture()
                    .join();
            String said = run("http://127.0.0.1:" + binding.address().getPort(), ProgramState.text(module.hash()));
            binding.unbind(Duration.ofSeconds(5)).toCompletableFuture().join();
            assertThat(said).endsWith("passed: 21\n");
        }
    }

    private static String run(String... arguments) throws IOException {
        var command = new java.util.ArrayList<>(List.of("node", "--input-type=module", "-"));
        command.addAll(List.of(arguments));
        Process client = new ProcessBuilder(command)
                .directory(LIBRARIES.toFile())
                .redirectErrorStream(true)
                .start();
        try (OutputStream in = client.getOutputStream();
                InputStream script = resource("/ao-client.mjs")) {
            script.transferTo(in);
        }
        return new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
