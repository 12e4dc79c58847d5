package computer.autonet.adapter.cassandra;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import computer.autonet.support.UserError;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Whether a database has enough nodes for a quorum of a keyspace's replicas (JRN-21). Calls block. */
public final class ReplicaCheck {
    public static final String CODE = "DATABASE_REPLICATION";

    private ReplicaCheck() {}

    public static boolean keyspaceExists(CqlSession cql, String keyspace) {
        return !replication(cql, keyspace).isEmpty();
    }

    private static Map<String, String> replication(CqlSession cql, String keyspace) {
        try {
            return Keyspaces.replication(cql, keyspace).toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof DriverException failed ? failed : e;
        }
    }

    /** The error to end with if the keyspace, as it exists or would be created, can never reach a quorum. */
    public static Optional<UserError> shortage(CqlSession cql, DatabaseReport.Expected expected) {
        List<String> datacenters = cql.getMetadata().getNodes().values().stream()
                .map(node -> String.valueOf(node.getDatacenter()))
                .toList();
        return shortage(replication(cql, expected.keyspace()), datacenters, expected);
    }

    /**
     * @param options the keyspace's replication; empty if it does not exist
     * @param datacenters that of each node of the database, whether it is up or down
     */
    static Optional<UserError> shortage(
            Map<String, String> options, List<String> datacenters, DatabaseReport.Expected expected) {
        String simple = options.get("replication_factor");
        int nodes = simple != null ? datacenters.size() : Collections.frequency(datacenters, expected.datacenter());
        String factor = options.isEmpty()
                ? String.valueOf(expected.copies())
                : options.getOrDefault(expected.datacenter(), String.valueOf(simple));
        if (!factor.matches("\\d{1,9}") || nodes > Integer.parseInt(factor) / 2) {
            return Optional.empty();
        }
        String size = ", but the database has " + nodes + (nodes == 1 ? " node" : " nodes") + " in "
                + expected.datacenter() + ", too few for a quorum";
        if (options.isEmpty()) {
            return Optional.of(new UserError(
                    CODE,
                    "autonet.cassandra.replication-factor is " + factor + size,
                    "set it to " + nodes + ", or add nodes to the database"));
        }
        return Optional.of(new UserError(
                CODE,
                "keyspace " + expected.keyspace() + " has replication factor " + factor + size,
                "add nodes to the database, or run ALTER KEYSPACE " + expected.keyspace()
                        + " WITH replication = {'class': 'NetworkTopologyStrategy', '" + expected.datacenter() + "': "
                        + nodes + "}"));
    }
}
