package computer.autonet.cli.program;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.port.Evaluator;
import computer.autonet.port.Evaluators;
import computer.autonet.port.file.BoundedInput;
import computer.autonet.port.file.FileFormat;
import computer.autonet.protocol.program.Run;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads a WebAssembly module from a user's file. */
final class ModuleFile {
    /** Checking a module takes several copies of it in memory. */
    private static final int MAX_BYTES = 32 << 20;

    private ModuleFile() {}

    /** Its bytes, unless the machine that runs programs would refuse them. */
    static Bytes read(Path file) {
        FileFormat.of(file).filter(format -> format != FileFormat.WASM).ifPresent(format -> {
            throw CliException.users(
                    "MODULE_UNUSABLE", file + " is " + format.description(), "name a WebAssembly module");
        });
        Bytes module;
        try {
            module = Bytes.of(BoundedInput.read(file, MAX_BYTES, "a module"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String unfit = Evaluators.of(Run.FUNCTION)
                .map(machine -> (String) machine.evaluate(module, NoShelf.NONE))
                .orElse("");
        if (!unfit.isEmpty()) {
            throw CliException.users("MODULE_UNUSABLE", file.toString(), unfit);
        }
        return module;
    }

    /** To look at a module nothing else is needed. */
    private enum NoShelf implements Evaluator.Shelf {
        NONE;

        @Override
        public Optional<Bytes> blob(BlobId id) {
            return Optional.empty();
        }

        @Override
        public BlobId keep(Bytes content) {
            return BlobId.of(content.toArray());
        }
    }
}
