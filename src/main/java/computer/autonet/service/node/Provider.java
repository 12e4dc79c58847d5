package computer.autonet.service.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import computer.autonet.adapter.blob.ShardFolder;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Observed;
import computer.autonet.client.Risk;
import computer.autonet.codec.RefusalWording;
import computer.autonet.engine.survival.PaidKeeping;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.gateway.grpc.GrpcBinding;
import computer.autonet.port.Accounts;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.overlay.ProviderStake;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.service.log.LogFile;
import computer.autonet.service.log.LogOptions;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.ProviderReadiness;
import computer.autonet.v1.GetOverlayRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node of no cluster: it keeps shards for a network that it reaches through a gateway, and is paid for them (OVER-13). */
public final class Provider implements AutoCloseable {
    /** How often it asks the gateway who is there. */
    private static final Duration LOOK = Duration.ofSeconds(30);

    /** How long it waits for the beacon that gives it its place, and how often it looks. */
    private static final Duration PLACE = Duration.ofMinutes(1);

    private static final Duration LOOK_FOR_PLACE = Duration.ofMillis(500);

    private static final Duration UNBINDING = Duration.ofSeconds(5);

    private final Config config;
    private final ActorSystem<Void> system;
    private final LogFile log;
    private final NodeStorage.Part part;
    private final GrpcBinding binding;
    private final PaidKeeping keeping;
    private final Hash beacon;

    private Provider(
            Config config,
            ActorSystem<Void> system,
            LogFile log,
            NodeStorage.Part part,
            GrpcBinding binding,
            PaidKeeping keeping,
            Hash beacon) {
        this.config = config;
        this.system = system;
        this.log = log;
        this.part = part;
        this.binding = binding;
        this.keeping = keeping;
        this.beacon = beacon;
    }

    /**
     * Starts it; its neighbours hear of it in some seconds.
     *
     * @param config as of a node
     * @param signer by whose key others know it, and whose account earns
     * @param client of the network
     * @param at where its gateway answers
     * @throws UserError if nothing is locked for it, or a folder or port is in use
     */
    public static Provider start(Config config, SigningKey signer, NetworkClient client, HostPort at) {
        if (!(signer instanceof Ed25519Key key)) {
            throw new UserError(
                    "KEY_UNSUPPORTED",
                    "the key signs with " + signer.scheme(),
                    "make one with " + Program.called() + " key create NAME, without --type");
        }
        Hash network = client.network().toCompletableFuture().join().id();
        // A neighbour's request cannot wait for a checkpoint. False accounts only let nodes and files in or keep them
        // out.
        NetworkClient live = client.live().accept(Risk.OMISSION);
        Accounts accounts = owner -> live.account(owner).thenApply(Observed::state);
        Hash beacon = beacon(live, key.identity(), network);
        NodeFiles files = NodeFiles.of(config);
        LogFile log = LogFile.open(files.data(), LogOptions.of(config));
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.empty(),
                Node.SYSTEM,
                config.withValue("pekko.actor.provider", ConfigValueFactory.fromAnyRef("local")));
        try {
            NodeFiles.own(files.data(), system);
            CertificateRenewal.schedule(config, system);
            var shards = new ShardFolder(files.data().resolve("shards"));
            NodeStorage.Part part = NodeStorage.Part.start(
                    config, files.data(), key, system, network, accounts, shards, Optional.of(beacon));
            String host = config.getString("autonet.gateway.host");
            int port = config.getInt("autonet.gateway.port");
            var wires = new TransportSettings(
                    NodeFiles.gatewayTls(config), config.getInt("autonet.gateway.requests-per-address"));
            GrpcBinding binding =
                    Node.bound("gateway", host, port, GrpcBinding.bindNodes(system, host, port, wires, part.overlay()));
            part.overlay().reachableAt(NodeStorage.reachable(config, binding.address()));
            system.scheduler()
                    .scheduleWithFixedDelay(
                            Duration.ZERO, LOOK, () -> meet(part, live.gateway(), at), system.executionContext());
            var keeping = new PaidKeeping(
                    client,
                    key,
                    part.peer().shards(),
                    NodeStorage.amount(config, "autonet.overlay.least-pay"),
                    () -> true);
            return new Provider(config, system, log, part, binding, keeping, beacon);
        } catch (IOException e) {
            stop(system, log);
            throw NodeFiles.unusable(e);
        } catch (RuntimeException e) {
            stop(system, log);
            throw e instanceof CompletionException wrapped && wrapped.getCause() instanceof UserError own ? own : e;
        }
    }

    /** OVER-15: what gives it its place. It comes soon after the lock, which may have been made a moment ago. */
    private static Hash beacon(NetworkClient client, Identity own, Hash network) {
        long deadline = System.nanoTime() + PLACE.toNanos();
        while (true) {
            AccountState account =
                    client.account(own.address()).toCompletableFuture().join().state();
            long now = System.currentTimeMillis();
            Optional<Hash> beacon = ProviderStake.beacon(account, network, now);
            if (beacon.isPresent()) {
                return beacon.get();
            }
            Refusal why = ProviderStake.against(account, network, beacon, now).orElseThrow();
            if (why.code() != Code.WRONG_PHASE || System.nanoTime() > deadline) {
                Optional<String> obstacle = ProviderReadiness.obstacle(
                        client.committee().toCompletableFuture().join().state());
                if (why.code() == Code.WRONG_PHASE && obstacle.isPresent()) {
                    throw new UserError(why.code().name(), obstacle.get(), ProviderReadiness.REMEDY);
                }
                throw new UserError(
                        why.code().name(),
                        own.brief() + ": " + RefusalWording.plain(why.detail()),
                        RefusalWording.plain(why.remedy()));
            }
            LockSupport.parkNanos(LOOK_FOR_PLACE.toNanos());
        }
    }

    /** The gateway's word for who is in its cluster is unverified. */
    private static void meet(NodeStorage.Part part, GatewayApi gateway, HostPort at) {
        gateway.getOverlay(GetOverlayRequest.getDefaultInstance()).thenAccept(overlay -> {
            Set<HostPort> contacts = new HashSet<>(Set.of(new HostPort(at.host(), at.port())));
            contacts.add(HostPort.parse(overlay.getSelf().getAddress()));
            overlay.getMembersList().stream().map(HostPort::parse).forEach(contacts::add);
            contacts.remove(part.overlay().card().address());
            part.overlay().contacts(contacts);
        });
    }

    private static void stop(ActorSystem<?> system, LogFile log) {
        system.terminate();
        log.close();
    }

    /** The beacon that determines its place in the overlay (OVER-15). */
    Hash place() {
        return beacon;
    }

    /** Where other nodes reach it. */
    public HostPort address() {
        return NodeStorage.reachable(config, binding.address());
    }

    /** STOR-12: gives shards that nobody else has to others first. */
    @Override
    public void close() {
        keeping.close();
        part.peer().handOver(config.getDuration("autonet.overlay.leave-time"));
        binding.unbind(UNBINDING).toCompletableFuture().join();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
        log.close();
    }
}
