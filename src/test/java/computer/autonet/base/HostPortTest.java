package computer.autonet.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HostPortTest {
    @ParameterizedTest
    @CsvSource({
        "127.0.0.1:9090, 127.0.0.1, 9090, 127.0.0.1:9090",
        "[::1]:9090, ::1, 9090, [::1]:9090",
        "[FE80::1%eth0]:1, fe80::1%eth0, 1, [fe80::1%eth0]:1",
        "Node-A:25520, node-a, 25520, node-a:25520",
        "my_node:1, my_node, 1, my_node:1",
        "' node.example.org:0 ', node.example.org, 0, node.example.org:0"
    })
    void whatPeopleWriteIsReadAndWrittenInOneForm(String text, String host, int port, String written) {
        assertThat(HostPort.parse(text)).isEqualTo(new HostPort(host, port)).hasToString(written);
        assertThat(HostPort.parse(written)).isEqualTo(HostPort.parse(text));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "9090",
                "host",
                "host:",
                ":9090",
                "::1:9090",
                "[::1]",
                "host:many",
                "host:-1",
                "host:65536",
                "a b:1",
                "host:1/path",
                "http://127.0.0.1:9",
                "tcp://10.0.0.1:9090",
                "grpc://node",
                "user@host:1",
                "[host]:1"
            })
    void whatIsNoAddressIsRefusedWithARemedy(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HostPort.parse(text))
                .withMessageMatching("(?s).+; .+");
    }

    @Test
    void aUrlIsNamedAsSuchWithTheAddressInIt() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> HostPort.parse("http://10.0.0.1:9090/x"))
                .withMessage("'http://10.0.0.1:9090/x' is a URL; write HOST:PORT alone, such as 10.0.0.1:9090");
    }

    @Test
    void aGatewayMayBeAnHttpsUrlWithoutLoginOrPath() {
        assertThat(HostPort.parseGateway(" HTTPS://Node.test/ ")).isEqualTo(new HostPort("node.test", 443, true));
        assertThat(HostPort.parseGateway("https://[::1]")).hasToString("https://[::1]:443");
        assertThat(HostPort.parseGateway("node:443").https()).isFalse();
        for (String wrong : List.of("https://", "https://me:secret@node", "https://node/secret", "https://node:x")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> HostPort.parseGateway(wrong))
                    .withMessageNotContaining("secret");
        }
    }
}
