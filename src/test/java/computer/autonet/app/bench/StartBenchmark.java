package computer.autonet.app.bench;

import computer.autonet.port.training.Quantization;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Measures the second start of {@code serve} beside llama.cpp's, with one pair of starts for every two seconds. */
record StartBenchmark(List<String> parts) implements Benchmark {
    /** @param sentences of 14 tokens each, which precede a short question */
    private record Job(String name, String model, Quantization quantization, int sentences) {}

    private static final List<Job> JOBS = List.of(
            new Job("small", "HuggingFaceTB/SmolLM2-135M-Instruct", Quantization.NONE, 0),
            new Job("medium", "HuggingFaceTB/SmolLM2-360M-Instruct", Quantization.INT8, 14),
            new Job("large", "HuggingFaceTB/SmolLM2-1.7B-Instruct", Quantization.INT4, 2),
            new Job("chat", "HuggingFaceTB/SmolLM2-360M-Instruct", Quantization.INT4, 6));

    @Override
    public String name() {
        return "start";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        List<String> names = JOBS.stream().map(Job::name).toList();
        if (!names.containsAll(parts)) {
            throw new UserError(
                    "FLAG_INVALID", "--part " + String.join(",", parts), "choose of " + String.join(", ", names));
        }
        Path kept = CheckoutScript.home().resolve("target/bench-start");
        List<String> arguments = new ArrayList<>(List.of(kept.toString(), Integer.toString(Math.max(1, seconds / 2))));
        for (Job job : JOBS) {
            if (parts.isEmpty() || parts.contains(job.name)) {
                arguments.add(job.name + "," + job.model + "," + job.quantization + "," + job.sentences + ","
                        + QuantizedBenchmark.download(job.model));
            }
        }
        return QuantizedBenchmark.besideLlamaCpp("start_benchmark.py", arguments);
    }
}
