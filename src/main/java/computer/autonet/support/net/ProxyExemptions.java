package computer.autonet.support.net;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The hosts that are reached without a proxy: loopback, and those in {@code NO_PROXY}. Never asks the DNS. */
final class ProxyExemptions {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern WITH_PORT = Pattern.compile("(\\[.*]|[^:]*):(\\d+)");

    private ProxyExemptions() {}

    static boolean covers(String noProxy, String host, int port) {
        Optional<InetAddress> address = literal(host);
        if (isInDomain(host, "localhost")
                || (address.isPresent()
                        && (address.get().isLoopbackAddress() || address.get().isAnyLocalAddress()))) {
            return true;
        }
        for (String entry : noProxy.toLowerCase(Locale.ROOT).split("[,;\\s]+", -1)) {
            Matcher withPort = WITH_PORT.matcher(entry);
            boolean samePort = withPort.matches() && withPort.group(2).equals(Integer.toString(port));
            String hosts = samePort ? withPort.group(1) : entry;
            if (hosts.equals("*")
                    || (address.isPresent() ? isInNetwork(address.get(), hosts) : isInDomain(host, hosts))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isInDomain(String host, String domain) {
        return ".".concat(bare(host)).endsWith(".".concat(bare(domain)));
    }

    private static String bare(String name) {
        return name.replaceAll("^\\*?\\.|\\.$", "");
    }

    /** @param network an address, or a CIDR block */
    private static boolean isInNetwork(InetAddress address, String network) {
        String[] parts = network.replaceAll("[\\[\\]]", "").split("/", 2);
        byte[] own = address.getAddress();
        byte[] base = literal(parts[0]).map(InetAddress::getAddress).orElse(new byte[0]);
        if (base.length != own.length || (parts.length == 2 && !parts[1].matches("\\d{1,3}"))) {
            return false;
        }
        int hostBits = parts.length == 2 ? own.length * Byte.SIZE - Integer.parseInt(parts[1]) : 0;
        return new BigInteger(1, own).xor(new BigInteger(1, base)).bitLength() <= hostBits;
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            if (host.matches("[0-9a-f.]*(:[0-9a-f.]*){2,8}")) {
                return Optional.of(InetAddress.getByName("[" + host + "]"));
            }
            return IPV4.matcher(host).matches() ? Optional.of(InetAddress.getByName(host)) : Optional.empty();
        } catch (UnknownHostException malformed) {
            return Optional.empty();
        }
    }
}
