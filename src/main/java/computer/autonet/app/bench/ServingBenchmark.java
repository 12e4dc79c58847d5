package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.ml.hub.PretrainedDecoder;
import computer.autonet.support.DaemonThreads;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Streams from {@code serve} over HTTP, alternating with llama.cpp on the same weights, threads and numbers of tokens. Times are
 * elapsed, and include the prompt. Prompts are random, so only a chat's next turn finds its prefix in the cache.
 */
final class ServingBenchmark implements Benchmark {
    private static final String MODEL = "HuggingFaceTB/SmolLM2-135M-Instruct";
    private static final String END_TOKEN = "2";

    /** As in {@code serve}. */
    private static final int MAX_THREADS = 8;

    private static final int STREAMS = 8;
    private static final int PROMPT_TOKENS = 16;
    private static final int NEW_TOKENS = 64;
    private static final int WARM_UP_RUNS = 3;
    private static final int MIN_RUNS = 2;

    /** Each is one token. With the template's 30, a chat begins with 1,000. */
    private static final List<String> WORDS = List.of("the", "river", "city", "and", "of", "light", "was", "old", "in");

    private static final int FIRST_TURN_WORDS = 970;
    private static final int NEXT_TURN_WORDS = 10;
    private static final int REPLY_TOKENS = 16;

    private final SplittableRandom random = new SplittableRandom(1);
    private final SortedMap<String, Object> figures = new TreeMap<>();

    @Override
    public String name() {
        return "serve";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException {
        Path model = PretrainedDecoder.fetch(MODEL, System.err::println).folder();
        int threads = Math.min(MAX_THREADS, Runtime.getRuntime().availableProcessors());
        figures.put("threads", threads);
        ExecutorService clients = Executors.newCachedThreadPool(DaemonThreads.named("autonet-bench"));
        try (LlamaCppPeer peer = startPeer(model, scratch, threads);
                ServerProcess server = ServerProcess.start(model, scratch)) {
            measureStreams(server, peer, clients, seconds);
            measureTurns(server, peer);
            compareMemory("final", server, peer);
        } finally {
            clients.shutdownNow();
        }
        return figures;
    }

    private @Nullable LlamaCppPeer startPeer(Path model, Path scratch, int threads) {
        try {
            LlamaCppPeer peer = LlamaCppPeer.start(model, scratch, threads);
            figures.put("peer", peer.description());
            return peer;
        } catch (IOException e) {
            System.err.println("no comparison with llama.cpp: " + e.getMessage() + "; run " + LlamaCppPeer.INSTALL);
            return null;
        }
    }

    private void measureStreams(ServerProcess server, @Nullable LlamaCppPeer peer, ExecutorService clients, int seconds)
            throws IOException {
        TrainingBenchmark.TimedRun[] runs = {
            () -> streams(server, clients, 1),
            () -> peer == null ? 0 : peer.streams(1, PROMPT_TOKENS, NEW_TOKENS),
            () -> streams(server, clients, STREAMS),
            () -> peer == null ? 0 : peer.streams(STREAMS, PROMPT_TOKENS, NEW_TOKENS)
        };
        TrainingBenchmark.meanTimes(WARM_UP_RUNS, 0, runs[0], runs[1]);
        compareMemory("oneStream", server, peer);
        TrainingBenchmark.meanTimes(1, 0, runs[2], runs[3]);
        double[] times = TrainingBenchmark.meanTimes(MIN_RUNS, seconds, runs);
        figures.put("oneStreamTokensPerSecond", NEW_TOKENS / times[0]);
        figures.put("eightStreamsTokensPerSecond", STREAMS * NEW_TOKENS / times[2]);
        figures.put("batchingSpeedup", STREAMS * times[0] / times[2]);
        if (peer != null) {
            figures.put("peerOneStreamTokensPerSecond", NEW_TOKENS / times[1]);
            figures.put("peerEightStreamsTokensPerSecond", STREAMS * NEW_TOKENS / times[3]);
            figures.put("oneStreamSpeedRatio", times[1] / times[0]);
            figures.put("eightStreamsSpeedRatio", times[3] / times[2]);
        }
    }

    private static ObjectNode greedy(int tokens) {
        ObjectNode request = JSON.createObjectNode().put("temperature", 0).put("max_tokens", tokens);
        request.putObject("logit_bias").put(END_TOKEN, -100);
        return request;
    }

    private double streams(ServerProcess server, ExecutorService clients, int count) throws IOException {
        long start = System.nanoTime();
        List<Future<ServerProcess.Answer>> answers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            ObjectNode request = greedy(NEW_TOKENS);
            ArrayNode prompt = request.putArray("prompt");
            random.ints(PROMPT_TOKENS, 0, LanguageBenchmark.SMOL_LM.vocabulary())
                    .forEach(prompt::add);
            answers.add(clients.submit(() -> server.stream("/completions", request)));
        }
        try {
            for (Future<ServerProcess.Answer> answer : answers) {
                if (answer.get().completionTokens() != NEW_TOKENS) {
                    throw new IOException("a stream ended early");
                }
            }
        } catch (ExecutionException e) {
            throw new IOException("a stream failed: " + e.getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the benchmark was interrupted", e);
        }
        return (System.nanoTime() - start) / 1e9;
    }

    /** The time to the first token of a long chat, and of its next turn. The first chat is a warm-up. */
    private void measureTurns(ServerProcess server, @Nullable LlamaCppPeer peer) throws IOException {
        double[] times = new double[4];
        for (int run = 0; run <= MIN_RUNS; run++) {
            ObjectNode request = greedy(REPLY_TOKENS);
            ArrayNode chat = request.putArray("messages");
            chat.addObject().put("role", "user").put("content", words(FIRST_TURN_WORDS));
            ServerProcess.Answer first = server.stream("/chat/completions", request);
            chat.addObject().put("role", "assistant").put("content", first.text());
            chat.addObject().put("role", "user").put("content", words(NEXT_TURN_WORDS));
            ServerProcess.Answer next = server.stream("/chat/completions", request);
            figures.put("firstTurnTokens", first.promptTokens());
            double weight = run == 0 ? 0 : 1.0 / MIN_RUNS;
            times[0] += weight * first.firstTokenSeconds();
            times[1] += weight * next.firstTokenSeconds();
            if (peer != null) {
                times[2] += weight * peer.streams(1, first.promptTokens(), 1);
                times[3] += weight
                        * peer.extend(Math.max(1, next.promptTokens() - first.promptTokens() - REPLY_TOKENS + 1));
            }
        }
        figures.put("firstTurnSeconds", times[0]);
        figures.put("nextTurnSeconds", times[1]);
        figures.put("nextTurnSpeedup", times[0] / times[1]);
        if (peer != null) {
            figures.put("peerFirstTurnSeconds", times[2]);
            figures.put("peerNextTurnSeconds", times[3]);
        }
    }

    private String words(int count) {
        return random.ints(count, 0, WORDS.size()).mapToObj(WORDS::get).collect(Collectors.joining(" "));
    }

    /** The peaks so far. The server's includes its prefix cache, which keeps each earlier request. */
    private void compareMemory(String phase, ServerProcess server, @Nullable LlamaCppPeer peer) throws IOException {
        OptionalDouble own = LanguageBenchmark.peakMegabytes(server.process().toHandle());
        OptionalDouble other = peer == null ? OptionalDouble.empty() : peer.peakMegabytes();
        own.ifPresent(megabytes -> figures.put(phase + "Megabytes", megabytes));
        if (own.isPresent() && other.isPresent()) {
            figures.put(phase + "PeerMegabytes", other.getAsDouble());
            figures.put(phase + "MemoryRatio", own.getAsDouble() / other.getAsDouble());
        }
    }
}
