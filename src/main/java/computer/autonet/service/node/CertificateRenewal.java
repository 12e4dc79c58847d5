package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.adapter.keystore.TlsFolder;
import computer.autonet.port.file.IoFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews a node's TLS certificates before they expire, if their authority's folder is beside theirs (NODE-24). */
final class CertificateRenewal {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);
    private static final Duration INTERVAL = Duration.ofHours(12);

    private CertificateRenewal() {}

    /** Checks regularly until the actor system ends. */
    static void schedule(Config config, ActorSystem<?> system) {
        NodeFiles.tlsFolders(config)
                .forEach(folder -> system.scheduler()
                        .scheduleWithFixedDelay(
                                INTERVAL,
                                INTERVAL,
                                () -> renewIfDue(folder, Instant.now()),
                                system.dispatchers().lookup(DispatcherSelector.blocking())));
    }

    /** A failure is only logged: the certificate may still be valid for months. */
    static void renewIfDue(Path folder, Instant now) {
        Path authority = folder.toAbsolutePath().normalize().resolveSibling(TlsAuthority.FOLDER);
        try {
            if (Files.isDirectory(authority) && TlsAuthority.isDue(folder, now)) {
                TlsAuthority.open(authority).renew(folder, now);
                LOG.info("the certificate in {} is renewed until {}", folder, TlsFolder.end(folder));
            }
        } catch (IOException e) {
            LOG.warn(
                    "the certificate in {} cannot be renewed: {}; use network renew",
                    folder,
                    IoFailure.of(e).cause());
        }
    }
}
