package computer.autonet.app.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Batch jobs on emulated machines beside a local run: the named parts, or those that fit in about four hours. */
record BatchBenchmark(List<String> named) implements Benchmark {
    @Override
    public String name() {
        return "batch";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Set<String> parts = new LinkedHashSet<>(
                List.of("embed-8-small", "embed-8", "embed-16", "generate-8-small", "generate-8", "generate-16"));
        if (!named.isEmpty()) {
            parts.addAll(List.of("embed-16-small", "generate-16-small"));
            parts.addAll(List.of("features-8", "label-8", "embed-8-faults", "embed-16-cold"));
        }
        Benchmark.retainParts(name(), parts, named);
        // Unlike the scratch folder, this keeps baselines and finished parts for the next run.
        Path kept = CheckoutScript.home().resolve("target/bench-batch");
        List<String> arguments = new ArrayList<>(List.of(kept.toString(), Integer.toString(seconds)));
        arguments.addAll(parts);
        return CheckoutScript.figures(
                "python3", "batch_benchmark.py", arguments, "it needs Linux, root and two idle cores");
    }
}
