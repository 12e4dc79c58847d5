package computer.autonet.protocol.sim;

import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.app.bench.sim.SimulatedProcess.Stored;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportedLogs;
import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.Shell;
import computer.autonet.client.NodeGateway;
import computer.autonet.client.Replica;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.MessageCodec;
import computer.autonet.gateway.GatewayEndpoint;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.ProcessAccess;
import computer.autonet.gateway.http.HttpBinding;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.process.access.ChangedLogs;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.LoneStorage;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.AccountPosting;
import computer.autonet.v1.ListEarningsRequest;
import computer.autonet.v1.ListEarningsResponse;
import computer.autonet.v1.ListMembersResponse;
import computer.autonet.v1.ListStakesRequest;
import computer.autonet.v1.ListStakesResponse;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;

/** A real, read-only gateway over a simulated network. The simulation must stand still while the gateway is asked. */
final class ServedWorld implements AutoCloseable {
    final GatewayEndpoint endpoint;

    /** The processes whose state the gateway has asked for. */
    final Set<ProcessId> queried = ConcurrentHashMap.newKeySet();

    /** Processes that do not answer. */
    final Set<ProcessId> unreachable = ConcurrentHashMap.newKeySet();

    private record Recorded(List<Bytes> entries, ProcessState<?> state) {}

    private final Map<ProcessId, Recorded> recorded = new ConcurrentSkipListMap<>();
    private final World world;
    private final ActorSystem<Void> system;

    ServedWorld(World world, Path folder) throws IOException {
        this.world = world;
        system = TestSystems.typed(Behaviors.empty(), "served", ConfigFactory.load());
        var logs = new Logs();
        InstantSource clock = () -> Instant.ofEpochMilli(world.nowMillis());
        var blobs = DiskBlobs.open(folder.resolve("blobs"), 1 << 20, 2);
        endpoint = new GatewayEndpoint(
                system,
                world.genesis,
                world::laws,
                clock,
                logs,
                LoneStorage.start(system, folder, blobs, world.genesis.networkId(), logs, clock)
                        .access(),
                DispatchingTrainer.withThreads(1),
                address -> CompletableFuture.completedFuture(Optional.empty()),
                () -> CompletableFuture.completedFuture(ListMembersResponse.getDefaultInstance()));
    }

    /** Also lists and serves the processes of one kind from another network's export, and returns the first. */
    ProcessId addRecorded(Path export, Kind kind) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(export)) {
            var logs = new ExportedLogs(new ExportFolder(zip.getPath("/")));
            List<ProcessId> ids =
                    logs.processes().stream().filter(id -> id.kind() == kind).toList();
            for (ProcessId id : ids) {
                List<Bytes> entries = logs.entries(id, 0);
                Replica replica = Replica.of(id, GenesisCodec.fromJson(logs.genesisJson()));
                entries.forEach(stored -> replica.take(EntryCodec.read(id, stored)));
                recorded.put(id, new Recorded(entries, replica.process()));
            }
            return ids.get(0);
        }
    }

    /** Serves HTTP on a free port, and returns its address. */
    String http() {
        HttpBinding binding = Local.await(HttpBinding.bind(system, "127.0.0.1", 0, List.of(), endpoint), 60);
        return "http://127.0.0.1:" + binding.address().getPort();
    }

    Session session() {
        return new Session(
                new NodeGateway(endpoint, Materializer.matFromSystem(system)),
                Shell.NOWHERE,
                Duration.ofMinutes(1),
                () -> {});
    }

    /** All postings of an account, read in small pages. */
    List<AccountPosting> postings(Identity who) {
        List<AccountPosting> all = new ArrayList<>();
        var request = ListEarningsRequest.newBuilder()
                .setOwner(Ids.bytes(who.address()))
                .setMaxEntries(20);
        while (true) {
            ListEarningsResponse page = Local.await(endpoint.console().listEarnings(request.build()), 60);
            if (page.getNextSlot() == request.getFromSlot()) {
                return all;
            }
            all.addAll(page.getPostingsList());
            request.setFromSlot(page.getNextSlot());
        }
    }

    /** The reasons of an account's penalties, oldest first. */
    static List<String> penalties(World world, Path folder, Identity who) throws IOException {
        try (var served = new ServedWorld(world, folder)) {
            return served.postings(who).stream()
                    .filter(AccountPosting::getPenalty)
                    .map(AccountPosting::getReason)
                    .toList();
        }
    }

    ListStakesResponse stakes(Identity who) {
        var request = ListStakesRequest.newBuilder().setOwner(Ids.bytes(who.address()));
        return Local.await(endpoint.console().listStakes(request.build()), 60);
    }

    @Override
    public void close() {
        system.terminate();
        Local.await(system.getWhenTerminated(), 60);
    }

    /** Scripted parties sign nothing and their entries have no bytes, so a tick stands in for their messages. */
    private static Bytes readable(ProcessId process, Stored stored) {
        if (!stored.bytes().isEmpty()) {
            return stored.bytes();
        }
        Draft draft = stored.draft();
        var copy = new Draft(
                draft.slot(),
                draft.epoch(),
                draft.timestampMillis(),
                draft.law(),
                draft.input() instanceof Input.Signed ? new Input.Tick(draft.timestampMillis()) : draft.input(),
                draft.events(),
                draft.bounced(),
                draft.extendedMillis(),
                draft.outbox(),
                draft.mark());
        return EntryCodec.seal(process, copy, stored.hash()).stored();
    }

    private final class Logs implements ProcessAccess {
        @Override
        public synchronized CompletionStage<Boolean> hasBegun(ProcessId process) {
            return CompletableFuture.completedFuture(recorded.containsKey(process)
                    || !world.host(process).journal.isEmpty());
        }

        @Override
        public synchronized CompletionStage<ProcessView> query(ProcessId process, Question question) {
            queried.add(process);
            if (unreachable.contains(process)) {
                return CompletableFuture.failedFuture(Problem.of(Code.FULL, "it is busy", "repeat the request"));
            }
            Recorded other = recorded.get(process);
            return CompletableFuture.completedFuture(
                    ProcessView.of(other == null ? world.host(process).state() : other.state(), question));
        }

        @Override
        public synchronized Source<Bytes, NotUsed> entries(ProcessId process, long fromSlot) {
            Recorded other = recorded.get(process);
            if (other != null) {
                return Source.from(other.entries()).drop(fromSlot);
            }
            return Source.from(
                            world.host(process).journal.stream().skip(fromSlot).toList())
                    .map(stored -> readable(process, stored));
        }

        @Override
        public Source<Bytes, NotUsed> watch(ProcessId process, long fromSlot) {
            return entries(process, fromSlot).concat(Source.never());
        }

        @Override
        public Source<ProcessId, NotUsed> processIds(Set<Kind> kinds, String hexPrefix) {
            return Source.completionStage(changedLogs(Bytes.EMPTY, kinds))
                    .flatMapConcat(ChangedLogs::revisions)
                    .map(Map.Entry::getKey)
                    .concat(Source.from(recorded.keySet()).filter(id -> kinds.isEmpty() || kinds.contains(id.kind())))
                    .filter(id -> id.hash().toHex().startsWith(hexPrefix));
        }

        @Override
        public CompletionStage<ChangedLogs> changedLogs(Bytes since, Set<Kind> kinds) {
            Changes changes = world.changes.since(since);
            return CompletableFuture.completedFuture(new ChangedLogs(
                    Source.from(changes.revisions().entrySet())
                            .filter(log -> kinds.isEmpty()
                                    || kinds.contains(log.getKey().kind())),
                    changes.cursor(),
                    changes.everything()));
        }

        @Override
        public CompletionStage<Receipt> submit(MessageCodec.Accepted message) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Bytes> prove(ProcessId process, String table, Bytes key) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Bytes> consult(ProcessId process, Bytes question) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Optional<Bytes>> next(ProcessId process, long slot, Duration patience) {
            throw new UnsupportedOperationException();
        }
    }
}
