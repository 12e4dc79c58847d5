package computer.autonet.service.batch;

import computer.autonet.base.Bytes;
import computer.autonet.base.CodedException;
import computer.autonet.engine.batch.LocalPieces;
import computer.autonet.engine.batch.RowFailedException;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.port.file.IoFailure;
import computer.autonet.support.Notice;
import computer.autonet.support.ProgressMeter;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Report;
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
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs a model over a file. Here and at a market it has the same reader, pieces and writer, and so the same output (BATCH-09). */
public final class FileInference {
    /** Twice the sequences that a language model computes at once. */
    private static final int LOCAL_PIECE_ROWS = 128;

    private static final int MAX_WARNINGS = 100;

    private final JobModel model;
    private final FileRequest request;
    private final Consumer<String> progress;
    private final Set<String> warnings = new LinkedHashSet<>();

    public FileInference(JobModel model, FileRequest request, Consumer<String> progress) {
        this.model = model;
        this.request = request;
        this.progress = progress;
    }

    /** Prints a line about the input or the output, and keeps it for the report if it is a note or a warning. */
    private void note(String line) {
        progress.accept(line);
        Notice.in(line)
                .filter(notice -> warnings.size() < MAX_WARNINGS)
                .ifPresent(notice -> warnings.add(notice.message()));
    }

    public Report runHere() {
        FileTask task = request.task(model, this::note);
        Report report = model.report();
        try (var rows = new RowSpool();
                var lines = new InputLines();
                var local = new LocalPieces(
                        rows, task.format(), () -> task.answering(model).local().get())) {
            write(task, rows, lines, "predicting", () -> local.results(LOCAL_PIECE_ROWS), report);
        }
        return report;
    }

    /**
     * CLI-15: buys the results, once the whole input has passed its checks.
     *
     * @param delivery shows the report, and returns whether the user has it; if not, the journal remains
     */
    public Report buy(BatchPurchase purchase, Predicate<Report> delivery) {
        FileTask task = task(purchase);
        Report report = model.report();
        boolean projectMarket = model.function().isEmpty();
        try (var rows = new RowSpool();
                var lines = new InputLines();
                var job = new BatchJob(purchase)) {
            boolean delivered = false;
            try {
                write(
                        task,
                        rows,
                        lines,
                        "writing",
                        () -> job.run(
                                task.answering(model).work(task.format()),
                                rows,
                                report,
                                projectMarket || request.output().json()),
                        report);
                delivered = delivery.test(report);
            } finally {
                if (!delivered && projectMarket) {
                    backUp(task, lines, job.firstResults());
                }
            }
            if (projectMarket) {
                job.requireNoFault();
            }
            if (delivered) {
                job.delivered();
            }
        }
        return report;
    }

    /** Compares a purchase with a run here. It creates, uploads and pays nothing. */
    public Report estimate(BatchPurchase purchase, OptionalInt machines) {
        FileTask task = task(purchase);
        try (var rows = new RowSpool();
                var lines = new InputLines()) {
            long start = System.nanoTime();
            InputCounts counts = read(task, rows, lines);
            FileRequest.refuseIf(rows.count() == 0, "no row of the input is usable", "see why without --keep-going");
            SoldWork work = task.answering(model).work(task.format());
            JobTiming timing =
                    JobTiming.measure(work, rows, start, purchase.order().pieceMillis());
            return JobEstimate.of(new JobMarkets(purchase.session(), purchase.order(), work), timing, machines)
                    .addTo(counts.addTo(model.report().with("inputs", lines.count())));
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
        if (request.keepGoing()) {
            var none = new RowResult(Bytes.EMPTY, Optional.empty());
            lines.join(Stream.generate(() -> none).iterator(), (line, outputs) -> {
                if (!line.error().isEmpty()) {
                    counts.addFailed(line.origin(), line.error());
                }
            });
        }
        counts.warn(lines.count(), this::note);
        return counts;
    }

    private void write(
            FileTask task,
            RowSpool rows,
            InputLines lines,
            String activity,
            Supplier<Iterator<RowResult>> source,
            Report report) {
        List<ProgressMeter> meters = new ArrayList<>();
        InputCounts counts = read(task, rows, lines);
        task.requireDeliverable(lines);
        try {
            task.write(
                    lines,
                    () -> {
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
                    },
                    report);
        } catch (RowFailedException e) {
            throw badRow(request, lines.locate(e.row()), e.reason());
        } finally {
            meters.forEach(ProgressMeter::close);
        }
        if (request.keepGoing() && !report.has("failed")) {
            report.with("failed", lines.failed());
        }
        counts.warn(lines.count(), this::note);
        counts.addTo(report);
        if (request.output().json() && !warnings.isEmpty()) {
            report.with("warnings", (Object) List.copyOf(warnings));
        }
    }

    static CliException badRow(FileRequest request, String place, CodedException error) {
        return CliException.users(
                error.code(),
                request.input().path() + ", " + place + ": " + error.problem(),
                error.remedy() + ", or add --keep-going");
    }

    /** CLI-15: saves the first answers in a form that people can read. The journal has them too, so a failure is only reported. */
    private void backUp(FileTask task, InputLines lines, Iterator<RowResult> results) {
        if (!results.hasNext() || Thread.currentThread().isInterrupted()) {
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
                progress.accept("saved " + Report.count(count.get(), "paid answer") + " in " + file);
            }
        } catch (IOException | CodedException e) {
            progress.accept("warning: the answers so far were not saved as CSV: " + IoFailure.reason(e));
        }
    }
}
