package computer.autonet.app.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;

/** From an empty virtual environment and local wheels to a model, beside pandas, scikit-learn and LightGBM. */
record InstallBenchmark() implements Benchmark {
    @Override
    public String name() {
        return "install";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        return CheckoutScript.figures(
                "python3",
                "install_benchmark.py",
                List.of(scratch.toString(), Integer.toString(seconds)),
                "it needs Python 3.11 with pip, and an index for third-party packages");
    }
}
