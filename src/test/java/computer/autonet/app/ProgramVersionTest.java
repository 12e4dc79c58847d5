package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import computer.autonet.testkit.Printed;
import computer.autonet.testkit.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The release number and the commit, from their sources to {@code --version}. */
class ProgramVersionTest {
    @TempDir
    Path folder;

    private static String release() throws IOException {
        return Pattern.compile("<version>(.+)</version>")
                .matcher(Files.readString(Path.of("pom.xml")))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    /** Runs a script in the temporary folder, without the user's git settings. */
    private String shell(String script) throws Exception {
        return Subprocess.output(List.of(
                        "env",
                        "-i",
                        "PATH=" + System.getenv("PATH"),
                        "JAVA_HOME=" + System.getProperty("java.home"),
                        "SOURCES=" + Path.of("").toAbsolutePath(),
                        "CLASSES=" + System.getProperty("java.class.path"),
                        "GIT_CONFIG_NOSYSTEM=1",
                        "sh",
                        "-ec",
                        "exec 2>&1; cd \"$0\"; " + script,
                        folder.toString()))
                .strip();
    }

    private String commit() throws Exception {
        return shell("git -c user.name=a -c user.email=a@example.org commit -qam change; git rev-parse HEAD")
                .substring(0, 8);
    }

    /** Makes a repository with the scripts and a finished build, and returns its commit. */
    private String checkOut() throws Exception {
        assumeTrue(!shell("command -v git || :").isEmpty(), "git is not installed");
        shell("""
                mkdir -p deploy src/main target/run/one
                for file in autonet pom.xml .gitattributes deploy/commit deploy/copy-jars deploy/jvm-options; do
                  cp -R "$SOURCES/$file" $file
                done
                touch README.md
                git init -q
                git add .
                echo one >target/run/newest
                touch target/run/one/began
                """);
        return commit();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            deploy/cassandra/pom.xml         | <version>NUMBER</version>
            deploy/image/pom.xml             | <version>NUMBER</version>
            deploy/image/Dockerfile          | ADD target/autonet-NUMBER.tar.gz /unpacked/
            k8s/chart/Chart.yaml             | version: NUMBER
            k8s/chart/Chart.yaml             | appVersion: NUMBER
            k8s/base/autonet.yaml            | image: "localhost/autonet:NUMBER"
            sdk/python/pyproject.toml        | version = "NUMBER"
            sdk/typescript/package.json      | "version": "NUMBER",
            sdk/typescript/package-lock.json | "version": "NUMBER",
            """)
    void everyPackageHasTheNumberOfThePom(Path file, String line) throws IOException {
        assertThat(Files.readAllLines(file))
                .map(String::strip)
                .as("copy the version of pom.xml to %s", file)
                .contains(line.replace("NUMBER", release()));
    }

    @Test
    void theUpgradeGuideListsThisRelease() throws IOException {
        assertThat(Files.readString(Path.of("docs/upgrade.md")))
                .contains("\n| " + release().replaceFirst("\\.[^.]+$", "") + " |");
    }

    @Test
    void everyCommandAnswersAlsoWithoutAJarOrACommit() {
        assertThat(List.of(Printed.by("--version"), Printed.by("train", "-V"), Printed.by("key", "list", "--version")))
                .containsOnly("autonet unreleased (commit unknown)\n");
    }

    @Test
    void theLauncherPassesANewCommitWithoutBuildingAndOnlyWhenAsked() throws Exception {
        String first = checkOut();
        shell("""
                mkdir -p jdk/bin
                echo 'JAVA_VERSION="17"' >jdk/release
                printf '#!/bin/sh\\necho "$@"' >jdk/bin/java
                chmod +x jdk/bin/java
                """);
        String launch = "JAVA_HOME=$PWD/jdk ./autonet ";
        assertThat(shell(launch + "--version")).contains("-Dautonet.commit=" + first + " ");

        shell("echo more >README.md");
        String second = commit();
        assertThat(shell(launch + "train -V"))
                .contains("-Dautonet.commit=" + second + " ")
                .doesNotContain("building");
        assertThat(shell(launch + "train")).doesNotContain("autonet.commit");
    }

    @Test
    void editsAndNewSourcesAreMarkedButAUsersDataIsNot() throws Exception {
        String commit = checkOut();
        assertThat(shell("touch data.csv README.md; deploy/commit")).isEqualTo(commit);
        assertThat(shell("touch src/main/New.java; deploy/commit")).isEqualTo(commit + "-modified");
        assertThat(shell("rm src/main/New.java; echo more >README.md; deploy/commit"))
                .isEqualTo(commit + "-modified");
    }

    @Test
    void aWorktreeAndASourceArchiveHaveTheirOwnCommit() throws Exception {
        String first = checkOut();
        shell("git worktree add -q tree; git archive --prefix=unpacked/ HEAD | tar -xf -; echo more >README.md");
        assertThat(commit()).isNotEqualTo(first);
        assertThat(shell("GIT_DIR=$PWD/.git tree/deploy/commit")).isEqualTo(first);
        assertThat(shell("unpacked/deploy/commit")).isEqualTo(first);
    }

    @Test
    void withoutGitOrARepositoryOfItsOwnTheCommitIsUnknown() throws Exception {
        checkOut();
        assertThat(shell("mkdir copy; cp -R deploy copy; copy/deploy/commit")).isEmpty();
        assertThat(shell("mkdir copy/.git; copy/deploy/commit")).isEmpty();
        assertThat(shell("mkdir bin; ln -s \"$(command -v dirname)\" bin; PATH=$PWD/bin deploy/commit"))
                .isEmpty();
    }

    @Test
    void aPackagedJarCarriesItsCommit() throws Exception {
        String commit = checkOut();
        assertThat(shell("""
                "$JAVA_HOME/bin/jar" --create --file target/run/one/autonet.jar README.md
                mkdir lib
                AUTONET_KERNEL_PLATFORMS= deploy/copy-jars "$PWD/lib"
                "$JAVA_HOME/bin/java" -XX:TieredStopAtLevel=1 -cp "lib/autonet.jar:$CLASSES" computer.autonet.app.Main -V
                """)).endsWith("(commit " + commit + ")");
    }
}
