package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A type of {@code client} becomes a promise only by being listed. */
class ClientApiTest {
    private static final Path LIST = Path.of("src/test/resources/client-api.txt");
    private static final Path SOURCES = Path.of("src/main/java");

    @Test
    void everyPublicTypeOutsideTheInternalPackageIsListed() throws IOException, ClassNotFoundException {
        List<String> found = new ArrayList<>();
        for (String name : ApiSignatures.roots(SOURCES)) {
            if (name.startsWith("client.")
                    && Modifier.isPublic(ApiSignatures.load(name).getModifiers())) {
                found.add(name);
            }
        }

        assertThat(found)
                .as("move a new public type to client.internal, or add it to %s if users should rely on it", LIST)
                .containsExactlyInAnyOrderElementsOf(Files.readAllLines(LIST).stream()
                        .filter(line -> !line.startsWith("#"))
                        .toList());
    }

    @Test
    void noStableSignatureNamesAnInternalType() throws IOException, ClassNotFoundException {
        assertThat(ApiSignatures.reachedFrom(ApiSignatures.roots(SOURCES)).keySet())
                .as("a type in a stable signature is stable too: keep client.internal out of public members")
                .contains("client.NetworkClient")
                .noneMatch(name -> name.startsWith("client.internal."));
    }
}
