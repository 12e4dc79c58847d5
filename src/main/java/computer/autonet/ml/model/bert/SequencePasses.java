package computer.autonet.ml.model.bert;

import computer.autonet.ml.model.NeuralNetwork;
import computer.autonet.ml.tensor.Backend;
import computer.autonet.ml.tensor.kernel.ParallelLoop;
import java.util.Arrays;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Divides independent sequences into the forward passes that suit a back end. The results are the same for any division. */
record SequencePasses(Backend backend) {
    /** While a device runs one lane's pass, the other lane prepares its next one and unpacks its last. */
    private static final int DEVICE_LANES = 2;
    /** With fewer tokens, a pass spends much of its time on reading the weights. */
    private static final int MIN_TOKENS_PER_THREAD = 96;

    /** One forward pass, which may run on any thread. */
    interface Pass {
        void run(Backend backend, int[] sequences);
    }

    /** Runs each sequence in exactly one pass. {@code lengths} has their numbers of tokens. */
    void run(int[] lengths, Pass pass) {
        if (backend instanceof Backend.Cpu cpu) {
            runOnThreads(cpu.threads(), lengths, pass);
            return;
        }
        List<int[]> parts = split(longestFirst(lengths), lengths);
        new ParallelLoop(DEVICE_LANES)
                .runEach(parts.size(), Long.MAX_VALUE, part -> pass.run(backend, parts.get(part)));
    }

    /**
     * If there are enough sequences, each thread runs whole passes of its own, so that threads neither wait for each other after every
     * operator nor idle during the serial ones.
     */
    private void runOnThreads(int threads, int[] lengths, Pass pass) {
        Optional<List<int[]>> shares = evenShares(threads, lengths);
        if (shares.isEmpty()) {
            split(IntStream.range(0, lengths.length).toArray(), lengths).forEach(part -> pass.run(backend, part));
        } else {
            new ParallelLoop(threads)
                    .runEach(
                            threads,
                            Long.MAX_VALUE,
                            share -> split(shares.get().get(share), lengths)
                                    .forEach(part -> pass.run(Backend.cpu(1), part)));
        }
    }

    private List<int[]> split(int[] sequences, int[] lengths) {
        return NeuralNetwork.split(
                sequences, i -> lengths[i], backend.batching().encoderTokens());
    }

    private static int[] longestFirst(int[] lengths) {
        return IntStream.range(0, lengths.length)
                .boxed()
                .sorted(Comparator.comparingInt(i -> -lengths[i]))
                .mapToInt(Integer::intValue)
                .toArray();
    }

    /** The sequences of each thread; empty if the shares would be small or uneven, or if simultaneous passes would be large. */
    private Optional<List<int[]>> evenShares(int threads, int[] lengths) {
        IntSummaryStatistics tokens = Arrays.stream(lengths).summaryStatistics();
        if (threads == 1
                || tokens.getSum() < (long) MIN_TOKENS_PER_THREAD * threads
                || tokens.getMax() > backend.batching().encoderTokens()) {
            return Optional.empty();
        }
        int[] loads = new int[threads];
        int[] owners = new int[lengths.length];
        for (int i : longestFirst(lengths)) {
            owners[i] = IntStream.range(0, threads)
                    .reduce(0, (least, thread) -> loads[thread] < loads[least] ? thread : least);
            loads[owners[i]] += lengths[i];
        }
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
