package computer.autonet.cli.train;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.model.bert.ByteLevelBert;
import computer.autonet.ml.model.vision.TinyBackbone;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.Printed;
import computer.autonet.testkit.SingleNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Buys features, a function's outputs and a log's resolution from a new network that runs only {@code node --auto}. */
@Tag("models")
@Timeout(900)
class BoughtComputationTest {
    @TempDir
    Path folder;

    private Forked node() throws IOException {
        Printed.by(TrainRuns.words("network", "create", "--out", folder.resolve("net"), "--nodes", "a"));
        return Forked.start(
                folder.resolve("node.txt"),
                List.of(),
                List.of(),
                List.of("-Xmx1g"),
                TrainRuns.words(
                        "node",
                        "--auto",
                        "--config",
                        folder.resolve("net/a.node.conf"),
                        "--gateway-port",
                        0,
                        "--operator-port",
                        -1));
    }

    private List<Object> owner(Forked node) throws Exception {
        node.await("joined", 300);
        return List.of(
                "--gateway", node.await("gateway", 1), TrainRuns.identity(folder.resolve("net"), "owner", "owner"));
    }

    private static JsonNode program(Object... arguments) throws IOException {
        return JSON.readTree(Printed.by(TrainRuns.words("program", List.of(arguments), "--json")));
    }

    @Test
    void func06TextFeaturesGiveTheLocalModelAndAreBoughtOnce() throws Exception {
        Path data = Files.writeString(
                folder.resolve("texts.csv"),
                IntStream.range(0, 700)
                        .mapToObj(i -> (i % 2 == 0 ? "good " : "bad ") + i % 600 + "," + i % 7 + ","
                                + (i % 2 == 0 ? "up" : "down"))
                        .collect(Collectors.joining("\n", "text,x,y\n", "\n")));
        Path encoder = ByteLevelBert.write(folder.resolve("bert"), 1);
        List<Object> job = List.of(data, "--text=text", "--label=y", "--model", encoder, "--rounds=2", "--steps=10");
        var runs = new TrainRuns(folder);
        List<Object> buying;
        JsonNode bought;
        try (Forked node = node()) {
            buying = List.of("--buy-features", "--publish-data", "--publish-model", "--budget=1", owner(node));
            bought = runs.train("bought", job, buying);
        }

        assertThat(bought.get("model")).isEqualTo(runs.train("local", job).get("model"));
        JsonNode features = bought.get("features");
        assertThat(features.get("rows").asInt()).isEqualTo(600);
        assertThat(features.get("computedHere").asInt()).isZero();
        assertThat(features.get("reads").asInt()).isGreaterThanOrEqualTo(600);
        assertThat(features.get("checked").asInt()).as("the default sample").isBetween(30, 599);
        assertThat(folder.resolve("bought/README.md"))
                .content()
                .contains("the owner recomputed " + features.get("checked"));
        runs.assertReproduced("bought", data, "--base", encoder);

        JsonNode searched = runs.train("bought", job, buying, "--search=2", "--seed=2", "--refit")
                .get("features");
        assertThat(searched.get("cost").asText()).isEqualTo("0");
        assertThat(searched.get("checked")).isEqualTo(features.get("checked"));
        assertThat(searched.get("computedHere").asInt()).isZero();
        assertThat(searched.get("reads").asInt()).isGreaterThanOrEqualTo(600);
    }

    @Test
    void func06ImageFeaturesGiveTheLocalModel() throws Exception {
        List<Object> job = List.of(
                LocalModels.images(folder.resolve("images")),
                "--model",
                TinyBackbone.write(folder.resolve("vit")),
                "--rounds=1");
        var runs = new TrainRuns(folder);
        try (Forked node = node()) {
            JsonNode bought = runs.train(
                    "bought",
                    job,
                    "--buy-features",
                    "--publish-data",
                    "--publish-model",
                    "--budget=1",
                    "--check=100%",
                    owner(node));

            assertThat(bought.get("model")).isEqualTo(runs.train("local", job).get("model"));
            assertThat(bought.at("/features/checked").asInt()).isEqualTo(20);
            assertThat(bought.at("/features/computedHere").asInt(-1)).isZero();
            assertThat(bought.at("/features/reads").asInt()).isGreaterThanOrEqualTo(20);
        }
    }

    /** A module whose output is the last digit of its message's size. */
    private static byte[] sizeDigitModule() {
        HexFormat hex = HexFormat.of();
        return hex.parseHex("0061736d01000000"
                + "010c0260017f017f60027f7f017e" // types: i32 to i32, and two i32 to i64
                + "0303020001" // functions
                + "0503010001" // one page of memory
                + "071b03066d656d6f7279020005616c6c6f6300000668616e646c650001" // exports: memory, alloc, handle
                + "0a190205004180080b" // code; alloc returns 1024
                + "110041132001410a7041306a3a000042170b" // handle stores '0' + size % 10 at 19, and returns 23 bytes
                + "0b1d010041000b17" // data at 0
                + hex.formatHex("{\"Output\":{\"data\":\"0\"}}".getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void func04AWebAssemblyFunctionIsBoughtWithTheLocalBytes() throws Exception {
        Path module = Files.write(folder.resolve("size.wasm"), sizeDigitModule());
        List<Object> map = List.of("map", module, "--input", TrainRuns.PENGUINS, "--out");
        program(map, folder.resolve("local.jsonl"), "--local");
        try (Forked node = node()) {
            program(
                    map,
                    folder.resolve("bought.jsonl"),
                    owner(node),
                    "--publish-program",
                    "--budget=1",
                    "--journal",
                    folder.resolve("j"));
        }

        assertThat(folder.resolve("bought.jsonl"))
                .hasSameBinaryContentAs(folder.resolve("local.jsonl"))
                .content()
                .hasLineCount(344)
                .contains("\"output\":1}", "\"output\":2}");
    }

    @Test
    void aFunctionAndALogAreComputedAsTheyAreHere() throws Exception {
        Path source = Files.writeString(folder.resolve("mass.lua"), """
                function map(row)
                  return { species = row.species, kilograms = tonumber(row.body_mass_g) / 1000 }
                end
                Handlers.add('ping', 'Ping', function(message) print('pong ' .. message.Data) end)
                """);
        List<Object> map = List.of("map", source, "--input", TrainRuns.PENGUINS, "--keep-going", "--out");
        try (Forked node = node()) {
            program(map, folder.resolve("local.jsonl"), "--local");
            List<Object> buying = List.of(owner(node), "--budget=1", "--journal", folder.resolve("jobs"));
            assertThat(SingleNode.refused(TrainRuns.words("program", map, folder.resolve("bought.jsonl"), buying)))
                    .as("BATCH-17")
                    .contains("CONSENT_MISSING", "--publish-program");
            assertThat(program(map, folder.resolve("bought.jsonl"), "--publish-program", buying)
                            .get("failed")
                            .asInt())
                    .isEqualTo(2);
            assertThat(folder.resolve("bought.jsonl"))
                    .hasSameBinaryContentAs(folder.resolve("local.jsonl"))
                    .content()
                    .contains("\"kilograms\":3.75");

            String id = program("spawn", source, owner(node)).get("program").asText();
            program("send", id, "--action=Ping", "--data=one", owner(node));
            JsonNode resolved = program("resolve", id, "--action=Ping", "--data=two", "--check=100%", buying);
            assertThat(resolved.get("agreesWithHost").asBoolean()).isTrue();
            assertThat(resolved.get("reply").asText()).contains("pong one");
            assertThat(resolved.get("query").asText()).contains("pong two");
        }
    }
}
