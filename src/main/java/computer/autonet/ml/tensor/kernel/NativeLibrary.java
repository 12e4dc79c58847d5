package computer.autonet.ml.tensor.kernel;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Loads this platform's kernel library, which src/main/c/build puts on the class path, through a private temporary file. */
public final class NativeLibrary {
    private static final String NAME = "autonet-kernels";
    private static final String FILE = System.mapLibraryName(NAME);

    /** Another process may be about to load a younger copy. */
    private static final long STALE_MILLIS = 60_000;

    private static @Nullable NativeKernels loaded;

    private NativeLibrary() {}

    /** Such as {@code linux-x86_64}. */
    public static String platform() {
        String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
        return (system.startsWith("windows") ? "windows" : system.startsWith("mac") ? "macos" : system) + "-"
                + System.getProperty("os.arch").replace("amd64", "x86_64");
    }

    /**
     * The library's kernels, not yet compared with Java's.
     *
     * @throws IOException with the reason why this build or machine has none
     */
    static synchronized NativeKernels load() throws IOException {
        if (loaded == null) {
            boolean x86 = platform().endsWith("x86_64");
            if (!CpuFeatures.pinsArrays()) {
                throw new IOException("this JVM may copy arrays for native code");
            }
            if (x86 && !CpuFeatures.hasAvx2()) {
                throw new IOException("AVX2 or FMA is not available");
            }
            try (InputStream library = NativeLibrary.class.getResourceAsStream(
                    "/computer/autonet/ml/tensor/native/" + platform() + "/" + FILE)) {
                if (library == null) {
                    throw new IOException("this build has no library for " + platform());
                }
                loadFromAnyFolder(library.readAllBytes());
            }
            loaded = new NativeKernels(x86 ? NativeCalls.chooseVectorBits(CpuFeatures.hasAvx512()) : 128);
            if (x86) {
                NativeCalls.chooseVnni(true);
            }
        }
        return loaded;
    }

    /** The temporary folder may be mounted noexec, and a service's user may have no home. */
    private static void loadFromAnyFolder(byte[] library) throws IOException {
        List<String> failures = new ArrayList<>();
        for (String property : List.of("java.io.tmpdir", "user.home", "autonet.home")) {
            String folder = System.getProperty(property);
            try {
                if (folder != null) {
                    loadFrom(Path.of(folder), library);
                    return;
                }
            } catch (IOException | UnsatisfiedLinkError | InvalidPathException | IllegalCallerException e) {
                failures.add(e.toString());
            }
        }
        throw new IOException("the library could not be loaded: " + String.join("; ", failures));
    }

    private static void loadFrom(Path folder, byte[] library) throws IOException {
        Path copy = Files.createTempFile(folder, ".", "-" + FILE).toAbsolutePath();
        try {
            Files.write(copy, library);
            System.load(copy.toString());
        } finally {
            if (!copy.toFile().delete()) {
                deleteStaleCopies(folder);
            }
        }
    }

    /** Windows deletes no library that is in use, so each process removes those of the processes that have ended. */
    private static void deleteStaleCopies(Path folder) {
        File[] copies = folder.toFile().listFiles((parent, name) -> name.startsWith(".") && name.endsWith("-" + FILE));
        for (File copy : copies == null ? new File[0] : copies) {
            if (copy.lastModified() < System.currentTimeMillis() - STALE_MILLIS) {
                copy.delete();
            }
        }
    }
}
