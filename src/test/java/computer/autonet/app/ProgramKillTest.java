package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestCassandra;
import computer.autonet.testkit.ThreeNodes;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.TryMessageRequest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes are killed while one program passes messages on to another: each arrives once. */
@org.junit.jupiter.api.Tag("faults")
@org.junit.jupiter.api.Tag("alone")
class ProgramKillTest {
    /** Each node once; {@link ProgramsSoak} goes on. */
    private static final int KILLS = 3;

    private static final long BETWEEN_SECONDS = 4;

    /** One item in so many is sent once more at the end. */
    private static final int REPEATED = 50;

    /** Between two messages of a sender, so that a node that starts has some of the processor. */
    private static final Duration PACE = Duration.ofMillis(100);

    private static final Duration ARRIVAL = Duration.ofSeconds(90);

    private static final String SINK = """
        seen, count, twice = {}, 0, 0
        Handlers.add('take', 'Take', function(m)
          if seen[m.Number] then twice = twice + 1 end
          seen[m.Number], count = true, count + 1
        end)
        Handlers.add('tell', 'Tell', function(m) m.reply({Data = count .. ' ' .. twice}) end)
        """;

    /** After each of which the same item is sent again: it counts once, whatever became of it before. */
    private static final AtomicInteger failures = new AtomicInteger();

    @TempDir
    private Path folder;

    /** An item, and what its sender was told when it was taken. */
    private record Taken(DataItem item, Receipt receipt) {}

    private static DataItem item(SigningKey key, Optional<ProcessId> target, String data, Tag... own) {
        List<Tag> tags = new ArrayList<>(List.of(new Tag("Data-Protocol", "ao"), new Tag("Variant", "ao.TN.1")));
        tags.addAll(List.of(own));
        return DataItem.sign(
                key,
                target.map(ProcessId::hash),
                Optional.empty(),
                tags,
                Bytes.of(data.getBytes(StandardCharsets.UTF_8)));
    }

    private static Receipt submit(NetworkClient client, DataItem item) {
        while (true) {
            try {
                return client.submit(item).toCompletableFuture().join();
            } catch (CompletionException e) {
                failures.incrementAndGet();
            }
        }
    }

    private static ProcessId spawn(NetworkClient client, SigningKey key, String source) {
        Hash lua = Evaluators.library("lua").orElseThrow().hash();
        DataItem founding = item(
                key,
                Optional.empty(),
                source,
                new Tag("Type", "Process"),
                new Tag("On-Boot", "Data"),
                new Tag("Module", ProgramState.text(lua)));
        return submit(client, founding).process();
    }

    @Test
    void prog05WhatAProgramSendsArrivesOnceWhileNodesAreKilled() throws Exception {
        System.out.println(run(folder, "programs", KILLS, BETWEEN_SECONDS));
    }

    /**
     * @param seconds from a start to the next kill, and from that to the next start
     * @return what it did
     */
    static String run(Path folder, String network, int kills, long seconds) throws Exception {
        failures.set(0);
        ExecutorService senders = Executors.newFixedThreadPool(ThreeNodes.NAMES.size());
        try (ThreeNodes cluster = ThreeNodes.onLoopback(folder, TestCassandra.shared(), network, false);
                var stranger = new Local()) {
            List<NetworkClient> clients = new ArrayList<>();
            for (int port : cluster.gateways) {
                clients.add(stranger.client(stranger.gateway("127.0.0.1", port)));
            }
            SigningKey key = cluster.keys(0).signer("proposer");
            ProcessId sink = spawn(clients.get(0), key, SINK);
            ProcessId gate = spawn(
                    clients.get(0),
                    key,
                    "Handlers.add('pass', 'Pass', function(m) Send({Target = '" + ProgramState.text(sink.hash())
                            + "', Action = 'Take', Number = m.Number}) end)");
            var sent = new AtomicInteger();
            var over = new AtomicBoolean();
            var taken = new ConcurrentLinkedQueue<Taken>();
            List<Future<?>> sending = new ArrayList<>();
            for (NetworkClient client : clients) {
                sending.add(senders.submit(() -> {
                    while (!over.get()) {
                        int number = sent.incrementAndGet();
                        DataItem item = item(
                                key, Optional.of(gate), "", new Tag("Action", "Pass"), new Tag("Number", number + ""));
                        Receipt receipt = submit(client, item);
                        if (number % REPEATED == 1) {
                            taken.add(new Taken(item, receipt));
                        }
                        LockSupport.parkNanos(PACE.toNanos());
                    }
                }));
            }
            var pause = new CountDownLatch(1);
            for (int kill = 0; kill < kills; kill++) {
                pause.await(seconds, TimeUnit.SECONDS);
                int victim = kill % ThreeNodes.NAMES.size();
                cluster.nodes.get(victim).kill();
                pause.await(seconds, TimeUnit.SECONDS);
                cluster.again(victim);
            }
            over.set(true);
            for (Future<?> each : sending) {
                each.get(Patience.seconds(ARRIVAL.toSeconds()), TimeUnit.SECONDS);
            }
            for (Taken before : taken) {
                assertThat(submit(clients.get(0), before.item()))
                        .as("what is told about an item that was taken long ago")
                        .isEqualTo(before.receipt());
            }
            String expected = sent.get() + " 0";
            String told = "";
            GatewayService first = stranger.gateway("127.0.0.1", cluster.gateways.get(0));
            long end = Patience.until(ARRIVAL.toSeconds());
            while (!told.equals(expected) && System.nanoTime() < end) {
                pause.await(500, TimeUnit.MILLISECONDS);
                told = tell(first, sink);
            }
            assertThat(told)
                    .as(
                            "messages that arrived, and those that came twice; the programs are at %s and %s",
                            standing(clients.get(0), gate), standing(clients.get(0), sink))
                    .isEqualTo(expected);
            return sent + " messages, " + kills + " kills, sent again " + failures + " times";
        } finally {
            senders.shutdownNow();
        }
    }

    private static String standing(NetworkClient client, ProcessId program) {
        var state = (ProgramState) KindCodec.of(program.kind())
                .stateFromProto(client.process(program, 0, 1)
                        .toCompletableFuture()
                        .join()
                        .state());
        return state.answered() + " of " + state.next() + " with " + state.tank();
    }

    /** Nothing while the sink's shard moves. */
    private static String tell(GatewayService gateway, ProcessId sink) throws Exception {
        var question = TryMessageRequest.newBuilder()
                .setProgram(Ids.toProto(sink))
                .setMessage("{\"Tags\":[{\"name\":\"Action\",\"value\":\"Tell\"}]}")
                .build();
        String reply = Local.await(
                gateway.tryMessage(question).handle((told, failure) -> failure == null ? told.getReply() : "{}"), 60);
        return new ObjectMapper().readTree(reply).at("/Messages/0/Data").asText();
    }
}
