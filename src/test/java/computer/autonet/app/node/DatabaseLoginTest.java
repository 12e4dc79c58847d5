package computer.autonet.app.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import com.datastax.oss.driver.api.core.session.ProgrammaticArguments;
import com.datastax.oss.driver.internal.core.context.DefaultDriverContext;
import com.datastax.oss.driver.internal.core.metadata.DefaultEndPoint;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node tells a database that asks who calls. GuardedDatabaseTest has such a database. */
class DatabaseLoginTest {
    @Test
    void node08ANewConnectionTakesThePasswordThatTheFileHasThen(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("password"), "old\n");
        var database = new DefaultEndPoint(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9042));
        try (DriverConfigLoader settings = DriverConfigLoader.fromString("""
                datastax-java-driver.advanced.auth-provider { username = autonet, password-file = "%s" }
                """.formatted(file))) {
            var login = new DatabaseLogin(new DefaultDriverContext(
                    settings, ProgrammaticArguments.builder().build()));
            assertThat(login.getCredentials(database, "").getPassword()).isEqualTo("old".toCharArray());

            Files.writeString(file, "new\n");
            assertThat(login.getCredentials(database, "").getPassword()).isEqualTo("new".toCharArray());
        }
    }
}
