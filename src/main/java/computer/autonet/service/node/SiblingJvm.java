package computer.autonet.service.node;

import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A part of the program in a JVM of its own, with the flags and classes of this one. */
public final class SiblingJvm {
    private SiblingJvm() {}

    /** Its errors are shown with ours; what it prints is for whoever starts it. */
    public static ProcessBuilder of(Class<?> main, String... arguments) {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
        if (Boolean.getBoolean("autonet.percent-encoded")) {
            // The launcher's properties are encoded, and only Main decodes them.
            command.removeIf(flag -> flag.matches("-D(user[.]home|autonet[.](home|command|percent-encoded))=.*"));
        }
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command).redirectError(Redirect.INHERIT);
    }
}
