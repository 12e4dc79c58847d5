package computer.autonet.app.bench;

import com.google.protobuf.UnsafeByteOperations;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.RollBook;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.proposal.Motion;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalRules;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.v1.SubmitRequest;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/** People vote on one proposal, each with the proof that it is a member; each vote is on disk before it is acknowledged. */
final class Votes implements Benchmark {
    private static final int PEOPLE_PER_SECOND = 10_000;
    private static final int MOST_PEOPLE = 100_000;

    /** Less than a process lets wait. */
    private static final int UNDER_WAY = 200;

    private static final long LIFE_MILLIS = 9 * 60 * 1000;
    private static final double MEBIBYTE = 1 << 20;

    /** A network in which only the founder of an organisation has something. */
    static Genesis ofOne(Ed25519Key founder) {
        return new Genesis(
                "bench",
                KnownVersions.latest(),
                1,
                Tables.with(Tables.empty(), founder.identity(), Amount.ofTokens(1)),
                Tables.empty(),
                founder.identity(),
                List.of(founder.identity()));
    }

    @Override
    public String name() {
        return "votes";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws InterruptedException {
        var keys = new Ed25519Key[Math.min(MOST_PEOPLE, PEOPLE_PER_SECOND * seconds)];
        Arrays.parallelSetAll(
                keys,
                i -> Ed25519Key.ofSeed(Hash.digest("autonet/bench/voter/" + i).toArray()));
        Ed25519Key founder = keys[0];
        Genesis genesis = ofOne(founder);
        try (Node node = Node.start(NodeConfig.embedded(scratch.resolve("node"), 0), genesis, new NoTraining())) {
            Hash network = genesis.networkId();
            ProcessId dao = found(node, founder, network);
            send(
                    node.api(),
                    keys.length,
                    i -> sign(
                            founder,
                            network,
                            dao,
                            new DaoCommand.Register(keys[i].identity(), Optional.empty()),
                            i + 1));
            ProcessId proposal = node.client()
                    .submit(
                            founder,
                            dao,
                            new DaoCommand.Propose("measured", "", "", List.of(new Alternative("", List.of()))))
                    .toCompletableFuture()
                    .join()
                    .created()
                    .get(0);
            RollBook book = RollBook.read(node.client(), motion(node, proposal))
                    .toCompletableFuture()
                    .join();
            var votes = new SubmitRequest[keys.length];
            Arrays.parallelSetAll(
                    votes,
                    i -> sign(
                            keys[i],
                            network,
                            proposal,
                            new ProposalCommand.Vote(
                                    List.of(i % 3 == 0 ? 0 : 1),
                                    book.entry(keys[i].identity()).orElseThrow()),
                            1));
            double before = heap();
            // Not all, since the last one would end the vote.
            double taken = send(node.api(), votes.length - 1, i -> votes[i]);
            var figures = new TreeMap<String, Object>();
            figures.put("members", votes.length);
            figures.put("votesPerSecond", (votes.length - 1) / taken);
            figures.put("mebibytesOfVotes", heap() - before);
            return figures;
        }
    }

    private static ProcessId found(Node node, Ed25519Key founder, Hash network) {
        long day = Duration.ofDays(1).toMillis();
        var charter = new Charter(
                new Electorate.People(List.of(founder.identity())),
                new Procedure.Vote(0, day, 0, 500_000, 500_001, true, false),
                0,
                0,
                Tables.empty(),
                day,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        return node.client()
                .submit(
                        founder,
                        ProcessId.owned(
                                Kind.ACCOUNT, network, founder.identity().address()),
                        new AccountCommand.Create(
                                new DaoCommand.Found(founder.identity(), "measured", "", charter, List.of()),
                                Amount.ZERO,
                                Asset.ATN))
                .toCompletableFuture()
                .join()
                .created()
                .get(0);
    }

    static Motion motion(Node node, ProcessId proposal) throws InterruptedException {
        while (true) {
            var state = (ProposalState) KindCodec.of(ProposalRules.KIND)
                    .stateFromProto(node.client()
                            .process(proposal, 0, 0)
                            .toCompletableFuture()
                            .join()
                            .state());
            if (state instanceof ProposalState.Put put) {
                return put.motion();
            }
            Thread.sleep(10);
        }
    }

    static SubmitRequest sign(Ed25519Key key, Hash network, ProcessId target, Command command, int nonce) {
        byte[] raw = MessageCodec.sign(key, network, target, command, nonce, System.currentTimeMillis() + LIFE_MILLIS)
                .raw()
                .toArray();
        return SubmitRequest.newBuilder()
                .setMessage(UnsafeByteOperations.unsafeWrap(raw))
                .build();
    }

    /** Sends messages in order, so many under way at a time; how many seconds it took until all were acknowledged. */
    private static double send(GatewayApi gateway, int count, IntFunction<SubmitRequest> messages)
            throws InterruptedException {
        return send(gateway, count, UNDER_WAY, messages);
    }

    static double send(GatewayApi gateway, int count, int underWay, IntFunction<SubmitRequest> messages)
            throws InterruptedException {
        // The messages of one signer are taken in order once its first is known.
        gateway.submit(messages.apply(0)).toCompletableFuture().join();
        var free = new Semaphore(underWay);
        var failed = new AtomicReference<Throwable>();
        long from = System.nanoTime();
        for (int i = 1; i < count && failed.get() == null; i++) {
            free.acquire();
            gateway.submit(messages.apply(i)).whenComplete((receipt, failure) -> {
                if (failure != null) {
                    failed.compareAndSet(null, failure);
                }
                free.release();
            });
        }
        free.acquire(underWay);
        if (failed.get() != null) {
            throw new IllegalStateException("a message was rejected", failed.get());
        }
        return (System.nanoTime() - from) / 1e9;
    }

    /** What is in use when the rest is swept, in MiB. */
    static double heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / MEBIBYTE;
    }
}
