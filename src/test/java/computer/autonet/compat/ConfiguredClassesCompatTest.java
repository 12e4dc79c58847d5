package computer.autonet.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Users' configuration may repeat any class name of the released *.conf files, logback.xml or database TLS settings. */
@Tag("compat")
class ConfiguredClassesCompatTest {
    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "A7C07034")
    void everyClassNamedInTheReleasedConfigurationStillLoads(Released release) throws IOException {
        assertThat(Files.readAllLines(release.file("configured-classes.txt")))
                .isNotEmpty()
                .allSatisfy(name -> assertThatCode(
                                () -> Class.forName(name, false, getClass().getClassLoader()))
                        .as("keep %s under its released name", name)
                        .doesNotThrowAnyException());
    }
}
