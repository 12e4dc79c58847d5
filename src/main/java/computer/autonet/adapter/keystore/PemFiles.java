package computer.autonet.adapter.keystore;

import computer.autonet.port.file.BoundedInput;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;

/** Reads certificates and keys from PEM files of bounded size. */
final class PemFiles {
    private static final int MAX_BYTES = 4 << 20;

    private PemFiles() {}

    static byte[] read(Path file) throws IOException {
        return BoundedInput.read(file, MAX_BYTES, "a PEM file");
    }

    static Certificate[] certificates(Path file) throws IOException {
        byte[] content = read(file);
        try {
            return CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(content))
                    .toArray(Certificate[]::new);
        } catch (GeneralSecurityException e) {
            throw new IOException(file + " has no intact certificate", e);
        }
    }

    static PrivateKey privateKey(Path file) throws IOException {
        String text = new String(read(file), StandardCharsets.US_ASCII);
        try (var pem = new PEMParser(new StringReader(text))) {
            // openssl writes the parameters of an EC key before the key.
            for (Object next = pem.readObject(); next != null; next = pem.readObject()) {
                Object key = next instanceof PEMKeyPair pair ? pair.getPrivateKeyInfo() : next;
                if (key instanceof PrivateKeyInfo secret) {
                    return new JcaPEMKeyConverter().getPrivateKey(secret);
                }
            }
        } catch (IOException | IllegalStateException e) {
            throw new IOException(file + " has a damaged or truncated key", e);
        }
        throw new IOException(file + " has no private key without a password");
    }
}
