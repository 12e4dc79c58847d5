package computer.autonet.adapter.keystore;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.util.IPAddress;

/** Builds the Ed25519 X.509 certificates of Auto IDs. */
public final class IdCertificates {
    private static final AlgorithmIdentifier ED25519 = new AlgorithmIdentifier(new ASN1ObjectIdentifier("1.3.101.112"));
    private static final Duration CLOCK_SKEW = Duration.ofMinutes(5);
    private static final int KEY_ID_BYTES = 20;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** The subject or issuer of a certificate. */
    public record Subject(String uri, String label, Bytes key, boolean issuer) {
        /** The label is no common name, because TLS clients may take that for a host name. */
        private X500Name name() {
            return new X500NameBuilder(BCStyle.INSTANCE)
                    .addRDN(BCStyle.OU, label)
                    .addRDN(BCStyle.SERIALNUMBER, Hash.digest(uri).toHex())
                    .build();
        }

        /** The same id and key as a leaf. Its name differs, or TLS tools would take its certificate for self-signed. */
        public Subject leaf() {
            return new Subject(uri, "SPIFFE leaf", key, false);
        }

        private byte[] keyId() {
            return Arrays.copyOf(Hash.digest(key.toArray()).toArray(), KEY_ID_BYTES);
        }
    }

    private IdCertificates() {}

    /** Returns a certificate in DER, for TLS clients and for servers on the given hosts. */
    public static Bytes sign(
            Subject subject, Subject issuer, SigningKey key, List<String> hosts, Instant now, Instant until) {
        GeneralName[] names = Stream.concat(
                        Stream.of(new GeneralName(GeneralName.uniformResourceIdentifier, subject.uri())),
                        hosts.stream()
                                .map(host -> new GeneralName(
                                        IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host)))
                .toArray(GeneralName[]::new);
        try {
            return Bytes.of(new X509v3CertificateBuilder(
                            issuer.name(),
                            new BigInteger(127, RANDOM),
                            Date.from(now.minus(CLOCK_SKEW)),
                            Date.from(until),
                            Locale.ROOT,
                            subject.name(),
                            new SubjectPublicKeyInfo(ED25519, subject.key().toArray()))
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(subject.issuer()))
                    .addExtension(
                            Extension.keyUsage,
                            true,
                            new KeyUsage(KeyUsage.digitalSignature | (subject.issuer() ? KeyUsage.keyCertSign : 0)))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                        KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                    }))
                    .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(subject.keyId()))
                    .addExtension(Extension.authorityKeyIdentifier, false, new AuthorityKeyIdentifier(issuer.keyId()))
                    .addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names))
                    .build(new KeySigner(key, new ByteArrayOutputStream()))
                    .getEncoded());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The key in unencrypted PKCS#8. */
    public static Bytes pkcs8(Ed25519Key key) throws IOException {
        return Bytes.of(new PrivateKeyInfo(ED25519, new DEROctetString(key.seed())).getEncoded());
    }

    private record KeySigner(SigningKey key, ByteArrayOutputStream content) implements ContentSigner {
        @Override
        public AlgorithmIdentifier getAlgorithmIdentifier() {
            return ED25519;
        }

        @Override
        public OutputStream getOutputStream() {
            return content;
        }

        @Override
        public byte[] getSignature() {
            return key.sign(content.toByteArray());
        }
    }
}
