package computer.autonet.app.aging;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryUsage;
import java.util.Objects;

/** Measures this JVM. */
final class JvmCosts {
    private JvmCosts() {}

    /** Of all threads, including the compiler's and the collector's. */
    static long cpuNanos() {
        return ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class)
                .getProcessCpuTime();
    }

    /** The heap in use after full collections. The serial collector closes all gaps only once in a cycle, so the lowest counts. */
    static long liveHeapBytes() {
        int cycle =
                Integer.parseInt(ManagementFactory.getPlatformMXBean(com.sun.management.HotSpotDiagnosticMXBean.class)
                        .getVMOption("MarkSweepAlwaysCompactCount")
                        .getValue());
        long lowest = Long.MAX_VALUE;
        for (int i = 0; i < cycle; i++) {
            System.gc();
            lowest = Math.min(
                    lowest,
                    ManagementFactory.getMemoryPoolMXBeans().stream()
                            .map(MemoryPoolMXBean::getCollectionUsage)
                            .filter(Objects::nonNull)
                            .mapToLong(MemoryUsage::getUsed)
                            .sum());
        }
        return lowest;
    }
}
