package computer.autonet.cli.network;

import static computer.autonet.cli.network.ServedNetwork.ok;
import static computer.autonet.cli.network.ServedNetwork.refused;
import static computer.autonet.cli.network.ServedNetwork.run;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Identity;
import computer.autonet.client.RemoteGateway;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.terminal.AddressFile;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code network invite}, {@code join} and {@code invitations} on an in-memory network. */
class InvitationTest {
    private static final Amount FUNDS = Amount.ofTokens(10_000);
    private static final Amount GRANT = Amount.ofTokens(600);

    @TempDir
    Path folder;

    private ServedNetwork network;
    private Path file;
    private Path home;

    @BeforeEach
    void start() throws IOException {
        network = new ServedNetwork(folder.resolve("network"));
        file = folder.resolve("Carol (1).invite");
        home = folder.resolve("home/.autonet/profiles");
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private Identity join(Object... flags) {
        return Identity.ofHex(
                ok(home, "network", "join", file, List.of(flags)).get("address").asText());
    }

    private void assertJoinRefused(String code, Object... flags) {
        Path empty = folder.resolve("empty");
        assertThat(refused(empty, "network", "join", file, List.of(flags))).startsWith(code + ": ");
        assertThat(empty).doesNotExist();
    }

    private InvitationClaim connect() throws IOException {
        NetworkInvitation invitation = InvitationFile.read(file);
        return InvitationClaim.connect(
                new GrpcConnector(),
                invitation,
                GatewayAddress.of(invitation.gateways(), Optional.empty(), Optional.empty()),
                Duration.ofMinutes(1));
    }

    private JsonNode invitations() {
        return ok(home, "network", "invitations", network.as("alice")).get("invitations");
    }

    @Test
    void invite09JoiningGivesAFundedIdentityAndAPrivateProfileThatNeedsNoFlags() throws IOException {
        assertThat(network.invite(file).get("reserved").asBoolean()).isFalse();
        assertThat(network.balanceOfAlice()).isEqualTo(FUNDS);

        Identity carol = join();

        assertThat(network.account(carol).balance()).isEqualTo(GRANT);
        assertThat(network.account(carol).keys(KeyUse.ENCRYPTION).now()).isPresent();
        assertThat(network.balanceOfAlice()).isEqualTo(FUNDS.minus(GRANT));
        assertThat(invitations().at("/0/claimedBy").asText()).isEqualTo(carol.toString());
        ok(home, "account", "transfer", "--to", network.shell.identity("alice"), "600");
        assertThat(network.balanceOfAlice()).isEqualTo(FUNDS);
        assertThat(home.resolve("carol-1/profile.json")).exists();
        try (Stream<Path> saved = Files.walk(folder.resolve("home"))) {
            assertThat(Stream.concat(saved, Stream.of(file)))
                    .allSatisfy(path -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                            .as("%s", path)
                            .endsWith("------"));
        }
    }

    @Test
    void anHttpsAddressKeepsItsSchemeAndCountsAsTls() throws IOException {
        String url = "https://" + network.gateway;
        assertThat(network.invite(file, "--address", url).get("tls").asBoolean())
                .isTrue();
        assertThat(InvitationFile.read(file).gateways()).singleElement().hasToString(url);
        assertJoinRefused("CONNECTION_INSECURE");
        assertJoinRefused("CONNECTION_INSECURE", "--gateway", network.gateway);
        assertThat(ok(home, "network", "profile", "save", "public", "--gateway", url)
                        .get("tls")
                        .asBoolean())
                .isTrue();
    }

    @Test
    void invite04AUsedInvitationIsRefusedEverywhere() {
        network.invite(file);
        Identity carol = join();

        assertJoinRefused("INVITATION_USED");
        assertThat(refused(home, "network", "join", file))
                .startsWith("INVITATION_USED: ")
                .contains(carol.toString());
        ok(home, "mandate", "revoke", "1", network.as("alice"));
        assertJoinRefused("INVITATION_USED");
        assertThat(network.balanceOfAlice()).isEqualTo(FUNDS.minus(GRANT));
    }

    @Test
    void invite01TheNetworkItselfRefusesAnExpiredGrantAndTheInviterKeepsIt() throws IOException {
        network.invite(file, "--expires", "1m");
        try (InvitationClaim claim = connect()) {
            InvitationGrant open = claim.grant();
            network.shell.network.pass(Duration.ofMinutes(1).toMillis());

            assertThat(claim.claim(open, network.shell.identity("bob")).claimant())
                    .isEmpty();
        }
        assertJoinRefused("INVITATION_EXPIRED");
        assertThat(network.balanceOfAlice()).isEqualTo(FUNDS);
        assertThat(invitations().findValuesAsText("status")).containsExactly("expired");
    }

    @Test
    void invite04ARevokedInvitationIsRefused() {
        ok(home, "mandate", "grant", "--to", "bob", "--cap", "5", network.as("alice"));
        JsonNode invited = network.invite(file);
        assertThat(invitations().findValuesAsText("status")).containsExactly("open");

        ok(home, "mandate", "revoke", invited.get("mandate"), network.as("alice"));

        assertJoinRefused("INVITATION_REVOKED");
        assertThat(invitations().findValuesAsText("status")).containsExactly("revoked");
    }

    @Test
    void invite02AnAlteredInvitationIsRefusedEvenWithAFittingChecksum() throws IOException {
        network.invite(file);
        String json = InvitationFile.read(file).toJson();
        for (String altered : List.of(
                json.replace("\"600\"", "\"60\""),
                json.replace("\"checkpoint\":\"\"", "\"checkpoint\":\"" + Hash.digest("forged") + "\""),
                json.replace(network.gateway, network.gateway + "," + network.gateway),
                json.replace("\"fromSlot\":0", "\"fromSlot\":99"))) {
            assertThat(altered).isNotEqualTo(json);
            Files.writeString(file, InvitationFile.encode(altered.getBytes(UTF_8)));
            assertJoinRefused("INVITATION_ALTERED");
        }
    }

    @Test
    void invite04AGatewayOfAnotherNetworkIsRefusedOrSkipped() throws IOException {
        network.invite(file);
        try (var other = new ServedNetwork(folder.resolve("other"), "bob")) {
            assertJoinRefused("INVITATION_FOREIGN", "--gateway", other.gateway);

            Identity carol = join("--gateway", other.gateway + "," + network.gateway);

            assertThat(network.account(carol).balance()).isEqualTo(GRANT);
            assertThat(ok(home, "account", "show", carol).get("balance").asText())
                    .isEqualTo("600");
        }
    }

    @Test
    void invite01OfTwoSimultaneousClaimsOneIsPaid() throws IOException {
        network.invite(file);
        try (InvitationClaim first = connect();
                InvitationClaim second = connect()) {
            InvitationGrant open = first.grant();
            Identity one = new Identity(Hash.digest("one"));
            Identity two = new Identity(Hash.digest("two"));

            var racing = CompletableFuture.supplyAsync(() -> first.claim(open, one));
            Identity winner = second.claim(open, two).claimant().orElseThrow();

            assertThat(racing.join().claimant()).contains(winner);
            assertThat(network.account(winner).balance()).isEqualTo(GRANT);
            assertThat(network.balanceOfAlice()).isEqualTo(FUNDS.minus(GRANT));
        }
    }

    @Test
    void invite07TheLoserOfARaceKeepsNoProfileOrKey() throws IOException {
        network.invite(file);
        try (InvitationClaim rival = connect()) {
            InvitationGrant open = rival.grant();
            network.beforeNextSubmit(() -> rival.claim(open, network.shell.identity("bob")));

            assertThat(refused(home, "network", "join", file)).startsWith("INVITATION_USED: ");
        }
        try (Stream<Path> left = Files.list(home)) {
            assertThat(left).containsExactly(home.resolve(".lock"));
        }
    }

    @Test
    void invite05AnUncoveredGrantIsRefusedAndStaysValid() {
        network.invite(file);
        assertThat(refused(
                        home, "network", "invite", "--grant=10001", "--out", folder.resolve("x"), network.as("alice")))
                .startsWith("INSUFFICIENT_FUNDS: ");
        assertThat(run(home, "network", "invite", "--grant=9500", "--out", folder.resolve("x"), network.as("alice"))
                        .err())
                .contains("open invitations grant 10100 ATN", "only from this machine");
        ok(home, "account", "transfer", "--to", "bob", "9500", network.as("alice"));

        assertJoinRefused("INVITATION_UNFUNDED");

        ok(home, "account", "transfer", "--to", "alice", "100", network.as("bob"));
        assertThat(network.account(join()).balance()).isEqualTo(GRANT);
    }

    @Test
    void inviteGrantsNothingForAFileThatItCannotWrite() throws IOException {
        Files.writeString(file, "mine");
        assertThat(refused(home, "network", "invite", "--out", file, network.as("alice")))
                .startsWith("FILE_EXISTS: ");
        assertThat(refused(home, "network", "invite", "--out", folder.resolve("no/such"), network.as("alice")))
                .startsWith("FILE_UNUSABLE: ");
        Path link = Files.createSymbolicLink(folder.resolve("link"), folder.resolve("target"));
        assertThat(refused(home, "network", "invite", "--out", link, network.as("alice")))
                .startsWith("FILE_EXISTS: ");
        assertThat(folder.resolve("target")).doesNotExist();
        assertThat(file).hasContent("mine");
        assertThat(invitations()).isEmpty();
    }

    @Test
    void joiningNeverReplacesAProfileOrAKey() throws IOException {
        network.invite(file);
        Identity first = join();
        Files.delete(file);
        network.invite(file);

        assertThat(refused(home, "network", "join", file)).startsWith("PROFILE_EXISTS: ");
        ok(home, "network", "profile", "delete", "carol-1");

        assertThat(join()).isEqualTo(first);
        assertThat(network.account(first).balance()).isEqualTo(GRANT.plus(GRANT));
    }

    @Test
    void invite07AnAbandonedJoinNeverReplacesALaterProfile() throws IOException {
        Path abandoned = folder.resolve("abandoned");
        network.invite(abandoned);
        new JoinFolder(new ProfileStore(home), "carol-1", InvitationFile.read(abandoned), Optional.empty()).begin();
        network.invite(file);
        Identity carol = join();

        assertThat(ok(home, "network", "join", abandoned).get("profile").asText())
                .isEqualTo("abandoned");
        assertThat(network.account(carol).balance()).isEqualTo(GRANT);
    }

    @Test
    void theUsersPasswordOpensAKeyWhoseGeneratedPasswordWasChanged() throws IOException {
        network.invite(file);
        Identity carol = join();
        Path password = Files.writeString(folder.resolve("new-password"), "of my own");
        ok(home, "key", "password", "--new-password-file", password);
        ok(home, "network", "profile", "delete", "carol-1");
        Files.delete(file);
        network.invite(file);

        assertThat(join("--password-file", password)).isEqualTo(carol);
        ok(home, "key", "show", "carol-1");
    }

    @Test
    void finishedInvitationsLeaveTheAccountAndStayListed() {
        network.invite(folder.resolve("open"));
        network.invite(file, "--expires", "1h");
        network.shell.network.pass(Duration.ofHours(1).toMillis());

        network.invite(folder.resolve("next"));

        assertThat(network.account(network.shell.identity("alice")).mandates()).containsOnlyKeys(1L, 3L);
        assertThat(invitations().findValuesAsText("status")).containsExactly("open", "expired", "open");
        assertJoinRefused("INVITATION_EXPIRED");
    }

    @Test
    void invite14TheListNamesEachInvitationAndWritesTheClaimantsForMember() throws IOException {
        Path inviter = folder.resolve("inviter");
        Path members = folder.resolve("members.txt");
        ok(inviter, "network", "profile", "save", "alice", "--use", network.as("alice"));
        ok(inviter, "network", "invite", "--out", file);
        ok(inviter, "network", "invite", "--out", folder.resolve("dave.invite"));
        Identity carol = join();

        JsonNode listed = ok(inviter, "network", "invite", "--list", "--out", members);

        assertThat(listed.findValuesAsText("name"))
                .map(name -> name.toLowerCase(Locale.ROOT))
                .containsExactly("carol (1)", "dave");
        assertThat(listed.findValuesAsText("status")).containsExactly("claimed", "open");
        assertThat(AddressFile.read(members)).containsExactly(carol);
        List<Object> circle = List.of("dao", "create", "--name=all", "--charter=circle", "--set=signatures=2");
        assertThat(ok(inviter, circle, "--member=alice", "--member", members)
                        .get("members")
                        .asInt())
                .isEqualTo(2);
        assertThat(refused(inviter, "network", "invite", "--list", "--grant=5")).startsWith("FLAG_INVALID");
        assertThat(refused(inviter, "network", "invite")).contains("--out");
    }

    @Test
    void aGatewayWithoutTheHealthServiceCountsAsServingIfItAnswers() {
        try (var gateway = RemoteGateway.at(HostPort.parse(network.gateway), Duration.ofMinutes(1))) {
            assertThat(gateway.serves().toCompletableFuture().join()).isTrue();
        }
    }

    @Test
    void invite20AStruckPersonIsLeftOutOnEveryMachineUntilTheStrikeIsUndone() throws IOException {
        Path inviter = folder.resolve("inviter");
        Path members = folder.resolve("members.txt");
        Path second = folder.resolve("dave.invite");
        ok(inviter, "network", "profile", "save", "alice", "--use", network.as("alice"));
        ok(inviter, "network", "invite", "--out", file);
        Identity carol = join();
        ok(inviter, "network", "invite", "--out", second);
        Identity dave = Identity.ofHex(ok(folder.resolve("dave"), "network", "join", second)
                .get("address")
                .asText());
        String number = invitations().at("/0/mandate").asText();
        assertThat(refused(inviter, "mandate", "revoke", number)).contains("network strike");
        assertThat(refused(inviter, "network", "strike", "nobody")).startsWith("NAME_UNKNOWN");

        ok(inviter, "network", "strike", "carol (1)", "--out", members);
        ok(inviter, "network", "strike", number);

        assertThat(AddressFile.read(members)).containsExactly(dave);
        assertThat(invitations().findValuesAsText("status")).containsExactly("struck", "claimed");
        assertThat(network.account(carol).balance()).isEqualTo(GRANT);
        assertThat(network.account(network.shell.identity("alice")).mandates()).hasSize(1);

        ok(inviter, "network", "strike", carol, "--undo", "--out", members);
        assertThat(AddressFile.read(members)).containsExactly(carol, dave);
    }

    @Test
    void invite20StrikingWithdrawsAnOpenInvitation() {
        ok(home, "network", "strike", network.invite(file).get("mandate"), network.as("alice"));
        assertJoinRefused("INVITATION_REVOKED");
    }

    @Test
    void invite20TheHolderOfAMandateCannotUndoAStrike() throws IOException {
        network.invite(file);
        ok(home, "network", "strike", join(), network.as("alice"));
        JsonNode parent = ok(home, "mandate", "grant", "--to=bob", "--cap=1", "--depth=1", network.as("alice"))
                .get("mandate");
        Identity oneTimeKey = InvitationFile.read(file).mandate().holder();
        Identity restores = new StrikeMark(oneTimeKey, false).mandate(0).holder();

        ok(
                home,
                "mandate",
                "grant",
                "--for=alice",
                "--under",
                parent,
                "--cap=1",
                "--to",
                restores,
                "--only-to",
                oneTimeKey,
                network.as("bob"));

        assertThat(invitations().findValuesAsText("status")).containsExactly("struck");
    }

    @Test
    void aLostKeystoreAdvisesABackupAndNotANewKey() throws IOException {
        network.invite(file);
        join();
        Files.delete(home.resolve("carol-1/keys.p12"));
        assertThat(refused(home, "account", "show"))
                .contains("restore it from a backup", "new invitation")
                .doesNotContain("key create");
    }

    @Test
    void aProviderLocksNothingOnANetworkWithoutValidators() {
        Path settings = folder.resolve("provider.conf");

        assertThat(refused(home, "provider", "enrol", "--capacity=1GiB", "--out", settings, network.as("bob")))
                .contains("the network has no active validators", "nothing was locked");
        assertThat(settings).doesNotExist();
    }
}
