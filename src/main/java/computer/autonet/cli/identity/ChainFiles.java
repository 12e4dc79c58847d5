package computer.autonet.cli.identity;

import computer.autonet.adapter.keystore.IdCertificates;
import computer.autonet.base.Bytes;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.file.WholeFile;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.OutputFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes certificate chains. Written files have the names that a Kubernetes TLS secret uses. */
public final class ChainFiles {
    private static final int MAX_BYTES = 1 << 20;
    private static final String BEGIN = "-----BEGIN CERTIFICATE-----";
    private static final Pattern BLOCK = Pattern.compile(BEGIN + "([^-]*+)(-----END CERTIFICATE-----)?");

    private ChainFiles() {}

    /** Reads concatenated DER, or PEM with any text around its blocks. */
    public static List<X509Certificate> read(Path file) throws IOException {
        byte[] content = BoundedInput.read(file, MAX_BYTES, "a certificate chain");
        // PEM is ASCII, so without its zero bytes UTF-16 reads the same.
        Matcher block = BLOCK.matcher(new String(content, StandardCharsets.ISO_8859_1).replace("\0", ""));
        List<X509Certificate> chain = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            while (block.find()) {
                if (block.group(2) == null) {
                    throw unreadable(file, content);
                }
                chain.add((X509Certificate) factory.generateCertificate(
                        new ByteArrayInputStream(Base64.getMimeDecoder().decode(block.group(1)))));
            }
            if (chain.isEmpty()) {
                var der = new ByteArrayInputStream(content);
                do {
                    chain.add((X509Certificate) factory.generateCertificate(der));
                } while (der.available() > 0);
            }
            return chain;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw unreadable(file, content);
        }
    }

    private static CliException unreadable(Path file, byte[] content) {
        String cause = content.length == 0
                ? "is empty"
                : FileFormat.of(content)
                        .filter(format -> format != FileFormat.PEM)
                        .map(format -> "is " + format.description())
                        .orElse("has no certificate, or a damaged or truncated one");
        return CliException.users(
                "CHAIN_UNREADABLE", file + " " + cause, "give a chain in PEM or DER, such as tls.crt from id export");
    }

    /** From the holder to the root. */
    private static List<String> blocks(IdLineage lineage) {
        List<String> blocks = new ArrayList<>();
        lineage.rows()
                .forEach(
                        row -> blocks.add(0, pem("CERTIFICATE", row.credential().certificate())));
        return blocks;
    }

    /** Writes an issuer's leaf, followed by its chain. */
    static void writeLeaf(Path folder, Bytes leaf, IdLineage lineage) throws IOException {
        String chain = pem("CERTIFICATE", leaf) + String.join("", blocks(lineage));
        OutputFile.writeBytes(folder.resolve("svid.crt"), chain.getBytes(StandardCharsets.US_ASCII));
    }

    static void write(Path folder, IdLineage lineage) throws IOException {
        List<String> blocks = blocks(lineage);
        Files.createDirectories(folder);
        OutputFile.writeBytes(folder.resolve("tls.crt"), String.join("", blocks).getBytes(StandardCharsets.US_ASCII));
        OutputFile.writeBytes(
                folder.resolve("ca.crt"), blocks.get(blocks.size() - 1).getBytes(StandardCharsets.US_ASCII));
    }

    static void writeKey(Path folder, Ed25519Key key) throws IOException {
        WholeFile.replacePrivate(
                folder.resolve("tls.key"),
                StandardCharsets.US_ASCII.encode(pem("PRIVATE KEY", IdCertificates.pkcs8(key))));
    }

    static String pem(String type, Bytes der) {
        return "-----BEGIN " + type + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(der.toArray()) + "\n-----END " + type
                + "-----\n";
    }
}
