package computer.autonet.ml.training.djl;

import ai.djl.engine.Engine;
import ai.djl.pytorch.jni.JniUtils;
import computer.autonet.port.file.NativeLoadFailure;
import computer.autonet.port.training.TrainingException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/** Unpacks and loads PyTorch's bundled native libraries. */
public final class TorchLibrary {
    /** DJL allows one gradient collector in a JVM. */
    private static final Lock LOCK = new ReentrantLock(true);

    /** Loading takes about a second; a stalled disk must not keep the process alive. */
    private static final int EXIT_WAIT_SECONDS = 20;

    private static boolean exitGuarded;

    private TorchLibrary() {}

    /**
     * Gives {@code work} exclusive use of the loaded engine. The thread count is set for each use, because it is shared by
     * the whole process and changes the order of sums.
     */
    public static <R> R exclusively(int threads, Supplier<R> work) {
        LOCK.lock();
        try {
            // Setting it empties PyTorch's cache of kernels.
            if (JniUtils.getNumThreads() != threads) {
                JniUtils.setNumThreads(threads);
            }
            return work.get();
        } finally {
            LOCK.unlock();
        }
    }

    /** The default folder for native libraries, below the user's cache folder. */
    public static Path defaultCache() {
        String folder = System.getenv("XDG_CACHE_HOME");
        String home = System.getProperty("user.home");
        // Java calls a home that it does not know "?".
        Path cache = home.equals("?") ? Path.of(System.getProperty("java.io.tmpdir")) : Path.of(home, ".cache");
        Path base = folder == null || folder.isBlank() ? cache : Path.of(folder);
        return base.resolve("autonet").resolve("engine");
    }

    /**
     * Loads the libraries, unpacking them below {@code cache} the first time. A file lock keeps two processes from both
     * unpacking half a gigabyte.
     *
     * @param threads the initial thread count, if this is the first call in the process
     */
    public static Engine load(Path cache, int threads) {

        try {
            Files.createDirectories(cache);
            System.setProperty("ai.djl.offline", "true");
            System.setProperty("DJL_CACHE_DIR", cache.toString());
            System.setProperty("ENGINE_CACHE_DIR", cache.toString());
            System.setProperty("ai.djl.pytorch.num_threads", Integer.toString(threads));
            System.setProperty("ai.djl.pytorch.num_interop_threads", "1");
            try (FileChannel channel = FileChannel.open(
                            cache.resolve("load.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                    FileLock lock = channel.lock()) {
                assert lock.isValid();
                PackedTorch.unpack(TorchLibrary.class.getClassLoader(), cache);
                return initialize();
            }
        } catch (TrainingException e) {
            throw e;
        } catch (IOException | RuntimeException | LinkageError e) {
            TorchPlatform.requireSupported(System.getProperty("os.name"), System.getProperty("os.arch"));
            var failure = NativeLoadFailure.of(
                    e,
                    "check that " + cache + " is writable, has 500 MB free and is not mounted noexec (another folder:"
                            + " XDG_CACHE_HOME=DIR)");
            throw new TrainingException(
                    TrainingException.Reason.ENGINE_UNAVAILABLE,
                    "PyTorch did not load: " + failure.cause(),
                    failure.remedy(),
                    e);
        }
    }

    /**
     * An exit runs the libraries' destructors, which crashes a thread that is still in their initialisers. So an exit waits for
     * the first load, and that load fails if the exit has already begun.
     */
    private static synchronized Engine initialize() {
        var ended = new CompletableFuture<Boolean>();
        if (!exitGuarded) {
            Runnable await = () -> ended.completeOnTimeout(false, EXIT_WAIT_SECONDS, TimeUnit.SECONDS)
                    .join();
            Runtime.getRuntime().addShutdownHook(new Thread(await, "autonet-torch-exit"));
            exitGuarded = true;
        }
        try {
            return Engine.getEngine("PyTorch");
        } finally {
            ended.complete(true);
        }
    }
}
