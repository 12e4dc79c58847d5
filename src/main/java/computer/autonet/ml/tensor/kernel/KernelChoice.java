package computer.autonet.ml.tensor.kernel;

import java.io.IOException;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The kernels that this process uses. The choice affects speed only.
 *
 * @param description their name, and for Java kernels the reason why the native ones are not used
 */
public record KernelChoice(Kernels kernels, String description) {
    private static final String VARIABLE = "AUTONET_KERNELS";

    static final KernelChoice CURRENT =
            of(System.getenv().getOrDefault(VARIABLE, ""), KernelChoice::reasonToPreferJava, NativeLibrary::load);

    /** The source of the native kernels. */
    interface Library {
        Kernels load() throws IOException;
    }

    /** Defers loading the Vector API, which most work on the native kernels never needs. */
    private static final class Fallback {
        /** Without C2 the Vector API is far slower than scalar code. */
        static final JavaKernels KERNELS =
                CpuFeatures.hasC2() && CpuFeatures.loadVectorModule() ? new VectorKernels() : ScalarKernels.INSTANCE;
    }

    public static JavaKernels javaKernels() {
        return Fallback.KERNELS;
    }

    static KernelChoice of(String setting, Supplier<Optional<String>> reasonToPreferJava, Library library) {
        return switch (setting.strip().toLowerCase(Locale.ROOT)) {
            case "", "auto" ->
                reasonToPreferJava.get().map(KernelChoice::inJava).orElseGet(() -> compared(library));
            case "native" -> compared(library);
            case "java" -> inJava(VARIABLE + " is java");
            default -> inJava(VARIABLE + " is none of auto, native and java");
        };
    }

    private static Optional<String> reasonToPreferJava() {
        return CpuFeatures.allocationWaitsForPinnedArrays()
                ? Optional.empty()
                : Optional.of("this JVM's GCLockerRetryAllocationCount is too low for the native kernels");
    }

    private static KernelChoice compared(Library library) {
        try {
            Kernels kernels = library.load();
            Optional<String> difference = KernelComparison.atStart(kernels);
            return difference.isPresent()
                    ? inJava("the library gives other bits in " + difference.get())
                    : new KernelChoice(kernels, "native " + instructionSet(kernels));
        } catch (IOException e) {
            return inJava(String.valueOf(e.getMessage()));
        } catch (UnsatisfiedLinkError e) {
            return inJava("the library lacks " + e.getMessage());
        }
    }

    private static String instructionSet(Kernels kernels) {
        return switch (kernels.vectorBits()) {
            case 512 -> "AVX-512";
            case 256 -> "AVX2";
            default -> "NEON";
        };
    }

    private static KernelChoice inJava(String reason) {
        int bits = javaKernels().vectorBits();
        return new KernelChoice(
                javaKernels(), "Java, " + (bits == 0 ? "scalar" : bits + "-bit vectors") + " (" + reason + ")");
    }
}
