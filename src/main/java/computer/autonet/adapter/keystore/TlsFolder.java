package computer.autonet.adapter.keystore;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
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

    /** When the folder's certificate chain expires, or the last of its authorities if that is sooner. */
    public static Instant end(Path folder) throws IOException {
        Optional<Instant> authorities =
                ends(PemFiles.certificates(folder.resolve("ca.crt"))).max(Comparator.naturalOrder());
        return Stream.concat(ends(chain(folder)), authorities.stream())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private static Stream<Instant> ends(Certificate[] certificates) {
        return Stream.of(certificates)
                .map(each -> ((X509Certificate) each).getNotAfter().toInstant());
    }

    static Certificate[] chain(Path folder) throws IOException {
        Certificate[] chain = PemFiles.certificates(folder.resolve("tls.crt"));
        if (chain.length == 0) {
            throw new IOException(folder + " has no certificate");
        }
        return chain;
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
            Certificate[] chain = chain(folder);
            PrivateKey key = PemFiles.privateKey(folder.resolve("tls.key"));
            if (!matches(key, chain[0].getPublicKey())) {
                throw new IOException(folder + " (tls.key is not the key of tls.crt)");
            }
            KeyStore own = empty();
            own.setKeyEntry("server", key, IN_MEMORY, chain);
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

    /** The two files cannot be replaced at once, and a mixed pair would fail every handshake. */
    private static boolean matches(PrivateKey key, PublicKey certified) throws GeneralSecurityException {
        if (certified instanceof RSAKey rsa) {
            return key instanceof RSAKey own && own.getModulus().equals(rsa.getModulus());
        }
        var signature =
                Signature.getInstance(certified instanceof ECKey ? "SHA256withECDSA" : certified.getAlgorithm());
        signature.initSign(key);
        signature.update(certified.getEncoded());
        byte[] signed = signature.sign();
        signature.initVerify(certified);
        signature.update(certified.getEncoded());
        return signature.verify(signed);
    }

    private static KeyStore empty() throws GeneralSecurityException, IOException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }
}
