package computer.autonet.api;

import computer.autonet.base.ProcessId;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.receipt.ReceiptCheck;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.TrainingResult;
import computer.autonet.service.train.record.ModelVerification;
import computer.autonet.terminal.ProjectClosing;
import computer.autonet.terminal.Session;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Trains models, which {@link Model} loads and runs. Calls block, print nothing, and may run side by side if their folders differ.
 *
 * <p>An expected failure is an {@link AutonetException}. To cancel a call, interrupt its thread: it then fails with the code
 * {@code INTERRUPTED}, and the same call continues the training later.
 *
 * <p>A listener gets one event at a time, on any thread, and none after the call has ended. If it throws, the call ends with its exception.
 */
public final class Autonet {
    private Autonet() {}

    /** Trains a model and saves it. */
    public static TrainResult train(TrainOptions options) {
        return train(options, event -> {});
    }

    /** Trains a model and saves it, reporting progress. */
    public static TrainResult train(TrainOptions options, Consumer<? super Progress> listener) {
        var call = new TrainingCall(listener);
        TrainingCall.Ended ended = call.train(options.settings);
        Path folder = options.settings.get(TrainOption.OUT);
        if (ended.outcome() instanceof TrainingOutcome.StudyFinished study) {
            return new TrainResult(
                    study.result().model().id().toString(), folder, Map.of(), call.warnings(), ended.json());
        }
        TrainingResult result = ((TrainingOutcome.Trained) ended.outcome()).result();
        return new TrainResult(
                ModelFolder.savedId(result.model()).toString(),
                folder,
                result.metrics().numbers(),
                call.warnings(),
                ended.json());
    }

    /** Reads the data and times this machine. It spends and uploads nothing. */
    public static TrainEstimate estimate(TrainOptions options, Consumer<? super Progress> listener) {
        TrainingCall.Ended ended = new TrainingCall(listener).train(options.settings.with(TrainOption.ESTIMATE, true));
        var estimate = (TrainingOutcome.Estimate) ended.outcome();
        return new TrainEstimate(
                estimate.localTime(),
                estimate.networkTime(),
                new BigDecimal(estimate.cost().toString()),
                estimate.uploadBytes(),
                estimate.refusal(),
                ended.json());
    }

    /** Checks a member's data against its study file, and reports what taking part would disclose. It needs no gateway or key. */
    public static StudyDryRun dryRun(TrainOptions options, Consumer<? super Progress> listener) {
        var call = new TrainingCall(listener);
        TrainingCall.Ended ended = call.train(options.settings.with(TrainOption.DRY_RUN, true));
        var spending = ((TrainingOutcome.StudyPreviewed) ended.outcome()).spending();
        return new StudyDryRun(spending.epsilonBefore(), spending.epsilonAfter(), call.warnings(), ended.json());
    }

    /** Creates and funds a project on a network, without waiting for its model. A repeated call pays nothing again. */
    public static FundedProject submit(TrainOptions options, Consumer<? super Progress> listener) {
        TrainingCall.Ended ended = new TrainingCall(listener).train(options.settings.with(TrainOption.DETACH, true));
        ProcessId id = ended.outcome() instanceof TrainingOutcome.Proposed proposed
                ? proposed.proposal()
                : ((TrainingOutcome.Detached) ended.outcome()).project();
        return new FundedProject(id.toString(), ended.json());
    }

    /**
     * Cancels a project for good, and returns the output of {@code project close --json}. The round under way is finished and paid, and
     * the rest of the budget then returns. {@link TrainOptions#resume} waits for that, and saves the best model.
     */
    public static String cancel(RemoteNetwork network, SigningKey owner, String project) {
        return new TrainingCall(event -> {}).run(() -> {
            try (Session session = NetworkSessions.open(network)) {
                return ProjectClosing.close(session, owner, project).json();
            }
        });
    }

    /** Trains a saved model again on {@code data}, and compares its weights, metrics and files. */
    public static VerifyResult verify(Path model, Path data) {
        return verify(model, VerifyOptions.defaults().data(data), event -> {});
    }

    /**
     * Checks a model folder, or a zip archive of it, against its record and any given data. A difference is a result. A model that
     * cannot be checked throws {@code RECORD_MISSING}, {@code RECORD_MALFORMED} or {@code NOT_REPEATABLE}.
     *
     * <p>Any other file is checked as a {@link #receipt}, or with data as a result of {@link #infer}. One that cannot be checked throws
     * {@code RECEIPT_INVALID} or {@code RECEIPT_MISSING}.
     */
    public static VerifyResult verify(Path model, VerifyOptions options, Consumer<? super Progress> listener) {
        if (options.recompute || ReceiptCheck.appliesTo(model)) {
            return ReceiptCalls.verify(model, options, listener);
        }
        var call = new TrainingCall(listener);
        ModelVerification.Verdict verdict =
                call.run(new ModelVerification(model, options.files, options.encoding, options.threads, call)::run);
        if (verdict instanceof ModelVerification.Differs differs) {
            return new VerifyResult(Optional.of(differs.problem()), false, List.of(), TrainingJson.of(differs));
        }
        var holds = (ModelVerification.Holds) verdict;
        return new VerifyResult(
                Optional.empty(), holds.reproduction().isPresent(), holds.notShown(), TrainingJson.of(holds));
    }

    /** Buys a model's results for a file from a network's providers, which read its rows. After a failure, the same call continues. */
    public static InferResult infer(InferOptions options, Consumer<? super Progress> listener) {
        return new InferCall(options, listener).buy();
    }

    /**
     * Proves one row of a file that {@link #infer} wrote, and reveals no other. Returns the receipt's JSON, for {@link #verify}.
     *
     * @param data the file that the job read
     * @param row counts the inputs from 0
     */
    public static String receipt(Path out, Path data, long row) {
        return ReceiptCalls.receipt(out, data, row);
    }

    /** Writes the same bytes as {@link #infer} on this machine, and ignores the options for buying. After a failure, the same call continues. */
    public static InferResult predict(InferOptions options, Consumer<? super Progress> listener) {
        return new InferCall(options, listener).predict();
    }

    /** Times a sample of the file on this machine. It spends and uploads nothing. */
    public static InferEstimate estimateInfer(InferOptions options, Consumer<? super Progress> listener) {
        return new InferCall(options, listener).estimate();
    }
}
