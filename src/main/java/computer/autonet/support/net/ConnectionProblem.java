package computer.autonet.support.net;

import java.io.IOException;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.PKIXReason;
import java.util.Optional;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/** Why a proxy or a certificate prevented a connection, in the same words for every client (NET-03). */
public final class ConnectionProblem extends IOException {
    private static final long serialVersionUID = 1;

    /** The causes that have a message of their own. */
    public enum Reason {
        PROXY_INVALID,
        PROXY_REFUSED,
        /** The only one that may pass by itself. */
        PROXY_UNAVAILABLE,
        UNKNOWN_CA,
        OUT_OF_DATE,
        OTHER_HOST,
        NO_HTTP2
    }

    private final Reason reason;
    private final String problem;
    private final String remedy;

    ConnectionProblem(Reason reason, String problem, String remedy) {
        super(problem + "; " + remedy);
        this.reason = reason;
        this.problem = problem;
        this.remedy = remedy;
    }

    /** The problem among a failure's causes, if it is one of these. */
    public static Optional<ConnectionProblem> behind(@Nullable Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            ConnectionProblem found = of(cause);
            if (found != null) {
                return Optional.of(found);
            }
        }
        return Optional.empty();
    }

    private static @Nullable ConnectionProblem of(Throwable cause) {
        String text = String.valueOf(cause.getMessage());
        if (cause instanceof ConnectionProblem known) {
            return known;
        }
        if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
            return new ConnectionProblem(
                    Reason.OUT_OF_DATE,
                    "the server's certificate "
                            + (cause instanceof CertificateExpiredException ? "expired on " : "is not valid before ")
                            + text.replaceFirst("^Not\\w+: ", ""),
                    "check this machine's clock, or have the certificate renewed");
        }
        if (cause instanceof CertPathBuilderException
                || (cause instanceof CertPathValidatorException path
                        && (path.getReason() == BasicReason.INVALID_SIGNATURE
                                || path.getReason() == PKIXReason.NO_TRUST_ANCHOR))) {
            // MachineTrust words its own failures, so this CA was pinned.
            return new ConnectionProblem(
                    Reason.UNKNOWN_CA,
                    "the server's certificate is from an unknown CA, not the pinned one",
                    "pass its CA certificate with --ca, or have the host exempted if a proxy inspects TLS");
        }
        if (cause instanceof SSLPeerUnverifiedException && text.matches("(?is).*hostname.*")) {
            return new ConnectionProblem(
                    Reason.OTHER_HOST,
                    "the server's certificate is for another host name",
                    "use a host name that its certificate lists, or have one issued");
        }
        if (text.startsWith("TLS ALPN negotiation failed") || text.endsWith("alert: no_application_protocol")) {
            return new ConnectionProblem(
                    Reason.NO_HTTP2,
                    "the server or a proxy does not offer HTTP/2, which gRPC needs",
                    "name the gRPC port, enable http2 in nginx, or have the host exempted if a proxy inspects TLS");
        }
        return null;
    }

    public Reason reason() {
        return reason;
    }

    public String problem() {
        return problem;
    }

    public String remedy() {
        return remedy;
    }

    /** Whether another attempt may succeed. A rejected login is not repeated, because that can lock the account. */
    public boolean isTemporary() {
        return reason == Reason.PROXY_UNAVAILABLE;
    }
}
