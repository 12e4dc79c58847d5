package computer.autonet.ml.tensor;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;

/** Detects what this JVM and processor offer, and chooses the kernels. The choice affects speed only. */
public final class CpuFeatures {
    private static final String VECTOR_MODULE = "jdk.incubator.vector";

    /** Without C2 the Vector API is far slower than scalar code. */
    static final Kernels KERNELS = hasC2() && loadVectorModule() ? new VectorKernels() : ScalarKernels.INSTANCE;

    private CpuFeatures() {}

    /** The width of the vectors in use, in bits; 0 if the scalar kernels are. */
    public static int vectorBits() {
        return KERNELS.vectorBits();
    }

    /** False if the JVM emulates fused multiply-add, which is thousands of times slower. */
    public static boolean hasFma() {
        return !option("UseFMA").equals("false");
    }

    private static boolean hasC2() {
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
    static boolean loadVectorModule() {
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
