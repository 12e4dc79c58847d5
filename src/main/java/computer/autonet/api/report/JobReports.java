package computer.autonet.api.report;

import computer.autonet.port.training.Quantization;
import computer.autonet.protocol.market.ModelName;
import computer.autonet.service.batch.InputFindings;
import computer.autonet.service.batch.JobForecast;
import computer.autonet.service.batch.JobModel;
import computer.autonet.service.batch.JobOutput;
import computer.autonet.service.batch.JobResult;
import computer.autonet.service.batch.ProgramMap;
import computer.autonet.service.batch.PurchaseSummary;
import computer.autonet.service.batch.RowReuse;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.terminal.output.Report;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.Optional;

/** The printed form of batch jobs. */
public final class JobReports {
    private JobReports() {}

    public static Report of(JobResult result) {
        return add(of(result.model()), result);
    }

    /** Adds the result to a report that describes its model. */
    public static Report add(Report report, JobResult result) {
        result.purchase().ifPresent(purchase -> add(report, purchase));
        add(report, result.output(), result.destination());
        report.with("receipts", result.receipts());
        if (result.purchase().isEmpty()) {
            add(report, result.reuse());
        }
        return add(report, result.findings(), result.destination().json());
    }

    /** The purchase of one prompt, without its answer. */
    public static Report ofPrompt(JobResult result) {
        Report report = add(of(result.model()), result.purchase().orElseThrow());
        return add(report, result.findings(), false);
    }

    public static Report of(JobModel model) {
        return new Report()
                .with("round", positive(model.round()))
                .with("model", model.id())
                .with("model name", model.name().map(ModelName::name))
                .with("revision", model.name().map(ModelName::revision).filter(known -> !known.isEmpty()))
                .with("quantize", Optional.of(model.quantization()).filter(type -> type != Quantization.NONE));
    }

    private static void add(Report report, JobOutput output, PredictionOutput destination) {
        Optional<Long> failed = Optional.of(output.failed()).filter(count -> destination.errors());
        if (output instanceof JobOutput.Predictions predictions) {
            PredictionReports.add(report, predictions.delivered(), destination).with("failed", failed);
        } else if (output instanceof JobOutput.Answers answers) {
            report.with("inputs", answers.inputs())
                    .with("file", destination.out())
                    .with(
                            "predictions",
                            answers.listed()
                                    .map(listed -> listed.rows().stream()
                                            .map(row -> PredictionReports.row(listed.schema(), row, destination.json()))
                                            .toList()))
                    .with("failed", failed)
                    .with("only choice", answers.onlyChoice());
        } else if (output instanceof JobOutput.BuiltIn images) {
            PredictionReports.add(
                    report,
                    images.samples(),
                    images.probabilities().stream()
                            .map(PredictionReports::builtIn)
                            .toList(),
                    destination);
        }
    }

    public static Report of(PurchaseSummary purchase) {
        return add(new Report(), purchase);
    }

    private static Report add(Report report, PurchaseSummary purchase) {
        if (purchase.equals(PurchaseSummary.NOTHING)) {
            return report.with("cost", purchase.cost()).with("checked", purchase.checked());
        }
        report.with("market", purchase.market())
                .with("cost", purchase.cost())
                .with("unanswered", positive(purchase.unanswered()))
                .with("pieces", purchase.pieces())
                .with("repeated", purchase.repeated())
                .with("checked", purchase.checked())
                .with("checked rows", purchase.checkedRows())
                .withNullable("max false share", purchase.maxFalseShare().map(JobReports::decimal))
                .with("assurance", purchase.assurance())
                .with(
                        "providers",
                        purchase.providers().stream().map(JobReports::row).toList())
                .with(
                        "requests",
                        purchase.requests()
                                .map(all -> all.stream().map(JobReports::row).toList()));
        return add(report, purchase.reuse());
    }

    private static Report row(PurchaseSummary.Supplied part) {
        return new Report()
                .with("provider", part.provider())
                .with("rows", part.rows().rows())
                .with("cost", part.cost())
                .with("discarded", part.discarded())
                .with("checked rows", part.rows().checked())
                .with(
                        "max false share",
                        Optional.of(decimal(part.rows().maxFalseShare())).filter(share -> !part.discarded()));
    }

    /** Never in scientific notation. */
    private static BigDecimal decimal(double share) {
        return BigDecimal.valueOf(share).stripTrailingZeros();
    }

    private static Report row(PurchaseSummary.PaidRequest paid) {
        return new Report()
                .with("request", paid.request())
                .with("provider", paid.provider())
                .with("units", paid.units())
                .with("checked", paid.checked());
    }

    public static Report of(JobForecast forecast, boolean json) {
        Report report = add(of(forecast.model()).with("inputs", forecast.inputs()), forecast.reuse());
        JobForecast.Comparison compared = forecast.comparison();
        return add(report, forecast.findings(), json)
                .with("machines", compared.machines())
                .with("busy machines", positive(compared.busyMachines()))
                .with("local seconds", compared.localSeconds())
                .with("network seconds", compared.networkSeconds())
                .with("upload seconds", compared.uploadSeconds())
                .with("download seconds", compared.downloadSeconds())
                .withCost("cost", compared.cost())
                .with("checked rows", compared.checkedRows())
                .withNullable("max false share", compared.maxFalseShare().map(JobReports::decimal))
                .with("sooner", compared.localIsSooner() ? "local" : "network")
                .with(
                        "advice",
                        compared.localIsSooner()
                                ? "run it here with predict, which is sooner and free"
                                : "buy it, if that many machines as fast as this one are free");
    }

    public static Report of(ProgramMap.Mapped mapped, Path out) {
        return mapped.purchase()
                .map(JobReports::of)
                .orElseGet(Report::new)
                .with("function", mapped.function())
                .with("rows", mapped.rows())
                .with("failed", mapped.failed())
                .with("file", out);
    }

    private static Report add(Report report, RowReuse reuse) {
        return report.with("reused", positive(reuse.reused())).with("duplicates", positive(reuse.duplicates()));
    }

    /** Text has shown the warnings already, as they arose. */
    private static Report add(Report report, InputFindings findings, boolean json) {
        return report.with("cut inputs", positive(findings.cut()))
                .with("empty inputs", positive(findings.empty()))
                .with("unreadable inputs", positive(findings.unreadable()))
                .with("overlong inputs", positive(findings.overlong()))
                .with("cut answers", positive(findings.cutAnswers()))
                .with("warnings", Optional.of(findings.warnings()).filter(all -> json && !all.isEmpty()));
    }

    private static Optional<Long> positive(long count) {
        return count > 0 ? Optional.of(count) : Optional.empty();
    }
}
