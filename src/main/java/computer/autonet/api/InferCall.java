package computer.autonet.api;

import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobModels;
import computer.autonet.service.serve.PredictionOutput;
import computer.autonet.support.Notice;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Connects to a network for one purchase or estimate. */
final class InferCall {
    private InferCall() {}

    /** Returns the JSON result. */
    static String run(
            InferOptions options,
            Consumer<? super Progress> listener,
            BiFunction<FileInference, BatchPurchase, Report> work) {
        var call = new TrainingCall(listener);
        Consumer<String> progress = line -> Notice.in(line).ifPresentOrElse(call::notice, () -> call.info(line));
        InferOptions.Values values = options.values;
        return call.run(() -> {
            InferOptions.require(
                    values.gateway.isPresent()
                            && values.buyer.isPresent()
                            && (values.model.isPresent() || values.market.isPresent()),
                    "the options are incomplete",
                    "give gateway, as, and model or market");
            var order = new BatchOrder(
                    BatchOrder.Payer.of(values.buyer.orElseThrow()),
                    values.budget,
                    values.maxPrice,
                    values.providers,
                    values.check,
                    values.market,
                    values.court,
                    values.keepGoing,
                    values.pieceMillis,
                    values.journal);
            var request = new FileRequest(
                    values.predict.file(options.input),
                    new PredictionOutput(Optional.of(options.out), values.probabilities, true, values.keepGoing),
                    values.embed,
                    values.predict.prompts(),
                    Optional.empty());
            try (Session session = NetworkSessions.open(values.gateway.orElseThrow())) {
                var purchase = new BatchPurchase(session, order, progress);
                JobModel model = new JobModels(purchase, values.threads, () -> DispatchingTrainer.withThreads(1))
                        .find(values.model, values.round, values.predict.quantization());
                return work.apply(new FileInference(model, request, progress), purchase);
            }
        });
    }
}
