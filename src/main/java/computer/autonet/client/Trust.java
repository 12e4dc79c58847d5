package computer.autonet.client;

import computer.autonet.support.net.CaBundle;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Whose signatures under a gateway's certificate count, and by which certificate it knows its caller. */
public final class Trust {
    private static final char[] IN_MEMORY = "in memory".toCharArray();

    /** PKCS #8 as PEM. */
    private static final Pattern KEY = Pattern.compile("(?s)-----BEGIN PRIVATE KEY-----(.+?)-----END PRIVATE KEY-----");

    private Trust() {}

    /**
     * Only those of the authorities in a PEM file.
     *
     * @throws IOException if it has none
     */
    public static SSLContext in(Path authorities) throws IOException {
        return in(authorities, Optional.empty());
    }

    /**
     * The same for gateways that ask who calls (GATE-26).
     *
     * @param own a folder with {@code tls.crt} and {@code tls.key} to show them
     */
    public static SSLContext in(Path authorities, Optional<Path> own) throws IOException {
        KeyManager[] shown = own.isPresent() ? keyManagers(own.get()) : new KeyManager[0];
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(shown, new TrustManager[] {CaBundle.trusting(CaBundle.read(authorities))}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException(authorities + " contains an invalid certificate: " + e.getMessage(), e);
        }
    }

    /** The key and chain in a folder with {@code tls.crt} and {@code tls.key}. */
    public static KeyManager[] keyManagers(Path folder) throws IOException {
        String key = Files.readString(folder.resolve("tls.key"));
        Matcher written = KEY.matcher(key);
        if (!written.find()) {
            throw new IOException(folder.resolve("tls.key") + " has no key that begins with BEGIN PRIVATE KEY");
        }
        try (InputStream file = Files.newInputStream(folder.resolve("tls.crt"))) {
            Certificate[] chain = CertificateFactory.getInstance("X.509")
                    .generateCertificates(file)
                    .toArray(Certificate[]::new);
            if (chain.length == 0) {
                throw new IOException("no certificate is in " + folder.resolve("tls.crt"));
            }
            var encoded = new PKCS8EncodedKeySpec(Base64.getMimeDecoder().decode(written.group(1)));
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, null);
            store.setKeyEntry(
                    "own",
                    KeyFactory.getInstance(chain[0].getPublicKey().getAlgorithm())
                            .generatePrivate(encoded),
                    IN_MEMORY,
                    chain);
            var managers = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            managers.init(store, IN_MEMORY);
            return managers.getKeyManagers();
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException(folder + " has no key with its certificate: " + e.getMessage(), e);
        }
    }
}
