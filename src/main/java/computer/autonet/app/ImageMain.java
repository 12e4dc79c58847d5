package computer.autonet.app;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.VMOption;
import computer.autonet.service.node.SiblingJvm;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The entry of the container images, which have no launcher. A JVM can miss its container's limits (JDK-8349988), and then sizes its
 * heap and threads by the host. Only then does the program run in a second JVM, which is given the right sizes.
 */
public final class ImageMain {
    /** The JVM rounds its heap up to whole regions or pages. */
    private static final long HEAP_ROUNDING = 32 << 20;

    /** Each JVM that moves the class archive to a random address copies about 150 MB of it. Below this limit only the first does. */
    private static final long ROOM_FOR_TWO_ARCHIVES = 2L << 30;

    private ImageMain() {}

    public static void main(String[] arguments) throws IOException, InterruptedException {
        run(new ControlGroups(Path.of("/")), arguments);
    }

    static void run(ControlGroups limits, String... arguments) throws IOException, InterruptedException {
        List<String> flags = corrections(limits);
        if (flags.isEmpty()) {
            Main.main(arguments);
            return;
        }
        ProcessBuilder builder = SiblingJvm.of(Main.class, arguments).inheritIO();
        builder.command().addAll(1, flags);
        if (limits.memoryBytes().orElse(Long.MAX_VALUE) < ROOM_FOR_TWO_ARCHIVES) {
            builder.command().addAll(1, List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0"));
        }
        // Their flags are in the command already.
        builder.environment().keySet().removeAll(Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
        // SIGTERM goes on to the program, also while that is being started, and its status becomes the container's.
        var started = new CompletableFuture<Process>();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            started.join().destroy();
            Runtime.getRuntime().halt(started.join().onExit().join().exitValue());
        }));
        try {
            started.complete(builder.start());
        } catch (IOException e) {
            started.completeExceptionally(e);
            throw e;
        }
        System.exit(started.join().waitFor());
    }

    /** The flags that this JVM lacks. A size that the user has set stays. */
    private static List<String> corrections(ControlGroups limits) {
        List<String> flags = new ArrayList<>();
        limits.memoryBytes().ifPresent(bytes -> {
            VMOption heap = option("MaxHeapSize");
            long wanted = (long)
                    (bytes * Double.parseDouble(option("MaxRAMPercentage").getValue()) / 100);
            if (heap.getOrigin() == VMOption.Origin.ERGONOMIC
                    && Long.parseLong(heap.getValue()) > wanted + HEAP_ROUNDING) {
                flags.add("-Xmx" + (wanted >> 20) + "m");
            }
        });
        limits.cores().ifPresent(cores -> {
            if (Runtime.getRuntime().availableProcessors() > cores
                    && option("ActiveProcessorCount").getOrigin() == VMOption.Origin.DEFAULT) {
                flags.add("-XX:ActiveProcessorCount=" + cores);
            }
        });
        return flags;
    }

    private static VMOption option(String name) {
        return ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption(name);
    }
}
