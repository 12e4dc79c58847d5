package computer.autonet.service.serve;

import static computer.autonet.service.serve.ServerUnderTest.error;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.base.Amount;
import computer.autonet.ml.language.LanguageModels;
import computer.autonet.port.training.SavedModel;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestMarket;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A market's answers equal those of the project's downloaded model. */
class ServeNetworkTest {
    @TempDir
    Path folder;

    private static String gateway(TestMarket market) {
        return "--gateway=127.0.0.1:" + market.node().gateway().orElseThrow().getPort();
    }

    private static ServerUnderTest free(TestMarket market) {
        return ServerUnderTest.start("--project", market.project().brief(), "--name=m", gateway(market));
    }

    private ServerUnderTest paid(TestMarket market, int units) throws IOException {
        Path keystore = folder.resolve("keys.p12");
        Path password = Files.writeString(folder.resolve("password"), "a long password");
        Pkcs12Keys.create(keystore, Files.readString(password).toCharArray()).addAll(Map.of("buyer", market.buyer()));
        return ServerUnderTest.start(
                "--market",
                market.market(),
                "--name=m",
                gateway(market),
                "--as=buyer",
                "--journal",
                folder.resolve("jobs"),
                "--budget",
                TestMarket.PRICE.share(units, 1),
                "--keystore",
                keystore,
                "--password-file",
                password);
    }

    private static Amount balance(TestMarket market) {
        return market.client()
                .account(market.buyer().identity().address())
                .toCompletableFuture()
                .join()
                .state()
                .balance();
    }

    @Test
    @Tag("integration")
    void predictionsAndEmbeddingsStayWithinTheBudgetAndTheRestReturns() throws IOException {
        Path reviews = Files.writeString(folder.resolve("reviews.csv"), "text,y\n" + "good,up\nbad,down\n".repeat(10));
        SavedModel model = LocalModels.train(
                reviews, LocalModels.TEXT, Optional.of(LocalModels.tinyEncoder(folder.resolve("bert"))));
        String nine = "{'input':[" + "'good',".repeat(8) + "'bad']}";
        try (TestMarket market = TestMarket.start(folder.resolve("node"), model)) {
            Amount expected = balance(market).minus(TestMarket.PRICE.share(18, 1));
            try (var free = free(market);
                    var paid = paid(market, 20)) {
                assertThat(paid.answer("/predict", nine)).isEqualTo(free.answer("/predict", nine));
                assertThat(paid.answer("/embeddings", nine)).isEqualTo(free.answer("/embeddings", nine));
                assertThat(error(paid.post("/embeddings", "{'input':'a a a a a a a'}")))
                        .isEqualTo("400 context_length_exceeded input");
                assertThat(error(paid.post("/predict", nine))).isEqualTo("429 insufficient_quota null");
            }
            Patience.await("the refund", 60, () -> balance(market).equals(expected));
        }
    }

    @Test
    @Tag("models")
    void chatsAreTheSameWholeOrStreamed() throws IOException {
        SavedModel model =
                LanguageModels.load(TinyLlama.write(folder.resolve("llama")).toString(), note -> {});
        String chat = "{'messages':[{'role':'user','content':'Hi'}],'seed':3,'max_tokens':9,";
        try (TestMarket market = TestMarket.start(folder.resolve("node"), model);
                var free = free(market);
                var paid = paid(market, 1_000)) {
            JsonNode expected = free.answer("/chat/completions", chat + "'logprobs':true,'top_logprobs':2}");
            JsonNode bought = paid.answer("/chat/completions", chat + "'logprobs':true,'top_logprobs':2}");
            assertThat(bought.get("choices")).isEqualTo(expected.get("choices"));
            assertThat(bought.get("usage")).isEqualTo(expected.get("usage"));
            assertThat(paid.events("/chat/completions", chat + "'stream':true}")
                            .get(0)
                            .at("/choices/0/delta"))
                    .isEqualTo(expected.at("/choices/0/message"));
            assertThat(paid.answer(
                                    "/responses",
                                    chat.replace("messages", "input").replace("max_tokens", "max_output_tokens")
                                            + "'store':false}")
                            .at("/output/0/content/0/text"))
                    .isEqualTo(expected.at("/choices/0/message/content"));
            for (String field : List.of(
                    "'frequency_penalty':1",
                    "'presence_penalty':1",
                    "'logit_bias':{'1':1}",
                    "'top_k':1",
                    "'min_p':0.1",
                    "'repetition_penalty':2",
                    "'reasoning_effort':'none'",
                    "'chat_template_kwargs':{'enable_thinking':false}",
                    "'response_format':{'type':'json_object'}")) {
                assertThat(error(paid.post("/chat/completions", chat + field + "}")))
                        .isEqualTo("400 unsupported_parameter null");
            }
        }
    }
}
