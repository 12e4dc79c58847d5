package computer.autonet.testkit;

import static org.junit.jupiter.api.Assumptions.abort;

import computer.autonet.app.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the program on a JDK of another major version: {@code AUTONET_OTHER_JDK}, or else one that is installed beside this one. */
public final class OtherJdk {
    private OtherJdk() {}

    /** Returns the output of a command that must succeed. Skips the test if there is no such JDK. */
    public static String run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                home().resolve("bin/java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dai.djl.offline=true",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName()));
        command.addAll(List.of(arguments));
        return Subprocess.output(command);
    }

    private static Path home() throws IOException {
        String named = System.getenv("AUTONET_OTHER_JDK");
        if (named != null) {
            return Path.of(named);
        }
        try (Stream<Path> homes =
                Files.list(Path.of(System.getProperty("java.home")).resolveSibling(""))) {
            for (Path home : homes.filter(each -> Files.isRegularFile(each.resolve("release")))
                    .sorted(Comparator.reverseOrder())
                    .toList()) {
                Matcher version =
                        Pattern.compile("JAVA_VERSION=\"(\\d+)").matcher(Files.readString(home.resolve("release")));
                int major = version.find() ? Integer.parseInt(version.group(1)) : 0;
                if (major >= 17 && major != Runtime.version().feature()) {
                    return home;
                }
            }
        }
        return abort("left out: no second JDK; set AUTONET_OTHER_JDK");
    }
}
