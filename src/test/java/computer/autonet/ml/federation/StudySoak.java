package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.support.JsonMappers;
import computer.autonet.testkit.Campaign;
import computer.autonet.testkit.PythonPeer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test errors of a federation's MLP and trees on six tables beside pooled LightGBM, for bench study. */
@Tag("soak")
class StudySoak {
    private static final Path PEER = Path.of("src/test/python/pooled_lightgbm.py");

    @TempDir
    Path folder;

    private final Map<String, Double> figures = new TreeMap<>();

    @Test
    void treesBeatAConstantOnEveryTable() throws Exception {
        Campaign.run("study", seed -> {
            figures.clear();
            for (SharedTable table : SharedTable.values()) {
                compare(table, seed);
            }
            JsonMappers.JSON.writeValue(Path.of("target", "soak", "study.json").toFile(), figures);
            return "trees have " + figures.get("treesErrorRatio") + " times the error of tuned LightGBM";
        });
    }

    private void compare(SharedTable table, long seed) throws Exception {
        List<Double> lightGbm = PythonPeer.run(
                        PEER, table.train().toString(), table.test().toString(), table.label, Long.toString(seed))
                .lines()
                .map(Double::valueOf)
                .toList();
        put(table, "LightGbmDefault", lightGbm.get(0));
        put(table, "LightGbm", lightGbm.get(1));
        put(table, "Constant", table.constantError());
        double mlp = measure(table, "Mlp", TableStudy.run(table, "auto", folder, seed));
        double trees = measure(table, "Trees", TableStudy.run(table, "trees", folder, seed));
        addToGeometricMean("mlpErrorRatio", mlp / lightGbm.get(1));
        addToGeometricMean("treesErrorRatio", trees / lightGbm.get(1));
        addToGeometricMean("treesToDefaultErrorRatio", trees / lightGbm.get(0));
        assertThat(trees).as(table.key()).isLessThan(table.constantError());
    }

    private double measure(SharedTable table, String model, TableStudy study) {
        double error = study.error(table.test());
        put(table, model, error);
        put(table, model + "Alone", SharedTable.error(study.largest().alone(), table.test()));
        put(table, model + "Sums", study.sums());
        put(table, model + "SentMb", study.bytesSent() / 1e6);
        return error;
    }

    private void put(SharedTable table, String name, double value) {
        figures.put(table.key() + name, value);
        System.out.println("autonet.soak " + table.key() + name + " " + value);
    }

    private void addToGeometricMean(String name, double ratio) {
        figures.merge(name, Math.pow(ratio, 1.0 / SharedTable.values().length), (a, b) -> a * b);
    }
}
