package computer.autonet.service.local;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.federation.FederationListener;
import computer.autonet.engine.federation.FederationMember;
import computer.autonet.engine.federation.Study;
import computer.autonet.engine.federation.StudyHistory;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.support.DaemonThreads;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/** A network and the members of a federation inside this JVM, for demos and benchmarks. The members' keys are well known. */
public final class LocalFederation implements AutoCloseable {
    private static final Amount FUNDS = Amount.ofTokens(1_000);

    /** Release d98cdfe3 did not record its version in the folder. */
    private static final int UNRECORDED_RULES_VERSION = 3;

    /** What one member does, on a thread of its own. */
    @FunctionalInterface
    public interface MemberTask<T> {
        T run(int index) throws IOException, InterruptedException;
    }

    private final Path folder;
    private final int members;
    private final EmbeddedHost host;

    private LocalFederation(Path folder, int members) {
        this.folder = folder;
        this.members = members;
        this.host = EmbeddedHost.open(folder.resolve("network"), genesis(members, rulesVersion(folder)));
    }

    /** A resumed federation keeps its genesis. */
    private static long rulesVersion(Path folder) {
        Path file = folder.resolve(Parameter.RULES_VERSION.label());
        try {
            if (Files.exists(file)) {
                return Long.parseLong(Files.readString(file).strip());
            }
            if (Files.exists(folder.resolve("network"))) {
                return UNRECORDED_RULES_VERSION;
            }
            Files.createDirectories(folder);
            WholeFile.replace(file, StandardCharsets.UTF_8.encode(RulesFeature.LATEST_VERSION + "\n"));
            return RulesFeature.LATEST_VERSION;
        } catch (IOException | NumberFormatException e) {
            throw new UserError("DATA_DIR_UNUSABLE", file + " cannot be used", "name another --data-dir", e);
        }
    }

    /** Continues from the folder, if it has been used before. */
    public static LocalFederation open(Path folder, int members) {
        FederationMember.preload();
        return new LocalFederation(folder, members);
    }

    /** The key of a member, counted from 0. */
    public static SigningKey key(int index) {
        return Ed25519Key.ofSeed(
                Hash.digest("autonet/federation/member-" + index).toArray());
    }

    public static List<Identity> identities(int members) {
        return IntStream.range(0, members).mapToObj(i -> key(i).identity()).toList();
    }

    /** A network in which each member has ATN for its uploads. */
    public static Genesis genesis(int members) {
        return genesis(members, RulesFeature.LATEST_VERSION);
    }

    private static Genesis genesis(int members, long rulesVersion) {
        SortedMap<Identity, Amount> allocations = new TreeMap<>();
        identities(members).forEach(member -> allocations.put(member, FUNDS));
        return new Genesis(
                "federation",
                Law.FIRST.with(Parameter.RULES_VERSION, rulesVersion),
                1,
                allocations,
                Tables.empty(),
                key(0).identity(),
                List.of(key(0).identity()));
    }

    /** A study among all members, with the default quorum. One that has begun in this folder keeps its protocol. */
    public Study study(StudySettings settings, Duration patience) {
        var study = new Study(settings, identities(members), 1, false, patience);
        StudyHistory history = StudyHistory.of(new WorkFolder(workFolder(0, study)));
        return history.equals(StudyHistory.NONE) ? study : history.applyTo(study);
    }

    public GatewayApi gateway() {
        return host.api();
    }

    public Path workFolder(int index, Study study) {
        return folder.resolve("member-" + index).resolve(study.nameHash().brief());
    }

    /** Opens a member with its own client and work folder. The caller closes it. */
    public FederationMember member(int index, Study study, FederationListener listener) {
        return FederationMember.open(
                new NetworkClient(host.api()), key(index), study, new WorkFolder(workFolder(index, study)), listener);
    }

    /** Runs the task for all members at once, and returns their results in order. The first failure interrupts the others. */
    public <T> List<T> runAll(MemberTask<T> task) throws IOException, InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(members, DaemonThreads.named("autonet-member"));
        try {
            var finished = new ExecutorCompletionService<T>(threads);
            List<Future<T>> runs = IntStream.range(0, members)
                    .mapToObj(index -> finished.submit(() -> task.run(index)))
                    .toList();
            for (int i = 0; i < members; i++) {
                finished.take().get();
            }
            List<T> results = new ArrayList<>();
            for (Future<T> run : runs) {
                results.add(run.get());
            }
            return results;
        } catch (ExecutionException e) {
            Throwable cause = Causes.of(e);
            if (cause instanceof IOException io) {
                throw io;
            }
            throw cause instanceof RuntimeException known ? known : new IllegalStateException(cause);
        } finally {
            threads.shutdownNow();
        }
    }

    @Override
    public void close() {
        host.close();
    }
}
