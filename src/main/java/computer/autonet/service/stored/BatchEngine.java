package computer.autonet.service.stored;

import computer.autonet.base.Amount;
import computer.autonet.engine.batch.JobSupervisor;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.serve.ServedModel;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs a batch's job: on the server's own models, or at its markets. */
public interface BatchEngine {
    /**
     * One run.
     *
     * @param state the folder from which a later run continues
     * @param written is told the cost, if there is one, once the result is complete. The state is discarded only afterwards
     */
    record Run(
            ServedModel model,
            String endpoint,
            FileRequest request,
            Path state,
            JobSupervisor supervisor,
            Consumer<String> progress,
            Consumer<Optional<Amount>> written) {}

    boolean buys();

    /** Whether the model can have batches at all. */
    boolean takesBatches(ServedModel model);

    /** Blocks until the result is written, and nothing uses the model any more. An interrupt ends it early. */
    void run(Run run);
}
