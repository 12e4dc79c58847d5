package computer.autonet.service.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import computer.autonet.adapter.keystore.Pkcs12Keys;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.service.settings.Settings;
import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeFilesTest {
    @Test
    void gate26ClientsCannotShowCertificatesWithoutTls() {
        var config = ConfigFactory.parseString("autonet.gateway { tls = \"\", client-ca = clients.crt }");
        assertThatThrownBy(() -> NodeFiles.wires(config))
                .hasMessageStartingWith(
                        "CERTIFICATE_MISSING: autonet.gateway.client-ca is set and autonet.gateway.tls is not");
    }

    /** What a node has whose keystore is not in the Secret, such as one more than a network was made with. */
    @Test
    void aNodeWhoseKeystoreKubernetesDoesNotHaveDrawsOne(@TempDir Path folder) throws IOException {
        Path data = folder.resolve("data");
        Path file = Files.createDirectory(folder.resolve("keystore.p12"));
        Path password = Files.createDirectory(folder.resolve("keystore.password"));
        Map<String, String> named =
                Map.of("data-dir", data + "", "keystore.file", file + "", "keystore.password-file", password + "");
        Pkcs12Keys drawn = open(named);
        drawn.add("one", Ed25519Key.ofSeed(new byte[32]));
        assertThat(open(named).names()).containsExactly("one");
        assertThat(data.resolve("keystore.p12")).exists();

        Files.createFile(file.resolve("other"));
        assertThatThrownBy(() -> open(named)).isInstanceOf(UserError.class).hasMessageContaining(file + "");
    }

    private static Pkcs12Keys open(Map<String, String> settings) {
        NodeFiles files = NodeFiles.of(Settings.load(null, settings, Map.of()));
        return NodeKeystore.open(files.keystore(), files.password());
    }
}
