package computer.autonet.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import computer.autonet.app.Main;
import computer.autonet.port.file.OptionalLibrary;
import computer.autonet.testkit.Forked;
import java.io.File;
import java.io.IOException;
import java.lang.module.ModuleFinder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xml.sax.InputSource;

/** Builds Maven projects that depend on the packed jar. They share a reactor with a copy of pom.xml, so nothing is installed. */
@Tag("kubernetes")
class MavenConsumerTest {
    private static final Path JAR = Path.of("target/autonet.jar").toAbsolutePath();
    private static final Path LIB = JAR.resolveSibling("lib");
    private static final String NODE_LIBRARIES = Stream.of(
                    OptionalLibrary.ROCKSDB, OptionalLibrary.CASSANDRA_DRIVER, OptionalLibrary.MICROMETER)
            .map(OptionalLibrary::coordinates)
            .collect(Collectors.joining(", "));

    @TempDir
    static Path folder;

    private static String version = "";

    @BeforeAll
    static void build() throws Exception {
        version = XPathFactory.newInstance()
                .newXPath()
                .evaluate("/*/*[local-name()='version']", new InputSource("pom.xml"));
        copy("pom.xml", "autonet");
        copy("examples/penguins.csv", "examples");
        copy("examples/Penguins.java", "plain/src/main/java");
        copy("src/test/resources/consumer/Application.java", "plain/src/main/java");
        copy("src/test/resources/compat/a7c07034/java/ClientExample.java", "plain/src/main/java");
        consumer("plain");
        consumer("logging", OptionalLibrary.LOGBACK.coordinates());
        consumer("node", NODE_LIBRARIES.split(", ", -1));
        project(folder, "all", """
                <packaging>pom</packaging>
                <modules><module>autonet</module><module>plain</module><module>logging</module><module>node</module></modules>
                """);
        run(
                0,
                List.of(
                        "mvn",
                        "-B",
                        "-q",
                        "-Dautonet.quick",
                        "-Dmaven.compiler.release=17",
                        "-Dmdep.outputFile=jars",
                        "-DincludeTypes=jar",
                        "org.apache.maven.plugins:maven-compiler-plugin:3.15.0:compile",
                        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath"));
    }

    @Test
    void theExampleTrainsTheReadmesModel() throws Exception {
        String result = java(0, jars("plain"), "Penguins")
                .replaceAll("(SLF4J|WARNING:|Picked up).*\\R", "")
                .stripLeading();

        assertThat(result).matches("\\p{XDigit}{64} predicts Adelie\\R");
        assertThat(Path.of("README.md")).content().contains("  " + result.substring(0, 8) + "\n\nresult ");
    }

    @Test
    void theLibrariesHaveTheTestedVersionsAndAtMost130Megabytes() throws IOException {
        List<File> libraries = Stream.of(jars("plain").split(File.pathSeparator, -1))
                .map(File::new)
                .filter(file -> !file.toPath().equals(JAR))
                .toList();

        assertThat(libraries)
                .as("untested versions: make each a direct dependency in pom.xml")
                .filteredOn(file -> !Files.exists(LIB.resolve(file.getName())))
                .isEmpty();
        assertThat(libraries.stream().mapToLong(File::length).sum()).isBetween(1L, 130_000_000L);
    }

    @Test
    void anApplicationKeepsTheDefaultsOfLogbackAndPekko() throws Exception {
        assertThat(java(0, jars("logging"), "Application"))
                .contains("the shop is open", "provider local")
                .doesNotContain("[WARN]");
    }

    @Test
    void theJarHasAModuleNameAndNoFileAtItsRoot() throws IOException {
        assertThat(ModuleFinder.of(JAR).find("computer.autonet")).isPresent();
        try (var jar = new JarFile(JAR.toFile())) {
            assertThat(jar.stream().map(JarEntry::getName).filter(name -> !name.contains("/")))
                    .isEmpty();
        }
    }

    @Test
    void theProgramHasEveryDefaultFileUnderTheNameThatOperatorsInclude() throws IOException {
        try (var jar = new JarFile(LIB.resolve("program-defaults.jar").toFile());
                Stream<Path> sources = Files.list(Path.of("src/main/resources"))) {
            assertThat(jar.stream().map(JarEntry::getName))
                    .contains("logback.xml", "application.conf", "cluster.conf")
                    .containsAll(sources.filter(Files::isRegularFile)
                            .map(file -> file.getFileName().toString())
                            .toList());
        }
    }

    @Test
    void aFullNodesJournalNamesItsMissingLibrariesAndResumesWithThem() throws Exception {
        Path run = folder.resolve("run");
        Path own = Files.createDirectory(folder.resolve("settings"));
        Files.writeString(own.resolve("application.conf"), "pekko.actor.provider = local");

        assertThat(java(0, jars("plain"), "Application", "run"))
                .contains("LIBRARY_MISSING: ", "; add " + NODE_LIBRARIES + " to");
        assertThat(java(0, own + File.pathSeparator + jars("node"), "Application", "run"))
                .contains("trained run-model");
        assertThat(run.resolve("journal")).isNotEmptyDirectory();
        assertThat(run.resolve("node.log")).doesNotExist();
    }

    @Test
    void aCommandNamesItsMissingLibrary() throws Exception {
        assertThat(java(2, jars("plain"), Main.class.getName(), "mcp", "--root=examples"))
                .contains("LIBRARY_MISSING: ", OptionalLibrary.MCP.coordinates());
        assertThat(java(2, jars("plain"), Main.class.getName(), "serve", "examples"))
                .contains("LIBRARY_MISSING: ", OptionalLibrary.PEKKO_ROUTES.coordinates());
    }

    @Test
    void errorsAndTheManualGiveTheCoordinatesOfTheTestedVersions() throws IOException {
        String manual = Files.readString(Path.of("docs/programming/library.md"));
        assertThat(manual).contains("<version>" + version + "</version>");
        assertThatNoException().isThrownBy(() -> OptionalLibrary.require("the program", OptionalLibrary.values()));
        for (OptionalLibrary library : OptionalLibrary.values()) {
            for (String artifact : library.coordinates().split(", ", -1)) {
                String[] parts = artifact.split(":", -1);
                assertThat(jars("autonet"))
                        .contains("/" + parts[0].replace('.', '/') + "/" + parts[1] + "/" + parts[2] + "/");
                assertThat(manual).contains("`" + artifact + "`");
            }
        }
    }

    private static void copy(String file, String into) throws IOException {
        Path source = Path.of(file);
        Files.copy(source, Files.createDirectories(folder.resolve(into)).resolve(source.getFileName()));
    }

    private static void consumer(String name, String... added) throws IOException {
        project(
                folder.resolve(name),
                name,
                "<dependencies>"
                        + dependency("computer.autonet:autonet:" + version, "<type>pom</type>")
                        + dependency(
                                "shop:packed:1",
                                "<scope>system</scope><systemPath><![CDATA[" + JAR + "]]></systemPath>")
                        + Stream.of(added).map(each -> dependency(each, "")).collect(Collectors.joining())
                        + "</dependencies>");
    }

    private static String dependency(String coordinates, String more) {
        return "<dependency>" + xml(coordinates) + more + "</dependency>";
    }

    private static void project(Path home, String name, String body) throws IOException {
        Files.writeString(
                Files.createDirectories(home).resolve("pom.xml"),
                "<project><modelVersion>4.0.0</modelVersion>" + xml("shop:" + name + ":1") + body + "</project>");
    }

    private static String xml(String coordinates) {
        return coordinates.replaceFirst(
                "(.+):(.+):(.+)", "<groupId>$1</groupId><artifactId>$2</artifactId><version>$3</version>");
    }

    private static String jars(String module) throws IOException {
        return Files.readString(folder.resolve(module).resolve("jars"));
    }

    private static String java(int status, String classPath, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dpekko.logger-startup-timeout=60s",
                "-cp",
                "plain/target/classes" + File.pathSeparator + classPath));
        command.addAll(List.of(arguments));
        return run(status, command);
    }

    private static String run(int status, List<String> command) throws Exception {
        var builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().merge("MAVEN_OPTS", " -XX:TieredStopAtLevel=1", String::concat);
        try (Forked process = Forked.of(builder, folder.resolve("output"))) {
            assertThat(process.status(600)).as(process.text()).isEqualTo(status);
            return process.text();
        }
    }
}
