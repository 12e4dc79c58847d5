package computer.autonet.service.node;

import com.typesafe.config.Config;
import computer.autonet.adapter.journal.EmbeddedJournal;
import computer.autonet.adapter.journal.JournalException;
import computer.autonet.adapter.keystore.TlsFolder;
import computer.autonet.base.Hash;
import computer.autonet.gateway.TransportSettings;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.service.migrate.EarlierRelease;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * The paths of a node's persistent files.
 *
 * @param data its own folder
 * @param keystore its identities
 * @param password of the keystore
 * @param certificates that it shows to members and to clients
 */
record NodeFiles(Path data, Path keystore, Path password, List<TlsFolder> certificates) {
    private static final String LOCK = "owner.lock";
    private static final String CLUSTER_TLS = "autonet.cluster.tls";
    private static final String GATEWAY_TLS = "autonet.gateway.tls";
    private static final String CLIENT_CA = "autonet.gateway.client-ca";

    /** @throws UserError also if the folder holds the journal of another network */
    static NodeFiles of(Config config, Hash network) {
        NodeFiles files = of(config);
        try {
            if (config.getString("autonet.journal").equals("embedded")) {
                EmbeddedJournal.checkNetwork(config, network.toHex());
            }
            return files;
        } catch (JournalException e) {
            throw e.toUserError();
        } catch (IOException e) {
            throw unusable(e);
        }
    }

    /** @throws UserError if the folder cannot be made */
    static NodeFiles of(Config config) {
        Path data = Path.of(config.getString("autonet.data-dir")).toAbsolutePath();
        EarlierRelease.refuseDataFolder(data);
        try {
            Files.createDirectories(data);
        } catch (IOException e) {
            throw unusable(e);
        }
        List<TlsFolder> certificates = new ArrayList<>();
        for (String key : List.of(CLUSTER_TLS, GATEWAY_TLS)) {
            if (!config.getString(key).isEmpty()) {
                requireCertificate(Path.of(config.getString(key)), key);
                CertificateRenewal.renewIfDue(Path.of(config.getString(key)), Instant.now());
                tls(config, key, "").ifPresent(certificates::add);
            }
        }
        return new NodeFiles(
                data,
                named(config, "autonet.keystore.file", data.resolve("keystore.p12")),
                named(config, "autonet.keystore.password-file", data.resolve("keystore.password")),
                List.copyOf(certificates));
    }

    /**
     * Makes the folder this node's until its actor system has ended (NODE-11): two nodes with one folder would act with one
     * key, and save what they do in one place.
     *
     * @throws UserError if it is another's
     */
    static void own(Path data, ActorSystem<?> system) throws IOException {
        OwnedFile owned = OwnedFile.take(data, LOCK).orElse(null);
        if (owned == null) {
            throw new UserError(
                    "DATA_DIR_IN_USE",
                    data + " belongs to the running process "
                            + OwnedFile.owner(data, LOCK).orElse("(unknown)"),
                    "stop that one, or name another folder (autonet.data-dir, --data-dir)");
        }
        Adapter.toClassic(system).registerOnTermination(() -> {
            try {
                owned.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** GATE-24: by what nodes know the gateways of others, and show who they are. */
    static Optional<TlsFolder> gatewayTls(Config config) {
        return tls(config, GATEWAY_TLS, "");
    }

    /** How gateway and HTTP API are secured: whom they serve is another question than whose word nodes take (GATE-26). */
    static TransportSettings wires(Config config) {
        String callers = config.getString(CLIENT_CA);
        if (!callers.isEmpty() && config.getString(GATEWAY_TLS).isEmpty()) {
            throw new UserError(
                    "CERTIFICATE_MISSING",
                    CLIENT_CA + " is set and " + GATEWAY_TLS + " is not",
                    "client certificates require TLS: set both");
        }
        return new TransportSettings(
                tls(config, GATEWAY_TLS, callers),
                !callers.isEmpty(),
                config.getInt("autonet.gateway.requests-per-address"));
    }

    /** When the first certificate ends that this node shows to clients or members; nothing if it shows none, or cannot tell. */
    static Optional<Instant> certificatesEnd(Config config) {
        return tlsFolders(config)
                .flatMap(folder -> {
                    try {
                        return Stream.of(TlsFolder.end(folder));
                    } catch (IOException e) {
                        return Stream.empty();
                    }
                })
                .min(Comparator.naturalOrder());
    }

    static Stream<Path> tlsFolders(Config config) {
        return Stream.of(GATEWAY_TLS, CLUSTER_TLS)
                .map(config::getString)
                .filter(folder -> !folder.isEmpty())
                .distinct()
                .map(Path::of);
    }

    private static Optional<TlsFolder> tls(Config config, String key, String callers) {
        String folder = config.getString(key);
        try {
            if (folder.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    callers.isEmpty()
                            ? TlsFolder.open(Path.of(folder))
                            : TlsFolder.open(Path.of(folder), Path.of(callers)));
        } catch (IOException e) {
            throw new UserError(
                    "CERTIFICATE_UNUSABLE",
                    "there is no certificate: " + e.getMessage(),
                    "make one with " + Program.called() + " network certify, or correct " + key
                            + (callers.isEmpty() ? "" : " and " + CLIENT_CA),
                    e);
        }
    }

    private static void requireCertificate(Path folder, String key) {
        for (String name : List.of("tls.key", "tls.crt", "ca.crt")) {
            if (!Files.isReadable(folder.resolve(name))) {
                throw new UserError(
                        "CERTIFICATE_MISSING",
                        folder.resolve(name) + " cannot be read",
                        "make it with " + Program.called() + " network certify, or correct " + key);
            }
        }
    }

    private static Path named(Config config, String key, Path otherwise) {
        String file = config.getString(key);
        return file.isEmpty() || isEmptyFolder(Path.of(file)) ? otherwise : Path.of(file);
    }

    /** Kubernetes mounts one for a file that a Secret lacks. */
    private static boolean isEmptyFolder(Path path) {
        String[] inside = path.toFile().list();
        return inside != null && inside.length == 0;
    }

    static UserError unusable(IOException cause) {
        IoFailure failure = IoFailure.of(cause);
        return new UserError(
                "DATA_DIR_UNUSABLE",
                failure.cause(),
                failure.remedy() + " (the folder is set by autonet.data-dir, --data-dir)",
                cause);
    }
}
