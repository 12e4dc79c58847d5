package computer.autonet.app.bench;

import com.google.protobuf.UnsafeByteOperations;
import com.sun.management.OperatingSystemMXBean;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.v1.SubmitRequest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Signed messages to one process, as many under way as may wait there: what one log takes, each entry on disk before it is
 * acknowledged. The messages are signed beforehand.
 */
final class OneProcess implements Benchmark {
    /** Less than a process lets wait. */
    private static final int UNDER_WAY = 200;

    private static final long LIFE_MILLIS = 9 * 60 * 1000;
    private static final int MOST_PER_SECOND = 12_000;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    @Override
    public String name() {
        return "process";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Ed25519Key key = Ed25519Key.ofSeed(Hash.digest("autonet/bench/process").toArray());
        var genesis = new Genesis(
                "bench",
                KnownVersions.latest(),
                1,
                Tables.with(Tables.empty(), key.identity(), Amount.ofTokens(1)),
                Tables.empty(),
                key.identity(),
                List.of(key.identity()));
        try (Node node = Node.start(NodeConfig.embedded(scratch.resolve("node"), 0), genesis, new NoTraining())) {
            SubmitRequest[] messages = sign(genesis, key, MOST_PER_SECOND * (seconds + seconds / 2 + 1));
            node.api().submit(messages[0]).toCompletableFuture().join();
            return new Run(node.api(), messages, seconds).figures();
        }
    }

    private static SubmitRequest[] sign(Genesis genesis, Ed25519Key key, int count) {
        ProcessId target =
                ProcessId.owned(Kind.SOLVER, genesis.networkId(), key.identity().address());
        long expires = System.currentTimeMillis() + LIFE_MILLIS;
        var messages = new SubmitRequest[count];
        Arrays.parallelSetAll(messages, i -> {
            var command = new SolverCommand.Declare(1 + i % 2, List.of());
            byte[] raw = MessageCodec.sign(key, genesis.networkId(), target, command, i + 1L, expires)
                    .raw()
                    .toArray();
            return SubmitRequest.newBuilder()
                    .setMessage(UnsafeByteOperations.unsafeWrap(raw))
                    .build();
        });
        return messages;
    }

    /** All messages in the order of their nonces, each sent when an earlier one is acknowledged. */
    private static final class Run {
        private final GatewayApi gateway;
        private final SubmitRequest[] messages;
        private final int seconds;
        private final long measureFrom;
        private final long end;
        private final long[] micros;
        private final CountDownLatch done = new CountDownLatch(UNDER_WAY);
        private final AtomicReference<Throwable> failed = new AtomicReference<>();
        private int next = 1;
        private int counted;
        private long cpuFromNanos;

        Run(GatewayApi gateway, SubmitRequest[] messages, int seconds) {
            this.gateway = gateway;
            this.messages = messages;
            this.seconds = seconds;
            this.micros = new long[messages.length];
            this.measureFrom = System.nanoTime() + seconds * NANOS_PER_SECOND / 2;
            this.end = measureFrom + seconds * NANOS_PER_SECOND;
        }

        SortedMap<String, Object> figures() throws InterruptedException {
            for (int i = 0; i < UNDER_WAY; i++) {
                send();
            }
            done.await();
            Throwable failure = failed.get();
            if (failure != null) {
                throw new IllegalStateException("a message was rejected", failure);
            }
            Arrays.sort(micros, 0, counted);
            var figures = new TreeMap<String, Object>();
            figures.put("entriesPerSecond", (double) counted / seconds);
            figures.put("cpuMicrosPerEntry", (cpuNanos() - cpuFromNanos) / 1e3 / counted);
            figures.put("p50Millis", micros[counted / 2] / 1e3);
            figures.put("p99Millis", micros[(int) (counted * 0.99)] / 1e3);
            figures.put("underWay", UNDER_WAY);
            return figures;
        }

        /** Of the whole JVM: says what an entry costs also where other programs take the cores. */
        private static long cpuNanos() {
            return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
        }

        /** In turn, because the process takes nonces one by one. */
        private synchronized void send() {
            long sent = System.nanoTime();
            if (next == messages.length || sent > end || failed.get() != null) {
                done.countDown();
                return;
            }
            gateway.submit(messages[next++]).whenComplete((receipt, failure) -> {
                if (failure != null) {
                    failed.compareAndSet(null, failure);
                }
                acknowledged(sent);
                send();
            });
        }

        private synchronized void acknowledged(long sent) {
            long now = System.nanoTime();
            if (now >= measureFrom && now < end) {
                if (counted == 0) {
                    cpuFromNanos = cpuNanos();
                }
                micros[counted++] = (now - sent) / 1_000;
            }
        }
    }
}
