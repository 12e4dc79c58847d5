package computer.autonet.ml.data.tasks;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.DataFile;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.port.environment.EnvironmentException;
import computer.autonet.port.environment.EnvironmentProgram;
import computer.autonet.port.environment.EnvironmentRuntime;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.PathNames;
import computer.autonet.support.TextEncoding;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.regex.Matcher;

/**
 * An environment as its owner names it.
 *
 * @param name what messages call it; it is not uploaded
 */
public record EnvironmentFile(String name, EnvironmentProgram program) {
    public static final String EXACT = "exact";
    public static final String NUMBER = "number";

    private static final int MAX_MODULE_BYTES = 32 << 20;
    private static final int MAX_SOURCE_BYTES = 1 << 20;
    private static final byte[] WASM_MAGIC = {0, 'a', 's', 'm'};

    /** Reads a WebAssembly module, or Lua in any encoding and with any line ends. */
    public static EnvironmentFile read(Path path) {
        DataFile file = DataFile.of(path);
        if (!Files.isRegularFile(path)) {
            throw new DataException(
                    DataException.Reason.DATASET_NOT_FOUND,
                    "there is no file " + path,
                    "give a Lua file or a WebAssembly module, such as examples/minimum.lua");
        }
        try (InputStream in = file.open()) {
            byte[] head = file.head();
            if (Arrays.equals(Arrays.copyOf(head, WASM_MAGIC.length), WASM_MAGIC)) {
                byte[] module = BoundedInput.read(in, file.name(), MAX_MODULE_BYTES, "a module");
                return new EnvironmentFile(file.name(), new EnvironmentProgram(module, new byte[0]));
            }
            if (file.format().filter(format -> !format.isText()).isPresent()) {
                throw DataException.malformed(
                        file.name() + " is " + file.format().orElseThrow().description(),
                        "save the program as plain text");
            }
            byte[] source = BoundedInput.read(in, file.name(), MAX_SOURCE_BYTES, "a Lua environment");
            Charset charset = file.charset();
            return lua(
                    file.name(),
                    TextEncoding.decode(
                                    source,
                                    charset,
                                    line -> DataException.malformed(
                                            file.name() + ", line " + line + ": the encoding is not valid " + charset,
                                            "save the program as UTF-8"))
                            .replaceAll("\r\n?", "\n")
                            .replaceFirst("^#![^\n]*", ""));
        } catch (IOException e) {
            throw DataException.unreadable(file.name(), e);
        }
    }

    /** The value of {@code --reward}: a built-in scorer or a file. */
    public static EnvironmentFile reward(String nameOrPath) {
        return reward(nameOrPath, ReaderRevision.THIRD);
    }

    /** An earlier revision gets its own scorer, whose source is part of a run's identity. */
    public static EnvironmentFile reward(String nameOrPath, ReaderRevision revision) {
        if (nameOrPath.equals(EXACT) || nameOrPath.equals(NUMBER)) {
            String resource =
                    nameOrPath.equals(NUMBER) && revision.has(ReaderFeature.NUMERIC_ANSWERS) ? "number-2" : nameOrPath;
            try (InputStream source =
                    Objects.requireNonNull(EnvironmentFile.class.getResourceAsStream(resource + ".lua"))) {
                return lua(nameOrPath, new String(source.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        if (PathNames.existing(nameOrPath).isEmpty()) {
            throw new DataException(
                    DataException.Reason.OPTIONS_INVALID,
                    "--reward " + nameOrPath + " is neither a built-in reward nor a file",
                    "give exact, number or a Lua file");
        }
        return read(Path.of(nameOrPath));
    }

    private static EnvironmentFile lua(String name, String source) {
        return new EnvironmentFile(name, EnvironmentRuntime.installed().lua(source));
    }

    /** A message with this file's name in the places of Lua errors. */
    public String locate(String message) {
        return message.replaceAll("\\benvironment:(\\d+):", Matcher.quoteReplacement(name) + ", line $1:");
    }

    public EnvironmentException locate(EnvironmentException error) {
        return new EnvironmentException(locate(error.problem()), error.remedy());
    }
}
