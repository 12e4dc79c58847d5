package computer.autonet.support.net;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Reads files of CA certificates: PEM with any text around the blocks, in UTF-8 or UTF-16, or DER, or PKCS #7. */
public final class CaBundle {
    /** About twenty times Mozilla's list. */
    private static final int MAX_BYTES = 4 << 20;

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN (?:X509 )?(?:CERTIFICATE|PKCS7)-----([^-]*+)-----END");

    private CaBundle() {}

    /**
     * Skips certificates that Java cannot parse, so that one of them does not spoil a bundle.
     *
     * @throws IOException if the file is unreadable, too large, or has no valid certificate
     */
    public static List<Certificate> read(Path file) throws IOException {
        byte[] content;
        try (InputStream in = Files.newInputStream(file)) {
            content = in.readNBytes(MAX_BYTES + 1);
        }
        if (content.length > MAX_BYTES) {
            throw new IOException(file + " is larger than " + (MAX_BYTES >> 20) + " MiB");
        }
        List<Certificate> found = new ArrayList<>();
        // Without its zero bytes, UTF-16 is ASCII.
        Matcher block = BLOCK.matcher(new String(content, StandardCharsets.ISO_8859_1).replace("\0", ""));
        while (block.find()) {
            found.addAll(parseBase64(block.group(1)));
        }
        if (found.isEmpty()) {
            found.addAll(parse(content));
        }
        if (found.isEmpty()) {
            throw new IOException("no valid certificate is in " + file);
        }
        return found;
    }

    private static Collection<? extends Certificate> parseBase64(String text) {
        try {
            return parse(Base64.getMimeDecoder().decode(text));
        } catch (IllegalArgumentException damaged) {
            return List.of();
        }
    }

    private static Collection<? extends Certificate> parse(byte[] encoded) {
        try {
            return CertificateFactory.getInstance("X.509").generateCertificates(new ByteArrayInputStream(encoded));
        } catch (CertificateException damaged) {
            return List.of();
        }
    }

    /** Trusts only these CAs. */
    public static X509ExtendedTrustManager trusting(Collection<Certificate> authorities)
            throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (Certificate authority : authorities) {
            store.setCertificateEntry(Integer.toString(store.size()), authority);
        }
        return managerOf(store);
    }

    /** @param store null for Java's own CAs */
    static X509ExtendedTrustManager managerOf(@Nullable KeyStore store) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }
}
