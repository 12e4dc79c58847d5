package computer.autonet.engine.governance.checkpoint;

import static computer.autonet.engine.governance.checkpoint.CheckpointedNetwork.VALIDATORS;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.journal.SnapshotDatabase;
import computer.autonet.audit.CertifiedLogs;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportedLogs;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Replica;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.Certification;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A validator that follows checkpoints of many finished projects, restarts, and then makes a checkpoint over all of them. Each project
 * copies the ten logs of a recorded one under new ids, with each log's events in one entry. The copies would not replay, so their
 * checkpoints are signed by hand, and the network forgets them afterwards.
 */
public final class FinishedProjects {
    private static final int PER_CHECKPOINT = 20;

    private final CheckpointedNetwork network = new CheckpointedNetwork(3);
    private final Genesis genesis = network.kernels.genesis;
    private final Map<ProcessId, List<Event>> template = new TreeMap<>();

    /** The logs of the last ten checkpoints, which a restart may read again. */
    private final Map<ProcessId, Bytes> newest = new LruMap<>(2_000);

    private CertifiedHeads heads = CertifiedHeads.NONE;

    private final MeteredGateway gateway = new MeteredGateway(network.kernels, network.blobs) {
        @Override
        protected Optional<Bytes> entry(ProcessId process, long slot) {
            return heads.entries(process) == 0
                    ? super.entry(process, slot)
                    : Optional.ofNullable(slot == 0 ? newest.get(process) : null);
        }
    };

    private FinishedProjects() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(Path.of("src/test/resources/logs/v3/trees-checked.zip"))) {
            var recorded = new ExportedLogs(new ExportFolder(zip.getPath("/")));
            recorded.processes().stream()
                    .filter(log -> log.kind() != Kind.ACCOUNT && log.kind() != Kind.COMMITTEE)
                    .forEach(log -> template.put(
                            log,
                            recorded.entries(log, 0).stream()
                                    .flatMap(stored -> EntryCodec.read(log, stored).draft().events().stream())
                                    .toList()));
        }
    }

    /** Takes the snapshot's folder and the number of projects. */
    public static void main(String[] arguments) throws IOException {
        new FinishedProjects().run(Path.of(arguments[0]), Integer.parseInt(arguments[1]));
    }

    private void run(Path folder, int projects) {
        try (var validator = new Certifier(
                gateway.client(), () -> List.of(CheckpointedNetwork.GUEST), () -> true, new SnapshotDatabase(folder))) {
            long half = 0;
            for (int done = PER_CHECKPOINT; done <= projects; done += PER_CHECKPOINT) {
                sign(copies());
                validator.turn();
                half = done == projects / 2 ? liveHeap() : half;
            }
            System.out.println("heap per project " + (liveHeap() - half) / (projects / 2));
            System.out.println("live MiB " + (liveHeap() >> 20) + " of "
                    + (Runtime.getRuntime().maxMemory() >> 20));
        }
        try (Certifier restarted = CheckpointedNetwork.machine(gateway, new SnapshotDatabase(folder))) {
            network.certifyBy(restarted);
        }
        assertThat(heads.with(network.lastBatch()).match(network.checkpoints.get(0)))
                .isTrue();
        System.out.println("certified processes " + heads.entries().size());
    }

    private static long liveHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private SortedMap<ProcessId, LogHead> copies() {
        network.kernels.nowMillis += 10_000;
        long now = network.kernels.nowMillis;
        var logs = new TreeMap<ProcessId, LogHead>();
        IntStream.range(0, PER_CHECKPOINT)
                .forEach(copy -> template.forEach((original, events) -> {
                    ProcessId id = ProcessId.created(original.kind(), original, now, copy);
                    Replica replica = Replica.of(id, genesis);
                    SealedEntry entry = EntryCodec.seal(
                            id,
                            new Draft(
                                    0,
                                    1,
                                    now,
                                    Optional.of(genesis.law()),
                                    new Input.Tick(now),
                                    events,
                                    Optional.empty(),
                                    0,
                                    List.of(),
                                    Optional.empty()),
                            replica.process().head());
                    replica.take(entry);
                    newest.put(id, entry.stored());
                    logs.put(id, CertifiedLogs.headOf(replica.process()));
                }));
        return logs;
    }

    private void sign(SortedMap<ProcessId, LogHead> logs) {
        KernelNetwork kernels = network.kernels;
        Certification chain = network.state().certification();
        var batch = new Batch(
                genesis.networkId(),
                chain.number(),
                kernels.nowMillis,
                network.state().beacon(),
                genesis.law(),
                logs);
        byte[] encoded = BatchCodec.encode(batch);
        BlobId blob = BlobId.of(encoded);
        network.blobs.put(blob.hash(), encoded);
        Certificate next = CertifiedHeads.next(heads, batch, chain.parent(), blob);
        heads = heads.with(batch);
        assertThat(heads.match(next)).isTrue();
        kernels.submit(VALIDATORS.get(0), network.committee, new CommitteeCommand.Propose(next, kernels.nowMillis));
        List<SigningKey> others = VALIDATORS.subList(1, 3);
        others.forEach(key -> kernels.submit(key, network.committee, new CommitteeCommand.Approve(next.id(), 0)));
        others.forEach(key -> kernels.submit(
                key,
                network.committee,
                new CommitteeCommand.Sign(
                        next.id(),
                        Bytes.of(DerivedKeys.chain(key, kernels.account(key), 0)
                                .signDigest(next.id().toArray())))));
    }
}
