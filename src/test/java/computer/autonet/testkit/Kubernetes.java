package computer.autonet.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.cassandra.CassandraServer;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * A real Kubernetes on this machine, made by {@code src/test/kubernetes/cluster} and gone with this: of one node, or the API server and its
 * controllers alone.
 */
public final class Kubernetes implements AutoCloseable {
    /** Where it reaches this machine. */
    public static final String HERE = "172.30.0.2";

    private static final Path SCRIPT = Path.of("src", "test", "kubernetes", "cluster");
    private static final long MINUTES = 11;

    private final Path state;
    private final Path config;

    private Kubernetes(Path state, Path config) {
        this.state = state;
        this.config = config;
    }

    /** The kubeconfig of a cluster in which tests may make a namespace: they need no API server of their own then. */
    private static Optional<Path> given() {
        return Optional.ofNullable(System.getenv("AUTONET_TEST_KUBECONFIG")).map(Path::of);
    }

    /** Whether the cluster is not the tests' own, so that they leave everything outside their namespace as it is. */
    public boolean isGiven() {
        return given().filter(config::equals).isPresent();
    }

    /** What a command came to. */
    public record Ran(int status, String text) {}

    /** The folder with its programs, which {@code src/test/kubernetes/build} makes. */
    public static Path programs() {
        String named = System.getenv("AUTONET_KUBERNETES");
        return named == null
                ? Path.of(System.getProperty("user.home"), ".cache", "autonet", "kubernetes")
                : Path.of(named);
    }

    /** What kubectl or helm print where they need no cluster. */
    public static String says(String program, String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(programs().resolve(program).toString()));
        line.addAll(List.of(arguments));
        Process process = new ProcessBuilder(line).redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new AssertionError(String.join(" ", line) + ": " + said);
        }
        return said;
    }

    /** Whether the chart can be rendered here. */
    public static boolean canRender() {
        return Stream.of("helm", "kubectl")
                .allMatch(name -> Files.isExecutable(programs().resolve(name)));
    }

    /** What a text in YAML has. */
    public static List<JsonNode> objects(String yaml) throws IOException, InterruptedException {
        Path file = Files.createTempFile("objects", ".yaml");
        try {
            Files.writeString(file, yaml);
            String json =
                    says("kubectl", "annotate", "--local", "--filename=" + file, "--output=json", "written=as-json");
            return new ObjectMapper()
                    .readerFor(JsonNode.class)
                    .<JsonNode>readValues(json)
                    .readAll();
        } finally {
            Files.delete(file);
        }
    }

    /** Whether its programs are on this machine and somebody may start them. */
    public static boolean canRun() {
        return Files.isExecutable(programs().resolve("kubelet"))
                && Files.isExecutable(programs().resolve("helm"))
                && System.getProperty("user.name").equals("root");
    }

    /** Whether its API server can be started: whoever needs no pod that runs needs no rights. */
    public static boolean canServe() {
        return given().isPresent() && canRender()
                || Files.isExecutable(programs().resolve("kube-apiserver"))
                        && Files.isExecutable(programs().resolve("helm"))
                        && Stream.of(System.getenv("PATH").split(File.pathSeparator))
                                .anyMatch(folder -> Files.isExecutable(Path.of(folder, "etcd")));
    }

    public static Kubernetes start(Path state) throws IOException, InterruptedException {
        return start(state, "up");
    }

    /** The API server and its controllers: pods are made and never run. */
    public static Kubernetes serve(Path state, int port) throws IOException, InterruptedException {
        Optional<Path> other = given();
        if (other.isPresent()) {
            return new Kubernetes(state, other.get());
        }
        return start(state, "serve", port + "", Local.freePort() + "", Local.freePort() + "");
    }

    private static Kubernetes start(Path state, String command, String... ports)
            throws IOException, InterruptedException {
        var made = new Kubernetes(state, state.resolve("admin.conf"));
        Ran up = made.script(command, ports);
        if (up.status() != 0) {
            made.close();
            throw new AssertionError("no Kubernetes: " + up.text());
        }
        return made;
    }

    /** Returns the name of the image. */
    public String load(Path image) throws IOException, InterruptedException {
        return scriptDoes("load", image.toAbsolutePath().toString());
    }

    /** Makes an image of Cassandra's jars that is started like the official one, and returns its name. */
    public String loadCassandra(Path library) throws IOException, InterruptedException {
        Stream<String> options = CassandraServer.command(library, state, 0, List.of()).stream()
                .filter(word -> word.startsWith("--") || word.startsWith("-D"));
        return scriptDoes(
                "cassandra",
                Stream.concat(Stream.of(library.toAbsolutePath().toString()), options)
                        .toArray(String[]::new));
    }

    /** Starts a pod that does nothing and is no member, and returns its address. */
    public String stranger(String namespace) throws IOException, InterruptedException {
        Path pod = Files.writeString(state.resolve("stranger.yaml"), """
                apiVersion: v1
                kind: Pod
                metadata: {name: stranger}
                spec:
                  securityContext: {runAsNonRoot: true, runAsUser: 10001, seccompProfile: {type: RuntimeDefault}}
                  containers:
                    - name: stranger
                      image: localhost/pause:1
                      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """);
        does("kubectl", "-n", namespace, "apply", "-f", pod.toString());
        does("kubectl", "-n", namespace, "wait", "--for=condition=Ready", "pod/stranger", "--timeout=60s");
        return does("kubectl", "-n", namespace, "get", "pod/stranger", "--output=jsonpath={.status.podIP}");
    }

    /** Gives a loaded image a second name, as if it were another version. */
    public void tag(String image, String name) throws IOException, InterruptedException {
        scriptDoes("tag", image, name);
    }

    private String scriptDoes(String command, String... more) throws IOException, InterruptedException {
        Ran ran = script(command, more);
        if (ran.status() != 0) {
            throw new AssertionError(ran.text());
        }
        return ran.text().strip();
    }

    private Ran script(String command, String... more) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(SCRIPT.toString(), command, state.toString()));
        line.addAll(List.of(more));
        return run(line);
    }

    /** Runs kubectl or helm. */
    public Ran tryTo(String program, String... arguments) throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(List.of(programs().resolve(program).toString()));
        line.addAll(List.of(arguments));
        return run(line);
    }

    /** The same, which must succeed; returns what it prints. */
    public String does(String program, String... arguments) throws IOException, InterruptedException {
        Ran ran = tryTo(program, arguments);
        if (ran.status() != 0) {
            throw new AssertionError(program + " " + String.join(" ", arguments) + ": " + ran.text());
        }
        return ran.text();
    }

    /** Stops one of its programs, such as the API server, or lets it continue. */
    public void signal(String program, String signal) throws IOException, InterruptedException {
        String process = Files.readString(state.resolve("pid").resolve(program)).strip();
        run(List.of("kill", "-" + signal, process));
    }

    /** Takes a pod off the network, and gives it back after a time. */
    public void cut(String address, long seconds) throws IOException, InterruptedException {
        scriptDoes("cut", address, seconds + "");
    }

    /** Ends the programs of a pod by SIGKILL. A pod that is only deleted, even by force, gets SIGTERM and time to leave. */
    public void kill(String address) throws IOException, InterruptedException {
        scriptDoes("kill", address);
    }

    /** Has somebody enforce network policies, which before only exist; false if nobody is there who could. */
    public boolean enforcePolicies() throws IOException, InterruptedException {
        return Files.isExecutable(programs().resolve("kube-router"))
                && script("policies").status() == 0;
    }

    /** Whether a pod can open a connection. */
    public boolean reaches(String from, String to, int port) throws IOException, InterruptedException {
        return script("reach", from, to, port + "").status() == 0;
    }

    private Ran run(List<String> line) throws IOException, InterruptedException {
        Path output = Files.createTempFile("kubernetes", ".txt");
        try {
            var builder = new ProcessBuilder(line).redirectErrorStream(true).redirectOutput(output.toFile());
            builder.environment()
                    .putAll(Map.of(
                            "KUBECONFIG",
                            config.toString(),
                            "AUTONET_KUBERNETES",
                            programs().toString()));
            Process process = builder.start();
            if (!process.waitFor(MINUTES, TimeUnit.MINUTES)) {
                process.destroyForcibly();
                throw new AssertionError(String.join(" ", line) + " takes longer than " + MINUTES + " minutes: "
                        + Files.readString(output));
            }
            return new Ran(process.exitValue(), Files.readString(output));
        } finally {
            Files.delete(output);
        }
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (isGiven()) {
            return;
        }
        scriptDoes("down");
    }
}
