package computer.autonet.support.net;

import computer.autonet.base.TerminalText;
import computer.autonet.support.net.ConnectionProblem.Reason;
import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Accepts a server whose chain the JDK validates against any one source of CAs. Later sources are read only if earlier ones fail. */
final class MachineTrust extends X509ExtendedTrustManager {
    private static final int MAX_ISSUER_CHARS = 120;

    private interface Check {
        void by(X509ExtendedTrustManager manager) throws CertificateException;
    }

    private final List<CaSource> sources;

    MachineTrust(List<CaSource> sources) {
        this.sources = sources;
    }

    private void check(X509Certificate[] chain, Check check) throws CertificateException {
        // The JDK ignores the dates of a self-signed certificate that it trusts.
        chain[0].checkValidity();
        CertificateException specific = null;
        for (CaSource source : sources) {
            Optional<X509ExtendedTrustManager> manager = source.manager();
            try {
                if (manager.isPresent()) {
                    check.by(manager.get());
                    return;
                }
            } catch (CertificateException e) {
                if (ConnectionProblem.behind(e)
                        .filter(problem -> problem.reason() == Reason.UNKNOWN_CA)
                        .isEmpty()) {
                    specific = e;
                }
            }
        }
        throw specific != null ? specific : new CertificateException(unknownCa(chain[chain.length - 1]));
    }

    private ConnectionProblem unknownCa(X509Certificate last) {
        String issuer = last.getIssuerX500Principal().toString();
        String defects = sources.stream()
                .flatMap(source -> source.defect().stream())
                .map(defect -> ", and " + defect)
                .collect(Collectors.joining());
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
