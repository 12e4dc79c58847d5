package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.AnvilInstaller;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.ProjectContracts;
import computer.autonet.app.demo.DemoLoad;
import computer.autonet.app.demo.DemoResult;
import computer.autonet.app.demo.DemoRun;
import computer.autonet.app.demo.LocalBridge;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.FinalRound;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Measures a bridge's gas per round on a local chain, and the rate of rounds with and without a bridge. */
final class SettlementBenchmark implements Benchmark {
    /** The gas of a round that the contracts play by themselves, as their test suite measures it. */
    private static final String STANDALONE = "contracts/snapshots/StandaloneRound.json";

    /** A project with this much training per round spans three pauses between network checkpoints, so the signers replay meanwhile. */
    private static final Duration TRAINING = Duration.ofSeconds(3);

    /** Without training, this many times the default {@code --seconds} span as many pauses. */
    private static final int UNTRAINED_FACTOR = 3;

    /** Long enough that what each training costs beside its steps hardly counts. */
    private static final int PACE_STRETCH = 10;

    private static final int WARM_UP_ROUNDS = 2;

    @Override
    public String name() {
        return "settle";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        progress("gas on a local chain");
        SortedMap<String, Object> figures = gas(scratch.resolve("gas"));
        progress("warming up");
        Supplier<DemoLoad> untrained = () -> new DemoLoad(new NoTraining(), 1);
        var unused = untrained
                .get()
                .run(scratch.resolve("warm-up"), Duration.ofSeconds(seconds).dividedBy(2), true);
        Duration duration = Duration.ofSeconds(seconds);
        progress("rounds without training");
        compare(figures, "rounds", scratch, duration.multipliedBy(UNTRAINED_FACTOR), untrained);
        progress("rounds with " + TRAINING.toSeconds() + " s of training");
        int stretch = stretch(scratch.resolve("pace"));
        compare(
                figures,
                "trainedRounds",
                scratch,
                duration,
                () -> new DemoLoad(new PyTorchTrainer(PyTorchTrainer.defaultCache()), stretch));
        return figures;
    }

    /** How many times the demo's usual steps fill {@link #TRAINING} on this machine. */
    private static int stretch(Path scratch) throws IOException, InterruptedException {
        var trainer = new TimedTrainer(new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        DemoResult.Round round = DemoRun.of(scratch, WARM_UP_ROUNDS + 1, PACE_STRETCH, trainer)
                .rounds()
                .get(WARM_UP_ROUNDS);
        long millis = trainer.busyMillis(TimedTrainer.Work.TRAINING, round.openedMillis(), round.publishedMillis());
        return (int) Math.max(1, Math.round((double) TRAINING.toMillis() * PACE_STRETCH / Math.max(1, millis)));
    }

    /** The bridge runs first, so that it does not profit from a warmer JVM. */
    static void compare(
            SortedMap<String, Object> figures, String name, Path scratch, Duration duration, Supplier<DemoLoad> load)
            throws InterruptedException {
        DemoLoad.Throughput bridged = load.get().run(scratch.resolve(name + "-bridged"), duration, true);
        progress("  with a bridge: " + bridged.rounds() + " rounds in " + bridged.millis() + " ms");
        DemoLoad.Throughput plain = load.get().run(scratch.resolve(name + "-plain"), duration, false);
        progress("  without one: " + plain.rounds() + " rounds in " + plain.millis() + " ms");
        figures.put(name + "PerMinute", plain.perMinute());
        figures.put(name + "PerMinuteWithBridge", bridged.perMinute());
        figures.put(name + "Checkpoints", bridged.checkpoints());
        figures.put(name + "Ratio", bridged.perMinute() / plain.perMinute());
    }

    private static void progress(String step) {
        System.err.println("  " + step);
    }

    static SortedMap<String, Object> gas(Path folder) throws IOException {
        var figures = new TreeMap<String, Object>();
        Path anvil = AnvilInstaller.ensure(System.err::println);
        try (var local = new LocalBridge(folder, anvil)) {
            long standalone = Long.parseLong(JSON.readTree(Path.of(System.getProperty("autonet.home", ""), STANDALONE)
                            .toFile())
                    .required("whole round")
                    .asText());
            figures.put("standaloneRoundGas", standalone);
            BridgeContracts contracts = local.deployment()
                    .run(
                            local.wallet(LocalBridge.FOUNDER),
                            Hash.digest("bench"),
                            Amount.ofTokens(1_000_000),
                            step -> {});
            local.bond(contracts, LocalBridge.SIGNERS);
            try (BridgeConnection link = local.connect(contracts, LocalBridge.FOUNDER)) {
                var chain = new AnchorClient(link, 1);
                int total = 0;
                for (int rounds : List.of(1, 100, 1_000)) {
                    total += rounds;
                    var tree = MerkleTree.of(IntStream.range(0, total)
                            .mapToObj(index -> round(index).leaf(index))
                            .toList());
                    long epoch = chain.lastEpoch() + 1;
                    var roots = new AnchorRoots(
                            epoch, chain.checkpointAt(epoch - 1), tree.root(), tree.root(), tree.root(), tree.root());
                    long start = link.gasUsed();
                    chain.submit(roots, chain.signers(), LocalBridge.quorum(roots.id(contracts)));
                    local.anvil().passTime(chain.challengeSeconds() + 1);
                    chain.finalizeEpoch(epoch);
                    // As bridge record does, this proves the newest round of the checkpoint.
                    long anchored = link.gasUsed();
                    new ProjectContracts(link).recordRound(epoch, total - 1L, round(total - 1), tree);
                    figures.put("checkpointGas", anchored - start);
                    figures.put("recordRoundGas", link.gasUsed() - anchored);
                    double perRound = (double) (anchored - start) / rounds;
                    figures.put("gasPerRoundAt" + rounds, perRound);
                    figures.put("timesLessGasAt" + rounds, standalone / perRound);
                }
            }
        }
        return figures;
    }

    private static FinalRound round(int index) {
        return new FinalRound(
                Hash.digest("project"),
                index + 1,
                new BlobId(Hash.digest("model " + index)),
                new BlobId(Hash.digest("model " + (index + 1))),
                Amount.ofTokens(100),
                Amount.ZERO);
    }
}
