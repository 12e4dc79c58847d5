package computer.autonet.app;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.base.Amount;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Guide;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the code blocks of "Run a network" in order. Bob and Carol cannot resolve the server's name, and reach it only by their proxy. */
@Tag("faults")
@Tag("alone")
@Timeout(900)
class WalkthroughTest {
    private static final long SECONDS = 120;
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w*\n(.*?)^```$");
    private static final Path PENGUINS = Path.of("examples/penguins.csv");

    @TempDir
    Path folder;

    private final Queue<String> blocks = new ArrayDeque<>();
    private final List<Forked> started = new ArrayList<>();
    private WalkthroughSite site;

    @BeforeEach
    void prepare() throws IOException {
        site = new WalkthroughSite(folder.resolve("site"));
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Forked process : started) {
            process.close();
        }
        site.close();
    }

    @Test
    void invite15ThePageLeadsToAModelWithAWorkerAndAFederationBehindAProxyAndNginx() throws Exception {
        assumeTrue(WalkthroughSite.isInstalled(), "curl, nginx, tinyproxy-bin or libnss-wrapper is not installed");
        BLOCK.matcher(site.localize(Files.readString(Guide.WALKTHROUGH)))
                .results()
                .forEach(block -> blocks.add(block.group(1)));
        var owner = new Machine("owner", true);
        var alice = new Machine("alice", true);
        var bob = new Machine("bob", false);
        var carol = new Machine("carol", false);

        owner.typeBlock();
        owner.send("alice.invite", alice);
        assertThat(alice.typeBlock()).contains(WalkthroughSite.HOST).doesNotContain("127.0.0.1");

        owner.service().terminate();
        finish(owner.service());
        owner.typeBlock();
        owner.configuration = blocks.remove();
        owner.typeBlock();
        owner.configuration = blocks.remove();
        assertThat(owner.typeBlock()).containsPattern("tls +true").doesNotContain("warning");

        site.startProxy();
        owner.send("bob.invite", bob);
        bob.typeBlock();
        train(owner, bob);
        owner.send("carol.invite", carol);
        carol.typeBlock();
        federate(owner, List.of(alice, bob, carol));

        assertThat(blocks).isEmpty();
        assertThat(site.log("access")).contains("/Submit", "/PutBlob", "/GetBlob", "Health/Check HTTP/2.0\" 200");
    }

    private void train(Machine owner, Machine worker) throws Exception {
        Files.copy(PENGUINS, owner.home.resolve("penguins.csv"));
        String said = owner.typeBlock();
        assertThat(said)
                .containsPattern("bob .* claimed")
                .containsPattern("carol .* open")
                .contains("Adelie");
        worker.service().await("earned", SECONDS);
        assertThat(worker.service().await("locks", SECONDS)).containsPattern("at least 3 ?d");
        assertThat(said + worker.service().text()).doesNotContainPattern("\\.\\d{9,} ATN");
        assertThat(site.tunnels()).as(site.log("proxy")).isGreaterThanOrEqualTo(2);

        assertThat(site.get("/console/")).contains("<html");
        String address = said.replaceFirst("(?s).*/console/#/identity/(\\w+).*", "$1");
        long deadline = Patience.until(SECONDS);
        while (!units("ListProjects", address, "/ownerPaid")
                .add(units("GetAccount", address, "/account/balance"))
                .equals(Amount.ofTokens(1_000_000 - 2 * 600).units())) {
            Patience.pauseBefore(deadline, "spending that explains the owner's balance after two grants");
        }
        assertThat(units("ListProjects", address, "/ownerPaid")).isPositive();
    }

    private BigInteger units(String call, String owner, String field) throws Exception {
        return new BigInteger(JSON.readTree(site.get("/v1/" + call + "?owner=" + owner))
                .at(field)
                .asText());
    }

    private void federate(Machine owner, List<Machine> members) throws Exception {
        Files.writeString(owner.home.resolve("study.conf"), blocks.remove());
        owner.typeBlock();
        long tunnels = site.tunnels();
        String command = blocks.remove().strip();
        List<String> rows = Files.readAllLines(PENGUINS);
        List<Forked> trainings = new ArrayList<>();
        for (Machine member : members) {
            owner.send("study.conf", member);
            Files.write(
                    member.home.resolve("rows.csv"),
                    IntStream.range(0, rows.size())
                            .filter(row -> row == 0 || row % members.size() == members.indexOf(member))
                            .mapToObj(rows::get)
                            .toList());
            trainings.add(member.start(command.replace("bob", String.valueOf(member.home.getFileName()))));
        }
        for (Forked training : trainings) {
            System.out.print(finish(training));
        }
        String model = "joint/model.safetensors";
        members.forEach(member -> assertThat(member.home.resolve(model))
                .hasSameBinaryContentAs(members.get(0).home.resolve(model)));
        assertThat(site.tunnels()).isGreaterThanOrEqualTo(tunnels + 2);
    }

    private static String finish(Forked command) throws Exception {
        assertThat(command.status(SECONDS)).as(command.text()).isZero();
        return command.text();
    }

    /** One person's home folder and environment. */
    private final class Machine {
        private final Path home;
        private final Path hosts;
        private final List<String> environment = new ArrayList<>(List.of("env"));
        private final List<Forked> services = new ArrayList<>();

        /** The file that the next {@code systemctl} applies. */
        private String configuration = "";

        Machine(String name, boolean knowsServer) throws IOException {
            home = Files.createDirectory(folder.resolve(name));
            hosts = site.hosts(knowsServer);
            System.getenv().keySet().stream()
                    .filter(variable -> variable.matches("(?i)AUTONET_.*|.*_PROXY"))
                    .forEach(variable -> environment.add("--unset=" + variable));
            environment.addAll(List.of(
                    "--chdir=" + home,
                    "HOME=" + home,
                    "SSL_CERT_FILE=" + site.publicCa(),
                    "AUTONET_GATEWAY_HOST=127.0.0.1",
                    "AUTONET_HTTP_PORT=" + site.httpPort,
                    "AUTONET_OPERATOR_PORT=0"));
        }

        /** The node or worker that was started last. */
        Forked service() {
            return services.get(services.size() - 1);
        }

        void send(String file, Machine receiver) throws IOException {
            Files.copy(home.resolve(file), receiver.home.resolve(file));
        }

        /** Runs the page's next block, and returns what its commands printed. */
        String typeBlock() throws Exception {
            var said = new StringBuilder();
            for (String line : blocks.remove().lines().toList()) {
                said.append(type(line.replace("sudo ", "")));
            }
            System.out.print(said);
            return said.toString();
        }

        private String type(String line) throws Exception {
            if (line.matches("autonet (node|worker) .*")) {
                services.add(start(line));
                service().await(line.startsWith("autonet node") ? "joined" : "auto", SECONDS);
            } else if (line.startsWith("autonet ")) {
                return finish(start(line));
            } else if (line.startsWith("export ")) {
                environment.add(line.substring("export ".length()));
            } else if (line.equals("systemctl enable --now autonet")) {
                return type(configuration.replaceFirst("(?s).*ExecStart=/opt/autonet/([^\n]*).*", "$1"));
            } else if (line.equals("systemctl reload nginx")) {
                site.startNginx(configuration);
            } else if (line.matches("(mkdir|printf) .*")) {
                return Subprocess.output(List.of("env", "--chdir=" + home, "sh", "-ec", line));
            } else {
                assertThat(line)
                        .as("only what changes this machine's users is left out")
                        .matches("(useradd|chown) .*");
            }
            return "";
        }

        Forked start(String line) throws IOException {
            Forked command = Forked.start(
                    folder.resolve("output-" + started.size()),
                    environment,
                    List.of(),
                    List.of("-Duser.home=" + home, "-Djdk.net.hosts.file=" + hosts),
                    line.substring("autonet ".length()).split(" ", -1));
            started.add(command);
            return command;
        }
    }
}
