package computer.autonet.testkit;

import computer.autonet.adapter.blob.ReadBlobs;
import computer.autonet.adapter.blob.RecordFolder;
import computer.autonet.adapter.blob.ShardFolder;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.gateway.AccountQuotas;
import computer.autonet.gateway.HostedAccounts;
import computer.autonet.gateway.ProcessAccess;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.overlay.PeerAdmission;
import computer.autonet.peer.overlay.Self;
import computer.autonet.peer.storage.AllBlobs;
import computer.autonet.peer.storage.PeerStorage;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.BlobAccess;
import computer.autonet.port.storage.KeptShards;
import computer.autonet.port.storage.Storage;
import computer.autonet.protocol.crypto.Ed25519Key;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import org.apache.pekko.actor.typed.ActorSystem;

/** What a node that is alone has of the storage that nodes share: its own disk. */
public record LoneStorage(Overlay overlay, BlobAccess access, KeptShards shards) {
    private static final long PER_ATN = 1 << 20;

    /** @param clock of the gateway */
    public static LoneStorage start(
            ActorSystem<?> system, Path folder, Blobs blobs, Hash network, ProcessAccess processes, InstantSource clock)
            throws IOException {
        var self = new Self(
                Ed25519Key.ofSeed(Hash.digest("lone").toArray()),
                network,
                new HostPort("127.0.0.1", 0),
                "",
                Optional.empty());
        Overlay overlay = Overlay.start(
                system,
                "overlay",
                self,
                (address, question) -> CompletableFuture.failedFuture(new ConnectException(address.toString())),
                PeerAdmission.open(),
                clock,
                Duration.ofMinutes(1));
        var quotas = new AccountQuotas(new HostedAccounts(processes, network), clock, PER_ATN, PER_ATN);
        var offer = new PeerStorage.Offer(
                new ShardFolder(folder.resolve("shards")),
                new RecordFolder(folder.resolve("shard-records")),
                quotas,
                1L << 30,
                Amount.ofTokens(2),
                Long.MAX_VALUE,
                Duration.ofHours(1));
        PeerStorage peer = PeerStorage.start(system, overlay, network, offer, new Zstandard(), clock);
        Storage storage = peer.storage();
        return new LoneStorage(
                overlay,
                new BlobAccess(
                        new AllBlobs(
                                blobs,
                                storage,
                                ReadBlobs.open(folder.resolve("read-blobs"), 1L << 24),
                                ForkJoinPool.commonPool()),
                        storage,
                        overlay,
                        quotas),
                peer.shards());
    }
}
