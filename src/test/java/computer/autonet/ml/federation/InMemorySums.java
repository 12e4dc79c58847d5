package computer.autonet.ml.federation;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.ml.data.dataset.ReadOptions;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudySettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Adds the members' vectors in the clear. Each member runs on a thread of its own. */
final class InMemorySums {
    interface Member<T> {
        T run(int index, SecureSums sums) throws Exception;
    }

    /** Whether a member misses the sum with some number. */
    interface Absence {
        boolean misses(int member, int number);
    }

    private static final class Sum {
        final CompletableFuture<long[]> total = new CompletableFuture<>();
        final List<long[]> parts = new ArrayList<>();
    }

    private final SecureSums.Quorum quorum;
    private final Absence absence;
    private final long seed;
    private final Map<Integer, Sum> sums = new TreeMap<>();
    private final Map<Integer, SecureSums.Request> requests = new TreeMap<>();

    InMemorySums(int members, long seed) {
        this(members, seed, (member, number) -> false);
    }

    InMemorySums(int members, long seed, Absence absence) {
        this.quorum = new SecureSums.Quorum(members, (2 * members + 1) / 3 + 1, 1);
        this.seed = seed;
        this.absence = absence;
    }

    List<SecureSums.Request> requests() {
        return List.copyOf(requests.values());
    }

    List<long[]> totals() {
        return sums.values().stream().map(sum -> sum.total.join()).toList();
    }

    /** The members' results. The first failure ends all. A second call resumes the finished run. */
    <T> List<T> runAll(Member<T> member) throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            var finished = new ExecutorCompletionService<T>(threads);
            List<Future<T>> futures = IntStream.range(0, quorum.members())
                    .mapToObj(index -> finished.submit(() -> member.run(index, port(index))))
                    .toList();
            for (int i = 0; i < futures.size(); i++) {
                finished.take().get();
            }
            List<T> results = new ArrayList<>();
            for (Future<T> future : futures) {
                results.add(future.get());
            }
            return results;
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException known ? known : e;
        } finally {
            threads.shutdownNow();
        }
    }

    /** Runs a study with seeded noise, and a ledger for each member in {@code folder}. */
    List<StudyResult> train(StudySettings study, List<Path> files, Path folder) throws Exception {
        return runAll((index, port) -> {
            try (var learner = FederatedLearner.open(
                    study, files.get(index), ReadOptions.DEFAULTS, folder.resolve("ledger-" + index), 1, line -> {})) {
                return learner.run(port, new SeededNoise(100 * seed + index));
            }
        });
    }

    private synchronized Sum find(SecureSums.Request request) {
        assertThat(requests.computeIfAbsent(request.number(), number -> request))
                .isEqualTo(request);
        return sums.computeIfAbsent(request.number(), number -> new Sum());
    }

    private synchronized void add(Sum sum, SecureSums.Request request, long[] part) {
        assertThat(part.length).isEqualTo(request.length());
        sum.parts.add(part);
        if (sum.parts.size()
                == IntStream.range(0, quorum.members())
                        .filter(member -> !absence.misses(member, request.number()))
                        .count()) {
            long[] total = new long[part.length];
            sum.parts.forEach(each -> Arrays.setAll(total, i -> Math.addExact(total[i], each[i])));
            sum.parts.clear();
            sum.total.complete(total);
        }
    }

    private SecureSums port(int member) {
        return new SecureSums() {
            @Override
            public SecureSums.Quorum quorum() {
                return quorum;
            }

            @Override
            public int maxLength() {
                return 1 << 22;
            }

            @Override
            public List<String> absent(int number) {
                return IntStream.range(0, quorum.members())
                        .filter(each -> absence.misses(each, number))
                        .mapToObj(each -> "member" + each)
                        .toList();
            }

            @Override
            public byte[] localSecret() {
                return Hash.digest(seed + " " + member).toArray();
            }

            @Override
            public long[] sum(SecureSums.Request request, Supplier<long[]> contribution) throws InterruptedException {
                Sum sum = find(request);
                if (!sum.total.isDone() && !absence.misses(member, request.number())) {
                    add(sum, request, contribution.get());
                }
                try {
                    return sum.total.get().clone();
                } catch (ExecutionException e) {
                    throw new IllegalStateException(e);
                }
            }
        };
    }
}
