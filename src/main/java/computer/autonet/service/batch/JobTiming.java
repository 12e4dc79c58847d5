package computer.autonet.service.batch;

import computer.autonet.engine.batch.LocalPieces;
import computer.autonet.engine.batch.PieceFormat;
import computer.autonet.engine.batch.RowRange;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.port.market.MarketModel;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.ProgressMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.ToDoubleFunction;

/**
 * A whole job on this machine, extrapolated from a sample.
 *
 * @param startSeconds to read the input and load the function
 */
record JobTiming(double startSeconds, double workSeconds, long rows, long units, long inputBytes, long answerBytes) {
    private static final int MAX_SAMPLES = 200;
    private static final int SAMPLE_ROWS = 32;
    private static final int LONG_SAMPLE_SECONDS = 60;

    /** Its multiples spread evenly over a file, however many are taken. */
    private static final double GOLDEN_RATIO = 0.618_033_988_75;

    private record Timed(double seconds, long maxUnits, long units, long answerBytes) {}

    /** Computes pieces for about {@code millis}, and times the later half of them, when the code is compiled. */
    static JobTiming measure(SoldWork work, RowSpool rows, long startNanos, long millis) {
        PieceFormat.Sizes sizes = work.format().sizes();
        List<Timed> samples = new ArrayList<>();
        double start;
        try (var local = new LocalPieces(rows, work.format(), work.local());
                var meter = ProgressMeter.start("timing", ProgressMeter.UNKNOWN, "rows")) {
            Interruptibly.join(local.load());
            start = secondsSince(startNanos);
            long size = Math.min(
                    rows.count(), sizes.batchRows() > 1 ? sizes.batchRows() : Math.max(SAMPLE_ROWS, sizes.firstRows()));
            long most = Math.min(MAX_SAMPLES, rows.count() / size);
            while (samples.size() < most && needsMore(samples.size(), secondsSince(startNanos) - start, millis)) {
                long from = (long) (samples.size() * GOLDEN_RATIO % 1 * (rows.count() - size));
                samples.add(time(local, rows, new RowRange(from, from + size), sizes));
                meter.advance(size);
            }
        }
        List<Timed> warm = samples.subList(samples.size() / 2, samples.size());
        long all = rows.units(rows.all());
        double seconds = all * perUnit(warm, Timed::seconds);
        return new JobTiming(
                start,
                seconds,
                rows.count(),
                Math.round(all * perUnit(samples, Timed::units)),
                rows.inputBytes(),
                Math.round(all * perUnit(samples, Timed::answerBytes)));
    }

    /** The first sample runs on cold code, unless the model is so large that compiling hardly counts. */
    private static boolean needsMore(int samples, double seconds, long millis) {
        return samples == 0 || seconds < Math.max(millis / 1e3, samples == 1 ? LONG_SAMPLE_SECONDS : 0);
    }

    /** The same job with a share of its work. */
    JobTiming scaled(double share) {
        return new JobTiming(
                startSeconds,
                share * workSeconds,
                (long) Math.ceil(share * rows),
                Math.round(share * units),
                Math.round(share * inputBytes),
                Math.round(share * answerBytes));
    }

    private static Timed time(LocalPieces local, RowSpool rows, RowRange range, PieceFormat.Sizes sizes) {
        long start = System.nanoTime();
        List<CompletableFuture<MarketModel.Output>> running = new ArrayList<>();
        for (long next = range.from(); next < range.to(); ) {
            RowRange piece = rows.fit(new RowRange(next, range.to()), Long.MAX_VALUE, sizes);
            running.add(local.compute(piece));
            next = piece.to();
        }
        List<MarketModel.Output> outputs =
                running.stream().map(Interruptibly::join).toList();
        return new Timed(
                secondsSince(start),
                rows.units(range),
                outputs.stream().mapToLong(MarketModel.Output::units).sum(),
                outputs.stream().mapToLong(output -> output.bytes().size()).sum());
    }

    private static double perUnit(List<Timed> samples, ToDoubleFunction<Timed> value) {
        return samples.stream().mapToDouble(value).sum()
                / samples.stream().mapToLong(Timed::maxUnits).sum();
    }

    private static double secondsSince(long nanos) {
        return (System.nanoTime() - nanos) / 1e9;
    }
}
