package computer.autonet.cli.network;

import static computer.autonet.cli.network.ServedNetwork.ok;
import static computer.autonet.cli.network.ServedNetwork.refused;
import static computer.autonet.cli.network.ServedNetwork.run;
import static computer.autonet.cli.network.ServedNetwork.words;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.terminal.profile.ProfileStore;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Patience;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A newcomer's commands, each in a JVM of its own with an empty home folder. */
@Tag("faults")
@Tag("alone")
@Timeout(600)
class JoinProcessesTest {
    @TempDir
    Path folder;

    private Path home;
    private Path invitation;
    private Path ownerProfiles;
    private int started;

    @BeforeEach
    void prepare() throws IOException {
        home = Files.createDirectory(folder.resolve("home"));
        invitation = folder.resolve("bob.invite");
        ownerProfiles = folder.resolve("owner-profiles");
    }

    private Path bobsProfiles() {
        return home.resolve(".autonet/profiles");
    }

    /** Starts a command whose only AUTONET_ variables are these. */
    private Forked asBob(List<String> variables, Object... arguments) throws IOException {
        List<String> inherited = System.getenv().keySet().stream()
                .filter(name -> name.startsWith("AUTONET_"))
                .flatMap(name -> Stream.of("-u", name))
                .toList();
        return Forked.start(
                folder.resolve("bob-" + started++ + ".txt"),
                List.of(words("env", inherited, "HOME=" + home, variables)),
                List.of(),
                List.of("-Duser.home=" + home),
                words(arguments));
    }

    private String finished(int status, List<String> variables, Object... arguments) throws Exception {
        try (Forked command = asBob(variables, arguments)) {
            assertThat(command.status(90)).as(command.text()).isEqualTo(status);
            return command.text();
        }
    }

    /** Starts the only node of a new network with TLS. */
    private Forked node(Object... flags) throws IOException {
        Path net = folder.resolve("net");
        ok(ownerProfiles, "network", "create", "--out", net, "--nodes", "a");
        return Forked.start(
                folder.resolve("node.txt"),
                List.of(),
                words(
                        List.of(
                                "node",
                                "--config",
                                net.resolve("a.node.conf"),
                                "--gateway-port=0",
                                "--operator-port=-1"),
                        List.of("--gateway-tls", net.resolve("a.tls")),
                        List.of(flags)));
    }

    private void saveOwnerProfile(Forked node, Object... flags) throws Exception {
        node.await("joined", 90);
        Path net = folder.resolve("net");
        ok(
                ownerProfiles,
                List.of("network", "profile", "save", "owner", "--use", "--as=owner"),
                List.of("--gateway", node.await("gateway", 1).split(" ", -1)[0], "--ca", net.resolve("a.tls/ca.crt")),
                List.of("--keystore", net.resolve("owner.p12"), "--password-file", net.resolve("owner.password")),
                List.of(flags));
    }

    private void train(String... flags) {
        ok(
                ownerProfiles,
                List.of("train", "examples/penguins.csv", "--label=species", "--rounds=1", "--steps=20"),
                List.of("--profile=owner", "--publish-data", "--out", folder.resolve("model-" + started++)),
                List.of(flags));
    }

    @Test
    void invite08WithOnlyAnInvitationTwoCommandsMakeAWorkerThatEarnsOverTls() throws Exception {
        try (Forked node = node("--auto")) {
            saveOwnerProfile(node);
            // The node's coordinators become validators with their first project.
            train("--solvers=3", "--budget=10");
            long deadline = Patience.until(60);
            while (!ok(ownerProfiles, "status").has("certificate")) {
                Patience.pauseBefore(deadline, "a checkpoint");
            }
            JsonNode invited = ok(ownerProfiles, "network", "invite", "--grant", "600", "--out", invitation);
            assertThat(invited.get("tls").asBoolean()).isTrue();

            finished(0, List.of(), "network", "join", invitation);
            var store = new ProfileStore(bobsProfiles());
            Hash checkpoint = Hash.ofHex(invited.get("checkpoint").asText());
            assertThat(InvitationFile.read(invitation).checkpoint()).contains(checkpoint);
            assertThat(InvitationFile.read(invitation).proofs()).isTrue();
            JsonNode status = ok(bobsProfiles(), "status");
            assertThat(status.get("verified").asBoolean()).isTrue();
            assertThat(status.get("stake").asText()).contains("genesis hold 100%");
            assertThat(status.get("largestHolders"))
                    .hasSize(status.get("validators").asInt());
            try (Forked worker = asBob(List.of(), "worker", "--auto")) {
                worker.await("auto", 60);
                // The node has three solvers. This budget raises the stake to the most that train asks for.
                train("--solvers=4", "--budget=5000");
                worker.await("earned", 60);

                JsonNode account = ok(bobsProfiles(), "account", "show", "bob");
                assertThat(Amount.parseTokens(account.get("total").asText())).isGreaterThan(Amount.ofTokens(600));
                assertThat(worker.text()).doesNotContain("NODE_UNRELIABLE", "unchecked");
                deadline = Patience.until(60);
                while (store.read("bob").checkpoint().orElseThrow().equals(checkpoint)) {
                    Patience.pauseBefore(deadline, "SYNC-09: a newer checkpoint in the profile");
                }
            }

            assertThat(store.read("bob").workDir().orElseThrow()).isNotEmptyDirectory();
        }
    }

    @Test
    void aGatewayWithMutualTlsNeedsTheNewcomersOwnCertificate() throws Exception {
        var clients = TlsAuthority.create(folder.resolve("clients"), "clients");
        for (String name : List.of("owner", "bob")) {
            clients.issue(folder.resolve(name), name, List.of(name), Duration.ofDays(1));
        }
        try (Forked node = node("--gateway-client-ca", folder.resolve("clients/ca.crt"))) {
            saveOwnerProfile(node, "--client-certificate", folder.resolve("owner"));
            assertThat(run(ownerProfiles, "network", "invite", "--out", invitation)
                            .err())
                    .contains("client certificate is not included");

            assertThat(run(bobsProfiles(), "network", "join", invitation).err()).contains("--client-certificate");
            assertThat(refused(
                            bobsProfiles(),
                            "network",
                            "join",
                            withAuthority(folder.resolve("clients/ca.crt")),
                            "--client-certificate",
                            folder.resolve("bob")))
                    .startsWith("INVITATION_FOREIGN: ");
            assertThat(home).isEmptyDirectory();

            ok(bobsProfiles(), "network", "join", invitation, "--client-certificate", folder.resolve("bob"));
            assertThat(ok(bobsProfiles(), "account", "show", "bob")
                            .get("balance")
                            .asText())
                    .isEqualTo("600");
        }
    }

    /** An invitation to a network with another CA at the same address. */
    private Path withAuthority(Path certificate) throws IOException {
        NetworkInvitation own = InvitationFile.read(invitation);
        Path file = folder.resolve("foreign.invite");
        InvitationFile.write(
                file,
                new NetworkInvitation(
                        Hash.digest("another network"),
                        own.gateways(),
                        Optional.of(Files.readString(certificate)),
                        own.checkpoint(),
                        own.inviter(),
                        own.fromSlot(),
                        own.grant(),
                        own.expiresMillis(),
                        own.secret(),
                        own.proofs()));
        return file;
    }

    @Test
    void invite06AJoinThatIsKilledAfterItsClaimFinishesWhenRepeated() throws Exception {
        try (var network = new ServedNetwork(folder.resolve("network"))) {
            network.invite(invitation, "--expires=3m");
            var joining = new CompletableFuture<Forked>();
            network.shell.network.onEntry(
                    () -> ProcessHandle.of(joining.join().pid()).ifPresent(ProcessHandle::destroyForcibly));
            try (Forked killed = asBob(List.of(), "network", "join", invitation)) {
                joining.complete(killed);
                assertThat(killed.status(90)).as(killed.text()).isEqualTo(137);
            }
            network.shell.network.onEntry(() -> {});
            assertThat(network.balanceOfAlice()).isEqualTo(Amount.ofTokens(9_400));
            assertThat(ok(bobsProfiles(), "network", "profile", "list").get("profiles"))
                    .isEmpty();
            network.shell.network.pass(Duration.ofMinutes(4).toMillis());

            JsonNode joined = ok(bobsProfiles(), "network", "join", Files.move(invitation, folder.resolve("renamed")));

            assertThat(joined.get("profile").asText()).isEqualTo("bob");
            assertThat(network.account(Identity.ofHex(joined.get("address").asText()))
                            .balance())
                    .isEqualTo(Amount.ofTokens(600));
            assertThat(network.balanceOfAlice()).isEqualTo(Amount.ofTokens(9_400));
        }
    }

    @Test
    void invite10VariablesOverrideTheProfileAndFlagsOverrideThem() throws Exception {
        try (var network = new ServedNetwork(folder.resolve("network"));
                var other = new ServedNetwork(folder.resolve("other"), "bob")) {
            network.invite(invitation);
            List<String> password = List.of("AUTONET_KEYSTORE_PASSWORD=of my own");
            finished(0, password, "network", "join", invitation);
            assertThat(bobsProfiles().resolve("bob/password")).doesNotExist();
            assertThat(finished(0, password, "account", "show", "bob")).contains("600 ATN");

            ok(bobsProfiles(), "network", "profile", "save", "other", other.as("alice"));
            // Alice has paid the grant on only one of the networks.
            List<Object> show = List.of("account", "show", network.shell.identity("alice"));
            assertThat(finished(0, List.of("AUTONET_PROFILE=other"), show)).contains("10000 ATN");
            List<String> elsewhere = List.of("AUTONET_GATEWAY=" + other.gateway);
            assertThat(finished(0, elsewhere, show)).contains("10000 ATN", "profile 'bob' is not used");
            assertThat(finished(0, elsewhere, show, "--profile=bob"))
                    .contains("10000 ATN", "replaces the gateways of profile 'bob'");
            assertThat(finished(0, elsewhere, show, "--gateway", network.gateway))
                    .contains("9400 ATN", "trusting " + network.gateway)
                    .doesNotContain("profile 'bob'");
            for (String variable : List.of("AUTONET_PROFILE=other", "AUTONET_GATEWAY=")) {
                assertThat(finished(2, List.of(variable), "train", "rows.csv", "--budget=5", "--publish-data"))
                        .contains("--budget needs a network");
            }
        }
    }
}
