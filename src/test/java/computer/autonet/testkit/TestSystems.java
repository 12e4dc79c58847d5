package computer.autonet.testkit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.Behavior;

/** Creates every actor system of the tests, so that all have the settings that a busy test machine needs. */
public final class TestSystems {
    /** Pekko gives its logger 5 s to start, which a cold JVM on a busy machine can exceed. */
    private static final Config COMMON =
            ConfigFactory.parseString("pekko { fail-mixed-versions = off, logger-startup-timeout = 60s }");

    private TestSystems() {}

    /** With Pekko's defaults, and able to serve gRPC. */
    public static ActorSystem classic(String name) {
        return classic(
                name,
                ConfigFactory.parseString("pekko.http.server.enable-http2 = on")
                        .withFallback(ConfigFactory.defaultReference()));
    }

    public static ActorSystem classic(String name, Config config) {
        return ActorSystem.create(name, COMMON.withFallback(config));
    }

    public static <T> org.apache.pekko.actor.typed.ActorSystem<T> typed(
            Behavior<T> guardian, String name, Config config) {
        return org.apache.pekko.actor.typed.ActorSystem.create(guardian, name, COMMON.withFallback(config));
    }

    public static ActorTestKit kit(String name) {
        return kit(name, ConfigFactory.empty());
    }

    public static ActorTestKit kit(String name, Config config) {
        return ActorTestKit.create(name, COMMON.withFallback(config));
    }
}
