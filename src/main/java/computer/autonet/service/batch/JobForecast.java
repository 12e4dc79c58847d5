package computer.autonet.service.batch;

import computer.autonet.base.Amount;
import java.util.Optional;

/** What a job would take, before anything is paid. */
public record JobForecast(JobModel model, long inputs, InputFindings findings, RowReuse reuse, Comparison comparison) {
    /**
     * A purchase compared with a run on this machine.
     *
     * @param busyMachines the sellers that serve other jobs, if none offers this one
     * @param uploadSeconds for publishing the model; not part of {@code networkSeconds}
     * @param downloadSeconds for a provider that lacks the model; not part of {@code networkSeconds}
     * @param maxFalseShare the bound that the {@code checkedRows} would support; empty if no row is bought
     */
    public record Comparison(
            int machines,
            int busyMachines,
            long localSeconds,
            long networkSeconds,
            long uploadSeconds,
            long downloadSeconds,
            Amount cost,
            long checkedRows,
            Optional<Double> maxFalseShare,
            boolean localIsSooner) {}
}
