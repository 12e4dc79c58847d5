package computer.autonet.service.node;

import computer.autonet.codec.UnknownVersionException;
import computer.autonet.support.UserError;
import java.util.Optional;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.typed.ActorSystem;

/** Why a cluster refused or removed a node, if its user can correct that. */
public final class TurnedAway {
    private TurnedAway() {}

    /** Empty while the node runs, and if it was told to stop. */
    public static Optional<UserError> reason(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system).getShutdownReason().flatMap(TurnedAway::explained);
    }

    /** Why a start has failed, if the system ended by itself meanwhile. */
    static Optional<RuntimeException> whileStarting(ActorSystem<?> system, Exception consequence) {
        Optional<UserError> reason = reason(system);
        if (reason.isPresent()) {
            return Optional.of(reason.get());
        }
        return CoordinatedShutdown.get(system).getShutdownReason().map(cutOff -> new CutOffException(consequence));
    }

    /** Whether none of the seeds answered in time, which may be different at the next try. */
    public static boolean unanswered(ActorSystem<?> system) {
        return CoordinatedShutdown.get(system)
                .getShutdownReason()
                .filter(reason -> reason == CoordinatedShutdown.clusterJoinUnsuccessfulReason())
                .isPresent();
    }

    /** The network is about to use a law that this program lacks: the node leaves before (LAW-07). */
    static void lacks(ActorSystem<?> system, UnknownVersionException why) {
        CoordinatedShutdown.get(system).runAll(new Outdated(why));
    }

    private record Outdated(UnknownVersionException why) implements CoordinatedShutdown.Reason {}

    /** Ends a node for a reason that its user must correct. Of several reasons, the first counts. */
    static void stop(ActorSystem<?> system, UserError why) {
        CoordinatedShutdown.get(system).runAll(new Stopped(why));
    }

    /** Ends a node without an error, so that the node command starts it again, as after it was cut off. */
    static void tryAgain(ActorSystem<?> system) {
        CoordinatedShutdown.get(system).runAll(new TryAgain());
    }

    private record TryAgain() implements CoordinatedShutdown.Reason {}

    private record Stopped(UserError why) implements CoordinatedShutdown.Reason {}

    private static Optional<UserError> explained(CoordinatedShutdown.Reason reason) {
        if (reason instanceof Stopped stopped) {
            return Optional.of(stopped.why());
        }
        if (reason instanceof Outdated outdated) {
            return Optional.of(new UserError(
                    "VERSION_UNKNOWN",
                    "this node does not support the upcoming protocol parameters: "
                            + outdated.why().found(),
                    outdated.why().remedy() + ", and start the node again"));
        }
        if (reason == CoordinatedShutdown.incompatibleConfigurationDetectedReason()) {
            return Optional.of(new UserError(
                    "NETWORK_DIFFERS",
                    "the cluster at autonet.cluster.seeds belongs to another network or has different "
                            + "settings (see its node.log)",
                    "start with that network's genesis file"));
        }
        if (reason == CoordinatedShutdown.clusterJoinUnsuccessfulReason()) {
            return Optional.of(new UserError(
                    "SEEDS_UNREACHABLE",
                    "none of autonet.cluster.seeds answered",
                    "start one of them, or correct the addresses"));
        }
        return Optional.empty();
    }
}
