package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Forked;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** NODE-20, in a JVM that has looked up no name yet. */
class NameCacheTest {
    @TempDir
    private Path folder;

    @Test
    void aHostIsSoonFoundAtItsNewAddressAndANewHostAtItsFirst() throws Exception {
        Path hosts = Files.writeString(folder.resolve("hosts"), "10.0.0.1 replaced\n");
        List<String> names = List.of("env", "JDK_JAVA_OPTIONS=-Djdk.net.hosts.file=" + hosts);
        try (Forked lookups = Forked.start(folder.resolve("out"), names, Lookups.class, hosts.toString())) {
            assertThat(lookups.status(60)).isZero();
            assertThat(lookups.text()).contains("before 10.0.0.1 unknown", "after 10.0.0.2 10.0.0.3");
        }
    }

    public static final class Lookups {
        private Lookups() {}

        public static void main(String[] arguments) throws IOException, InterruptedException {
            NameCache.shorten();
            System.out.println("before " + address("replaced") + " " + address("added"));
            Files.writeString(Path.of(arguments[0]), "10.0.0.2 replaced\n10.0.0.3 added\n");
            TimeUnit.MILLISECONDS.sleep(TimeUnit.SECONDS.toMillis(NameCache.SECONDS) + 100);
            System.out.println("after " + address("replaced") + " " + address("added"));
        }

        private static String address(String host) {
            try {
                return InetAddress.getAllByName(host)[0].getHostAddress();
            } catch (UnknownHostException e) {
                return "unknown";
            }
        }
    }
}
