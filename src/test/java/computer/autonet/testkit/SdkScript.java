package computer.autonet.testkit;

import computer.autonet.app.Main;
import computer.autonet.port.file.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Runs a Python script that uses the SDK of this checkout, with these classes as its program. */
public final class SdkScript {
    private SdkScript() {}

    /** Returns the script's standard output, and fails the test if the script fails. */
    public static String run(Path folder, String script, String... arguments) throws IOException, InterruptedException {
        Path launcher = Files.writeString(
                folder.resolve("launcher"),
                "#!/bin/sh\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 -cp '%s' %s \"$@\"\n"
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                Main.class.getName()));
        FileAccess.makePrivate(launcher, true);
        return Subprocess.output(Stream.concat(
                        Stream.of(
                                "env",
                                "--chdir=" + folder,
                                "PYTHONPATH=" + Path.of("sdk/python/src").toAbsolutePath(),
                                "AUTONET_PROGRAM=" + launcher,
                                "python3",
                                "-B",
                                "-c",
                                script),
                        Stream.of(arguments))
                .toList());
    }
}
