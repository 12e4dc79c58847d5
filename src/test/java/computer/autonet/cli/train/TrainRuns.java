package computer.autonet.cli.train;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.ml.folder.ModelStatement;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs commands with all their files in one folder. */
public record TrainRuns(Path folder) {
    public static final String PENGUINS = "examples/penguins.csv";

    /** The JSON result of {@code train}, which writes the model folder {@code name}. */
    public JsonNode train(String name, Object... arguments) throws IOException {
        return new ObjectMapper().readTree(Printed.by(command(name, List.of(arguments), "--json")));
    }

    /** The same in a new JVM with the launcher's heap, which a large model cannot share with the tests. */
    JsonNode trainForked(String name, Object... arguments) throws IOException, InterruptedException {
        Path result = folder.resolve(name + ".json");
        try (Forked run = Forked.start(
                folder.resolve(name + ".txt"),
                List.of("sh", "-c", "exec \"$@\" >\"$0\"", result.toString()),
                List.of(),
                List.of("-Xmx2g", "-XX:TieredStopAtLevel=4", "--add-exports=java.base/jdk.internal.module=ALL-UNNAMED"),
                command(name, List.of(arguments), "--json"))) {
            assertThat(run.status(3_000)).as(run.text()).isZero();
        }
        return new ObjectMapper().readTree(result.toFile());
    }

    /** Checks that {@code verify} trains the model {@code name} again, and returns what that does not show. */
    public String assertReproduced(String name, Object data, Object... flags) throws IOException {
        JsonNode verdict = new ObjectMapper()
                .readTree(Printed.by(words("verify", folder.resolve(name), "--json", "--data", data, List.of(flags))));
        assertThat(verdict.get("reproduced").asBoolean()).isTrue();
        for (String file : List.of(ModelStatement.FILE, "README.md", "report.html")) {
            assertThat(folder.resolve(name).resolve(file))
                    .content()
                    .doesNotContain(String.valueOf(folder.getFileName()));
        }
        return verdict.get("notShown").toString();
    }

    public String[] command(String name, Object... arguments) {
        return words(
                "train",
                List.of(arguments),
                "--out",
                folder.resolve(name),
                "--data-dir",
                folder.resolve(name + "-run"));
    }

    /** Flattens lists. */
    public static String[] words(Object... arguments) {
        return Stream.of(arguments)
                .flatMap(argument -> argument instanceof List<?> list
                        ? Stream.of(words(list.toArray()))
                        : Stream.of(argument.toString()))
                .toArray(String[]::new);
    }

    public static List<Object> identity(Path network, String keystore, String name) {
        return List.of(
                "--keystore",
                network.resolve(keystore + ".p12"),
                "--password-file",
                network.resolve(keystore + ".password"),
                "--as",
                name);
    }

    /** The penguins whose row number passes the filter. */
    public Path penguins(String name, IntPredicate rows) throws IOException {
        List<String> lines = Files.readAllLines(Path.of(PENGUINS));
        return Files.write(
                folder.resolve(name),
                IntStream.range(0, lines.size())
                        .filter(row -> row == 0 || rows.test(row))
                        .mapToObj(lines::get)
                        .toList());
    }
}
