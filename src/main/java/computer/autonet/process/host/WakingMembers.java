package computer.autonet.process.host;

import computer.autonet.process.pekko.PekkoInternals;
import java.util.HashSet;
import java.util.Set;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.ClusterEvent.ClusterDomainEvent;
import org.apache.pekko.cluster.ClusterEvent.MemberRemoved;
import org.apache.pekko.cluster.ClusterEvent.ReachableMember;
import org.apache.pekko.cluster.ClusterEvent.UnreachableMember;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Subscribe;

/**
 * Postpones the removal of an unreachable member once, when it gossips again (NODE-27). The others mark a member that wakes from a
 * pause reachable at different moments, and it gossips with the first of them at once. Pekko's split-brain resolver takes that for a
 * broken link. If it decides then, it also removes every member that has not yet marked it reachable.
 *
 * <p>A different downing provider would be simpler, but Pekko lets no node join a cluster that has another, so upgrades would fail.
 */
final class WakingMembers {
    /** The unreachable members that have not gossiped since. */
    private final Set<Address> silent = new HashSet<>();

    private final ActorSystem<?> system;

    private WakingMembers(ActorSystem<?> system) {
        this.system = system;
    }

    static void start(ActorSystem<?> system) {
        Behavior<ClusterDomainEvent> watch = Behaviors.setup(context -> {
            var members = new WakingMembers(system);
            Cluster.get(system).subscriptions().tell(Subscribe.create(context.getSelf(), ClusterDomainEvent.class));
            return Behaviors.receiveMessage(event -> {
                members.observe(event);
                return Behaviors.same();
            });
        });
        // The resolver gets the same events, and may decide until this actor has reacted.
        system.systemActorOf(
                watch, "autonet-waking-members", DispatcherSelector.fromConfig(PekkoInternals.INTERNAL_DISPATCHER));
    }

    private void observe(ClusterDomainEvent event) {
        if (event instanceof UnreachableMember unreachable) {
            silent.add(unreachable.member().address());
        } else if (event instanceof ReachableMember reachable) {
            silent.remove(reachable.member().address());
        } else if (event instanceof MemberRemoved removed) {
            silent.remove(removed.member().address());
        } else if (silent.removeAll(PekkoInternals.gossipSeenBy(event))) {
            PekkoInternals.postponeDowning(system);
        }
    }
}
