package computer.autonet.process.host;

import computer.autonet.base.Kind;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/**
 * A kind of process with the actor that hosts it.
 *
 * @param hosting where it runs and what it needs before it recovers
 */
public record HostedKind(Kind kind, EntityTypeKey<Request> key, ProcessPlacement.Maker maker, Hosting hosting) {
    /** A kind with an actor of its own. */
    public static HostedKind of(Kind kind, ProcessPlacement.Maker maker) {
        return new HostedKind(kind, EntityTypeKey.create(Request.class, kind.label()), maker, Hosting.of(kind));
    }

    /** A kind that the one host of all kinds is enough for. */
    public static HostedKind of(Kind kind) {
        return of(kind, ProcessActor::new);
    }
}
