package computer.autonet.ml.tensor.kernel;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** Detects what this JVM and processor offer, and names the kernels chosen for them. */
public final class CpuFeatures {
    private static final String VECTOR_MODULE = "jdk.incubator.vector";

    private CpuFeatures() {}

    /** The width of the vectors in use, in bits; 0 if the scalar kernels are. */
    public static int vectorBits() {
        return kernels().vectorBits();
    }

    /** Names the kernels in use, such as {@code native AVX2}. For Java kernels it adds why the native ones are not used. */
    public static String kernelDescription() {
        return KernelChoice.CURRENT.description();
    }

    public static Kernels kernels() {
        return KernelChoice.CURRENT.kernels();
    }

    /** False if the JVM emulates fused multiply-add, which is thousands of times slower. */
    public static boolean hasFma() {
        return !option("UseFMA").equals("false");
    }

    /** HotSpot has asked both the processor and the operating system. */
    static boolean hasAvx2() {
        return number("UseAVX") >= 2 && hasFma();
    }

    static boolean hasAvx512() {
        return number("UseAVX") >= 3;
    }

    /** HotSpot does, except with {@code -Xcheck:jni}. Threads that wrote to copies of an array would undo each other's work. */
    static boolean pinsArrays() {
        return option("CheckJNICalls").equals("false");
    }

    /** Before JDK 25, an allocation throws OutOfMemoryError once pinned arrays have delayed its collection this often. */
    static boolean allocationWaitsForPinnedArrays() {
        return Runtime.version().feature() >= 25 || number("GCLockerRetryAllocationCount") >= 10_000;
    }

    /** An unsigned option may exceed an int. */
    private static double number(String name) {
        String value = option(name);
        return value.isEmpty() ? 0 : Double.parseDouble(value);
    }

    static boolean hasC2() {
        return option("UseCompiler").equals("true")
                && option("TieredStopAtLevel").equals("4");
    }

    /** Empty on a JVM without this HotSpot option. */
    private static String option(String name) {
        try {
            var hotSpot = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
            return hotSpot == null ? "" : hotSpot.getVMOption(name).getValue();
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /**
     * {@code --add-modules} works, but prints a warning and slows every start. So the launcher exports {@code
     * jdk.internal.module} instead, and the module is loaded on first use, as the JDK does for its own agents.
     */
    public static boolean loadVectorModule() {
        if (ModuleLayer.boot().findModule(VECTOR_MODULE).isPresent()) {
            return true;
        }
        try {
            Class.forName("jdk.internal.module.Modules")
                    .getMethod("loadModule", String.class)
                    .invoke(null, VECTOR_MODULE);
            return true;
        } catch (ReflectiveOperationException e) {
            return false;
        }
    }
}
