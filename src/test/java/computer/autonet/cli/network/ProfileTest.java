package computer.autonet.cli.network;

import static computer.autonet.cli.network.ServedNetwork.ok;
import static computer.autonet.cli.network.ServedNetwork.refused;
import static computer.autonet.cli.network.ServedNetwork.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.api.RemoteNetwork;
import computer.autonet.base.Amount;
import computer.autonet.cli.Shell;
import computer.autonet.terminal.SessionSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Saving profiles, and what commands take from them. */
class ProfileTest {
    private static final List<String> TRAIN =
            List.of("train", "examples/penguins.csv", "--label=species", "--rounds=1", "--steps=2");

    @TempDir
    Path folder;

    private ServedNetwork network;
    private Path home;

    @BeforeEach
    void start() throws IOException {
        network = new ServedNetwork(folder.resolve("network"));
        home = folder.resolve("profiles");
        ok(home, "network", "profile", "save", "a", "--use", network.as("alice"));
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private Amount transferToAlice(Object... flags) {
        Amount before = network.balanceOfAlice();
        ok(home, "account", "transfer", "--to", "alice", "1", List.of(flags));
        return network.balanceOfAlice().minus(before);
    }

    @Test
    void invite10AFlagOverridesTheProfileAndANamedProfileTheCurrentOne() {
        ok(home, "network", "profile", "save", "b", network.as("bob"));

        assertThat(transferToAlice()).isEqualTo(Amount.ZERO);
        assertThat(transferToAlice("--as", "bob")).isEqualTo(Amount.ofTokens(1));
        assertThat(transferToAlice("--profile", "b")).isEqualTo(Amount.ofTokens(1));
        ok(home, "network", "profile", "use", "b");
        assertThat(transferToAlice("--gateway", network.gateway)).isEqualTo(Amount.ofTokens(1));
        assertThat(ok(home, "network", "profile", "list").findValuesAsText("current"))
                .containsExactly("false", "true");
    }

    @Test
    void withoutAProfileTheSignerIsRequiredAsBefore() {
        String missing = "USAGE: Missing required option: '--as=NAME'";
        assertThat(refused(home, "mandate", "revoke", "1", "--profile", "none")).startsWith(missing);
        ok(home, "network", "profile", "use", "none");
        assertThat(refused(home, "worker", "--auto")).startsWith(missing);
    }

    @Test
    void invite11AnotherGatewayGetsTheProfilesKeysOnlyIfTheProfileIsNamed() throws IOException {
        try (var other = new ServedNetwork(folder.resolve("other"), "bob")) {
            List<String> transfer = List.of("account", "transfer", "--to=bob", "1", "--gateway", other.gateway);

            assertThat(refused(home, transfer)).contains("profile 'a' is not used", "Missing required option");
            assertThat(other.shell.network.entries()).isZero();

            ok(home, transfer, "--profile", "a");
            assertThat(other.balanceOfAlice()).isEqualTo(Amount.ofTokens(9_999));
            assertThat(network.shell.network.entries()).isZero();
        }
    }

    @Test
    void invite16AProfileStaysWithItsNetworkUntilItsUserSaysOtherwise() throws IOException {
        List<String> save = List.of("network", "profile", "save", "a");
        assertThat(ok(home, "status").get("verified").asBoolean()).isFalse();
        assertThat(refused(home, "network", "proxy", "--port=0")).startsWith("PROOF_UNAVAILABLE");
        assertThat(refused(home, save, "--proofs=required")).startsWith("FLAG_INVALID");
        assertThat(refused(home, save, "--checkpoint=12")).startsWith("CERTIFICATE_INVALID");
        try (var other = new ServedNetwork(folder.resolve("other"), "bob")) {
            List<String> elsewhere = List.of("status", "--profile=a", "--gateway", other.gateway);
            assertThat(ok(home, elsewhere).get("verified").asBoolean()).isFalse();

            ok(home, save, "--gateway", other.gateway);
            assertThat(refused(home, "status", "--trust-gateway")).startsWith("WRONG_NETWORK");
            System.setProperty("autonet.profiles", home.toString());
            try {
                assertThatThrownBy(((SessionSource) RemoteNetwork.profile("a"))::open)
                        .hasMessageStartingWith("WRONG_NETWORK");
            } finally {
                System.clearProperty("autonet.profiles");
            }
            Files.writeString(home.resolve("a/pins.json"), "");
            assertThat(refused(home, "status")).startsWith("PROFILE_DAMAGED");
            ok(home, save, "--unpin=network");
            ok(home, "status");
        }
        ok(home, save, network.as("alice"));
        ok(home, "status");
    }

    @Test
    void invite11AnotherKeystoreGetsNeitherTheProfilesPasswordNorItsIdentity() throws IOException {
        Path copy = Files.copy(folder.resolve("network/keys.p12"), folder.resolve("copy.p12"));

        assertThat(refused(home, "mandate", "revoke", "1", "--keystore", copy))
                .contains("'--as=NAME'", network.gateway + " of profile 'a' with another keystore");
        assertThat(refused(home, "mandate", "revoke", "1", "--keystore", copy, "--profile=a"))
                .doesNotContain("note:");
        assertThat(refused(home, "mandate", "revoke", "1")).doesNotContain("note:");
        assertThat(ok(home, "network", "profile", "save", "a", "--keystore", copy)
                        .fieldNames())
                .toIterable()
                .contains("gateways", "keystore")
                .doesNotContain("identity", "passwordFile");
    }

    @Test
    void invite12TheCurrentProfileNeverMakesTrainingRemote() throws IOException {
        List<Object> here = List.of("--out", folder.resolve("model"), "--data-dir", folder.resolve("run"));

        assertThat(refused(home, TRAIN, here, "--budget=5", "--publish-data"))
                .startsWith("FLAG_INVALID: --budget needs a network");
        assertThat(refused(home, TRAIN, here, "--publish-data")).contains("no effect on a local run");
        assertThat(refused(home, TRAIN, here, "--profile=a", "--budget=5")).startsWith("CONSENT_MISSING: ");
        assertThat(refused(home, "train", "rows.csv", "--federation=study.conf"))
                .contains("--federation needs --gateway");
        assertThat(refused(home, "serve", "model", "--profile=a")).contains("no effect on a local run");

        // A local command that read this would fail.
        Files.writeString(home.resolve("a/profile.json"), "{");
        ok(home, TRAIN, here);
        assertThat(run(home, "predict", folder.resolve("model"), "examples/penguins.csv")
                        .exit())
                .isZero();
        assertThat(refused(home, "serve", folder.resolve("network"))).doesNotContain("PROFILE");
        assertThat(refused(home, "id", "verify", folder.resolve("chain"), "--export", folder))
                .doesNotContain("PROFILE");
        assertThat(network.shell.network.entries()).isZero();
    }

    @Test
    void invite13ADamagedCurrentProfileStopsNoCommandWithFlagsOfItsOwn() throws IOException {
        Files.writeString(home.resolve("a/profile.json"), "{");
        assertThat(transferToAlice(network.as("bob"))).isEqualTo(Amount.ofTokens(1));
        assertThat(refused(home, "status", "--gateway", network.gateway, "--profile=a"))
                .startsWith("PROFILE_DAMAGED: ");

        Files.delete(home.resolve("a/profile.json"));
        Path keys = folder.resolve("network/keys.p12");
        Shell.Ran listed =
                run(home, "key", "list", "--keystore", keys, "--password-file", keys.resolveSibling("password"));
        assertThat(listed.exit()).isZero();
        assertThat(listed.err()).contains("the current profile is not used");
        assertThat(refused(home, "key", "list")).startsWith("PROFILE_UNKNOWN: ");
    }

    @Test
    void aDamagedOrMissingProfileIsNamedAndCanBeDeleted() throws IOException {
        assertThat(refused(home, "status", "--profile=b")).startsWith("PROFILE_UNKNOWN: ");
        assertThat(refused(home, "status", "--profile=../a")).startsWith("PROFILE_NAME_INVALID: ");
        assertThat(refused(home, "network", "profile", "use", "b")).startsWith("PROFILE_UNKNOWN: ");
        for (String text :
                List.of("", "{", "[]", "{\"gateway\":\"x\"}", "{\"gateway\":\"x:1\",\"checkpoint\":\"z\"}")) {
            Files.writeString(home.resolve("a/profile.json"), text);
            assertThat(refused(home, "status")).as(text).startsWith("PROFILE_DAMAGED: ");
        }
        assertThat(run(home, "status", "--help").exit()).isZero();
        Shell.Ran listed = run(home, "network", "profile", "list");
        assertThat(listed.exit()).isZero();
        assertThat(listed.err()).contains("PROFILE_DAMAGED");

        ok(home, "network", "profile", "delete", "a");

        assertThat(home.resolve("a")).doesNotExist();
        assertThat(folder.resolve("network/keys.p12")).exists();
        ok(home, "project", "list", "--gateway", network.gateway);
    }
}
