package computer.autonet.ml.language;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.testkit.EightBillion;
import computer.autonet.testkit.Forked;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** LLAMA-10: the shape of Llama 3.1 8B through the launcher, with each process below 7 GB. */
@Tag("models")
@Tag("alone")
@Timeout(value = 50, unit = TimeUnit.MINUTES)
class EightBillionTest {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    static Path temp;

    private static Path model() {
        return temp.resolve("model");
    }

    @BeforeAll
    static void writeModel() throws IOException {
        assumeTrue(Files.isReadable(Path.of("/proc/self/status")), "the peak resident memory is read from /proc");
        assumeTrue(
                temp.toFile().getUsableSpace() > 24L << 30,
                "the weights and their packed copies need 24 GiB of free disk");
        EightBillion.write(model());
    }

    /** A command of a user with a cache of its own. */
    private static ProcessBuilder command(String user, String... arguments) {
        var builder = new ProcessBuilder(
                Stream.concat(Stream.of("./autonet"), Stream.of(arguments)).toList());
        builder.environment().put("AUTONET_HEAP", (EightBillion.HEAP_BYTES >> 20) + "m");
        builder.environment().put("XDG_CACHE_HOME", temp.resolve(user).toString());
        builder.environment().remove("AUTONET_MODEL_CACHE_GIB");
        return builder;
    }

    private static Forked serve(String log, String... flags) throws IOException {
        List<String> arguments = new ArrayList<>(List.of("serve", model().toString(), "--port=0"));
        arguments.addAll(List.of(flags));
        return Forked.of(command("user", arguments.toArray(String[]::new)), temp.resolve(log));
    }

    @Test
    void itIsPackedAndServedAndASecondStartGivesTheSameTextsInABatch() throws Exception {
        String alone;
        try (Forked server = serve("first.log", "--quantize=int4")) {
            alone = complete(server.await("listening", 2_400).strip(), 0).join();
            EightBillion.assertWithinLimit("the first start", server.pid());
        }
        try (Forked server = serve("second.log", "--quantize=int4")) {
            String url = server.await("listening", 300).strip();
            List<String> texts = IntStream.range(0, 8).mapToObj(i -> complete(url, i)).toList().stream()
                    .map(CompletableFuture::join)
                    .toList();

            assertThat(texts).doesNotHaveDuplicates().startsWith(alone);
            assertThat(server.text()).doesNotContain("packing", "hashing");
            EightBillion.assertWithinLimit("the second start", server.pid());
        }
    }

    @Test
    void func08ItIsBoughtFromAProvider() throws Exception {
        new LimitedPurchase(temp, EightBillionTest::command).run("user", model());
    }

    @Test
    void withoutFourBitsItIsRefusedWithThatAdvice() throws Exception {
        for (String type : List.of("none", "int8")) {
            try (Forked server = serve(type + ".log", "--quantize=" + type)) {
                assertThat(server.status(60)).isNotZero();
                assertThat(server.text()).contains("--quantize int4").doesNotContain("hashing");
            }
        }
    }

    private static CompletableFuture<String> complete(String url, int number) {
        String body = "{\"prompt\": \"Count from " + number + "\", \"max_tokens\": 6, \"temperature\": 0}";
        return HTTP.sendAsync(
                        HttpRequest.newBuilder(URI.create(url + "/completions"))
                                .header("Content-Type", "application/json")
                                .POST(HttpRequest.BodyPublishers.ofString(body))
                                .build(),
                        HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> text(response.body()));
    }

    private static String text(String body) {
        try {
            JsonNode answer = JSON.readTree(body);
            assertThat(answer.at("/usage/completion_tokens").asInt()).as(body).isEqualTo(6);
            return answer.at("/choices/0/text").asText();
        } catch (IOException e) {
            throw new AssertionError(body, e);
        }
    }
}
