package computer.autonet.adapter.cassandra;

import com.datastax.oss.driver.api.core.config.DefaultDriverOption;
import com.datastax.oss.driver.api.core.context.DriverContext;
import com.datastax.oss.driver.api.core.metadata.Node;
import com.datastax.oss.driver.api.core.session.Request;
import com.datastax.oss.driver.api.core.session.Session;
import com.datastax.oss.driver.internal.core.ContactPoints;
import com.datastax.oss.driver.internal.core.loadbalancing.DefaultLoadBalancingPolicy;
import com.datastax.oss.driver.internal.core.metadata.DefaultNode;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Finds the database again after all its addresses have changed (JRN-22). The driver resolves contact points once, and later tries
 * only addresses that it knows. While none of them is up, this policy offers the control connection freshly resolved contact points;
 * from there the driver learns every node's new address. The driver has no public hook for this.
 */
public final class RediscoveryPolicy extends DefaultLoadBalancingPolicy {
    /** The driver creates it by name. */
    public RediscoveryPolicy(DriverContext context, String profileName) {
        super(context, profileName);
    }

    /** @param session null for the control connection */
    @Override
    public Queue<Node> newQueryPlan(@Nullable Request request, @Nullable Session session) {
        Queue<Node> known = super.newQueryPlan(request, session);
        if (session != null || !known.isEmpty()) {
            return known;
        }
        List<String> names = profile.getStringList(DefaultDriverOption.CONTACT_POINTS, List.of());
        Queue<Node> contacts = new ConcurrentLinkedQueue<>();
        ContactPoints.merge(Set.of(), names, true).forEach(address -> contacts.add(new DefaultNode(address, context)));
        return contacts;
    }

    /** A contact point has no host id, and must not be taken for one more node of the database. */
    @Override
    public void onUp(Node node) {
        if (node.getHostId() != null) {
            super.onUp(node);
        }
    }
}
