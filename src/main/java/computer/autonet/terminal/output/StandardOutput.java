package computer.autonet.terminal.output;

import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine;

/** Notices a result that was redirected to a file and did not fit there (CLI-08). */
public final class StandardOutput {
    private static final int FILE_TYPE = 0xf000;
    private static final int PIPE = 0x1000;
    private static final int SOCKET = 0xc000;

    private StandardOutput() {}

    /** Turns success into failure if output was lost. A reader that stops early, such as {@code head}, loses nothing. */
    public static int checked(CommandLine command, int status) {
        if (status != 0 || !System.out.checkError() || mayHaveReader()) {
            return status;
        }
        command.getErr()
                .println("OUTPUT_NOT_WRITTEN: the command ran, but its result could not be written to standard output;"
                        + " free space there, and repeat it only if it changes nothing");
        return CliException.OURS;
    }

    private static boolean mayHaveReader() {
        try {
            int type = (int) Files.getAttribute(Path.of("/dev/stdout"), "unix:mode") & FILE_TYPE;
            return type == PIPE || type == SOCKET;
        } catch (IOException | UnsupportedOperationException e) {
            return true;
        }
    }
}
