package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.tensor.Ops;
import computer.autonet.ml.tensor.cpu.CpuOps;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Divides independent sequences into forward passes. If there are enough, each thread runs whole passes of its own, so that
 * threads neither wait for each other after every operator nor idle during the serial ones. The results are the same either way.
 */
record SequencePasses(int threads) {
    /** With fewer tokens, a pass spends much of its time on reading the weights. */
    private static final int MIN_TOKENS_PER_THREAD = 96;

    /** One forward pass, which may run on any thread. */
    interface Pass {
        void run(Ops<?> ops, int[] sequences);
    }

    /** Runs each sequence in exactly one pass. {@code lengths} has their numbers of tokens. */
    void run(int[] lengths, Pass pass) {
        Optional<List<int[]>> shares = evenShares(lengths);
        if (shares.isEmpty()) {
            run(IntStream.range(0, lengths.length).toArray(), lengths, threads, pass);
        } else {
            new ParallelLoop(threads)
                    .runEach(threads, Long.MAX_VALUE, share -> run(shares.get().get(share), lengths, 1, pass));
        }
    }

    private static void run(int[] sequences, int[] lengths, int threads, Pass pass) {
        for (int[] part : NeuralNetwork.split(sequences, i -> lengths[i], BertNetwork.MICRO_BATCH_TOKENS)) {
            pass.run(new CpuOps(threads), part);
        }
    }

    /** The sequences of each thread; empty if the shares would be small or uneven, or if simultaneous passes would be large. */
    private Optional<List<int[]>> evenShares(int[] lengths) {
        IntSummaryStatistics tokens = Arrays.stream(lengths).summaryStatistics();
        if (threads == 1
                || tokens.getSum() < (long) MIN_TOKENS_PER_THREAD * threads
                || tokens.getMax() > BertNetwork.MICRO_BATCH_TOKENS) {
            return Optional.empty();
        }
        int[] loads = new int[threads];
        int[] owners = new int[lengths.length];
        IntStream.range(0, lengths.length)
                .boxed()
                .sorted(Comparator.comparingInt(i -> -lengths[i]))
                .forEachOrdered(i -> {
                    owners[i] = IntStream.range(0, threads)
                            .reduce(0, (least, thread) -> loads[thread] < loads[least] ? thread : least);
                    loads[owners[i]] += lengths[i];
                });
        // The busiest thread may have an eighth more than the mean.
        return 8L * threads * Arrays.stream(loads).max().orElseThrow() > 9 * tokens.getSum()
                ? Optional.empty()
                : Optional.of(IntStream.range(0, threads)
                        .mapToObj(thread -> IntStream.range(0, lengths.length)
                                .filter(i -> owners[i] == thread)
                                .toArray())
                        .toList());
    }
}
