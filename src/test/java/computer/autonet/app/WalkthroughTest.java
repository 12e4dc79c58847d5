package computer.autonet.app;

import static computer.autonet.app.GuideTerminal.SECONDS;
import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.base.Amount;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Guide;
import computer.autonet.testkit.GuidePage;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
    private static final Path PENGUINS = Path.of("examples/penguins.csv");

    @TempDir
    Path folder;

    private final List<Machine> machines = new ArrayList<>();
    private GuidePage page;
    private WalkthroughSite site;

    @BeforeEach
    void prepare() throws IOException {
        site = new WalkthroughSite(folder.resolve("site"));
        page = new GuidePage(site.localize(Files.readString(Guide.WALKTHROUGH)));
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (Machine machine : machines) {
            machine.close();
        }
        site.close();
    }

    @Test
    void invite15ThePageLeadsToAModelWithAWorkerAndAFederationBehindAProxyAndNginx() throws Exception {
        assumeTrue(WalkthroughSite.isInstalled(), "curl, nginx, tinyproxy-bin or libnss-wrapper is not installed");
        var owner = new Machine("owner", true);
        var alice = new Machine("alice", true);
        var bob = new Machine("bob", false);
        var carol = new Machine("carol", false);
        machines.addAll(List.of(owner, alice, bob, carol));

        owner.typeBlock();
        owner.send("alice.invite", alice);
        assertThat(alice.typeBlock()).contains(WalkthroughSite.HOST).doesNotContain("127.0.0.1");

        owner.stopService();
        owner.typeBlock();
        owner.configuration = page.next("ini");
        owner.typeBlock();
        owner.configuration = page.next("nginx");
        assertThat(owner.typeBlock()).containsPattern("tls +true").doesNotContain("warning");

        site.startProxy();
        owner.send("bob.invite", bob);
        bob.typeBlock();
        train(owner, bob);
        owner.send("carol.invite", carol);
        carol.typeBlock();
        federate(owner, List.of(alice, bob, carol));

        page.assertFinished();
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
        Files.writeString(owner.home.resolve("study.conf"), page.next("properties"));
        owner.typeBlock();
        long tunnels = site.tunnels();
        String command = page.commands().strip();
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
            GuideTerminal.finish(training);
        }
        String model = "joint/model.safetensors";
        members.forEach(member -> assertThat(member.home.resolve(model))
                .hasSameBinaryContentAs(members.get(0).home.resolve(model)));
        assertThat(site.tunnels()).isGreaterThanOrEqualTo(tunnels + 2);
    }

    /** A terminal at the site, with a stand-in for systemd. */
    private final class Machine extends GuideTerminal {
        /** The file that the next {@code systemctl} applies. */
        private String configuration = "";

        Machine(String name, boolean knowsServer) throws IOException {
            super(
                    folder.resolve(name),
                    List.of("SSL_CERT_FILE=" + site.publicCa(), "AUTONET_HTTP_PORT=" + site.httpPort),
                    List.of("-Djdk.net.hosts.file=" + site.hosts(knowsServer)));
        }

        void send(String file, Machine receiver) throws IOException {
            Files.copy(home.resolve(file), receiver.home.resolve(file));
        }

        /** Runs the page's next block, and returns what its commands printed. */
        String typeBlock() throws Exception {
            return type(page.commands().replace("sudo ", ""));
        }

        @Override
        String run(String line) throws Exception {
            if (line.equals("systemctl enable --now autonet")) {
                return super.run(configuration.replaceFirst("(?s).*ExecStart=/opt/autonet/([^\n]*).*", "$1"));
            }
            if (line.equals("systemctl reload nginx")) {
                site.startNginx(configuration);
                return "";
            }
            // Only what changes this machine's users is left out.
            return line.matches("(useradd|chown) .*") ? "" : super.run(line);
        }
    }
}
