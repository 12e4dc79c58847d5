package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Users' configuration may repeat any class name of the released *.conf files, logback.xml or database TLS settings. */
@Tag("compat")
class ConfiguredClassesCompatTest {
    @Test
    void everyClassNamedInTheReleasedConfigurationStillLoads() throws IOException {
        assertThat(Files.readAllLines(Released.AEA9C0EA.file("configured-classes.txt")))
                .isNotEmpty()
                .allSatisfy(name -> assertThatCode(
                                () -> Class.forName(name, false, getClass().getClassLoader()))
                        .as("keep %s under its released name", name)
                        .doesNotThrowAnyException());
    }
}
