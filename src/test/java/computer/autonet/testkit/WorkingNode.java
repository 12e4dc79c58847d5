package computer.autonet.testkit;

import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.codec.KnownVersions;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.service.node.Node;
import computer.autonet.service.settings.Settings;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.ProjectWork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** One node in this JVM, with all the participants that a round needs. They work for each project of {@link #OWNER}. */
public final class WorkingNode implements AutoCloseable {
    public static final Ed25519Key OWNER = key("owner");

    /** The only one, so projects name it as their judge. */
    public static final Identity PROPOSER = key("proposer").identity();

    private static final Amount FUNDS = Amount.ofTokens(1_000_000);
    private static final List<String> PARTICIPANTS = List.of(
            "proposer", "aggregator", "solver-1", "solver-2", "coordinator-1", "coordinator-2", "coordinator-3");

    public final Node node;
    private final ExecutorService threads = Executors.newFixedThreadPool(2);
    private final ProjectWork work;
    private final Set<String> errors = new CopyOnWriteArraySet<>();
    private final Map<String, WorkEvent> lastEvents = new ConcurrentHashMap<>();

    /** @param settings as in a file */
    public WorkingNode(Path folder, String settings, ProjectWork.Listener listener) {
        var allocations = new TreeMap<Identity, Amount>();
        allocations.put(OWNER.identity(), FUNDS);
        PARTICIPANTS.forEach(name -> allocations.put(key(name).identity(), FUNDS));
        node = Node.start(
                Settings.load(
                        ConfigFactory.parseString(settings),
                        Map.of("data-dir", folder.resolve("node") + "", "gateway.port", 0, "operator.port", -1),
                        Map.of()),
                new Genesis(
                        "working",
                        KnownVersions.latest(),
                        10_080,
                        allocations,
                        Tables.empty(),
                        key("treasury").identity(),
                        List.of(OWNER.identity())),
                new PyTorchTrainer(PyTorchTrainer.defaultCache()));
        List<ParticipantConfig> jobs = new ArrayList<>();
        for (String name : PARTICIPANTS) {
            node.keys().add(name, key(name));
            var data = new ParticipantConfig.Data("digits", 1, jobs.size() % 2, 2, "iid", false, false);
            jobs.add(ParticipantConfig.of(
                    ParticipantConfig.role(name.replaceFirst("-.*", "")), name, Stake.USUAL, Optional.of(data)));
        }
        var engine = new WorkEngine(
                node.client(),
                node.trainer(),
                new WorkFolder(folder.resolve("work")),
                threads,
                node.awareness()::fresh,
                (who, role, event) -> {
                    String name = role.label() + " " + who.brief();
                    lastEvents.put(name, event);
                    if (event instanceof WorkEvent.Troubled || event instanceof WorkEvent.Failed) {
                        errors.add(name + ": " + event);
                    }
                });
        work = new ProjectWork(node.client(), engine, node.keys(), jobs, threads, listener);
        work.sponsor(OWNER.identity().address());
    }

    private static Ed25519Key key(String name) {
        return Ed25519Key.ofSeed(Hash.digest("working/" + name).toArray());
    }

    /** Every distinct error of the participants, and the last event of each. */
    public String report() {
        return "errors: " + errors + "\nlast events: " + lastEvents + "\n"
                + node.awareness().surroundings();
    }

    /** The node goes on. */
    public void stopWork() {
        work.close();
    }

    @Override
    public void close() {
        work.close();
        node.close();
        threads.shutdownNow();
    }
}
