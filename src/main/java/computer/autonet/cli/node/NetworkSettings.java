package computer.autonet.cli.node;

import com.typesafe.config.ConfigUtil;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.service.settings.LocalPaths;
import computer.autonet.support.OperatingSystem;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings files in a new network's folder.
 *
 * @param address where others reach its gateway; empty for a trial on one machine
 * @param judgeLines the settings of its judges
 */
record NetworkSettings(Path folder, Optional<HostPort> address, Optional<ProcessId> court, List<String> judgeLines) {
    private static final int GATEWAY_PORT = 9090;
    private static final String LOOPBACK = "127.0.0.1";
    private static final String RETENTION = "autonet.blobs.retention = 30d";

    /** Parses {@code NAME[:PORT]}. An IPv6 address needs brackets only before a port. */
    static HostPort parseHost(String text) {
        String problem = "--host '" + text + "' is not an address that clients can connect to";
        String remedy =
                "write one host name in ASCII or an IP address, without a scheme, such as ml.example.org or 192.0.2.7:9090";
        try {
            HostPort given = text.matches("([^:]*|\\[.*]):[^:]*")
                    ? HostPort.parse(text)
                    : new HostPort(text.replaceFirst("^\\[(.*)]$", "$1"), GATEWAY_PORT);
            // TLS clients accept neither a final dot nor an underscore in a server's name.
            String name = given.host().replaceFirst("\\.$", "");
            if (given.port() == 0 || !TlsAuthority.isHost(name) || name.matches("[0.:]+|.*(_|\\.\\.).*")) {
                throw new UserError("HOST_INVALID", problem, remedy);
            }
            return new HostPort(name, given.port());
        } catch (IllegalArgumentException e) {
            throw new UserError("HOST_INVALID", problem, remedy, e);
        }
    }

    List<String> certifiedHosts() {
        return Stream.concat(address.map(HostPort::host).stream(), Stream.of("localhost", LOOPBACK))
                .distinct()
                .toList();
    }

    /** Loopback comes second, for a server that cannot reach its own public name. */
    List<HostPort> ownersGateways() {
        HostPort named = address.orElseThrow();
        return named.isLoopback() ? List.of(named) : List.of(named, new HostPort(LOOPBACK, named.port()));
    }

    void writeShared(Identity owner) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "# What all nodes of this network share. {here} is this file's folder.",
                "autonet.genesis = " + LocalPaths.quote("genesis.json"),
                "autonet.sponsors = [\"" + owner + "\"]"));
        if (address.isPresent()) {
            lines.add(RETENTION);
        }
        lines.addAll(courtLines());
        Files.writeString(folder.resolve("network.conf"), String.join("\n", lines) + "\n");
    }

    /** Settings with which this node runs the network alone. */
    void writeNode(String node) throws IOException {
        List<String> lines = new ArrayList<>(List.of(
                "# Runs the network on this node alone. For a cluster, see docs/operate/cluster.md. {here} is this file's folder.",
                "autonet.name = " + ConfigUtil.quoteString(node),
                "autonet.genesis = " + LocalPaths.quote("genesis.json"),
                "autonet.data-dir = " + LocalPaths.quote(node + ".data"),
                "autonet.keystore.file = " + LocalPaths.quote(node + ".p12"),
                "autonet.keystore.password-file = " + LocalPaths.quote(node + ".password")));
        address.ifPresent(named -> lines.addAll(List.of(
                "autonet.gateway.host = " + ConfigUtil.quoteString(named.isLoopback() ? named.host() : "0.0.0.0"),
                "autonet.gateway.port = " + named.port(),
                "autonet.gateway.tls = " + LocalPaths.quote(node + ".tls"),
                "autonet.cluster.tls = " + LocalPaths.quote(node + ".tls"),
                RETENTION,
                "# The node's own workers join funded projects.",
                "autonet.auto = true",
                "# The console listens on loopback, for a reverse proxy: see docs/operate/network.md.",
                "autonet.http.port = 9093",
                "autonet.http.origins = [" + ConfigUtil.quoteString("https://" + named.bracketed()) + "]")));
        lines.addAll(courtLines());
        Files.writeString(nodeFile(node), String.join("\n", lines) + "\n");
    }

    private List<String> courtLines() {
        Stream<String> markets = court.stream()
                .flatMap(id -> Stream.of(
                        "# With auto, a node serves this court's markets and judges their disputes.",
                        "autonet.court = \"" + id + "\""));
        return Stream.concat(markets, judgeLines.stream()).toList();
    }

    String startCommand(String node) {
        String command = OperatingSystem.isWindows()
                ? "move the folder to Linux, and run in it: autonet node --config "
                        + Program.portableWord(folder.relativize(nodeFile(node)))
                : Program.called() + " node --config "
                        + Program.word(nodeFile(node).toString());
        return command + (address.isPresent() ? "" : " --auto");
    }

    private Path nodeFile(String node) {
        return folder.resolve(node + ".node.conf");
    }
}
