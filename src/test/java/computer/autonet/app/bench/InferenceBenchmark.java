package computer.autonet.app.bench;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.app.demo.LocalMarket;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.codec.Ids;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.model.RandomExamples;
import computer.autonet.ml.model.mlp.MlpFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.service.predict.RemoteModel;
import computer.autonet.service.predict.SampleJson;
import computer.autonet.v1.InferRequest;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** The processor time of paid against free inference, and the heap over many requests. Node, provider and buyer share this JVM. */
final class InferenceBenchmark implements Benchmark {
    private static final int BATCH = 32;
    private static final int SAMPLES = 5;
    private static final int BUYER_THREADS = 8;
    private static final int MAX_ATTEMPTS = 200;

    /** A fast machine reaches the limit of unsettled answers. On a busy one the provider declines, or is away after a miss. */
    private static final Set<String> TRANSIENT = Set.of("NO_CAPACITY", "TIMEOUT", "NO_PROVIDER");

    private static final int REQUESTS_PER_SECOND_ASKED = 10_000;

    @Override
    public String name() {
        return "inference";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) {
        SortedMap<String, Object> figures = new TreeMap<>();
        // The long run comes first, as the warm-up of the market's code.
        memory(scratch.resolve("table"), seconds * REQUESTS_PER_SECOND_ASKED, figures);
        overhead(scratch.resolve("encoder"), seconds, figures);
        return figures;
    }

    private static LocalMarket start(Path folder, ModelFamily.Design design, Duration answerTime) {
        float[] initial = ModelFamily.named(design.manifest().family())
                .open(design.manifest(), design.frozen(), 1)
                .initial(1);
        return new LocalMarket(
                NodeConfig.embedded(folder, -1),
                new SavedModel(design.manifest(), design.frozen(), Map.of(), Parameters.of(initial)),
                answerTime,
                Duration.ofSeconds(1));
    }

    private static MarketBuyer buyer(LocalMarket local) {
        return MarketBuyer.open(local.market(), LocalMarket.key("buyer"), Amount.ofTokens(1_000));
    }

    private static void overhead(Path folder, int seconds, Map<String, Object> figures) {
        ModelFamily.Design design = TrainingWorkloads.encoder();
        try (LocalMarket local = start(folder, design, Duration.ofMinutes(5));
                MarketBuyer buyer = buyer(local)) {
            Consumer<EncodedExamples> paid = inputs -> predict(new SampleJson(design.manifest()), buyer, inputs);
            var project = Ids.toProto(local.market().terms().project());
            int pairs = 3 * seconds;
            long freeNanos = 0;
            long paidNanos = 0;
            for (int pair = -seconds; pair < pairs; pair++) {
                EncodedExamples batch = TrainingWorkloads.texts(BATCH, pair);
                long start = TrainingBenchmark.processorNanos();
                local.node()
                        .api()
                        .infer(InferRequest.newBuilder()
                                .setProject(project)
                                .addAllInputs(IntStream.range(0, BATCH)
                                        .mapToObj(i -> RemoteModel.sample(batch, i))
                                        .toList())
                                .build())
                        .toCompletableFuture()
                        .join();
                long middle = TrainingBenchmark.processorNanos();
                paid.accept(batch);
                if (pair >= 0) {
                    freeNanos += middle - start;
                    paidNanos += TrainingBenchmark.processorNanos() - middle;
                }
            }
            figures.put("encoderFreeMillis", freeNanos / 1e6 / pairs);
            figures.put("encoderPaidMillis", paidNanos / 1e6 / pairs);
            figures.put("encoderPaidRatio", (double) paidNanos / freeNanos);
        }
    }

    private static void memory(Path folder, int requests, Map<String, Object> figures) {
        EncodedExamples row = RandomExamples.of(
                new ExampleSchema(new ExampleSchema.Features(4, List.of()), new ExampleSchema.Classes(3)), 1, 1);
        ModelFamily.Design design =
                new MlpFamily().design(new ModelFamily.Request(Map.of(), row, 1, Optional.empty(), 0));
        ExecutorService threads = Executors.newFixedThreadPool(BUYER_THREADS);
        // An answer stays in memory until it is paid, so the times are short compared with the run.
        try (LocalMarket local = start(folder, design, Duration.ofSeconds(10));
                MarketBuyer buyer = buyer(local)) {
            Consumer<EncodedExamples> paid = inputs -> predict(new SampleJson(design.manifest()), buyer, inputs);
            List<Double> heap = new ArrayList<>();
            var retries = new AtomicInteger();
            long start = TrainingBenchmark.processorNanos();
            for (int sample = 1; sample <= SAMPLES; sample++) {
                long sampleStart = TrainingBenchmark.processorNanos();
                var left = new AtomicInteger(requests / SAMPLES);
                IntStream.range(0, BUYER_THREADS)
                        .mapToObj(thread -> CompletableFuture.runAsync(
                                () -> {
                                    while (left.getAndDecrement() > 0) {
                                        retries.addAndGet(buy(local, paid, row));
                                    }
                                },
                                threads))
                        .toList()
                        .forEach(CompletableFuture::join);
                double millis = (TrainingBenchmark.processorNanos() - sampleStart) / 1e6 * SAMPLES / requests;
                // The last sample remains: the first ones include much compilation.
                figures.put("tableWarmRequestMillis", millis);
                System.gc();
                heap.add(Math.round(10.0
                                * ManagementFactory.getMemoryMXBean()
                                        .getHeapMemoryUsage()
                                        .getUsed()
                                / (1 << 20))
                        / 10.0);
                System.err.printf(
                        Locale.ROOT,
                        "%d requests; heap %.1f MiB; %.2f ms of CPU each%n",
                        sample * (requests / SAMPLES),
                        heap.get(sample - 1),
                        millis);
            }
            figures.put("tableRequests", requests);
            figures.put("tableRetries", retries.get());
            figures.put("tableRequestMillis", (TrainingBenchmark.processorNanos() - start) / 1e6 / requests);
            figures.put(
                    "tableEntriesPerRequest", (double) local.market().observe(1).nextSlot() / requests);
            figures.put("tableHeapMiB", heap);
        } finally {
            threads.shutdownNow();
        }
    }

    private static void predict(SampleJson json, MarketBuyer buyer, EncodedExamples inputs) {
        List<JsonNode> samples = IntStream.range(0, inputs.count())
                .mapToObj(i -> json.input(RemoteModel.sample(inputs, i)))
                .toList();
        Bytes request = MarketJson.write(MarketJson.object().putPOJO("samples", samples));
        var unused = json.outputs(buyer.ask(request.toArray(), samples.size()).output(), samples.size())
                .orElseThrow();
    }

    /** Returns the number of retries. */
    private static int buy(LocalMarket local, Consumer<EncodedExamples> paid, EncodedExamples row) {
        for (int attempt = 1; ; attempt++) {
            try {
                paid.accept(row);
                return attempt - 1;
            } catch (RefusedException e) {
                if (!TRANSIENT.contains(e.code()) || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                CompletableFuture.runAsync(() -> {}, Timer.MACHINE.after(250)).join();
                if (e.code().equals("NO_PROVIDER")) {
                    local.refreshProvider();
                }
            }
        }
    }
}
