package computer.autonet.client.identity;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.protocol.autoid.IdStatus;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** AUTOID-09: validates a certificate path with the JDK, and compares each certificate with its row in the log. */
public final class IdChainVerifier {
    private static final Pattern SPIFFE = Pattern.compile("spiffe://([0-9a-f]{64})/([0-9a-f]{64})((?:/.*)?)");
    private static final Integer URI_NAME = 6;

    /** The start of an Ed25519 SubjectPublicKeyInfo (RFC 8410). */
    private static final Bytes KEY_PREFIX = Bytes.ofHex("302a300506032b6570032100");

    /** The holder of a valid chain. Kinds and labels in the lineage are only the issuers' word. */
    public record Verified(AutoId id, IdLineage lineage) {}

    private final Hash network;
    private final Function<AutoId, Optional<IdLineage>> log;

    public IdChainVerifier(Hash network, Function<AutoId, Optional<IdLineage>> log) {
        this.network = network;
        this.log = log;
    }

    /**
     * Verifies a chain that runs from the holder to the root. A single certificate is completed from the log.
     * An issuer may put its own leaf first.
     *
     * @throws RefusedException with the reason as its code
     */
    public Verified verify(List<X509Certificate> chain, long nowMillis) {
        if (chain.isEmpty()) {
            throw refused("CHAIN_INVALID", "the chain is empty");
        }
        if (chain.size() > AutoidRules.MAX_DEPTH) {
            throw refused(
                    "CHAIN_TOO_DEEP",
                    "the chain has " + chain.size() + " certificates, and the limit is " + AutoidRules.MAX_DEPTH);
        }
        try {
            if (beginsWithOwnLeaf(chain)) {
                checkOwnLeaf(chain.get(0), chain.get(1), nowMillis);
                return verify(chain.subList(1, chain.size()), nowMillis);
            }
            AutoId id = checkStructure(chain);
            IdLineage lineage = log.apply(id).orElseThrow(() -> refused("NOT_IN_LOG", id + " was never issued"));
            IdStatus status = lineage.status(nowMillis);
            if (status != IdStatus.ACTIVE) {
                throw new RefusedException(status.name(), id + " " + status.cause(), status.remedy());
            }
            List<X509Certificate> whole = new ArrayList<>(chain);
            for (int index = 0; index < lineage.rows().size(); index++) {
                IdRow row = lineage.rows().get(lineage.rows().size() - 1 - index);
                if (index == whole.size()) {
                    whole.add(recorded(row));
                }
                checkAgainstRow(whole.get(index), row, nowMillis);
            }
            checkStructure(whole);
            var parameters = new PKIXParameters(Set.of(new TrustAnchor(whole.get(whole.size() - 1), null)));
            parameters.setRevocationEnabled(false);
            parameters.setDate(Date.from(Instant.ofEpochMilli(nowMillis)));
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(whole), parameters);
            return new Verified(id, lineage);
        } catch (GeneralSecurityException e) {
            throw refused("CHAIN_INVALID", "path validation failed (" + e.getMessage() + ")");
        }
    }

    /** A row's newest certificate. */
    public static X509Certificate recorded(IdRow row) {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(
                            row.credential().certificate().toArray()));
        } catch (GeneralSecurityException e) {
            throw new RefusedException(
                    "NOT_IN_LOG",
                    "the key of " + row.description() + " has no readable certificate",
                    "have its issuer run id renew");
        }
    }

    private boolean beginsWithOwnLeaf(List<X509Certificate> chain) throws GeneralSecurityException {
        return chain.size() > 1
                && chain.get(0).getBasicConstraints() < 0
                && chain.get(1).getBasicConstraints() >= 0
                && idOf(chain.get(0)).equals(idOf(chain.get(1)));
    }

    /** The leaf must have the recorded key: with any other, a handshake would not show that the peer holds the id. */
    private static void checkOwnLeaf(X509Certificate leaf, X509Certificate own, long nowMillis)
            throws GeneralSecurityException {
        if (!leaf.getPublicKey().equals(own.getPublicKey())) {
            throw refused("NOT_IN_LOG", "the leaf does not have its id's key");
        }
        if (nowMillis > leaf.getNotAfter().toInstant().toEpochMilli()) {
            throw refused("EXPIRED", "the leaf has expired");
        }
        leaf.checkValidity(Date.from(Instant.ofEpochMilli(nowMillis)));
        leaf.verify(own.getPublicKey());
    }

    private AutoId checkStructure(List<X509Certificate> chain) throws GeneralSecurityException {
        AutoId holder = idOf(chain.get(0));
        AutoId below = holder;
        for (X509Certificate certificate : chain.subList(1, chain.size())) {
            AutoId id = idOf(certificate);
            if (below.path().isEmpty() || !id.equals(below.issuer())) {
                throw new RefusedException(
                        "CHAIN_OUT_OF_ORDER",
                        id + " is not the parent of the certificate before it",
                        "put the holder first, then each issuer up to the root");
            }
            if (certificate.getBasicConstraints() < 0) {
                throw refused("ISSUED_BY_LEAF", id + " may not issue certificates");
            }
            below = id;
        }
        return holder;
    }

    private AutoId idOf(X509Certificate certificate) throws GeneralSecurityException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        List<String> uris = names == null
                ? List.of()
                : names.stream()
                        .filter(name -> URI_NAME.equals(name.get(0)))
                        .map(name -> String.valueOf(name.get(1)))
                        .toList();
        Matcher uri = SPIFFE.matcher(uris.size() == 1 ? uris.get(0) : "");
        if (!uri.matches()) {
            throw refused("CHAIN_INVALID", "a certificate lacks the SPIFFE URI of an Auto ID");
        }
        if (!network.toHex().equals(uri.group(1))) {
            throw new RefusedException(
                    "WRONG_NETWORK",
                    "the chain is from network " + uri.group(1) + ", not " + network.brief(),
                    "check it against that network");
        }
        return new AutoId(new ProcessId(AutoidRules.KIND, Hash.ofHex(uri.group(2))), uri.group(3));
    }

    private static void checkAgainstRow(X509Certificate certificate, IdRow row, long nowMillis)
            throws GeneralSecurityException {
        String subject = "the certificate of " + row.description();
        Instant end = certificate.getNotAfter().toInstant();
        if (nowMillis > end.toEpochMilli()) {
            throw refused("EXPIRED", subject + " expired at " + end);
        }
        if (!row.credential().accepted().contains(Hash.digest(certificate.getEncoded()))
                || !Bytes.of(certificate.getPublicKey().getEncoded())
                        .equals(Bytes.join(KEY_PREFIX, row.credential().key()))) {
            throw refused("NOT_IN_LOG", subject + " is not recorded for its current key");
        }
    }

    private static RefusedException refused(String code, String cause) {
        return new RefusedException(code, cause, "ask the holder for a current chain from id export");
    }
}
