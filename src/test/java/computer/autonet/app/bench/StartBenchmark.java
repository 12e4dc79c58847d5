package computer.autonet.app.bench;

import computer.autonet.port.training.Quantization;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;

/** Measures the second start of {@code serve} beside llama.cpp's server, with one pair of starts for every two seconds. */
record StartBenchmark(List<String> parts) implements Benchmark {
    /** @param sentences of 14 tokens each, which precede a short question */
    private record Job(String name, String model, Quantization quantization, int sentences) {}

    private static final List<Job> JOBS = List.of(
            new Job("small", "HuggingFaceTB/SmolLM2-135M-Instruct", Quantization.NONE, 0),
            new Job("medium", "HuggingFaceTB/SmolLM2-360M-Instruct", Quantization.INT8, 14),
            new Job("large", "HuggingFaceTB/SmolLM2-1.7B-Instruct", Quantization.INT4, 2));

    private static final String INSTALL = "run src/test/build-llama-server";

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
        Path python = Path.of(System.getProperty("user.home"), ".cache/autonet/llm-servers/python/bin/python");
        if (!Files.isExecutable(python)) {
            throw new UserError("PROGRAM_FAILED", "llama.cpp's server is not installed", INSTALL);
        }
        List<String> arguments = new ArrayList<>(List.of(Integer.toString(Math.max(1, seconds / 2))));
        for (Job job : JOBS) {
            if (parts.isEmpty() || parts.contains(job.name)) {
                arguments.add(job.name + "," + job.model + "," + job.quantization + "," + job.sentences + ","
                        + QuantizedBenchmark.download(job.model));
            }
        }
        return CheckoutScript.figures(
                python.toString(), "start_benchmark.py", arguments, "if llama.cpp is missing, " + INSTALL);
    }
}
