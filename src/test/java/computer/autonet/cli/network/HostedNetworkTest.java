package computer.autonet.cli.network;

import static computer.autonet.cli.network.ServedNetwork.ok;
import static computer.autonet.cli.network.ServedNetwork.refused;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import computer.autonet.adapter.keystore.TlsAuthority;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.GenesisCodec;
import computer.autonet.service.settings.Settings;
import computer.autonet.service.settings.SettingsCheck;
import computer.autonet.terminal.AddressFile;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.profile.Profile;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code network create} writes with and without {@code --host}. */
class HostedNetworkTest {
    @TempDir
    Path folder;

    private Path profiles() {
        return folder.resolve("profiles");
    }

    private List<Object> create(String out, String... flags) {
        return List.of("network", "create", "--out", folder.resolve(out), List.of(flags));
    }

    private static Config settings(Path file) {
        return Settings.load(Settings.parseFile(file), Map.of(), Map.of());
    }

    private static long divisor(Config settings) throws IOException {
        return GenesisCodec.fromJson(Files.readString(Path.of(settings.getString("autonet.genesis"))))
                .timeDivisor();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ML.example.org.|ml.example.org:9090,127.0.0.1:9090|0.0.0.0",
                "[2001:db8::1]:7000|[2001:db8::1]:7000,127.0.0.1:7000|0.0.0.0",
                "localhost|localhost:9090|localhost"
            })
    void gen06Node25AHostGivesRealSettingsAndAProfileThatSurviveAMove(String host, String gateways, String bound)
            throws IOException {
        String owner =
                ok(profiles(), create("net", "--host", host)).get("owner").asText();
        Path moved = Files.move(folder.resolve("net"), folder.resolve("moved ${x} 100%"));

        Config node = settings(moved.resolve("a.node.conf"));
        assertThat(SettingsCheck.ofNode(node, Map.of())).isEmpty();
        assertThat(divisor(node)).isEqualTo(1);
        assertThat(node.getString("autonet.gateway.host")).isEqualTo(bound);
        assertThat(Path.of(node.getString("autonet.gateway.tls"))).isEqualTo(moved.resolve("a.tls"));
        assertThat(Path.of(node.getString("autonet.data-dir"))).isEqualTo(moved.resolve("a.data"));
        assertThat(node.getDuration("autonet.blobs.retention")).isEqualTo(Duration.ofDays(30));
        assertThat(AddressFile.read(moved.resolve("a.members"))).hasSize(10);
        Profile profile = new ProfileStore(profiles()).read("owner");
        assertThat(ProfilePins.of(new ProfileStore(profiles()), "owner").get(ProfilePins.NETWORK))
                .contains(GenesisCodec.fromJson(Files.readString(moved.resolve("genesis.json")))
                        .networkId()
                        .toHex());
        assertThat(profile.court()).contains(ProcessId.parse(node.getString("autonet.court")));
        assertThat(GatewayAddress.format(profile.gateways())).isEqualTo(gateways);
        assertThat(profile.authority().orElseThrow()).hasSameBinaryContentAs(moved.resolve("a.tls/ca.crt"));
        assertThat(ok(profiles(), "key", "list").toString()).contains(owner);
    }

    @Test
    void gen06Node25WithoutAHostLocksAreShortenedAndIncludedOrLinkedSettingsFindTheirFolder() throws IOException {
        assertThat(ok(profiles(), create("net", "--nodes=a")).get("locks").asText())
                .contains("shortened", "--host");
        assertThat(profiles()).doesNotExist();
        Config including = settings(Files.writeString(
                folder.resolve("own.conf"), "include required(\"net/network.conf\")\nautonet.data-dir = relative"));
        assertThat(divisor(including)).isEqualTo(10_080);
        assertThat(including.getString("autonet.data-dir")).isEqualTo("relative");
        Config linked = settings(Files.createSymbolicLink(folder.resolve("link.conf"), Path.of("net/a.node.conf")));
        assertThat(Path.of(linked.getString("autonet.keystore.file"))).exists();
        assertThat(linked.getString("autonet.gateway.tls")).isEmpty();
    }

    @Test
    @Tag("faults")
    void gen06ASecondNetworkReplacesNeitherTheProfileNorItsKey() throws IOException {
        ok(profiles(), create("first", "--host=localhost"));
        Path key = new ProfileStore(profiles()).read("owner").keystore().orElseThrow();
        assertThat(refused(profiles(), create("second", "--host=localhost"))).startsWith("PROFILE_EXISTS");
        ok(profiles(), "network", "profile", "delete", "owner");
        ok(profiles(), create("second", "--host=localhost"));
        assertThat(key).hasSameBinaryContentAs(folder.resolve("first/owner.p12"));
    }

    @Test
    @Tag("faults")
    void node14AProvidersCertificateSharesNoNameWithANodes() throws Exception {
        ok(profiles(), create("net", "--nodes=a"));
        List<Object> certify = List.of("network", "certify", "--network", folder.resolve("net"));
        Path issued = Path.of(
                ok(profiles(), certify, "--provider=a").get("certificate").asText());

        assertThat(names(issued))
                .hasSize(2)
                .contains(TlsAuthority.PROVIDER)
                .doesNotContainAnyElementsOf(names(folder.resolve("net/a.tls/tls.crt")));
        assertThat(refused(profiles(), certify)).startsWith("USAGE: Missing required option: '--node=NAME'");
        assertThat(refused(profiles(), certify, "--provider=a", "--node=a")).startsWith("FLAG_INVALID");
    }

    @Test
    @Tag("faults")
    void invite16AProfileFollowsItsKeystoreToANetworkThatItsUserCreated() throws IOException {
        var store = new ProfileStore(profiles());
        ProfilePins pins = ProfilePins.of(store, "lab");
        List<String> save = List.of("network", "profile", "save", "lab", "--keystore");
        String first =
                ok(profiles(), create("net", "--host=localhost")).get("network").asText();
        ok(profiles(), save, folder.resolve("net/owner.p12"), "--proofs=required", "--checkpoint", first);
        pins.put(ProfilePins.NETWORK, first);
        Files.writeString(store.createFolder("damaged").resolve("profile.json"), "{");
        Files.move(folder.resolve("net"), folder.resolve("moved"));

        String second =
                ok(profiles(), create("net", "--nodes=a")).get("network").asText();

        assertThat(pins.get(ProfilePins.NETWORK)).contains(second);
        assertThat(pins.proofs()).isEqualTo(ProfilePins.ProofMode.AUTO);
        assertThat(store.read("lab").checkpoint()).isEmpty();
        assertThat(ProfilePins.of(store, "owner").get(ProfilePins.NETWORK)).contains(first);

        ok(profiles(), save, folder.resolve("net/owner.p12"));
        ok(profiles(), save, Files.copy(folder.resolve("moved/owner.p12"), folder.resolve("alone.p12")));
        assertThat(pins.get(ProfilePins.NETWORK)).contains(second);
        ok(profiles(), save, folder.resolve("moved/owner.p12"));
        assertThat(pins.get(ProfilePins.NETWORK)).isEmpty();
    }

    private static List<String> names(Path certificate) throws Exception {
        try (var in = Files.newInputStream(certificate)) {
            var parsed =
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
            return parsed.getSubjectAlternativeNames().stream()
                    .map(name -> String.valueOf(name.get(1)))
                    .toList();
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "https://a.example", "*.example", "a.example:0", "0.0.0.0", "a,b", "1.2.3.999", "a\"\nb"})
    void anUnusableHostIsRefusedBeforeAnythingIsWritten(String host) {
        assertThat(refused(profiles(), create("net", "--host", host))).startsWith("HOST_INVALID");
        assertThat(folder).isEmptyDirectory();
    }
}
