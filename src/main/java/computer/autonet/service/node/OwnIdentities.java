package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.adapter.lease.IdentityLeases;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.support.UserError;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.ExtendedActorSystem;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.cluster.typed.Cluster;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What makes a node the only one that acts as the identities of its keystore (LEASE-10). */
final class OwnIdentities {
    private static final Logger LOG = LoggerFactory.getLogger(OwnIdentities.class);

    /** After this time without an answer, the wait is reported. */
    private static final long QUIET_SECONDS = 2;

    private final String self;

    /** By the addresses of the identities. */
    private final Map<Hash, String> names;

    /** None where this is the network's only node. */
    private final Optional<IdentityLeases> leases;

    private OwnIdentities(String self, Map<Hash, String> names, Optional<IdentityLeases> leases) {
        this.self = self;
        this.names = names;
        this.leases = leases;
    }

    /**
     * Takes them all, before the node joins its cluster. With an embedded journal there is no other node of the network that
     * could have them.
     *
     * @throws UserError if another node has one, or the database does not answer
     */
    static OwnIdentities claim(Config config, ActorSystem<?> system, Pkcs12Keys keys) {
        Address address = Cluster.get(system).selfMember().address();
        String self = address.hostPort().replaceFirst("^.*@", "");
        Map<Hash, String> names = new HashMap<>();
        keys.names().forEach(name -> names.put(keys.signer(name).identity().address(), name));
        if (!config.getString("autonet.journal").equals("cassandra")) {
            return new OwnIdentities(self, Map.copyOf(names), Optional.empty());
        }
        var leases = IdentityLeases.of(
                (ExtendedActorSystem) Adapter.toClassic(system),
                self,
                (lost, where) -> TurnedAway.stop(system, inUse(String.valueOf(names.get(lost)), where)));
        take(leases, names);
        return new OwnIdentities(self, Map.copyOf(names), Optional.of(leases));
    }

    private static void take(IdentityLeases leases, Map<Hash, String> names) {
        Map<String, CompletableFuture<Optional<String>>> claims = new TreeMap<>();
        names.forEach((address, name) -> claims.put(name, leases.take(address).toCompletableFuture()));
        var all = CompletableFuture.allOf(claims.values().toArray(CompletableFuture<?>[]::new));
        CompletableFuture.delayedExecutor(QUIET_SECONDS, TimeUnit.SECONDS).execute(() -> {
            if (!all.isDone()) {
                LOG.warn("checking whether another node is using this keystore");
            }
        });
        try {
            Database.answer(all);
        } catch (ExecutionException e) {
            throw Database.silent("it answered " + e.getCause(), e);
        }
        claims.forEach((name, claim) -> claim.getNow(Optional.empty()).ifPresent(where -> {
            throw inUse(name, where);
        }));
    }

    boolean has(Identity identity) {
        return names.containsKey(identity.address());
    }

    /** HOST:PORT of the node that has an identity's key, this one or another of its cluster. */
    CompletionStage<Optional<String>> node(Hash address) {
        return leases.isPresent()
                ? leases.get().holder(address)
                : CompletableFuture.completedFuture(names.containsKey(address) ? Optional.of(self) : Optional.empty());
    }

    private static UserError inUse(String name, String where) {
        return new UserError(
                "IDENTITY_IN_USE",
                "the node at " + where + " acts as '" + name + "' of this keystore",
                "stop that node, or give this one a keystore of its own (autonet.keystore.file)");
    }
}
