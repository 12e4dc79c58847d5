package computer.autonet.ml.model.trees;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.protocol.learning.Tree;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.PythonPeer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The processor time of explanations beside LightGBM's, on the same trees and rows and on one thread, for bench explain. */
@Tag("soak")
class ExplainSoak {
    private static final Path PEER = Path.of("src/test/python/lightgbm_shap.py");

    @Test
    void contributionsEqualLightGbms() throws Exception {
        Campaign.run("explain", seed -> {
            Map<String, Object> figures = compare(JsonMappers.JSON.readTree(PythonPeer.run(PEER, Long.toString(seed))));
            JsonMappers.JSON.writeValue(
                    Path.of("target", "soak", "explain.json").toFile(), figures);
            return "explanations take " + figures.get("explainRatio") + " times LightGBM's time";
        });
    }

    /** Our time has no warm-up, and is that of the whole process, so it includes the JIT compiler. */
    private static Map<String, Object> compare(JsonNode peer) {
        int inputs = peer.at("/rows/0").size();
        var table = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Features(inputs, List.of()), new ExampleSchema.Classes(2)));
        peer.get("rows")
                .forEach(row -> table.addFeatures(JsonMappers.JSON.convertValue(row, float[].class), new int[0], 0));
        EncodedExamples rows = table.build();
        List<int[]> covers = peer.get("trees")
                .valueStream()
                .map(tree -> JsonMappers.JSON.convertValue(tree.get("covers"), int[].class))
                .toList();
        var ensemble = new TreeEnsemble(
                new TreeEnsemble.Shape(1, peer.get("leaves").asInt(), inputs, covers.size()),
                peer.get("trees").valueStream().map(ExplainSoak::tree).toList());

        double start = processorSeconds();
        double[][][] found = new TreeShap(
                        ensemble, covers, IntStream.range(0, inputs).toArray())
                .contributions(rows, new ParallelLoop(1));
        double seconds = processorSeconds() - start;

        double[][] expected = JsonMappers.JSON.convertValue(peer.get("contributions"), double[][].class);
        for (int row = 0; row < found.length; row++) {
            assertThat(found[row][0]).containsExactly(expected[row], within(1e-6));
        }
        double other = peer.get("seconds").asDouble();
        return Map.of(
                "explainSeconds",
                seconds,
                "lightgbmExplainSeconds",
                other,
                "explainRatio",
                seconds / other,
                "lightgbmVersion",
                peer.get("version").asText());
    }

    private static Tree tree(JsonNode json) {
        var tree = new Tree.Builder(json.get("values").size());
        json.get("splits")
                .forEach(split -> tree.split(
                        split.get(0).asInt(), split.get(1).asInt(), split.get(2).floatValue(), false));
        return tree.build(JsonMappers.JSON.convertValue(json.get("values"), float[].class));
    }

    private static double processorSeconds() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos() / 1e9;
    }
}
