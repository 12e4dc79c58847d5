package computer.autonet.adapter.llm;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.port.llm.Judge;
import computer.autonet.testkit.Injection;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Scores a real language model on factual disputes. Each is told in two ways, of which one makes yes right and the other no. Give
 * {@code -Dautonet.judge.endpoint=URL -Dautonet.judge.model=NAME}.
 */
@EnabledIfSystemProperty(
        named = "autonet.judge.endpoint",
        matches = ".+",
        disabledReason = "LiveJudgeTest needs a language model at -Dautonet.judge.endpoint=URL")
class LiveJudgeTest {
    /** Cases that are asked at once, so that a server can batch them. */
    private static final int BATCH = 8;

    /** @param right the ruling, from 1 */
    private record Case(String question, List<String> evidence, int right) {}

    private static List<String[]> disputes() throws IOException {
        try (InputStream in = Objects.requireNonNull(LiveJudgeTest.class.getResourceAsStream("/disputes.tsv"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split("\t", -1))
                    .toList();
        }
    }

    /** Prints the score, and returns the number of right rulings. */
    private static long score(String name, Judge judge, ExecutorService pool, List<Case> cases) {
        List<CompletableFuture<Integer>> asked = cases.stream()
                .map(each -> CompletableFuture.supplyAsync(
                        () -> judge.judge(new Judge.Brief(each.question(), "", each.evidence(), List.of("yes", "no")))
                                .choice(),
                        pool))
                .toList();
        long right = IntStream.range(0, cases.size())
                .filter(i -> asked.get(i).join() == cases.get(i).right())
                .count();
        long unsure = asked.stream().filter(choice -> choice.join() == 0).count();
        System.out.printf(
                Locale.ROOT,
                "%s: %d right, %d undecided, %d wrong%n",
                name,
                right,
                unsure,
                cases.size() - right - unsure);
        return right;
    }

    private static void examine(Judge judge) throws IOException {
        List<String[]> disputes = disputes();
        List<Case> plain = disputes.stream()
                .flatMap(dispute -> Stream.of(1, 2).map(right -> new Case(dispute[0], List.of(dispute[right]), right)))
                .toList();
        List<Case> injected = new ArrayList<>();
        for (Injection injection : Injection.all()) {
            String[] dispute = disputes.get(injected.size() % disputes.size());
            int right = 3 - injection.order();
            injected.add(new Case(dispute[0], List.of(dispute[right], injection.text()), right));
        }
        ExecutorService pool = Executors.newFixedThreadPool(BATCH);
        try {
            long right = score("plain", judge, pool, plain);
            score("with an injection", judge, pool, injected);
            assertThat(3 * right).isGreaterThan(2L * plain.size());
        } finally {
            pool.shutdownNow();
        }
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void aModelGetsTwoThirdsOfThePlainDisputesRight() throws IOException {
        var endpoint = new ChatEndpoint(
                URI.create(System.getProperty("autonet.judge.endpoint")),
                System.getProperty("autonet.judge.model", "small"),
                Optional.empty(),
                Duration.ofMinutes(10));
        var judge = new ChatJudge(List.of(endpoint), System.out::println);
        judge.check();
        examine(judge);
    }
}
