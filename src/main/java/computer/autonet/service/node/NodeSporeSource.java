package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.audit.LogSource;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.Hash;
import computer.autonet.codec.Ids;
import computer.autonet.engine.survival.SporeSource;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.Storage;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Program;
import computer.autonet.v1.ListBlobsRequest;
import computer.autonet.v1.SporeNote;
import computer.autonet.v1.SpreadBlob;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;

/** Reads the network for a spore: logs and listings through the node's gateway, blobs as streams from its storage. */
record NodeSporeSource(Config config, Node node, NodeStorage storage, Storage files) implements SporeSource {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    @Override
    public boolean isReady() {
        return node.awareness().fresh() && node.survival().health().journalAnswers();
    }

    @Override
    public String zone() {
        return config.getString("autonet.spores.zone");
    }

    @Override
    public SporeNote note() throws IOException {
        Set<String> members = new LinkedHashSet<>(config.getStringList("autonet.cluster.seeds"));
        for (Member member : Cluster.get(node.system()).state().getMembers()) {
            if (member.status().equals(MemberStatus.up())) {
                members.add(ClusterView.place(member.address()));
            }
        }
        var note =
                SporeNote.newBuilder().setProgram(Program.hash()).setCluster(SharedSettings.describe(config, members));
        node.gateway()
                .ifPresent(at -> note.addSeeds(NodeStorage.reachable(config, at).toString()));
        return note.build();
    }

    @Override
    public LogSource logs() {
        return GatewayLogSource.of(node.api());
    }

    @Override
    public List<SpreadBlob> storedBy(Hash owner) {
        var request = ListBlobsRequest.newBuilder()
                .setOwner(Ids.bytes(owner))
                .setWithKeeps(true)
                .build();
        return await(node.api().listBlobs(request)).getBlobsList();
    }

    @Override
    public boolean isClaimed(BlobId id) {
        return await(files.isClaimed(id, zone()));
    }

    @Override
    public List<Bytes> releases(BlobId id) {
        return await(files.releases(id));
    }

    @Override
    public boolean isPruned(BlobId id) {
        return await(storage.replicated().isPruned(id));
    }

    @Override
    public InputStream open(BlobId id, boolean fragments) throws IOException {
        Blobs blobs = fragments ? storage.blobs() : storage.replicated();
        try {
            // A read with a limit bypasses the cache, which a copy of every file would flush.
            return await(blobs.getPart(id, 0, Long.MAX_VALUE)).stream();
        } catch (CompletionException e) {
            throw new IOException(Causes.of(e));
        }
    }

    private static <T> T await(CompletionStage<T> answer) {
        try {
            return answer.toCompletableFuture().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new CompletionException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CompletionException(e);
        }
    }
}
