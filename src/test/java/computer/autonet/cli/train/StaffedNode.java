package computer.autonet.cli.train;

import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Subscription;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.MemorySnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A real node whose workers join every project of the owner. The keystore {@code keys} has the owner and a stranger.
 *
 * @param extraSolvers a trainer with which the owner and the stranger also solve. Each has its own engine, and so really checks the other
 */
record StaffedNode(Path folder, String settings, Optional<Trainer> extraSolvers) {
    static final int OWNER = 0;
    static final int STRANGER = 8;

    interface Steps {
        void run(Node node) throws Exception;
    }

    static String members() {
        return "--member="
                + IntStream.range(1, STRANGER)
                        .mapToObj(person -> Town.key(person).identity().toString())
                        .collect(Collectors.joining(","));
    }

    static String gateway(Node node) {
        return "--gateway=127.0.0.1:" + node.gateway().orElseThrow().getPort();
    }

    private Genesis genesis(Law law) throws IOException {
        Files.writeString(folder.resolve("keys.password"), "a long password");
        KeyFiles.Store keys = new Pkcs12KeyFiles().create(folder.resolve("keys.p12"), "a long password".toCharArray());
        keys.add("p" + OWNER, (Ed25519Key) Town.key(OWNER));
        keys.add("p" + STRANGER, (Ed25519Key) Town.key(STRANGER));
        var funds = new TreeMap<Identity, Amount>();
        for (int person = 0; person <= STRANGER; person++) {
            funds.put(Town.key(person).identity(), Amount.ofTokens(100_000));
        }
        return FirstGenesis.of(
                "confidential",
                law,
                1,
                funds,
                Tables.empty(),
                Town.key(STRANGER + 1).identity(),
                List.of());
    }

    void run(Law law, Steps steps) throws Exception {
        Genesis genesis = genesis(law);
        ExecutorService threads = Executors.newCachedThreadPool();
        try (Node node = Node.start(
                        ConfigFactory.parseString(settings)
                                .withFallback(NodeConfig.embedded(folder.resolve("node"), 0)),
                        genesis,
                        DispatchingTrainer.withThreads(1));
                var engine = engine(node, node.trainer(), "work", threads);
                var owners = engine(node, extraSolvers.orElse(node.trainer()), "owners-work", threads);
                var strangers = engine(node, extraSolvers.orElse(node.trainer()), "strangers-work", threads);
                var certifier = new Certifier(
                                node.client(),
                                () -> Stream.of(engine, owners, strangers)
                                        .flatMap(each -> each.members().stream())
                                        .toList(),
                                () -> true,
                                new MemorySnapshot())
                        .start()) {
            node.joined().toCompletableFuture().join();
            NetworkInfo info = Town.get(node.client().network());
            for (int person = 1; person < STRANGER; person++) {
                SigningKey key = Town.key(person);
                Town.get(node.client()
                        .submit(
                                key,
                                info.owned(Kind.ACCOUNT, key.identity().address()),
                                AccountCommand.RegisterKey.derived(KeyUse.ENCRYPTION, key, info.id(), 0)));
            }
            Set<ProcessId> joined = ConcurrentHashMap.newKeySet();
            try (Subscription watch = node.client()
                    .watch(
                            info.owned(Kind.ACCOUNT, Town.key(OWNER).identity().address()),
                            0,
                            entry -> entry.draft().outbox().stream()
                                    .map(Parcel::receiver)
                                    .filter(receiver -> receiver.kind() == Kind.PROJECT && joined.add(receiver))
                                    .forEach(project -> {
                                        join(engine, project);
                                        if (extraSolvers.isPresent()) {
                                            owners.solver(Town.key(OWNER), project, Stake.USUAL, Duties.OWED);
                                            strangers.solver(Town.key(STRANGER), project, Stake.USUAL, Duties.OWED);
                                        }
                                    }))) {
                steps.run(node);
            }
        } finally {
            threads.shutdownNow();
        }
    }

    WorkEngine engine(Node node, Trainer trainer, String name, ExecutorService threads) {
        return new WorkEngine(
                        node.client(),
                        trainer,
                        new WorkFolder(folder.resolve(name)),
                        threads,
                        () -> true,
                        WorkListener.NONE)
                .withoutSpeedTest();
    }

    static void join(WorkEngine engine, ProcessId project) {
        for (int i = 1; i <= 3; i++) {
            engine.solver(Town.key(i), project, Stake.USUAL, Duties.OWED);
            engine.coordinator(Town.key(3 + i), project, Stake.USUAL, Duties.OWED);
        }
        engine.aggregator(Town.key(7), project, Stake.USUAL, Duties.OWED);
    }
}
