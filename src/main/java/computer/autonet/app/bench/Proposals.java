package computer.autonet.app.bench;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RollBook;
import computer.autonet.client.Subscription;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Measure;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoEvent;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.Tabled;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;

/** As many proposals as an organisation can have open: each member puts one, each is decided, and each pays something. */
final class Proposals implements Benchmark {
    private static final int MEMBERS = 1_000;

    /** Each begins a process of its own, which takes longer than a vote. */
    private static final int UNDER_WAY = 20;

    private static final long LOOK_AGAIN_MILLIS = 20;

    @Override
    public String name() {
        return "proposals";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws InterruptedException {
        Map<Identity, Ed25519Key> members = new HashMap<>();
        var keys = new Ed25519Key[MEMBERS];
        for (int i = 0; i < MEMBERS; i++) {
            keys[i] =
                    Ed25519Key.ofSeed(Hash.digest("autonet/bench/proposer/" + i).toArray());
            members.put(keys[i].identity(), keys[i]);
        }
        Ed25519Key founder = keys[0];
        Genesis genesis = Votes.ofOne(founder);
        try (Node node = Node.start(NodeConfig.embedded(scratch.resolve("node"), 0), genesis, new NoTraining())) {
            Hash network = genesis.networkId();
            ProcessId dao = found(node, founder, network, List.copyOf(members.keySet()));
            double before = Votes.heap();
            var figures = new TreeMap<String, Object>();
            figures.put("proposals", MEMBERS);
            var pay = new Measure.Pay(
                    Asset.ATN, List.of(new Payment(founder.identity().address(), new Amount(BigInteger.ONE))));
            var propose = new DaoCommand.Propose("measured", "", "", List.of(new Alternative("", List.of(pay))));
            figures.put(
                    "secondsToPropose",
                    Votes.send(node.api(), MEMBERS, UNDER_WAY, i -> Votes.sign(keys[i], network, dao, propose, 1)));
            List<Tabled> open = List.copyOf(state(node, dao).proposals().values());
            // All were put to the same members, so that one roll serves for all.
            RollBook book = RollBook.read(
                            node.client(), Votes.motion(node, open.get(0).proposal()))
                    .toCompletableFuture()
                    .join();
            for (Tabled tabled : open) {
                Votes.motion(node, tabled.proposal());
            }
            figures.put("mebibytesWhenOpen", Votes.heap() - before);
            var left = new CountDownLatch(MEMBERS);
            long from = System.nanoTime();
            try (Subscription watch = node.client()
                    .watch(
                            dao,
                            0,
                            entry -> entry.draft().events().stream()
                                    .filter(DaoEvent.Executed.class::isInstance)
                                    .forEach(event -> left.countDown()))) {
                Votes.send(node.api(), MEMBERS, UNDER_WAY, i -> {
                    Identity author = open.get(i).author();
                    return Votes.sign(
                            Tables.at(members, author),
                            network,
                            open.get(i).proposal(),
                            new ProposalCommand.Vote(
                                    List.of(1), book.entry(author).orElseThrow()),
                            1);
                });
                figures.put("secondsToDecide", (System.nanoTime() - from) / 1e9);
                left.await();
            }
            figures.put("secondsUntilAllArePaid", (System.nanoTime() - from) / 1e9);
            return figures;
        }
    }

    private static DaoState.Founded state(Node node, ProcessId dao) {
        return node.client()
                .state(dao, DaoState.Founded.class)
                .toCompletableFuture()
                .join()
                .orElseThrow();
    }

    private static ProcessId found(Node node, Ed25519Key founder, Hash network, List<Identity> members)
            throws InterruptedException {
        long day = Duration.ofDays(1).toMillis();
        var charter = new Charter(
                new Electorate.Named(),
                new Procedure.Signatures(1, day),
                0,
                0,
                Tables.with(Tables.empty(), Asset.ATN, Amount.ofTokens(1)),
                day,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
        ProcessId dao = node.client()
                .submit(
                        founder,
                        ProcessId.owned(
                                Kind.ACCOUNT, network, founder.identity().address()),
                        new AccountCommand.Create(
                                new DaoCommand.Found(founder.identity(), "measured", "", charter, members),
                                Amount.ofTokens(1),
                                Asset.ATN))
                .toCompletableFuture()
                .join()
                .created()
                .get(0);
        while (node.client()
                .state(dao, DaoState.Founded.class)
                .toCompletableFuture()
                .join()
                .isEmpty()) {
            Thread.sleep(LOOK_AGAIN_MILLIS);
        }
        return dao;
    }
}
