package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.AnswerCache;
import computer.autonet.engine.batch.AnswerFolder;
import computer.autonet.engine.batch.JobSupervisor;
import computer.autonet.engine.batch.LocalPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowFailedException;
import computer.autonet.engine.batch.RowPlan;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.inference.ModelLoader;
import computer.autonet.ml.prediction.DetailRequest;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.service.predict.Predictor;
import computer.autonet.service.predict.RowDetails;
import computer.autonet.service.predict.SharedModel;
import computer.autonet.service.predict.TrustedResults;
import computer.autonet.support.Notice;
import computer.autonet.support.Plural;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs a model over a file. Here and at a market it has the same reader, pieces and writer, and so the same output (BATCH-09). */
public final class FileInference {
    /** Twice the sequences that a language model computes at once on the CPU. A device gets the largest pieces. */
    private static final int LOCAL_PIECE_ROWS = 128;

    private static final int MAX_WARNINGS = 100;

    private final JobModel model;
    private final FileRequest request;
    private final Consumer<String> progress;
    private final JobSupervisor supervisor;
    private final Set<String> warnings = new LinkedHashSet<>();

    public FileInference(JobModel model, FileRequest request, Consumer<String> progress) {
        this(model, request, progress, JobSupervisor.NONE);
    }

    /** A job that {@code supervisor} stops gives its other rows an error, so its request must keep going. */
    public FileInference(JobModel model, FileRequest request, Consumer<String> progress, JobSupervisor supervisor) {
        this.supervisor = supervisor;
        this.model = model;
        this.request = request;
        this.progress = progress;
    }

    /** Prints a line about the input or the output, and keeps it for the result if it is a note or a warning. */
    private void note(String line) {
        progress.accept(line);
        Notice.in(line)
                .filter(notice -> warnings.size() < MAX_WARNINGS)
                .ifPresent(notice -> warnings.add(notice.message()));
    }

    /**
     * Runs a trained model, of which this job's is {@link JobModel#of(SharedModel, Quantization, ModelLoader)}. Its rows stream through it, unless
     * they have to wait on disk: for the columns of failed rows, or for the cache.
     */
    public JobResult runHere(SharedModel trained, EngineChoice engine, DetailRequest wanted, CacheSettings cache) {
        FileTask task = request.task(model, this::note);
        if (!(task instanceof PredictionTask predictions)) {
            requirePlain(engine, wanted);
            return runInPieces(task, cache);
        }
        RowDetails details = trained.details(wanted);
        if (request.keepGoing() || (engine.engine().isExact() && keepsAnswers(cache))) {
            FileRequest.refuseIf(
                    !engine.engine().isExact(), "--engine djl does not apply to --keep-going", "leave out one");
            predictions.addDetails(details);
            return runInPieces(task, cache);
        }
        PredictionOutput.Delivered delivered = stream(
                trained.predictor(engine, model.quantization()), details, request.input(), request.output(), progress);
        return new JobResult(
                model, request.output(), new JobOutput.Predictions(delivered, 0), InputFindings.NONE, RowReuse.NONE);
    }

    /** Refuses what only a trained model's predictions offer. */
    public static void requirePlain(EngineChoice engine, DetailRequest wanted) {
        FileRequest.refuseIf(
                !wanted.isEmpty() || !engine.engine().isExact(),
                "--explain, --interval, --threshold and --engine djl do not apply to prompts, pretrained encoders or --embed",
                "leave them out");
    }

    /**
     * BATCH-13: whether the model is slow enough that a killed run should continue. The inputs are first copied to the temporary
     * folder, which images may fill, so they need a flag of the cache.
     */
    private boolean keepsAnswers(CacheSettings cache) {
        ExampleSchema.Input input = model.definition().schema().input();
        return request.output().out().isPresent()
                && cache.isEnabled()
                && (input instanceof ExampleSchema.Tokens
                        || (input instanceof ExampleSchema.Pixels && !cache.equals(CacheSettings.DEFAULTS)));
    }

    /** Predicts and delivers each batch as it is read, on this machine or at a gateway. */
    public static PredictionOutput.Delivered stream(
            Predictor model,
            RowDetails details,
            ModelFiles.InputFile input,
            PredictionOutput output,
            Consumer<String> progress) {
        return output.deliver(
                PredictionOutput.Shape.of(model),
                input,
                progress,
                (notes, results) -> details.predict(model, input, notes, results));
    }

    /** Computes the rows in pieces, as a market does. A run that is killed continues from the cache. */
    public JobResult runHere(CacheSettings cache) {
        return runInPieces(request.task(model, this::note), cache);
    }

    /** The same with a function that is loaded already, and that answers extended requests if it generates. It is closed afterwards. */
    public JobResult runOn(Supplier<MarketModel> loaded, int pieceRows, CacheSettings cache) {
        return runInPieces(request.task(model, this::note), cache, answering -> loaded, pieceRows);
    }

    private JobResult runInPieces(FileTask task, CacheSettings settings) {
        return runInPieces(task, settings, JobModel::local, LOCAL_PIECE_ROWS);
    }

    private JobResult runInPieces(
            FileTask task, CacheSettings settings, Function<JobModel, Supplier<MarketModel>> function, int cpuRows) {
        try (var rows = new RowSpool();
                var lines = new InputLines()) {
            InputCounts counts = read(task, rows, lines);
            task.requireDeliverable(lines);
            JobModel answering = task.answering(model);
            // A row of a table is computed in less time than its answer is kept.
            boolean cheap = model.definition().schema().input() instanceof ExampleSchema.Features;
            // What a faulty device has computed must not outlast its run.
            boolean onDevice = model.device().isPresent();
            AnswerFolder folder = cheap || onDevice ? settings.computed().disabled() : settings.computed();
            PieceFormat format = onDevice ? task.deviceFormat() : task.format();
            int pieceRows = onDevice ? format.sizes().maxRows() : cpuRows;
            try (var cache =
                            new AnswerCache(folder, RowIdentities.of(model).within("local"), source -> true, progress);
                    var plan = new RowPlan(rows, cache);
                    var local = new LocalPieces(plan.wanted(), format, function.apply(answering))) {
                RowReuse.describe(plan, rows, cache).ifPresent(progress);
                JobOutput output = write(
                        task,
                        rows,
                        lines,
                        "predicting",
                        () -> whileTrusted(plan.results(local.results(pieceRows, cache, supervisor))));
                return new JobResult(model, request.output(), output, findings(counts, lines), RowReuse.of(plan));
            }
        }
    }

    private Iterator<RowResult> whileTrusted(Iterator<RowResult> results) {
        return model.device().isEmpty()
                ? results
                : new TrustedResults(results, model.device().get());
    }

    /**
     * CLI-15: buys the results, once the whole input has passed its checks.
     *
     * @param delivery shows the result, and returns whether the user has it; if not, the journal remains
     */
    public JobResult buy(BatchPurchase purchase, Predicate<JobResult> delivery) {
        FileTask task = task(purchase);
        try (var rows = new RowSpool();
                var lines = new InputLines()) {
            InputCounts counts = read(task, rows, lines);
            Optional<FileTask.Earlier> begun = task.earlier().filter(earlier -> isUnfinished(earlier, purchase));
            if (begun.isPresent()) {
                return resume(begun.get(), purchase, delivery);
            }
            task.requireDeliverable(lines);
            JobModel answering = task.answering(model);
            Optional<FileReceipts> receipts = FileReceipts.plan(model, request, purchase, this::note);
            try (var job = new BatchJob(purchase, supervisor)) {
                if (model.generates() && !request.prompts().choices().isEmpty()) {
                    job.expectVariedAnswers();
                }
                Supplier<Iterator<RowResult>> results =
                        () -> job.run(answering.work(task.format()), rows, RowIdentities.ofPurchase(model));
                boolean delivered = false;
                JobResult result;
                try {
                    Function<UnaryOperator<Iterator<RowResult>>, JobOutput> writing =
                            recording -> write(task, rows, lines, "writing", () -> recording.apply(results.get()));
                    FileReceipts.Saved saved = receipts.map(beside -> beside.save(task, job::proofs, writing))
                            .orElseGet(() -> new FileReceipts.Saved(writing.apply(plain -> plain), Optional.empty()));
                    PurchaseSummary bought = job.summary(request.output().json());
                    result = new JobResult(
                            model,
                            request.output(),
                            saved.output(),
                            findings(counts, lines),
                            bought.reuse(),
                            Optional.of(bought),
                            saved.file());
                    delivered = delivery.test(result);
                } finally {
                    if (!delivered) {
                        backUp(task, lines, job.resultsToBackUp());
                    }
                }
                job.requireNoFault();
                if (delivered) {
                    job.delivered();
                }
                return result;
            }
        }
    }

    /** BATCH-07: a changed default does not make anybody pay twice. */
    private static boolean isUnfinished(FileTask.Earlier earlier, BatchPurchase purchase) {
        Optional<Path> journals = purchase.order().journals();
        if (!JournalFolder.hasEarlier(journals)) {
            return false;
        }
        FileRequest.refuseIf(
                !Files.isRegularFile(earlier.request().input().path()),
                "an earlier release has left a job unfinished, and a pipe cannot be compared with it",
                "give --input a file");
        FileTask task = new FileInference(earlier.model(), earlier.request(), line -> {}).task(purchase);
        try (var rows = new RowSpool();
                var lines = new InputLines()) {
            task.read(rows, lines);
            SoldWork work = task.answering(earlier.model()).work(task.format());
            return JournalFolder.hasEarlier(
                    journals, BatchJob.id(new JobMarkets(purchase.session(), purchase.order(), work), rows));
        }
    }

    private JobResult resume(FileTask.Earlier earlier, BatchPurchase purchase, Predicate<JobResult> delivery) {
        var job = new FileInference(earlier.model(), earlier.request(), progress);
        job.note("note: an earlier release began this job " + earlier.difference() + ", and it continues like that");
        return job.buy(purchase, delivery);
    }

    /** Compares a purchase with a run here. It creates, uploads and pays nothing. */
    public JobForecast estimate(BatchPurchase purchase, OptionalInt machines) {
        FileTask task = task(purchase);
        try (var rows = new RowSpool();
                var lines = new InputLines()) {
            long start = System.nanoTime();
            InputCounts counts = read(task, rows, lines);
            FileRequest.refuseIf(rows.count() == 0, "no row of the input is usable", "see why without --keep-going");
            JobModel answering = task.answering(model);
            var markets = new JobMarkets(purchase.session(), purchase.order(), answering.work(task.format()));
            try (var cache = BoughtAnswers.open(purchase, markets, RowIdentities.ofPurchase(model));
                    var plan = new RowPlan(rows, cache)) {
                JobTiming all = JobTiming.measure(
                        markets.work(), rows, start, purchase.order().pieceMillis());
                double units = (double) rows.units(rows.all());
                long wanted = plan.wanted().units(plan.wanted().all());
                JobForecast.Comparison comparison = JobEstimate.of(markets, all.scaled(wanted / units), machines)
                        .compare(all.scaled((wanted + plan.reusedUnits()) / units));
                return new JobForecast(model, lines.count(), findings(counts, lines), RowReuse.of(plan), comparison);
            }
        }
    }

    private FileTask task(BatchPurchase purchase) {
        FileTask task = request.task(model, this::note);
        purchase.order().market().ifPresent(named -> task.keepFunction());
        return task;
    }

    /** BATCH-11: reads the whole input, and warns of what the model will not see. */
    private InputCounts read(FileTask task, RowSpool rows, InputLines lines) {
        task.read(rows, lines);
        InputCounts counts = task.counts();
        var failed = new AtomicLong();
        if (request.keepGoing()) {
            var none = new RowResult(Bytes.EMPTY, Optional.empty());
            lines.join(Stream.generate(() -> none).iterator(), (line, outputs) -> {
                if (!line.error().isEmpty()) {
                    failed.incrementAndGet();
                    counts.addFailed(line.origin(), line.error());
                }
            });
        }
        counts.warn(lines.count(), this::note);
        supervisor.read(rows, failed.get());
        return counts;
    }

    private JobOutput write(
            FileTask task, RowSpool rows, InputLines lines, String activity, Supplier<Iterator<RowResult>> source) {
        List<ProgressMeter> meters = new ArrayList<>();
        try {
            return task.write(lines, () -> {
                Iterator<RowResult> results = source.get();
                meters.add(ProgressMeter.start(activity, rows.count(), "rows"));
                return LongStream.range(0, rows.count())
                        .mapToObj(row -> {
                            RowResult result = results.next();
                            if (result.error().isPresent() && !request.keepGoing()) {
                                throw badRow(
                                        request,
                                        lines.locate(row),
                                        result.error().get());
                            }
                            meters.get(0).advance(1);
                            return result;
                        })
                        .iterator();
            });
        } catch (RowFailedException e) {
            throw badRow(request, lines.locate(e.row()), e.reason());
        } finally {
            meters.forEach(ProgressMeter::close);
        }
    }

    private InputFindings findings(InputCounts counts, InputLines lines) {
        counts.warn(lines.count(), this::note);
        return counts.findings(List.copyOf(warnings));
    }

    static CliException badRow(FileRequest request, String place, CodedException error) {
        return CliException.users(
                error.code(),
                request.input().path() + ", " + place + ": " + error.problem(),
                error.remedy() + ", or add --keep-going");
    }

    /** CLI-15: saves the first answers in a form that people can read. The journal has them too, so a failure is only reported. */
    private void backUp(FileTask task, InputLines lines, Iterator<RowResult> results) {
        if (Thread.currentThread().isInterrupted() || !results.hasNext()) {
            return;
        }
        var count = new AtomicLong();
        try {
            Path file = Files.createTempFile("autonet-answers-", ".csv");
            try (Writer out = Files.newBufferedWriter(file)) {
                task.backUp(lines, results, text -> {
                    try {
                        out.write(text);
                        count.incrementAndGet();
                    } catch (IOException e) {
                        throw CliException.io("FILE_NOT_WRITTEN", file, e);
                    }
                });
            }
            if (count.get() == 0) {
                Files.delete(file);
            } else {
                progress.accept("saved " + Plural.count(count.get(), "paid answer") + " in " + file);
            }
        } catch (IOException | CodedException e) {
            progress.accept("warning: the answers so far were not saved as CSV: " + IoFailure.reason(e));
        }
    }
}
