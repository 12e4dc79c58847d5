package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.blob.DiskBlobs;
import computer.autonet.adapter.blob.ReadBlobs;
import computer.autonet.adapter.blob.RecordFolder;
import computer.autonet.adapter.blob.ShardFolder;
import computer.autonet.adapter.blob.Zstandard;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.gateway.AccountQuotas;
import computer.autonet.gateway.HostedAccounts;
import computer.autonet.gateway.ProcessAccess;
import computer.autonet.peer.blob.PeerBlobs;
import computer.autonet.peer.overlay.GrpcWire;
import computer.autonet.peer.overlay.Overlay;
import computer.autonet.peer.overlay.PeerAdmission;
import computer.autonet.peer.overlay.Self;
import computer.autonet.peer.storage.AllBlobs;
import computer.autonet.peer.storage.FragmentImport;
import computer.autonet.peer.storage.PeerStorage;
import computer.autonet.port.Accounts;
import computer.autonet.port.Blobs;
import computer.autonet.port.storage.BlobAccess;
import computer.autonet.port.storage.Quotas;
import computer.autonet.port.storage.ShardFiles;
import computer.autonet.port.storage.Storage;
import computer.autonet.port.storage.UploadReserve;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** A node's disks for blobs, and its part in keeping those of others. */
final class NodeStorage implements AutoCloseable {
    private final Config config;

    private final Path data;
    private final Ed25519Key key;
    private final ActorSystem<?> system;
    private final DiskBlobs own;
    private final BlobCatalog catalog;
    private final ShardFiles shards;
    private final PeerBlobs replicated;
    private volatile Blobs blobs;

    private NodeStorage(
            Config config, Path data, Ed25519Key key, ActorSystem<?> system, DiskBlobs own, ShardFiles shards)
            throws IOException {
        this.config = config;
        this.data = data;
        this.key = key;
        this.system = system;
        this.own = own;
        this.shards = shards;
        String hostRole = config.getString("autonet.process.role");
        this.catalog = new BlobCatalog(config, data, own);
        // Also after a failed start.
        system.classicSystem().registerOnTermination((Runnable) catalog::close);
        this.replicated = new PeerBlobs(
                system, catalog.inventory(), ClusterView::name, member -> member.hasRole(hostRole), catalog.ledger());
        this.blobs = replicated;
    }

    /**
     * The key by which other nodes know this one; drawn at the first start.
     *
     * @throws UserError if somebody has given its name to another type of key
     */
    static Ed25519Key key(Pkcs12Keys keys) {
        SigningKey key = NodeKeystore.signer(keys, NodeKeystore.OWN);
        if (key instanceof Ed25519Key own) {
            return own;
        }
        throw new UserError(
                "KEY_UNSUPPORTED",
                "the key '" + NodeKeystore.OWN + "' of the node's keystore signs with " + key.scheme(),
                "rename it: the node generates its own Ed25519 key with that name");
    }

    static NodeStorage open(Config config, Path data, Ed25519Key key, ActorSystem<?> system) throws IOException {
        DiskBlobs own =
                disk(config, data, config.getBytes("autonet.blobs.max-size"), reserve(config, data.resolve("blobs")));
        return new NodeStorage(config, data, key, system, own, shardFolder(data));
    }

    private static UploadReserve reserve(Config config, Path folder) {
        return UploadReserve.of(folder, config.getBytes("autonet.blobs.reserve"));
    }

    private static ShardFolder shardFolder(Path data) throws IOException {
        return new ShardFolder(data.resolve("shards"));
    }

    private static RecordFolder shardRecords(Path data) throws IOException {
        return new RecordFolder(data.resolve("shard-records"));
    }

    /** Writes to the fragments of a stopped node. */
    static FragmentImport fragments(Path data, Hash network) throws IOException {
        return new FragmentImport(shardFolder(data), shardRecords(data), network, new Zstandard());
    }

    /** The blobs that a node has whole. */
    static DiskBlobs disk(Config config, Path data) throws IOException {
        return disk(config, data, config.getBytes("autonet.blobs.max-size"));
    }

    static DiskBlobs disk(Config config, Path data, long maxBytes) throws IOException {
        return disk(config, data, maxBytes, UploadReserve.NONE);
    }

    private static DiskBlobs disk(Config config, Path data, long maxBytes, UploadReserve reserve) throws IOException {
        return DiskBlobs.open(data.resolve("blobs"), maxBytes, config.getInt("autonet.blobs.threads"), reserve);
    }

    /** The node's own key. */
    Ed25519Key key() {
        return key;
    }

    /** What nodes of the cluster have whole. */
    PeerBlobs replicated() {
        return replicated;
    }

    /**
     * This node's part in the overlay.
     *
     * @param access all that its gateway needs
     * @param shards that it keeps for others
     */
    record Joined(Overlay overlay, BlobAccess access, PeerStorage shards) {}

    /** What any node has of the overlay, be it of the cluster or not. */
    record Part(Overlay overlay, PeerStorage peer, AccountQuotas quotas) {
        /** @param beacon that gives a node outside of the cluster its place */
        static Part start(
                Config config,
                Path data,
                Ed25519Key key,
                ActorSystem<?> system,
                Hash network,
                Accounts accounts,
                ShardFiles shards,
                Optional<Hash> beacon)
                throws IOException {
            InstantSource clock = InstantSource.system();
            var self = new Self(
                    key, network, new HostPort("127.0.0.1", 0), config.getString("autonet.overlay.zone"), beacon);
            Overlay overlay = Overlay.start(
                    system,
                    "overlay",
                    self,
                    new GrpcWire(system, tls(config, network)),
                    PeerAdmission.staked(accounts, network, clock),
                    clock,
                    config.getDuration("autonet.overlay.probe-every"));
            var quotas = new AccountQuotas(
                    accounts,
                    clock,
                    config.getBytes("autonet.blobs.per-atn"),
                    config.getBytes("autonet.blobs.payloads-per-atn"));
            var offer = new PeerStorage.Offer(
                    shards,
                    shardRecords(data),
                    reserve(config, data).before(quotas),
                    config.getBytes("autonet.overlay.capacity"),
                    amount(config, "autonet.overlay.least-pay"),
                    config.getBytes("autonet.overlay.scrub-rate"),
                    config.getDuration("autonet.overlay.sweep-every"));
            return new Part(
                    overlay, PeerStorage.start(system, overlay, network, offer, new Zstandard(), clock), quotas);
        }

        /** Gateways of one network all have TLS, or none has. */
        private static Optional<GrpcWire.Tls> tls(Config config, Hash network) {
            return NodeFiles.gatewayTls(config).map(folder -> new GrpcWire.Tls(folder, TlsAuthority.common(network)));
        }
    }

    /**
     * What this node's processes can get: blobs that its cluster has whole, and those that are spread over nodes as soon as it has joined
     * them. Processes start before, since a place among storers needs accounts.
     */
    Blobs blobs() {
        return blobs;
    }

    /** Takes this node's place among those that keep one another's blobs. */
    Joined join(Hash network, ProcessAccess processes) throws IOException {
        var accounts = new HostedAccounts(processes, network);
        Part part = Part.start(config, data, key, system, network, accounts, shards, Optional.empty());
        part.overlay().meetCluster(system);
        Storage storage = part.peer().storage();
        var all = new AllBlobs(
                replicated,
                storage,
                ReadBlobs.open(data.resolve("read-blobs"), config.getBytes("autonet.blobs.cache")),
                system.dispatchers().lookup(DispatcherSelector.blocking()));
        blobs = all;
        Duration sweep = config.getDuration("autonet.overlay.sweep-every");
        system.scheduler().scheduleWithFixedDelay(sweep, sweep, all::sweepCache, system.executionContext());
        catalog.ledger().onPruned(part.quotas()::deleted);
        Quotas quotas = reserve(config, data.resolve("blobs")).before(part.quotas());
        return new Joined(part.overlay(), new BlobAccess(all, storage, part.overlay(), quotas), part.peer());
    }

    /** A setting in ATN. */
    static Amount amount(Config config, String setting) {
        String text = config.getString(setting);
        try {
            return Amount.parseTokens(text);
        } catch (IllegalArgumentException e) {
            throw new UserError("PAY_INVALID", setting + " is '" + text + "'", "write ATN such as 0 or 0.5", e);
        }
    }

    /** Where other nodes reach the gateway; one that listens everywhere is named by its cluster address. */
    static HostPort reachable(Config config, InetSocketAddress gateway) {
        String host = gateway.getAddress().isAnyLocalAddress()
                ? config.getString("autonet.cluster.host")
                : config.getString("autonet.gateway.host");
        return new HostPort(host, gateway.getPort());
    }

    BlobCatalog catalog() {
        return catalog;
    }

    void recount(BlobId id) {
        own.recount(id);
    }

    /** Whole blobs and shards. */
    long usedBytes() throws IOException {
        return own.usedBytes() + shards.usedBytes();
    }

    long freeBytes() throws IOException {
        return own.freeBytes();
    }

    @Override
    public void close() {
        catalog.close();
        own.close();
    }
}
