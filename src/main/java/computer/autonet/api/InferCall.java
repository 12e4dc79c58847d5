package computer.autonet.api;

import computer.autonet.api.report.JobReports;
import computer.autonet.base.Amount;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.batch.BatchOrder;
import computer.autonet.service.batch.BatchPurchase;
import computer.autonet.service.batch.FileInference;
import computer.autonet.service.batch.FileReceipts;
import computer.autonet.service.batch.FileRequest;
import computer.autonet.service.batch.JobForecast;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobModels;
import computer.autonet.service.batch.JobResult;
import computer.autonet.service.batch.PurchaseSummary;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.values.SharedBase;
import computer.autonet.support.Notice;
import computer.autonet.terminal.Session;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** One batch job, on this machine or on a network.  */
final class InferCall {
    private final InferOptions options;
    private final InferOptions.Values values;
    private final TrainingCall call;

    InferCall(InferOptions options, Consumer<? super Progress> listener) {
        this.options = options;
        values = options.values;
        call = new TrainingCall(listener);
    }

    private void progress(String line) {
        report(call, line);
    }

    static void report(TrainingCall call, String line) {
        Notice.in(line).ifPresentOrElse(call::notice, () -> call.info(line));
    }

    private FileRequest request() {
        return new FileRequest(
                values.predict.file(options.input),
                new PredictionOutput(Optional.of(options.out), values.probabilities, true, values.keepGoing),
                values.embed,
                values.predict
                        .prompts(values.template, values.choices, values.schema)
                        .withDescriptions(values.descriptions),
                Optional.empty(),
                values.encoder);
    }

    InferResult predict() {
        return result(computed());
    }

    InferResult predict(SharedBase loaded) {
        return result(call.run(() -> {
            Quantization wanted = values.predict.quantization();
            InferOptions.require(
                    values.model.isEmpty()
                            && values.predict.computeEngine().equals(EngineChoice.CPU)
                            && (wanted == Quantization.NONE
                                    || wanted == loaded.model().quantization()),
                    "a loaded model keeps its weights, its quantization and the CPU",
                    "leave out model, quantize, engine and device, or call Autonet.predict");
            return loaded.run(request(), values.cache, this::progress);
        }));
    }

    InferResult buy() {
        return result(onNetwork((job, purchase) -> job.buy(purchase, result -> true)));
    }

    InferEstimate estimate() {
        JobForecast forecast = onNetwork((job, purchase) -> job.estimate(purchase, values.machines));
        JobForecast.Comparison compared = forecast.comparison();
        return new InferEstimate(
                Duration.ofSeconds(compared.localSeconds()),
                Duration.ofSeconds(compared.networkSeconds()),
                tokens(compared.cost()),
                compared.maxFalseShare(),
                compared.localIsSooner(),
                InputSummary.of(forecast.findings(), forecast.reuse()),
                JobReports.of(forecast, true).json());
    }

    private static InferResult result(JobResult job) {
        PurchaseSummary bought = job.purchase().orElse(PurchaseSummary.NOTHING);
        return new InferResult(
                job.output().inputs(),
                job.output().failed(),
                tokens(bought.cost()),
                bought.maxFalseShare(),
                bought.assurance(),
                InputSummary.of(job.findings(), job.reuse()),
                JobReports.of(job).json());
    }

    private static BigDecimal tokens(Amount amount) {
        return new BigDecimal(amount.toString());
    }

    private JobResult computed() {
        return call.run(() -> {
            InferOptions.require(values.model.isPresent(), "the options are incomplete", "give model");
            FileRequest request = request();
            JobModel model = JobModel.local(
                    Path.of(values.model.orElseThrow()),
                    values.predict.quantization(),
                    request.use(),
                    values.predict.computeEngine(),
                    values.threads,
                    this::progress);
            return new FileInference(model, request, this::progress).runHere(values.cache);
        });
    }

    /** Connects to the network for one purchase or estimate. */
    private <T> T onNetwork(BiFunction<FileInference, BatchPurchase, T> work) {
        return call.run(() -> {
            InferOptions.require(
                    values.gateway.isPresent()
                            && values.buyer.isPresent()
                            && (values.model.isPresent() || values.market.isPresent()),
                    "the options are incomplete",
                    "give gateway, as, and model or market");
            InferOptions.require(
                    values.predict.computeEngine().equals(EngineChoice.CPU),
                    "a purchase is checked on the CPU",
                    "leave out engine and device");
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
                    values.journal,
                    BatchOrder.Consent.of(values.model, values.publishModel, values.allowSameAnswer));
            FileRequest request = request();
            try (Session session = NetworkSessions.open(values.gateway.orElseThrow())) {
                var purchase = new BatchPurchase(
                        session, order, values.cache, FileReceipts.Mode.of(values.receipts), this::progress);
                JobModel model = new JobModels(purchase, values.threads, () -> DispatchingTrainer.withThreads(1))
                        .find(values.model, values.round, values.predict.quantization(), request.use());
                return work.apply(new FileInference(model, request, this::progress), purchase);
            }
        });
    }
}
