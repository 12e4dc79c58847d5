package computer.autonet.app.bench;

import computer.autonet.adapter.model.MlpFamily;
import computer.autonet.adapter.model.RandomExamples;
import computer.autonet.app.market.LocalMarket;
import computer.autonet.app.market.PaidPredictions;
import computer.autonet.app.node.NodeConfig;
import computer.autonet.base.Amount;
import computer.autonet.cli.training.RemoteModel;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.market.MarketBuyer;
import computer.autonet.codec.Ids;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.InferRequest;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The processor time of paid against free inference, and the heap over many requests. Node, provider and buyer share this JVM. */
final class InferenceBenchmark implements Benchmark {
    private static final int BATCH = 32;
    private static final int REQUESTS_PER_SECOND_ASKED = 10_000;
    private static final int SAMPLES = 5;
    private static final int BUYER_THREADS = 8;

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
            var paid = new PaidPredictions(design.manifest(), buyer, buyer::ask);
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
                var unused = paid.predict(batch);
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
            var paid = new PaidPredictions(design.manifest(), buyer, buyer::ask);
            List<Double> heap = new ArrayList<>();
            long start = TrainingBenchmark.processorNanos();
            for (int sample = 1; sample <= SAMPLES; sample++) {
                var left = new AtomicInteger(requests / SAMPLES);
                IntStream.range(0, BUYER_THREADS)
                        .mapToObj(thread -> CompletableFuture.runAsync(
                                () -> {
                                    while (left.getAndDecrement() > 0) {
                                        buy(paid, row);
                                    }
                                },
                                threads))
                        .toList()
                        .forEach(CompletableFuture::join);
                System.gc();
                heap.add(Math.round(10.0
                                * ManagementFactory.getMemoryMXBean()
                                        .getHeapMemoryUsage()
                                        .getUsed()
                                / (1 << 20))
                        / 10.0);
                System.err.println(sample * (requests / SAMPLES) + " requests; heap " + heap.get(sample - 1) + " MiB");
            }
            figures.put("tableRequests", requests);
            figures.put("tableRequestMillis", (TrainingBenchmark.processorNanos() - start) / 1e6 / requests);
            figures.put(
                    "tableEntriesPerRequest", (double) local.market().observe(1).nextSlot() / requests);
            figures.put("tableHeapMiB", heap);
        } finally {
            threads.shutdownNow();
        }
    }

    /** A fast machine reaches the provider's limit of unsettled answers, and on a busy one the provider declines. Both pass. */
    private static void buy(PaidPredictions paid, EncodedExamples row) {
        while (true) {
            try {
                var unused = paid.predict(row);
                return;
            } catch (RefusedException e) {
                if (!e.is(Code.NO_CAPACITY) && !e.code().equals("TIMEOUT")) {
                    throw e;
                }
                CompletableFuture.runAsync(() -> {}, Timer.MACHINE.after(250)).join();
            }
        }
    }
}
