package computer.autonet.app.bench;

import com.google.protobuf.UnsafeByteOperations;
import com.sun.management.OperatingSystemMXBean;
import computer.autonet.adapter.wasm.Programs;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.Evaluator;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Kernel;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Result;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.v1.GetAnswerRequest;
import computer.autonet.v1.SubmitRequest;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/** Users' programs: messages that are taken, and messages that are answered. */
final class ProgramMessages implements Benchmark {
    private static final int PROGRAMS = 8;
    private static final int MOST_PER_SECOND = 9_000;
    private static final int UNDER_WAY = 200;
    private static final int COLD_MESSAGES = 1_000;
    private static final int BATCH = 200;
    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final int GREEDY_MESSAGES = 20;

    /** Programs that end never, take all memory, or send without an end. */
    private static final List<String> GREEDY = List.of(
            "Handlers.add('add', 'Add', function(m) while true do end end)",
            "Handlers.add('add', 'Add', function(m) t = {} while true do t[#t + 1] = ('x'):rep(65536) .. #t end end)",
            "Handlers.add('add', 'Add', function(m) for i = 1, 100000 do Send({Target = ao.id, Action = 'No'}) end end)");

    private static final String COUNTER =
            "n = 0 Handlers.add('add', 'Add', function(m) n = n + 1 m.reply({Count = n}) end)";

    private final Ed25519Key key =
            Ed25519Key.ofSeed(Hash.digest("autonet/bench/programs").toArray());
    private final AtomicLong anchors = new AtomicLong();

    @Override
    public String name() {
        return "programs";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        var genesis = new Genesis(
                "bench",
                KnownVersions.latest().with(Parameter.PROGRAM_HOURLY_GAS, 1_000_000_000_000_000L),
                1,
                Tables.with(Tables.empty(), key.identity(), Amount.ofTokens(1_000)),
                Tables.empty(),
                key.identity(),
                List.of(key.identity()));
        var figures = new TreeMap<String, Object>();
        byte[] counter;
        try (InputStream module = ProgramMessages.class.getResourceAsStream("counter.wasm")) {
            if (module == null) {
                throw new IllegalStateException("this build lacks counter.wasm: build it again");
            }
            counter = module.readAllBytes();
        }
        Bytes lua = Tables.at(new Programs().library(), "lua");
        figures.put("assemblyscriptPerCpuSecond", new Machine(genesis, Bytes.of(counter), "").perCpuSecond(seconds));
        long begin = System.nanoTime();
        var machine = new Machine(genesis, lua, COUNTER);
        figures.put("firstStartMillis", (System.nanoTime() - begin) / 1e6);
        figures.put("luaPerCpuSecond", machine.perCpuSecond(seconds));
        figures.put("coldStartMillis", machine.coldStartMillis());
        figures.putAll(hosted(genesis, scratch, counter, seconds));
        return figures;
    }

    private DataItem item(Optional<Hash> target, String data, Tag... own) {
        List<Tag> tags = new ArrayList<>(List.of(new Tag("Data-Protocol", "ao"), new Tag("Variant", "ao.TN.1")));
        tags.addAll(List.of(own));
        Bytes anchor =
                Bytes.of(String.format("%032d", anchors.incrementAndGet()).getBytes(StandardCharsets.US_ASCII));
        return DataItem.sign(key, target, Optional.of(anchor), tags, Bytes.of(data.getBytes(StandardCharsets.UTF_8)));
    }

    private DataItem founding(BlobId module, String source) {
        return item(
                Optional.empty(),
                source,
                new Tag("Type", "Process"),
                new Tag("On-Boot", "Data"),
                new Tag("Module", ProgramState.text(module.hash())));
    }

    private DataItem add(ProcessId program) {
        return item(Optional.of(program.hash()), "", new Tag("Action", "Add"));
    }

    private static double cpuSeconds() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime() / 1e9;
    }

    /** A program's log in memory, so that nothing is measured but the machine. */
    private final class Machine implements Evaluator.Shelf {
        private final Map<BlobId, Bytes> blobs = new HashMap<>();
        private final Genesis genesis;
        private final ProcessId program;
        private final Programs programs = new Programs();
        private Kernel<?, ?, ?> kernel;
        private ProcessState<?> state;
        private long nowMillis = 1;

        Machine(Genesis genesis, Bytes module, String source) {
            this.genesis = genesis;
            DataItem founding = founding(keep(module), source);
            this.program = ((MessageCodec.Accepted) MessageCodec.parse(founding.raw())).target(genesis.networkId());
            this.kernel = KindCodec.of(program.kind()).kernel(genesis, new ConstitutionGuard());
            this.state = kernel.initial(program);
            take(founding);
            answer(programs);
        }

        @Override
        public Optional<Bytes> blob(BlobId id) {
            return Optional.ofNullable(blobs.get(id));
        }

        @Override
        public BlobId keep(Bytes content) {
            BlobId id = BlobId.of(content.toArray());
            blobs.put(id, content);
            return id;
        }

        private void take(DataItem item) {
            offer(((MessageCodec.Accepted) MessageCodec.parse(item.raw(), genesis.networkId())).input());
        }

        private void offer(Input input) {
            offer(kernel, input);
        }

        @SuppressWarnings("unchecked") // the state is of this kernel's kind
        private <S, C extends Command, E extends Event> void offer(Kernel<S, C, E> rules, Input input) {
            var before = (ProcessState<S>) state;
            var record = (Outcome.Record) rules.decide(before, input, ++nowMillis, 1);
            SealedEntry entry = EntryCodec.seal(program, record.draft(), before.head());
            state = rules.evolve(before, entry.draft(), entry.hash());
        }

        /** Computes what waits, and takes it into the log. */
        private void answer(Programs by) {
            for (var job = awaited(kernel); job.isPresent(); job = awaited(kernel)) {
                offer(new Input.Computed((Result) by.evaluate(job.get().input(), this)));
            }
        }

        @SuppressWarnings("unchecked") // the state is of this kernel's kind
        private <S> Optional<computer.autonet.protocol.process.Job> awaited(Kernel<S, ?, ?> rules) {
            return rules.awaited((ProcessState<S>) state);
        }

        double perCpuSecond(int seconds) {
            long begin = System.nanoTime();
            long answered = 0;
            double cpu = 0;
            while (System.nanoTime() - begin < seconds * NANOS_PER_SECOND * 3 / 2) {
                for (int i = 0; i < BATCH; i++) {
                    take(add(program));
                }
                double before = cpuSeconds();
                answer(programs);
                if (System.nanoTime() - begin > seconds * NANOS_PER_SECOND / 2) {
                    cpu += cpuSeconds() - before;
                    answered += BATCH;
                }
            }
            return answered / cpu;
        }

        /** From nothing but the log and its blobs to the answer to one more message. */
        double coldStartMillis() {
            // Up to the next image, and then as many messages as come before the one after it.
            while (((ProgramState) state.domain()).inbox().size() > BATCH) {
                take(add(program));
                answer(programs);
            }
            for (int i = ((ProgramState) state.domain()).inbox().size(); i < COLD_MESSAGES - 2; i++) {
                take(add(program));
            }
            answer(programs);
            take(add(program));
            long begin = System.nanoTime();
            answer(new Programs());
            return (System.nanoTime() - begin) / 1e6;
        }
    }

    /** Of a whole node: messages that are on disk and acknowledged, and programs that have begun and answered. */
    private Map<String, Object> hosted(Genesis genesis, Path scratch, byte[] module, int seconds)
            throws IOException, InterruptedException {
        try (Node node = Node.start(NodeConfig.embedded(scratch.resolve("node"), 0), genesis, new NoTraining())) {
            GatewayApi gateway = node.api();
            var client = new NetworkClient(gateway);
            BlobId id = client.putBlob(key, module).toCompletableFuture().join();
            List<ProcessId> programs = new ArrayList<>();
            for (int i = 0; i < PROGRAMS; i++) {
                programs.add(client.submit(founding(id, ""))
                        .toCompletableFuture()
                        .join()
                        .process());
            }
            var messages = new SubmitRequest[MOST_PER_SECOND * seconds];
            Arrays.parallelSetAll(
                    messages,
                    i -> SubmitRequest.newBuilder()
                            .setMessage(UnsafeByteOperations.unsafeWrap(
                                    add(programs.get(i % PROGRAMS)).raw().toArray()))
                            .build());
            double founded = perSecond(seconds, Integer.MAX_VALUE, i -> answered(gateway, founding(id, "")));
            double alone = p99Millis(gateway, programs.get(0), seconds);
            // Last: the JVM compiles what computes the answers meanwhile, and that would be measured, too.
            double scheduled = perSecond(seconds, messages.length, i -> gateway.submit(messages[i]));
            BlobId lua = BlobId.of(Tables.at(new Programs().library(), "lua").toArray());
            for (String source : GREEDY) {
                for (int i = 0; i < Runtime.getRuntime().availableProcessors(); i++) {
                    ProcessId greedy = client.submit(founding(lua, source))
                            .toCompletableFuture()
                            .join()
                            .process();
                    for (int j = 0; j < GREEDY_MESSAGES; j++) {
                        client.submit(add(greedy)).toCompletableFuture().join();
                    }
                }
            }
            return Map.of(
                    "scheduledPerSecond",
                    scheduled,
                    "foundedPerSecond",
                    founded,
                    "answerP99Millis",
                    alone,
                    "answerP99BesideGreedyMillis",
                    p99Millis(gateway, programs.get(0), seconds));
        }
    }

    private static CompletionStage<?> answered(GatewayApi gateway, DataItem message) {
        return new NetworkClient(gateway)
                .submit(message)
                .thenCompose(receipt -> gateway.getAnswer(GetAnswerRequest.newBuilder()
                        .setProgram(Ids.toProto(receipt.process()))
                        .setMessage(Ids.bytes(message.id()))
                        .build()));
    }

    /** From sending a message to having its answer, one after the other: all but a hundredth are faster. */
    private double p99Millis(GatewayApi gateway, ProcessId program, int seconds) {
        List<Long> nanos = new ArrayList<>();
        long end = System.nanoTime() + seconds * NANOS_PER_SECOND;
        while (System.nanoTime() < end) {
            DataItem message = add(program);
            long begin = System.nanoTime();
            answered(gateway, message).toCompletableFuture().join();
            nanos.add(System.nanoTime() - begin);
        }
        nanos.sort(Comparator.naturalOrder());
        return nanos.get(nanos.size() * 99 / 100) / 1e6;
    }

    /** How often something comes to its end in a second, with many under way. */
    private static double perSecond(int seconds, int most, IntFunction<CompletionStage<?>> work)
            throws InterruptedException {
        long end = System.nanoTime() + seconds * NANOS_PER_SECOND * 3 / 2;
        long measureFrom = end - seconds * NANOS_PER_SECOND;
        var places = new Semaphore(UNDER_WAY);
        var done = new AtomicLong();
        var failed = new AtomicReference<Throwable>();
        for (int next = 0; next < most && System.nanoTime() < end && failed.get() == null; next++) {
            places.acquire();
            work.apply(next).whenComplete((result, failure) -> {
                places.release();
                long now = System.nanoTime();
                if (failure != null) {
                    failed.compareAndSet(null, failure);
                } else if (now >= measureFrom && now < end) {
                    done.incrementAndGet();
                }
            });
        }
        places.acquire(UNDER_WAY);
        if (failed.get() != null) {
            throw new IllegalStateException("a message was rejected", failed.get());
        }
        return (double) done.get() / seconds;
    }
}
