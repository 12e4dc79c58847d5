package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.llama.LlamaFamily;
import computer.autonet.ml.training.ComputeEngine;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.training.BlobSource;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.support.Cores;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.Notice;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

/** Times {@code predict}, {@code serve} and a LoRA step with {@code --engine gpu}, and compares their bytes with the CPU's. */
final class GpuBenchmark implements Benchmark {
    /** Not a part: it chooses small models and inputs, for a driver that runs on a CPU. */
    private static final String TINY = "tiny";

    /** Adds the other tools to each part. */
    private static final String PEERS = "peers";

    private static final int COMPARED_ROWS = 16;
    private static final int COMPARED_TOKENS = 8;
    private static final int LORA_RANK = 8;

    private final Set<String> parts =
            new LinkedHashSet<>(List.of("bert", "bert-int8", "minilm", "decoder", "lora", PEERS));
    private final boolean tiny;
    private final SortedMap<String, Object> figures = new TreeMap<>();

    GpuBenchmark(List<String> chosen) {
        tiny = chosen.contains(TINY);
        Benchmark.retainParts(
                name(),
                parts,
                chosen.stream().filter(part -> !part.equals(TINY)).toList());
    }

    /** For a machine with only the jars of these commands. Arguments: a scratch folder that is kept, {@code --seconds}, and parts. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        var benchmark = new GpuBenchmark(List.of(arguments).subList(2, arguments.length));
        System.out.println(JSON.writeValueAsString(
                benchmark.measure(Files.createDirectories(Path.of(arguments[0])), Integer.parseInt(arguments[1]))));
    }

    @Override
    public String name() {
        return "gpu";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        var commands = new GpuCommands(scratch);
        for (String part : parts) {
            switch (part) {
                case "bert" ->
                    embed(commands, new Texts("bert", GpuModels.BERT_BASE, 2_000 * seconds, 128, 128), "none");
                case "bert-int8" ->
                    embed(commands, new Texts("bertInt8", GpuModels.BERT_BASE, 5_000 * seconds, 128, 128), "int8");
                case "minilm" ->
                    embed(commands, new Texts("minilm", GpuModels.MINILM, 100_000 * seconds, 8, 24), "none");
                case "decoder" -> generate(commands, tiny ? GpuModels.TINY_DECODER : GpuModels.LLAMA_8B);
                case "lora" -> train(scratch, tiny ? GpuModels.TINY_DECODER : GpuModels.SMOLLM2_1_7B);
                default -> {}
            }
        }
        return figures;
    }

    /** A figure is shown at once, because a card may be lent for a limited time. */
    private void put(String name, Object figure) {
        figures.put(name, figure);
        System.err.println(name + " " + figure);
    }

    private void requireSame(String name, boolean same) {
        if (!same) {
            throw new UserError(
                    "PROGRAM_FAILED", "the bytes of " + name + " differ from the CPU's", "run device check");
        }
        put(name + "SameBytes", true);
    }

    private record Texts(String name, GpuModels model, int rows, int minTokens, int maxTokens) {}

    /** A short command on some of the rows gives the time of the start. */
    private void embed(GpuCommands commands, Texts real, String quantization) throws IOException, InterruptedException {
        Texts job = tiny ? new Texts(real.name, GpuModels.TINY_ENCODER, 10 * COMPARED_ROWS, 4, 12) : real;
        Path scratch = commands.scratch();
        Path model = job.model.in(scratch);
        Path all = scratch.resolve("all.txt");
        job.model.writeTexts(all, job.rows, job.minTokens, job.maxTokens);
        List<String> lines = Files.readAllLines(all);
        int stride = job.rows / COMPARED_ROWS;
        Path few = Files.write(
                scratch.resolve("few.txt"),
                IntStream.range(0, COMPARED_ROWS)
                        .mapToObj(i -> lines.get(i * stride))
                        .toList());
        Path out = scratch.resolve("vectors.npy");
        int rowBytes = Float.BYTES * job.model.width();

        predict(commands, model, few, out, "cpu", quantization);
        byte[] expected = everyNthRow(out, COMPARED_ROWS, 1, rowBytes);
        double start = predict(commands, model, few, out, "gpu", quantization);
        boolean same = Arrays.equals(expected, everyNthRow(out, COMPARED_ROWS, 1, rowBytes));
        double whole = predict(commands, model, all, out, "gpu", quantization);
        requireSame(job.name, same && Arrays.equals(expected, everyNthRow(out, job.rows, stride, rowBytes)));
        put(job.name + "Rows", job.rows);
        put(job.name + "StartSeconds", start);
        put(job.name + "CommandSeconds", whole);
        Files.delete(out);
        peer(job.name, "embed", model, all, job.name.equals("bert") ? "float32" : "float16", out);
    }

    private static double predict(
            GpuCommands commands, Path model, Path texts, Path out, String engine, String quantization)
            throws IOException, InterruptedException {
        Files.deleteIfExists(out);
        return commands.seconds(
                "predict", model, texts, "--out", out, "--no-cache", "--engine", engine, "--quantize", quantization);
    }

    /** The rows of an {@code .npy} file are at its end. */
    private static byte[] everyNthRow(Path file, long rows, int stride, int rowBytes) throws IOException {
        byte[] chosen = new byte[COMPARED_ROWS * rowBytes];
        try (var in = new RandomAccessFile(file.toFile(), "r")) {
            for (int i = 0; i < COMPARED_ROWS; i++) {
                in.seek(in.length() - (rows - (long) i * stride) * rowBytes);
                in.readFully(chosen, i * rowBytes, rowBytes);
            }
        }
        return chosen;
    }

    private void generate(GpuCommands commands, GpuModels shape) throws IOException, InterruptedException {
        Path model = shape.in(commands.scratch());
        int streams = tiny ? 4 : 64;
        int replyTokens = tiny ? 4 : 256;
        int promptTokens = tiny ? 24 : 512;
        int prompts = tiny ? 2 : 16;
        var random = new SplittableRandom(1);
        ObjectNode compared = request(random, 16, COMPARED_TOKENS).put("logprobs", 2);
        JsonNode expected;
        long began = System.nanoTime();
        try (var server = commands.serve(model, "cpu", "int4")) {
            put("decoderQuantizeSeconds", secondsSince(began));
            expected = server.complete(compared).get("choices");
        }
        began = System.nanoTime();
        try (var server = commands.serve(model, "gpu", "int4")) {
            boolean same = server.complete(compared).get("choices").equals(expected);
            put("decoderStartSeconds", secondsSince(began));
            CompletableFuture<Double> batch = CompletableFuture.supplyAsync(
                    () -> rate(server, requests(random, streams - 1, 16, replyTokens / 4), "total_tokens"));
            same &= server.complete(compared).get("choices").equals(expected);
            batch.join();
            requireSame("decoder", same);
            put("oneStreamTokensPerSecond", rate(server, requests(random, 1, 16, replyTokens), "completion_tokens"));
            put(
                    "streamsTokensPerSecond",
                    rate(server, requests(random, streams, 16, replyTokens), "completion_tokens"));
            put("promptTokensPerSecond", rate(server, requests(random, prompts, promptTokens, 1), "prompt_tokens"));
        }
        peer("decoder", "generate", model, streams, replyTokens, prompts, promptTokens);
    }

    private static List<ObjectNode> requests(SplittableRandom random, int count, int promptTokens, int replyTokens) {
        return IntStream.range(0, count)
                .mapToObj(i -> request(random, promptTokens, replyTokens))
                .toList();
    }

    /** A letter is a token. */
    private static ObjectNode request(SplittableRandom random, int promptTokens, int replyTokens) {
        return JSON.createObjectNode()
                .put(
                        "prompt",
                        new String(random.ints(promptTokens, 'a', 'z' + 1).toArray(), 0, promptTokens))
                .put("max_tokens", replyTokens)
                .put("temperature", 0);
    }

    /** Sends the requests at once, and divides a count of their usage by the time until the last answer. */
    private static double rate(GpuCommands.Server server, List<ObjectNode> requests, String count) {
        long began = System.nanoTime();
        List<CompletableFuture<JsonNode>> answers = requests.stream()
                .map(request -> CompletableFuture.supplyAsync(
                        () -> server.complete(request), call -> DaemonThreads.start("client", call)))
                .toList();
        return answers.stream()
                        .mapToLong(answer -> answer.join().at("/usage/" + count).asLong())
                        .sum()
                / secondsSince(began);
    }

    /** A worker's training, with its trace and the CPU's repetitions. Those compare the bytes. */
    private void train(Path scratch, GpuModels shape) throws IOException, InterruptedException {
        Path model = shape.in(scratch);
        int batch = tiny ? 2 : 8;
        int tokens = tiny ? 16 : 256;
        int steps = tiny ? 2 : 24;
        var random = new SplittableRandom(1);
        var texts = EncodedExamples.builder(
                new ExampleSchema(new ExampleSchema.Tokens(shape.vocabulary(), tokens), new ExampleSchema.NextToken()));
        for (int i = 0; i < batch; i++) {
            texts.addTokens(random.ints(tokens, 0, shape.vocabulary()).toArray(), 0);
        }
        EncodedExamples examples = texts.build();
        ModelFamily.Design design = new LlamaFamily()
                .design(new ModelFamily.Request(
                        Map.of(), examples, batch, Optional.of(model), LORA_RANK, List.of("q_proj", "v_proj")));
        List<Notice> notices = new CopyOnWriteArrayList<>();
        DispatchingTrainer owner = DispatchingTrainer.withProgress(
                Cores.DEFAULT_THREADS, new EngineChoice(ComputeEngine.GPU).admitForTraining(notices::add));
        try {
            Trainer trainer = owner.withBlobs(BlobSource.of(design.manifest().frozen(), design.frozen()));
            float[] base = trainer.initial(design.manifest(), 1);
            // Uploads the weights.
            trainer.measure(design.manifest(), base, RandomExamples.of(examples.schema(), 1, 1))
                    .toCompletableFuture()
                    .join();
            long began = System.nanoTime();
            trainer.train(new TrainingPlan(design.manifest(), 1, steps, batch, 100), base, examples)
                    .toCompletableFuture()
                    .join();
            double seconds = secondsSince(began) / steps;
            notices.stream().filter(Notice::isWarning).findFirst().ifPresent(warning -> {
                throw new UserError("PROGRAM_FAILED", warning.message(), "run device check");
            });
            requireSame("lora", true);
            put("loraStepSeconds", seconds);
        } finally {
            owner.shutDown();
        }
        peer("lora", "lora", model, batch, tokens, LORA_RANK);
    }

    /** Adds the figures of gpu_peers.py, and the time of its whole process. A Python that lacks a package adds none. */
    private void peer(String name, Object... arguments) throws InterruptedException {
        if (!parts.contains(PEERS)) {
            return;
        }
        try {
            long began = System.nanoTime();
            CheckoutScript.figures(
                            PyTorchPeer.interpreter(),
                            "gpu_peers.py",
                            Arrays.stream(arguments).map(Object::toString).toList(),
                            "install torch, transformers, sentence-transformers and peft")
                    .forEach((figure, value) -> put(name + "Peer" + figure, value));
            put(name + "PeerCommandSeconds", secondsSince(began));
        } catch (IOException | UserError e) {
            System.err.println("no peer for " + name + ": " + e.getMessage());
        }
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
