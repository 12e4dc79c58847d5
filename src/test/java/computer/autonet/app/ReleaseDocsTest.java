package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The release archive's manual and first command, without a build. {@link DeployTest} checks a whole archive. */
class ReleaseDocsTest {
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```$|`[^`\n]*`");
    private static final Pattern LINK = Pattern.compile("\\]\\((?![a-z]+:)([^)#\\s]+)");

    @TempDir
    Path archive;

    /** The relative links of all pages in this folder that lead to nothing in it. */
    static List<String> deadLinks(Path root) throws IOException {
        List<String> dead = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                LINK.matcher(CODE.matcher(Files.readString(page)).replaceAll(""))
                        .results()
                        .map(link -> page.resolveSibling(link.group(1)).normalize())
                        .filter(target -> !target.startsWith(root) || !Files.exists(target))
                        .forEach(target -> dead.add(root.relativize(page) + ": " + root.relativize(target)));
            }
        }
        return dead;
    }

    @Test
    void theArchivesManualHasNoDeadLinkAndDoesNotMakeItACheckout() throws Exception {
        Subprocess.output(List.of("deploy/copy-docs", archive.toString()));

        assertThat(deadLinks(archive)).isEmpty();
        assertThat(Stream.of(
                                "pom.xml",
                                "deploy/jvm-options",
                                "deploy/commit",
                                "deploy/image/classes.txt",
                                "src/test/test",
                                "src/test/soak")
                        .filter(file -> Files.exists(archive.resolve(file))))
                .as("the launcher takes a folder with these for a checkout: name them in the docs without a link")
                .isEmpty();

        Files.delete(archive.resolve("contracts/README.md"));
        assertThat(deadLinks(archive)).contains("docs/README.md: contracts/README.md");
    }

    @Test
    void theArchivesFirstCommandSaysWhyItWaitsAndLaterOnesAreSilent() throws Exception {
        // The Java of this archive is a script that does nothing.
        String printed = Subprocess.output(List.of("sh", "-ec", """
                mkdir -p "$0/lib" "$0/jdk/bin"
                cp autonet "$0" && cp -R deploy/jvm-options "$0/lib" && cd "$0"
                touch -t 202001010000 lib/autonet.jar
                echo '#!/bin/sh' >jdk/bin/java && chmod +x jdk/bin/java
                echo 'JAVA_VERSION="17.0.1"' >jdk/release
                export JAVA_HOME="$0/jdk"
                ./autonet status 2>&1; echo again; ./autonet status 2>&1
                """, archive.toString()));

        assertThat(printed).matches("archiving classes, so that commands start faster .*\nagain\n");
    }
}
