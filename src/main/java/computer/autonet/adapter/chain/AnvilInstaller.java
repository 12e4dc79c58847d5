package computer.autonet.adapter.chain;

import computer.autonet.port.ChainException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Installs anvil with npm, at the version that the contracts' lock file pins. */
public final class AnvilInstaller {
    private AnvilInstaller() {}

    /** Returns the program, after installing it if necessary. */
    public static Path ensure(Consumer<String> progress) {
        try {
            return AnvilSettings.installedProgram();
        } catch (ChainException missing) {
            progress.accept("installing anvil, the local chain, with npm ci in contracts/");
            install("npm", Path.of(System.getProperty("autonet.home", ""), "contracts"));
            return AnvilSettings.installedProgram();
        }
    }

    static void install(String npm, Path contracts) {
        if (Files.notExists(contracts.resolve("package-lock.json"))) {
            throw missing(contracts + " has no package-lock.json", "run this command from a checkout of Autonet");
        }
        try {
            Process process = new ProcessBuilder(npm, "ci", "--no-audit", "--no-fund", "--loglevel=error")
                    .directory(contracts.toFile())
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (process.onExit().join().exitValue() != 0) {
                throw missing(
                        "npm ci failed: " + output.lines().findFirst().orElse("no output"),
                        "run npm ci in " + contracts + " to see why");
            }
        } catch (IOException e) {
            throw missing("npm cannot be run", "install Node 20 or newer with npm, and retry");
        }
    }

    private static ChainException missing(String cause, String remedy) {
        return new ChainException(ChainException.Reason.ANVIL_MISSING, "anvil is not installed, and " + cause, remedy);
    }
}
