package computer.autonet.port.file;

import computer.autonet.base.CodedException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The dependencies that pom.xml marks optional: the program has them all, and a Maven project only those that it adds. */
public enum OptionalLibrary {
    PYTORCH(
            "native/lib/",
            "pytorch.properties",
            "ai.djl.pytorch:pytorch-jni:2.7.1-0.35.1",
            "ai.djl.pytorch:pytorch-native-cpu:2.7.1:linux-x86_64"),
    ROCKSDB("org/rocksdb/", "RocksDB.class", "org.rocksdb:rocksdbjni:10.10.1.1"),
    CASSANDRA_DRIVER(
            "com/datastax/", "oss/driver/api/core/CqlSession.class", "org.apache.cassandra:java-driver-core:4.19.3"),
    CASSANDRA_JOURNAL(
            "org/apache/pekko/stream/connectors/cassandra/",
            "CqlSessionProvider.class",
            "org.apache.pekko:pekko-persistence-cassandra_2.13:1.1.0"),
    MICROMETER(
            "io/micrometer/",
            "prometheusmetrics/PrometheusMeterRegistry.class",
            "io.micrometer:micrometer-registry-prometheus:1.16.9"),
    PEKKO_DISCOVERY("org/apache/pekko/discovery/", "Discovery.class", "org.apache.pekko:pekko-discovery_2.13:1.2.1"),
    PEKKO_ROUTES("org/apache/pekko/http/", "javadsl/server/Route.class", "org.apache.pekko:pekko-http_2.13:1.4.2"),
    WEB3J("org/web3j/", "protocol/Web3j.class", "org.web3j:core:4.13.0"),
    MCP(
            "io/modelcontextprotocol/",
            "json/jackson2/JacksonMcpJsonMapper.class",
            "io.modelcontextprotocol.sdk:mcp-json-jackson2:2.0.1",
            "io.projectreactor:reactor-core:3.8.9"),
    LOGBACK("ch/qos/logback/", "classic/Logger.class", "ch.qos.logback:logback-classic:1.5.38");

    private final String folder;
    private final String sample;
    private final String coordinates;

    /** The library's jars have {@code folder}, with the entry {@code sample} in it. */
    OptionalLibrary(String folder, String sample, String... coordinates) {
        this.folder = folder;
        this.sample = sample;
        this.coordinates = String.join(", ", coordinates);
    }

    /** Each of its artifacts as {@code GROUP:ARTIFACT:VERSION[:CLASSIFIER]}, separated by commas. */
    public String coordinates() {
        return coordinates;
    }

    /** @throws CodedException LIBRARY_MISSING, naming all of these that are not on the class path */
    public static void require(String task, OptionalLibrary... needed) {
        List<OptionalLibrary> missing =
                Stream.of(needed).filter(OptionalLibrary::isMissing).toList();
        if (!missing.isEmpty()) {
            throw new LibraryMissingException(task, missing);
        }
    }

    /** LIBRARY_MISSING if the JVM did not find a class of an optional library; otherwise empty. */
    public static Optional<CodedException> explain(Error error) {
        String name = error instanceof NoClassDefFoundError ? String.valueOf(error.getMessage()) : "";
        return Stream.of(values())
                .filter(library -> name.startsWith(library.folder) && library.isMissing())
                .findFirst()
                .map(library -> new LibraryMissingException("this operation", List.of(library)));
    }

    private boolean isMissing() {
        return OptionalLibrary.class.getClassLoader().getResource(folder + sample) == null;
    }

    private static final class LibraryMissingException extends CodedException {
        private static final long serialVersionUID = 1L;

        LibraryMissingException(String task, List<OptionalLibrary> missing) {
            super(
                    "LIBRARY_MISSING",
                    task + " needs optional libraries that are not on the class path",
                    missing.stream()
                            .map(OptionalLibrary::coordinates)
                            .collect(Collectors.joining(", ", "add ", " to your project's dependencies")));
        }
    }
}
