package computer.autonet.service.train;

import java.util.Locale;

/** The values of {@code train --engine}. Both give the same model. */
public enum TrainingEngine {
    CPU,
    OPENCL;

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
