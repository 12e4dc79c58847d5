package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.HostPort;
import computer.autonet.service.node.Listeners;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** nginx and a company's proxy on loopback. A test CA stands in for the public one. */
final class WalkthroughSite implements AutoCloseable {
    static final String HOST = "ml.example.org";

    private static final String NGINX = "/usr/sbin/nginx";
    private static final String TINYPROXY = "/usr/bin/tinyproxy";

    final int gatewayPort = Local.freePort();
    final int httpPort = Local.freePort();
    final int publicPort = Local.freePort();
    private final int proxyPort = Local.freePort();
    private final Path folder;
    private final List<Process> servers = new ArrayList<>();

    WalkthroughSite(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        TlsAuthority.create(folder.resolve("ca"), "public")
                .issue(folder.resolve("tls"), HOST, List.of(HOST), Duration.ofDays(1));
        String own = "127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName() + "\n";
        Files.writeString(hosts(false), own);
        Files.writeString(hosts(true), own + "127.0.0.1 " + HOST + "\n");
    }

    static boolean isInstalled() throws IOException {
        try (Stream<Path> libraries = Files.list(Path.of("/usr/lib"))) {
            return Stream.of(NGINX, TINYPROXY, "/usr/bin/curl").map(Path::of).allMatch(Files::isExecutable)
                    && libraries.anyMatch(each -> Files.exists(each.resolve("libnss_wrapper.so")));
        }
    }

    /** A hosts file that replaces the DNS. */
    Path hosts(boolean knowsServer) {
        return folder.resolve(knowsServer ? "hosts-outside" : "hosts-inside");
    }

    Path publicCa() {
        return folder.resolve("ca/ca.crt");
    }

    /** The page's text with this site's ports and folders. */
    String localize(String page) {
        return page.replace("--host " + HOST, "--host " + HOST + ":" + gatewayPort)
                .replace("127.0.0.1:9090", "127.0.0.1:" + gatewayPort)
                .replace("127.0.0.1:9093", "127.0.0.1:" + httpPort)
                .replace("listen 443", "listen 127.0.0.1:" + publicPort)
                .replace("https://" + HOST, "https://" + HOST + ":" + publicPort)
                .replace("proxy.example.com:3128", "127.0.0.1:" + proxyPort)
                .replace("/etc/letsencrypt/live/" + HOST + "/fullchain.pem", folder + "/tls/tls.crt")
                .replace("/etc/letsencrypt/live/" + HOST + "/privkey.pem", folder + "/tls/tls.key")
                .replace("/var/lib/autonet", folder + "/state");
    }

    void startNginx(String site) throws IOException {
        Path settings = Files.writeString(folder.resolve("nginx.conf"), """
                daemon off;
                master_process off;
                pid nginx.pid;
                events {}
                http {
                    access_log access.log;
                    client_body_temp_path temp;
                    proxy_temp_path temp;
                    fastcgi_temp_path temp;
                    uwsgi_temp_path temp;
                    scgi_temp_path temp;
                    %s
                }
                """.formatted(site));
        start("nginx", publicPort, NGINX, "-p", folder.toString(), "-e", "stderr", "-c", settings.toString());
    }

    /** It asks for a password, and connects only to nginx's port. */
    void startProxy() throws IOException {
        Path settings = Files.writeString(folder.resolve("proxy.conf"), """
                Listen 127.0.0.1
                Port %d
                ConnectPort %d
                BasicAuth USER PASSWORD
                LogLevel Connect
                """.formatted(proxyPort, publicPort));
        start(
                "proxy",
                proxyPort,
                "env",
                "LD_PRELOAD=libnss_wrapper.so",
                "NSS_WRAPPER_HOSTS=" + hosts(true),
                TINYPROXY,
                "-d",
                "-c",
                settings.toString());
    }

    private void start(String name, int port, String... command) throws IOException {
        Process server = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + ".log").toFile())
                .start();
        servers.add(server);
        Patience.await(name, 30, () -> !server.isAlive() || Listeners.accepts(new HostPort("127.0.0.1", port)));
        assertThat(server.isAlive()).as(log(name)).isTrue();
    }

    String log(String name) throws IOException {
        return Files.readString(folder.resolve(name + ".log"));
    }

    /** How many connections to the server the proxy has opened. */
    long tunnels() throws IOException {
        return log("proxy")
                .lines()
                .filter(line -> line.contains("Established connection to host \"" + HOST))
                .count();
    }

    /** Fetches a page through nginx. */
    String get(String path) throws IOException, InterruptedException {
        String authority = HOST + ":" + publicPort;
        return Subprocess.output(List.of(
                "curl",
                "-fsS",
                "--noproxy",
                "*",
                "--cacert",
                publicCa().toString(),
                "--resolve",
                authority + ":127.0.0.1",
                "https://" + authority + path));
    }

    @Override
    public void close() {
        servers.forEach(server -> server.destroyForcibly().onExit().join());
    }
}
