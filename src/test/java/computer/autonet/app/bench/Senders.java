package computer.autonet.app.bench;

import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.v1.SubmitRequest;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/** Clients that have signed all their messages before they send the first, and have one message under way each. */
final class Senders {
    static final int COUNT = 256;

    /** Short enough that all messages are still valid when their turn comes. */
    private static final long LIFE_MILLIS = 9 * 60 * 1000;

    /** More than two cores take. Where a machine takes more, the measurement ends when the first sender has sent all. */
    private static final int MOST_PER_SECOND = 14_000;

    /** For so long a JVM compiles what it runs, with half of two cores. */
    private static final int WARM_UP_SECONDS = 30;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final GatewayApi gateway;
    private final SubmitRequest[][] messages;
    private final int seconds;
    private final LongSupplier cpuNanos;
    private final long measureFrom;
    private final AtomicLong end;
    private final CountDownLatch done = new CountDownLatch(COUNT);
    private final AtomicInteger counted = new AtomicInteger();
    private final AtomicReference<Throwable> failed = new AtomicReference<>();
    private final long[] micros;
    private final AtomicLong cpuFromNanos = new AtomicLong();

    private Senders(GatewayApi gateway, SubmitRequest[][] messages, int seconds, LongSupplier cpuNanos) {
        this.gateway = gateway;
        this.messages = messages;
        this.seconds = seconds;
        this.cpuNanos = cpuNanos;
        this.measureFrom = System.nanoTime() + warmUp(seconds) * NANOS_PER_SECOND;
        this.end = new AtomicLong(measureFrom + seconds * NANOS_PER_SECOND);
        this.micros = new long[COUNT * messages[0].length];
    }

    static List<Ed25519Key> keys() {
        return IntStream.range(0, COUNT)
                .mapToObj(
                        i -> Ed25519Key.ofSeed(Hash.digest("autonet/bench/" + i).toArray()))
                .toList();
    }

    /**
     * Warms up, and then measures.
     *
     * @param cpuNanos processor time of clients and node: says what a message costs also where other programs take the cores
     */
    static SortedMap<String, Object> measure(GatewayApi gateway, Hash network, int seconds, LongSupplier cpuNanos)
            throws InterruptedException {
        SubmitRequest[][] messages = signed(network, seconds);
        return new Senders(gateway, messages, seconds, cpuNanos).run();
    }

    /** Less for whoever wants a short look only. */
    static int warmUp(int seconds) {
        return Math.min(WARM_UP_SECONDS, 3 * seconds);
    }

    /** Processor time that a process has used so far. */
    static long cpuNanos(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
    }

    private static SubmitRequest[][] signed(Hash network, int seconds) {
        int each = MOST_PER_SECOND * (warmUp(seconds) + seconds + 1) / COUNT;
        long expires = System.currentTimeMillis() + LIFE_MILLIS;
        List<Ed25519Key> keys = keys();
        var messages = new SubmitRequest[COUNT][each];
        Arrays.parallelSetAll(messages, i -> {
            Ed25519Key key = keys.get(i);
            ProcessId target =
                    ProcessId.owned(Kind.SOLVER, network, key.identity().address());
            var row = new SubmitRequest[each];
            for (int n = 0; n < each; n++) {
                var command = new SolverCommand.Declare(1 + n % 2, List.of());
                byte[] raw = MessageCodec.sign(key, network, target, command, n + 1, expires)
                        .raw()
                        .toArray();
                row[n] = SubmitRequest.newBuilder()
                        .setMessage(UnsafeByteOperations.unsafeWrap(raw))
                        .build();
            }
            return row;
        });
        return messages;
    }

    private SortedMap<String, Object> run() throws InterruptedException {
        for (int i = 0; i < COUNT; i++) {
            send(i, 0);
        }
        done.await();
        long cpuToNanos = cpuNanos.getAsLong();
        Throwable failure = failed.get();
        if (failure != null) {
            throw new IllegalStateException("a message was rejected", failure);
        }
        int count = counted.get();
        if (count == 0) {
            throw new IllegalStateException("nothing was acknowledged in " + seconds + " s: measure for longer");
        }
        Arrays.sort(micros, 0, count);
        var figures = new TreeMap<String, Object>();
        figures.put("messagesPerSecond", count * (double) NANOS_PER_SECOND / (end.get() - measureFrom));
        figures.put("cpuMicrosPerMessage", (cpuToNanos - cpuFromNanos.get()) / 1e3 / count);
        figures.put("p50Millis", micros[count / 2] / 1e3);
        figures.put("p99Millis", micros[(int) (count * 0.99)] / 1e3);
        figures.put("senders", COUNT);
        return figures;
    }

    private void send(int sender, int number) {
        long sent = System.nanoTime();
        if (number == messages[sender].length) {
            end.accumulateAndGet(sent, Math::min);
        }
        if (sent >= end.get()) {
            done.countDown();
            return;
        }
        gateway.submit(messages[sender][number]).whenComplete((receipt, failure) -> {
            long now = System.nanoTime();
            if (failure != null) {
                failed.compareAndSet(null, failure);
                done.countDown();
                return;
            }
            if (now >= measureFrom && now < end.get()) {
                if (counted.get() == 0) {
                    cpuFromNanos.compareAndSet(0, cpuNanos.getAsLong());
                }
                micros[counted.getAndIncrement()] = (now - sent) / 1_000;
            }
            send(sender, number + 1);
        });
    }
}
