package computer.autonet.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Runs the Kubernetes commands of the pages in docs/operate, and tracks those not yet run. */
public final class Guide {
    /** Has a network of its own, and is run by WalkthroughTest. */
    public static final Path WALKTHROUGH = Path.of("docs", "operate", "network.md");

    /** Has a network of its own too, and is run by PracticeClusterTest. */
    private static final String PRACTICE = "cluster.md";

    /** In the order in which their commands build on each other. */
    private static final List<String> PAGES = List.of(
            "kubernetes.md",
            "servers.md",
            "capacity.md",
            "keys.md",
            "monitoring.md",
            "rules.md",
            "courts.md",
            "retention.md",
            "cassandra.md",
            "backup.md",
            "recovery.md");

    private final Kubernetes kubernetes;
    private final String namespace;
    private final Map<String, String> names;
    private final List<String> all;
    private final List<String> left;

    /** @param names what stands in this cluster for what the page calls otherwise */
    public Guide(Kubernetes kubernetes, String namespace, Map<String, String> names) throws IOException {
        this.kubernetes = kubernetes;
        this.namespace = namespace;
        this.names = names;
        this.all = commands().stream()
                .filter(line -> line.matches("(kubectl|helm) .*"))
                .distinct()
                .toList();
        this.left = new ArrayList<>(all);
    }

    /** What stands in blocks of code that name no language, without what commands print. */
    public static List<String> commands() throws IOException {
        Path folder = Path.of("docs", "operate");
        assertThat(folder.toFile().list())
                .as("Guide.PAGES")
                .filteredOn(page -> !WALKTHROUGH.endsWith(page) && !page.equals(PRACTICE))
                .containsExactlyInAnyOrderElementsOf(PAGES);
        StringBuilder text = new StringBuilder();
        for (String page : PAGES) {
            text.append(Files.readString(folder.resolve(page)));
        }
        List<String> commands = new ArrayList<>();
        var blocks =
                Pattern.compile("(?ms)^ *```(\\w*)\n(.*?)^ *```$").matcher(text).results();
        blocks.filter(block -> block.group(1).isEmpty()).forEach(block -> {
            List<String> lines = block.group(2).lines().map(String::strip).toList();
            if (lines.get(0).startsWith("$ ")) {
                lines.stream().filter(line -> line.startsWith("$ ")).forEach(line -> commands.add(line.substring(2)));
            } else {
                commands.addAll(lines);
            }
        });
        return commands;
    }

    /**
     * Runs a command as the page has it, but for what a shell does with its output.
     *
     * @param part what only this command has
     * @param more arguments after those of the page
     */
    public Kubernetes.Ran tries(String part, String... more) throws IOException, InterruptedException {
        List<String> found =
                all.stream().filter(line -> withoutOutput(line).contains(part)).toList();
        assertThat(found).as("docs/operate on %s", part).hasSize(1);
        String line = found.get(0);
        left.remove(line);
        String named = withoutOutput(line);
        for (Map.Entry<String, String> name : names.entrySet()) {
            named = named.replace(name.getKey(), name.getValue());
        }
        List<String> words = new ArrayList<>(Arrays.asList(named.split(" ")));
        String program = words.remove(0);
        words.add(0, "--namespace=" + namespace);
        words.addAll(List.of(more));
        return kubernetes.tryTo(program, words.toArray(String[]::new));
    }

    private static String withoutOutput(String line) {
        return line.replaceFirst(" [|>] .*", "");
    }

    /** The same, which must succeed; returns what it prints. */
    public String does(String part, String... more) throws IOException, InterruptedException {
        Kubernetes.Ran ran = tries(part, more);
        assertThat(ran.status()).as("%s: %s", part, ran.text()).isZero();
        return ran.text();
    }

    /** Those that nobody has run. */
    public List<String> left() {
        return List.copyOf(left);
    }
}
