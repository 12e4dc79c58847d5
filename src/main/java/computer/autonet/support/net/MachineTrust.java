package computer.autonet.support.net;

import computer.autonet.base.TerminalText;
import computer.autonet.support.net.ConnectionProblem.Reason;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Lets the JDK validate a server's chain against {@link MachineCas}, which it reads at the first handshake. */
final class MachineTrust extends X509ExtendedTrustManager {
    private static final int MAX_ISSUER_CHARS = 120;

    private interface Check {
        void by(X509ExtendedTrustManager manager) throws CertificateException;
    }

    private record Loaded(X509ExtendedTrustManager manager, MachineCas cas) {}

    private final Egress egress;
    private @Nullable Loaded loaded;

    MachineTrust(Egress egress) {
        this.egress = egress;
    }

    /** Reads again while a source is unusable, because its file may appear later. */
    private synchronized Loaded load() throws CertificateException {
        if (loaded == null || !loaded.cas().defects().isEmpty()) {
            MachineCas cas = MachineCas.read(egress);
            try {
                loaded = new Loaded(CaBundle.trusting(cas.authorities()), cas);
            } catch (IOException | GeneralSecurityException e) {
                throw new CertificateException(e);
            }
        }
        return loaded;
    }

    private void check(X509Certificate[] chain, Check check) throws CertificateException {
        // The JDK ignores the dates of a self-signed certificate that it trusts.
        chain[0].checkValidity();
        Loaded trust = load();
        try {
            if (!trust.cas().authorities().isEmpty()) {
                check.by(trust.manager());
                return;
            }
        } catch (CertificateException e) {
            if (ConnectionProblem.behind(e)
                    .filter(problem -> problem.reason() == Reason.UNKNOWN_CA)
                    .isEmpty()) {
                throw e;
            }
        }
        throw new CertificateException(unknownCa(chain[chain.length - 1], trust.cas()));
    }

    private static ConnectionProblem unknownCa(X509Certificate last, MachineCas cas) {
        String issuer = last.getIssuerX500Principal().toString();
        String defects = cas.defects().stream().map(defect -> ", and " + defect).collect(Collectors.joining());
        return new ConnectionProblem(
                Reason.UNKNOWN_CA,
                TerminalText.escape("the server's certificate is from an unknown CA, '"
                        + issuer.substring(0, Math.min(issuer.length(), MAX_ISSUER_CHARS)) + "'" + defects),
                "if you trust that CA, add it to the system's trust store, or set SSL_CERT_FILE to its certificate");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain, manager -> manager.checkServerTrusted(chain, type));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain, manager -> manager.checkServerTrusted(chain, type, socket));
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain, manager -> manager.checkServerTrusted(chain, type, engine));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("the machine's CAs vouch only for servers");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    /** Only a server needs this list, which would load every source. */
    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
