package computer.autonet.service.settings;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.adapter.keystore.TlsFolder;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;
import scala.Option;

/**
 * The TLS of connections between members (NODE-14). Pekko's own reads a single authority, so that none could be replaced while
 * members run.
 */
public final class MemberTls implements SSLEngineProvider {
    private static final String[] PROTOCOLS = {"TLSv1.3"};

    /** RFC 5280, 4.2.1.6. */
    private static final int DNS_NAME = 2;

    private static final int URI_NAME = 6;

    private final TlsFolder folder;

    /** Pekko calls it by {@code pekko.remote.artery.ssl.ssl-engine-provider}. */
    public MemberTls(ActorSystem system) throws IOException {
        this.folder = TlsFolder.open(Path.of(system.settings().config().getString("autonet.cluster.tls")));
    }

    @Override
    public SSLEngine createServerSSLEngine(String host, int port) {
        SSLEngine engine = engine(host, port);
        engine.setUseClientMode(false);
        engine.setNeedClientAuth(true);
        return engine;
    }

    @Override
    public SSLEngine createClientSSLEngine(String host, int port) {
        SSLEngine engine = engine(host, port);
        engine.setUseClientMode(true);
        return engine;
    }

    private SSLEngine engine(String host, int port) {
        SSLEngine engine = folder.get().createSSLEngine(host, port);
        engine.setEnabledProtocols(PROTOCOLS);
        return engine;
    }

    @Override
    public Option<Throwable> verifyServerSession(String host, SSLSession session) {
        return refusal(session);
    }

    @Override
    public Option<Throwable> verifyClientSession(String host, SSLSession session) {
        return refusal(session);
    }

    /** An authority may have signed the certificates of several clusters. */
    private static Option<Throwable> refusal(SSLSession session) {
        try {
            Certificate peer = session.getPeerCertificates()[0];
            if (names(peer, URI_NAME).contains(TlsAuthority.PROVIDER)) {
                return Option.apply(new SSLPeerUnverifiedException(
                        "a provider's certificate does not admit to the cluster; use network certify --node"));
            }
            Set<Object> own = names(session.getLocalCertificates()[0], DNS_NAME);
            Set<Object> theirs = names(peer, DNS_NAME);
            return own.stream().anyMatch(theirs::contains)
                    ? Option.empty()
                    : Option.apply(new SSLPeerUnverifiedException("a certificate for " + theirs
                            + " has no name in common with that of this node, for " + own));
        } catch (SSLPeerUnverifiedException | CertificateParsingException e) {
            return Option.apply(e);
        }
    }

    private static Set<Object> names(Certificate certificate, int type) throws CertificateParsingException {
        Set<Object> names = new HashSet<>();
        Collection<List<?>> all = ((X509Certificate) certificate).getSubjectAlternativeNames();
        if (all != null) {
            all.stream().filter(name -> name.get(0).equals(type)).forEach(name -> names.add(name.get(1)));
        }
        return names;
    }
}
