package computer.autonet.service.practice;

import static computer.autonet.support.JsonMappers.JSON;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.service.node.SiblingJvm;
import computer.autonet.service.settings.Setting;
import computer.autonet.support.DaemonThreads;
import java.io.BufferedReader;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The command {@code node} in a JVM that ends with this one. Its events are shown from {@link #showEvents} on, and its warnings until {@link #stop}. */
final class NodeProcess {
    /** Workers announce themselves within seconds of the join. This bounds the wait if all of them resume work in silence. */
    private static final Duration WORKERS_PATIENCE = Duration.ofSeconds(30);

    /** Hashing a large model takes a while, and a node's own settings may have switched its judges off. */
    private static final Duration JUDGES_PATIENCE = Duration.ofMinutes(3);

    /** Each of a node's ten workers reports its stake and its idleness in every project, which would bury all else. */
    private static final Pattern ROUTINE =
            Pattern.compile("(locks|locked|left|withdrew|leaving) |idle .*no work at the moment");

    private final String name;
    private final String prefix;
    private final PracticeProcesses.Listener listener;
    private final Process process;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Void> judging = new CompletableFuture<>();
    private final CompletableFuture<Integer> ended;
    private volatile boolean showsEvents;
    private volatile boolean stopping;

    /**
     * @param main the program's entry
     * @param prefix starts each of its lines of text
     */
    NodeProcess(Class<?> main, String name, Path settings, String prefix, PracticeProcesses.Listener listener)
            throws IOException {
        this.name = name;
        this.prefix = prefix;
        this.listener = listener;
        ProcessBuilder builder =
                SiblingJvm.of(main, "node", "--config=" + settings).redirectError(Redirect.PIPE);
        builder.command().removeIf(word -> word.matches("-Dautonet[.](terminal|launcher).*"));
        builder.command().add(1, "-Dautonet.supervised=true");
        if (listener.json()) {
            builder.command().add("--json");
        }
        // Variables override the file, and those for a real node would give every practice node its folder and ports.
        Setting.all().forEach(setting -> builder.environment().remove(setting.variable()));
        process = builder.start();
        ended = CompletableFuture.allOf(
                        read(process.inputReader(UTF_8), this::event), read(process.errorReader(UTF_8), this::warning))
                .thenCompose(drained -> process.onExit())
                .thenApply(Process::exitValue);
    }

    private CompletableFuture<Void> read(BufferedReader stream, Consumer<String> lines) {
        return CompletableFuture.runAsync(
                        () -> stream.lines().forEach(lines), task -> DaemonThreads.start("autonet-node-" + name, task))
                .exceptionally(closed -> null);
    }

    /** When all nodes stop together, each warns that no other takes over its data. */
    private void warning(String line) {
        if (!stopping) {
            listener.progress(prefix + line);
        }
    }

    private void event(String line) {
        JsonNode json = listener.json() ? parse(line) : JSON.missingNode();
        String event = listener.json() ? json.path("event").asText() : line;
        if (event.startsWith("joined")) {
            var unused = ready.completeOnTimeout(null, WORKERS_PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } else if (event.startsWith("idle") || event.startsWith("works for")) {
            ready.complete(null);
        }
        boolean ofJudges = event.startsWith("judges");
        if (!(showsEvents || ofJudges) || event.startsWith("stopped")) {
            return;
        }
        if (json instanceof ObjectNode fields) {
            fields.putIfAbsent("node", fields.textNode(name));
            listener.event(fields);
        } else if (listener.json()) {
            listener.progress(prefix + line);
        } else if (!ROUTINE.matcher(line).lookingAt()) {
            listener.event(prefix + line);
        }
        if (ofJudges) {
            judging.complete(null);
        }
    }

    private static JsonNode parse(String line) {
        try {
            return JSON.readTree(line);
        } catch (JsonProcessingException e) {
            // The JVM writes its own messages there too.
            return JSON.missingNode();
        }
    }

    long pid() {
        return process.pid();
    }

    /** Completes when the node is in its cluster and its workers take work. */
    CompletableFuture<Void> ready() {
        return ready;
    }

    /** Completes when it is ready and its judges have enlisted, or it has said why they cannot. */
    CompletableFuture<Void> readyToJudge() {
        return ready.thenCompose(
                joined -> judging.completeOnTimeout(null, JUDGES_PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }

    /** Completes with the exit status, after the last line has been shown. */
    CompletableFuture<Integer> ended() {
        return ended;
    }

    void showEvents() {
        showsEvents = true;
    }

    /** Sends SIGTERM, and kills the node if it outlasts this time. */
    void stop(Duration patience) {
        stopping = true;
        // Process.destroy would also close the node's input, which ends it at once.
        process.toHandle().destroy();
        CompletableFuture.delayedExecutor(patience.toSeconds(), TimeUnit.SECONDS)
                .execute(this::kill);
    }

    void kill() {
        process.toHandle().destroyForcibly();
    }
}
