package computer.autonet.app.bench;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/** Batch jobs on emulated machines beside a local {@code predict}: the named parts, or all. */
record BatchBenchmark(List<String> named) implements Benchmark {
    @Override
    public String name() {
        return "batch";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Set<String> parts = new LinkedHashSet<>(
                List.of("embed-8", "embed-16", "embed-16-cold", "embed-8-faults", "generate-8", "generate-16"));
        Benchmark.retainParts(name(), parts, named);
        List<String> arguments = new ArrayList<>(List.of(scratch.toString(), Integer.toString(seconds)));
        arguments.addAll(parts);
        return CheckoutScript.figures(
                "python3", "batch_benchmark.py", arguments, "it needs Linux, root and two idle cores");
    }
}
