package computer.autonet.engine.work.training.replay;

import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.port.training.CpuReference;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.protocol.task.TaskTerms;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Keeps a participant's device from deciding against anybody (DEVICE-04). Without a device it changes nothing. */
public final class CpuConfirmation {
    private final ParticipantContext context;
    private final Optional<CpuReference> reference;

    /** In a confidential project, the key must already be open. */
    public CpuConfirmation(ParticipantContext context, TaskTerms terms) {
        this(context, Recipes.model(terms.recipe()));
    }

    public CpuConfirmation(ParticipantContext context, ModelDefinition model) {
        this.context = context;
        this.reference = context.trainer().reference(model);
    }

    /** The participant without its device, and without the device's cached results. */
    public ParticipantContext cpu() {
        return reference
                .map(cpu ->
                        context.computingWith(cpu.trainer(), context.outcomes().onCpu()))
                .orElse(context);
    }

    /** The participant with its device, unless that was disabled. */
    public ParticipantContext fastest() {
        return usesDevice() ? context : cpu();
    }

    public boolean hasDevice() {
        return reference.isPresent();
    }

    public boolean usesDevice() {
        return reference.filter(cpu -> cpu.deviceEnabled().getAsBoolean()).isPresent();
    }

    public <T> CompletionStage<T> confirm(Function<ParticipantContext, CompletionStage<T>> work, Predicate<T> adverse) {
        return confirm(() -> work.apply(context), () -> work.apply(cpu()), adverse);
    }

    /** The device's result unless it is adverse to somebody, and otherwise the CPU's. If that one is not, the device is disabled. */
    public <T> CompletionStage<T> confirm(
            Supplier<CompletionStage<T>> onDevice, Supplier<CompletionStage<T>> onCpu, Predicate<T> adverse) {
        if (!usesDevice()) {
            return onCpu.get();
        }
        return onDevice.get()
                .thenCompose(found -> !adverse.test(found)
                        ? CompletableFuture.completedFuture(found)
                        : onCpu.get().thenApply(confirmed -> {
                            if (!adverse.test(confirmed)) {
                                reference
                                        .orElseThrow()
                                        .disableDevice()
                                        .accept("it rejected an update that the CPU accepts");
                            }
                            return confirmed;
                        }));
    }
}
