package computer.autonet.ml.device;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the gradients of all parameters of a pass in one transfer. */
final class DeviceGradients {
    /** The inputs of the kernel {@code concatenate}. */
    private static final int PER_LAUNCH = 4;

    private final DeviceTape tape;
    private final Map<DeviceTensor, Integer> offsets = new LinkedHashMap<>();
    private int size;
    private float @Nullable [] all;

    DeviceGradients(DeviceTape tape) {
        this.tape = tape;
    }

    void add(DeviceTensor parameter) {
        offsets.put(parameter, size);
        size += parameter.size();
    }

    float[] of(DeviceTensor parameter) {
        if (all == null) {
            all = read();
        }
        int offset = Objects.requireNonNull(offsets.get(parameter), "not a parameter of this pass");
        return Arrays.copyOfRange(all, offset, offset + parameter.size());
    }

    private float[] read() {
        DeviceBuffer joined = tape.memory().lease(size);
        Iterator<DeviceTensor> parameters = offsets.keySet().iterator();
        int offset = 0;
        while (parameters.hasNext()) {
            List<@Nullable Object> sources = new ArrayList<>();
            int end = 0;
            for (int i = 0; i < PER_LAUNCH; i++) {
                DeviceTensor parameter = parameters.hasNext() ? parameters.next() : null;
                if (i > 0) {
                    sources.add(end);
                }
                sources.add(parameter == null ? null : parameter.gradient());
                end += parameter == null ? 0 : parameter.size();
            }
            tape.queue().forElements("concatenate", end, sources, joined, offset);
            offset += end;
        }
        return tape.queue().read(joined, size);
    }
}
