package computer.autonet.testkit;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs the independent Python scripts that check exports, or skips the calling test if Python is missing. */
public final class Recounted {
    private Recounted() {}

    /** A line for each proposal (VOTE-12), and for each trial (TRIAL-08). */
    public static String of(List<Path> exports) throws IOException, URISyntaxException {
        return run("/recount/recount.py", exports.stream());
    }

    /** What the sums of digits that teams have answered are worth, of each part and of all together. */
    public static String digits(Path export) throws IOException, URISyntaxException {
        return run("/recount/digits.py", Stream.of(resource("/data/optdigits-1797.u8.gz"), export));
    }

    /** The number of messages in a program's log, and their hash chain. */
    public static String programChain(Path log) throws IOException, URISyntaxException {
        return run("/program_chain.py", Stream.of(log)).strip();
    }

    private static Path resource(String name) throws URISyntaxException {
        return Path.of(Recounted.class.getResource(name).toURI());
    }

    private static String run(String script, Stream<Path> arguments) throws IOException, URISyntaxException {
        List<String> command = Stream.concat(
                        Stream.of("python3", "-B", resource(script).toString()), arguments.map(Path::toString))
                .toList();
        Process python;
        try {
            python = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            return abort("the independent check of exports needs Python: " + e.getMessage());
        }
        return new String(python.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
