package computer.autonet.adapter.wasm;

import com.dylibso.chicory.compiler.Cache;
import com.dylibso.chicory.compiler.MachineFactoryCompiler;
import computer.autonet.base.Hash;
import computer.autonet.port.file.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * PROG-15: compiled modules on disk, so that a node which starts again need not compile them. Each file begins with a hash over the compiler,
 * the module as it was compiled and the classes: one that is damaged, or of another build, is as if it were not there.
 */
final class CompiledFiles implements Cache {
    /** Some hundred modules. The oldest make room. */
    private static final long MOST_BYTES = 512L << 20;

    private static final String VERSION = "/META-INF/maven/com.dylibso.chicory/compiler/pom.properties";

    private final Path folder;
    private final byte[] compiler;
    private final long mostBytes;

    private CompiledFiles(Path folder, byte[] compiler, long mostBytes) {
        this.folder = folder;
        this.compiler = compiler;
        this.mostBytes = mostBytes;
    }

    /** Nothing if the folder cannot be used, or nobody knows which compiler this is: then all is compiled anew. */
    static Optional<CompiledFiles> in(Path folder) {
        try (InputStream version = MachineFactoryCompiler.class.getResourceAsStream(VERSION)) {
            if (version == null) {
                return Optional.empty();
            }
            Files.createDirectories(folder);
            return Optional.of(new CompiledFiles(folder, version.readAllBytes(), MOST_BYTES));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    CompiledFiles atMost(long bytes) {
        return new CompiledFiles(folder, compiler, bytes);
    }

    private Path file(String module) {
        return folder.resolve(
                Hash.digest(compiler, module.getBytes(StandardCharsets.UTF_8)).toHex());
    }

    private byte[] seal(String module, byte[] classes) {
        return Hash.digest(compiler, module.getBytes(StandardCharsets.UTF_8), classes)
                .toArray();
    }

    /** @param module its digest */
    @Override
    public byte @Nullable [] get(String module) {
        Path file = file(module);
        try {
            if (!Files.exists(file)) {
                return null;
            }
            byte[] stored = Files.readAllBytes(file);
            if (stored.length > Hash.SIZE) {
                byte[] classes = Arrays.copyOfRange(stored, Hash.SIZE, stored.length);
                if (Arrays.equals(seal(module, classes), 0, Hash.SIZE, stored, 0, Hash.SIZE)) {
                    Files.setLastModifiedTime(file, FileTime.from(Instant.now()));
                    return classes;
                }
            }
            Files.delete(file);
            return null;
        } catch (IOException unreadable) {
            return null;
        }
    }

    /** A disk that is full costs time only. */
    @Override
    public synchronized void putIfAbsent(String module, byte[] classes) {
        try {
            WholeFile.replace(file(module), ByteBuffer.wrap(seal(module, classes)), ByteBuffer.wrap(classes));
            makeRoom();
        } catch (IOException full) {
            return;
        }
    }

    private void makeRoom() throws IOException {
        record Kept(Path file, long bytes, FileTime used) {}
        List<Kept> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                all.add(new Kept(file, Files.size(file), Files.getLastModifiedTime(file)));
            }
        }
        long bytes = all.stream().mapToLong(Kept::bytes).sum();
        all.sort(Comparator.comparing(Kept::used));
        for (int i = 0; i < all.size() - 1 && bytes > mostBytes; i++) {
            Files.deleteIfExists(all.get(i).file());
            bytes -= all.get(i).bytes();
        }
    }
}
