package computer.autonet.adapter.keystore;

import computer.autonet.base.Hash;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPrivateKey;
import java.security.interfaces.RSAPublicKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * A certificate authority for the nodes of one network (X.509, RFC 5280). Its files are PEM, named as
 * Kubernetes names those of a TLS secret: {@code tls.crt}, {@code tls.key} and {@code ca.crt}.
 */
public final class TlsAuthority {
    /** The authority's folder in the output of {@code network create}, beside the nodes' TLS folders. */
    public static final String FOLDER = "authority";

    /** The URI name that marks a provider's certificate, which the cluster refuses (NODE-14). */
    public static final String PROVIDER = "urn:autonet:provider";

    private static final String CERTIFICATE = "ca.crt";
    private static final String KEY = "ca.key";
    private static final int KEY_BITS = 2048;
    private static final Duration OWN_LIFE = Duration.ofDays(3650);

    /** Clocks differ. */
    private static final Duration BEFORE = Duration.ofHours(1);

    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*");

    private final Path folder;
    private final X509Certificate certificate;
    private final PrivateKey key;

    private TlsAuthority(Path folder, X509Certificate certificate, PrivateKey key) {
        this.folder = folder;
        this.certificate = certificate;
        this.key = key;
    }

    /** The name that all certificates of a network have, besides their own. */
    public static String common(Hash network) {
        return "network-" + network.toHex().substring(0, 16);
    }

    /** Whether a certificate can list this: an IP address, or a host name in ASCII without port or scheme. */
    public static boolean isHost(String name) {
        return ADDRESS.matcher(name).matches() ? IPAddress.isValid(name) : name.matches("[A-Za-z0-9*._-]+");
    }

    /** Makes one, and writes it into a folder. */
    public static TlsAuthority create(Path folder, String name) throws IOException {
        KeyPair pair = draw();
        try {
            var builder = builder(subject(name), subject(name), Instant.now(), OWN_LIFE, pair.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(0))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            var authority = new TlsAuthority(folder, signed(builder, pair.getPrivate()), pair.getPrivate());
            Files.createDirectories(folder);
            write(folder.resolve(KEY), "PRIVATE KEY", pair.getPrivate().getEncoded(), true);
            write(folder.resolve(CERTIFICATE), "CERTIFICATE", authority.certificate.getEncoded(), false);
            return authority;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("an authority signs its own certificate", e);
        }
    }

    /** Reads what {@link #create} wrote, also where {@code ca.crt} has further authorities by now. */
    public static TlsAuthority open(Path folder) throws IOException {
        if (PemFiles.privateKey(folder.resolve(KEY)) instanceof RSAPrivateKey key) {
            for (Certificate each : PemFiles.certificates(folder.resolve(CERTIFICATE))) {
                if (each.getPublicKey() instanceof RSAPublicKey known
                        && known.getModulus().equals(key.getModulus())) {
                    return new TlsAuthority(folder, (X509Certificate) each, key);
                }
            }
        }
        throw new IOException(folder + " (" + CERTIFICATE + " has no certificate of " + KEY + ")");
    }

    /**
     * Writes a new key with its certificate into a folder that a node reads, and the authorities that members trust: while one
     * replaces another these are both.
     *
     * @param names what the holder is called: hosts as clients write them, and what all members have in common
     */
    public void issue(Path out, String name, List<String> names, Duration life) throws IOException {
        issue(out, name, names.stream().map(TlsAuthority::host), life);
    }

    /**
     * The same for a provider, which gateways and the overlay accept, and the cluster does not. Its names are in upper case: TLS
     * ignores case, but a node up to release 0.4, which ignores the mark, admits only a name that is spelled like its own.
     */
    public void issueToProvider(Path out, String name, List<String> names, Duration life) throws IOException {
        var mark = new GeneralName(GeneralName.uniformResourceIdentifier, PROVIDER);
        Stream<GeneralName> hosts = names.stream().map(each -> host(each.toUpperCase(Locale.ROOT)));
        issue(out, name, Stream.concat(hosts, Stream.of(mark)), life);
    }

    private static GeneralName host(String name) {
        return new GeneralName(IPAddress.isValid(name) ? GeneralName.iPAddress : GeneralName.dNSName, name);
    }

    private void issue(Path out, String name, Stream<GeneralName> all, Duration life) throws IOException {
        KeyPair pair = draw();
        try {
            var builder = builder(
                            new JcaX509CertificateHolder(certificate).getSubject(),
                            subject(name),
                            Instant.now(),
                            life,
                            pair.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                    .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature))
                    .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                        KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                    }))
                    .addExtension(
                            Extension.subjectAlternativeName, false, new GeneralNames(all.toArray(GeneralName[]::new)));
            X509Certificate issued = signed(builder, key);
            Files.createDirectories(out);
            write(out.resolve("tls.key"), "PRIVATE KEY", pair.getPrivate().getEncoded(), true);
            write(out.resolve("tls.crt"), "CERTIFICATE", issued.getEncoded(), false);
            WholeFile.replace(out.resolve(CERTIFICATE), ByteBuffer.wrap(PemFiles.read(folder.resolve(CERTIFICATE))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("an authority signs a certificate", e);
        }
    }

    /** When the authority's own certificate expires. */
    public Instant end() {
        return certificate.getNotAfter().toInstant();
    }

    /** Whether this authority signed the certificate in a node's folder. */
    public boolean hasIssued(Path tls) throws IOException {
        try {
            leaf(tls).verify(certificate.getPublicKey());
            return true;
        } catch (GeneralSecurityException anotherIssuer) {
            return false;
        }
    }

    /** Whether the certificate in a node's folder has less than a third of its lifetime left. */
    public static boolean isDue(Path tls, Instant now) throws IOException {
        X509Certificate leaf = leaf(tls);
        return now.plus(lifetime(leaf).dividedBy(3)).isAfter(leaf.getNotAfter().toInstant());
    }

    /** Issues the certificate in a node's folder again, with the same key, names and lifetime. Only one file changes, atomically. */
    public void renew(Path tls, Instant now) throws IOException {
        if (!hasIssued(tls)) {
            throw new IOException(tls + " has a certificate of another authority than " + folder);
        }
        X509Certificate old = leaf(tls);
        try {
            var template = new JcaX509CertificateHolder(old);
            var builder = builder(template.getIssuer(), template.getSubject(), now, lifetime(old), old.getPublicKey());
            for (var extension : template.getExtensions().getExtensionOIDs()) {
                builder.addExtension(template.getExtension(extension));
            }
            write(tls.resolve("tls.crt"), "CERTIFICATE", signed(builder, key).getEncoded(), false);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("an authority signs a certificate", e);
        }
    }

    private static X509Certificate leaf(Path tls) throws IOException {
        return (X509Certificate) TlsFolder.chain(tls)[0];
    }

    private static Duration lifetime(X509Certificate leaf) {
        return Duration.between(
                leaf.getNotBefore().toInstant().plus(BEFORE), leaf.getNotAfter().toInstant());
    }

    private static KeyPair draw() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
            generator.initialize(KEY_BITS);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has RSA", e);
        }
    }

    private static X500Name subject(String name) {
        return new X500NameBuilder(BCStyle.INSTANCE).addRDN(BCStyle.CN, name).build();
    }

    private static X509v3CertificateBuilder builder(
            X500Name issuer, X500Name subject, Instant now, Duration life, PublicKey holder) {
        return new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(127, new SecureRandom()),
                Date.from(now.minus(BEFORE)),
                Date.from(now.plus(life)),
                subject,
                holder);
    }

    private static X509Certificate signed(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException {
        try {
            var signer = new JcaContentSignerBuilder("SHA256withRSA").build(key);
            return new JcaX509CertificateConverter().getCertificate(builder.build(signer));
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    private static void write(Path file, String type, byte[] content, boolean secret) throws IOException {
        var text = new StringWriter();
        try (var pem = new PemWriter(text)) {
            pem.writeObject(new PemObject(type, content));
        }
        ByteBuffer bytes = ByteBuffer.wrap(text.toString().getBytes(StandardCharsets.US_ASCII));
        if (secret) {
            WholeFile.replacePrivate(file, bytes);
        } else {
            WholeFile.replace(file, bytes);
        }
    }
}
