package computer.autonet.support.net;

import java.io.File;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Security;
import java.security.cert.Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The CAs of Java, of the environment's variables and of the system (NET-02).
 *
 * @param defects why some sources could not be read; the others still count
 */
record MachineCas(Set<Certificate> authorities, List<String> defects) {
    private static final List<String> VARIABLES =
            List.of("SSL_CERT_FILE", "REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "SSL_CERT_DIR");

    /** Debian and Arch; Red Hat, new and old; SUSE; Alpine, the BSDs and macOS. */
    private static final List<String> SYSTEM_FILES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    /** Each exists only on its own system. The last, with Apple's roots, came with Java 23. */
    private static final List<String> SYSTEM_STORES = List.of("Windows-ROOT", "KeychainStore", "KeychainStore-ROOT");

    private interface Source {
        Collection<? extends Certificate> read() throws IOException, GeneralSecurityException;
    }

    /** A trust store given to Java replaces the system's. */
    static MachineCas read(Egress egress) {
        var cas = new MachineCas(new HashSet<>(), new ArrayList<>());
        cas.add("Java's trust store", () -> List.of(CaBundle.managerOf(null).getAcceptedIssuers()));
        for (String variable : VARIABLES) {
            String value = egress.variable(variable);
            for (String path : variable.endsWith("_DIR") ? value.split(File.pathSeparator, -1) : new String[] {value}) {
                if (!path.isEmpty()) {
                    cas.add(variable, () -> named(path));
                }
            }
        }
        if (System.getProperty("javax.net.ssl.trustStore") == null) {
            cas.add("the system's trust store", MachineCas::system);
        }
        return cas;
    }

    private void add(String name, Source source) {
        try {
            authorities.addAll(source.read());
        } catch (IOException | GeneralSecurityException | InvalidPathException e) {
            String why = e instanceof NoSuchFileException
                    ? " does not exist"
                    : e instanceof AccessDeniedException ? " may not be read" : "";
            defects.add(name + " is unusable: " + e.getMessage() + why);
        }
    }

    /** In a folder only the hashed names count, as for OpenSSL: it may hold other certificates, which are not trusted. */
    private static Set<Certificate> named(String value) throws IOException {
        Path path = Path.of(value.startsWith("~/") ? System.getProperty("user.home") + value.substring(1) : value);
        if (!Files.isDirectory(path)) {
            return Set.copyOf(CaBundle.read(path));
        }
        Set<Certificate> found = new HashSet<>();
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.filter(MachineCas::isHashed).toList()) {
                found.addAll(CaBundle.read(file));
            }
        }
        if (found.isEmpty()) {
            throw new IOException(path + " has no certificates named by openssl rehash");
        }
        return found;
    }

    private static boolean isHashed(Path file) {
        return String.valueOf(file.getFileName()).matches("\\p{XDigit}{8}\\.\\d+") && Files.isRegularFile(file);
    }

    private static Set<Certificate> system() throws IOException, GeneralSecurityException {
        Set<Certificate> found = new HashSet<>();
        for (String type : SYSTEM_STORES) {
            if (Security.getProviders("KeyStore." + type) != null) {
                KeyStore store = KeyStore.getInstance(type);
                store.load(null, null);
                for (String alias : Collections.list(store.aliases())) {
                    if (store.isCertificateEntry(alias)) {
                        found.add(store.getCertificate(alias));
                    }
                }
            }
        }
        // On Windows these paths are not absolute, and any user could create them.
        Optional<Path> bundle = SYSTEM_FILES.stream()
                .map(Path::of)
                .filter(file -> file.isAbsolute() && Files.isRegularFile(file))
                .findFirst();
        if (bundle.isPresent()) {
            found.addAll(CaBundle.read(bundle.get()));
        }
        return found;
    }
}
