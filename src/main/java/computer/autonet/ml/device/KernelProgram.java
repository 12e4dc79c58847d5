package computer.autonet.ml.device;

import com.sun.jna.Memory;
import com.sun.jna.Pointer;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The kernels, compiled by a device's driver from the {@code .cl} resources of this package. */
final class KernelProgram implements AutoCloseable {
    /** Each file may use those before it. */
    private static final List<String> FILES =
            List.of("functions.cl", "products.cl", "elements.cl", "rows.cl", "attention.cl");

    static final String EXACT_DIVISION = "-DEXACT_DIVIDE -cl-fp32-correctly-rounded-divide-sqrt";

    private static final int BUILD_LOG = 0x1183;
    private static final int MAX_LOG_CHARACTERS = 1_000;

    private final long program;
    private final Map<String, Long> kernels = new HashMap<>();

    KernelProgram(long context, InstalledDevice device, String source, String options) {
        byte[] text = source.getBytes(StandardCharsets.UTF_8);
        int[] status = new int[1];
        try (var copy = new Memory(text.length)) {
            copy.write(0, text, 0, text.length);
            program = OpenClApi.clCreateProgramWithSource(
                    context, 1, new long[] {Pointer.nativeValue(copy)}, new long[] {text.length}, status);
        }
        OpenClApi.check(status[0], "read the kernels");
        String all = "-w -cl-std=CL1.2 " + (device.offersExactDivision() ? EXACT_DIVISION + " " : "") + options;
        int built = OpenClApi.clBuildProgram(program, 1, new long[] {device.handle()}, all.strip(), 0, 0);
        if (built != OpenClApi.SUCCESS) {
            String log = buildLog(device);
            close();
            throw OpenClApi.failure(built, "compile the kernels" + (log.isEmpty() ? "" : " (" + log + ")"));
        }
    }

    private String buildLog(InstalledDevice device) {
        String log = OpenClApi.text((size, value, actual) ->
                OpenClApi.clGetProgramBuildInfo(program, device.handle(), BUILD_LOG, size, value, actual));
        return log.substring(0, Math.min(log.length(), MAX_LOG_CHARACTERS));
    }

    static String source() {
        var source = new StringBuilder();
        for (String file : FILES) {
            try (InputStream in = Objects.requireNonNull(KernelProgram.class.getResourceAsStream(file), file)) {
                source.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return source.toString();
    }

    long kernel(String name) {
        return kernels.computeIfAbsent(name, absent -> {
            int[] status = new int[1];
            long kernel = OpenClApi.clCreateKernel(program, name, status);
            OpenClApi.check(status[0], "create kernel " + name);
            return kernel;
        });
    }

    @Override
    public void close() {
        kernels.values().forEach(OpenClApi::clReleaseKernel);
        OpenClApi.clReleaseProgram(program);
    }
}
