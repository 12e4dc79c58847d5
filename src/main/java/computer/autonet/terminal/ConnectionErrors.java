package computer.autonet.terminal;

import computer.autonet.support.net.ConnectionProblem;

/** Gives a problem with a gateway's proxy or certificate its code and exit status (NET-03). */
final class ConnectionErrors {
    private ConnectionErrors() {}

    static CliException of(ConnectionProblem found, String gateway) {
        return switch (found.reason()) {
            case PROXY_INVALID -> CliException.users("PROXY_INVALID", found.problem(), found.remedy());
            case PROXY_REFUSED -> CliException.users("PROXY_REFUSED", found.problem(), found.remedy());
            case PROXY_UNAVAILABLE -> CliException.unanswered("UNAVAILABLE", found.problem(), found.remedy());
            case UNKNOWN_CA, NO_HTTP2 -> insecure(gateway, found.problem(), found.remedy());
            case OUT_OF_DATE -> insecure(gateway, found.problem(), found.remedy() + " (a node's: network renew)");
            case OTHER_HOST ->
                insecure(gateway, found.problem(), found.remedy() + " (a node's: network certify --host)");
        };
    }

    /** Any other failed handshake. The JDK tells these apart only by their text. */
    static CliException ofHandshake(String failure, String gateway) {
        String remedy = "check that this is the gateway's TLS port, and pass its CA certificate with --ca";
        if (failure.matches("(?is).*unrecognized ssl message.*")) {
            remedy = "that port has no TLS: leave out --ca, AUTONET_CA and https://, or name the right port";
        } else if (failure.matches("(?is).*received fatal alert: .*(certificate|unknown_ca).*")) {
            remedy = "show a certificate that the gateway trusts with --client-certificate";
        }
        return insecure(gateway, failure, remedy);
    }

    private static CliException insecure(String gateway, String problem, String remedy) {
        return CliException.users(
                "CONNECTION_INSECURE", "no secure connection to " + gateway + " (" + problem + ")", remedy);
    }
}
