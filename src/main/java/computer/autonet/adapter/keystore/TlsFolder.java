package computer.autonet.adapter.keystore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A server's key and certificate in a folder ({@code tls.key}, {@code tls.crt}, {@code ca.crt}), read again when they were replaced
 * (GATE-24). Connections that are open stay so.
 */
public final class TlsFolder implements Supplier<SSLContext> {
    private static final Logger LOG = LoggerFactory.getLogger(TlsFolder.class);
    private static final long LOOK_NANOS = Duration.ofSeconds(1).toNanos();
    private static final char[] IN_MEMORY = "in memory".toCharArray();

    private final Path folder;
    private final Optional<Path> callers;
    private SSLContext context;
    private List<FileTime> changed;
    private long lookedNanos;

    private TlsFolder(Path folder, Optional<Path> callers) throws IOException {
        this.folder = folder;
        this.callers = callers;
        this.changed = changed();
        this.context = read();
        this.lookedNanos = System.nanoTime();
    }

    /** @throws IOException if it has no key with its certificate */
    public static TlsFolder open(Path folder) throws IOException {
        return new TlsFolder(folder, Optional.empty());
    }

    /**
     * For a server that asks who calls (GATE-26).
     *
     * @param callers a PEM file with the authorities whose certificates count there, besides that of the folder
     */
    public static TlsFolder open(Path folder, Path callers) throws IOException {
        return new TlsFolder(folder, Optional.of(callers));
    }

    /** When the first of the certificates ends that are shown from such a folder, as it stands now. */
    public static Instant end(Path folder) throws IOException {
        return Stream.of(PemFiles.certificates(folder.resolve("tls.crt")))
                .map(certificate ->
                        ((X509Certificate) certificate).getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow(() -> new IOException(folder + " has no certificate"));
    }

    /** For the next connection. */
    @Override
    public synchronized SSLContext get() {
        long now = System.nanoTime();
        if (now - lookedNanos < LOOK_NANOS) {
            return context;
        }
        lookedNanos = now;
        try {
            List<FileTime> latest = changed();
            if (!latest.equals(changed)) {
                context = read();
                changed = latest;
                LOG.info("{} has a new certificate, which new connections get", folder);
            }
        } catch (IOException e) {
            // Perhaps one of the two files is replaced and the other is not yet.
            LOG.warn("{} cannot be read, and the certificate of before is used: {}", folder, e.getMessage());
        }
        return context;
    }

    /** Of each file: one may be replaced by an older one, such as to take back an authority. */
    private List<FileTime> changed() throws IOException {
        List<FileTime> times = new ArrayList<>();
        for (String own : List.of("tls.key", "tls.crt", "ca.crt")) {
            times.add(Files.getLastModifiedTime(folder.resolve(own)));
        }
        if (callers.isPresent()) {
            times.add(Files.getLastModifiedTime(callers.get()));
        }
        return times;
    }

    private SSLContext read() throws IOException {
        try {
            Certificate[] chain = PemFiles.certificates(folder.resolve("tls.crt"));
            KeyStore own = empty();
            own.setKeyEntry("server", PemFiles.privateKey(folder.resolve("tls.key")), IN_MEMORY, chain);
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, IN_MEMORY);
            KeyStore known = empty();
            List<Certificate> authorities = new ArrayList<>(List.of(PemFiles.certificates(folder.resolve("ca.crt"))));
            if (callers.isPresent()) {
                authorities.addAll(List.of(PemFiles.certificates(callers.get())));
            }
            for (Certificate authority : authorities) {
                known.setCertificateEntry("authority-" + known.size(), authority);
            }
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(known);
            var made = SSLContext.getInstance("TLS");
            made.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return made;
        } catch (GeneralSecurityException e) {
            throw new IOException(folder + " (" + e.getMessage() + ")", e);
        }
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
