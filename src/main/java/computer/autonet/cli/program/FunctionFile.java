package computer.autonet.cli.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Bytes;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.file.FileFormat;
import computer.autonet.port.market.FunctionRuntime;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.terminal.CliException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the function of {@code program map} from a user's file. */
public final class FunctionFile {
    private FunctionFile() {}

    /** A WebAssembly module, or Lua source. Lua reads all line ends alike, so they do not change the function's id. */
    public static EnvironmentProgram read(Path file) {
        if (FileFormat.of(file).equals(Optional.of(FileFormat.WASM))) {
            if (file.toFile().length() > MarketFunction.MAX_MODULE_BYTES) {
                throw CliException.users(
                        "MODULE_UNUSABLE", file + " is larger than 4 MiB", "build it without debug information");
            }
            return new EnvironmentProgram(ModuleFile.read(file).toArray(), new byte[0]);
        }
        Bytes source = NewProgram.luaSource(file);
        String text = new String(source.toArray(), UTF_8);
        if (!MessageOptions.text(text).equals(source)) {
            throw CliException.users("FILE_UNREADABLE", file + " is not in UTF-8", "save it as UTF-8");
        }
        return FunctionRuntime.installed().lua(text.replace("\r\n", "\n"));
    }
}
