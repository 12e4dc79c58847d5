package computer.autonet.ml.language;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import computer.autonet.port.language.GeneratedText;
import computer.autonet.port.language.GeneratedText.Finish;
import computer.autonet.port.language.GeneratedToken;
import computer.autonet.port.language.GenerationSettings;
import computer.autonet.port.language.TextGenerator;
import computer.autonet.port.language.WholeChoices;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-23. A token is one byte. In a scripted model, {@code $} is the end token, and the next token depends on the text so far. */
class ChoiceSearchTest {
    private static final GenerationSettings GREEDY = GenerationSettings.greedy(16);

    private static final Map<String, Map<Character, Double>> MAIL = Map.of(
            "", Map.of('s', 0.55, 'w', 0.449, 'x', 0.001),
            "s", Map.of('u', 0.8, 'p', 0.2),
            "sp", Map.of('$', 1.0),
            "w", Map.of('$', 1.0));

    private static int[] bytes(String text) {
        byte[] bytes = text.getBytes(UTF_8);
        return IntStream.range(0, bytes.length)
                .map(i -> Byte.toUnsignedInt(bytes[i]))
                .toArray();
    }

    private static ChoiceSearch search(
            Function<String, int[]> encode, GenerationSettings settings, int maxTokensRead, String... choices) {
        var vocabulary = new ChoiceVocabulary(128, token -> new byte[] {(byte) token}, encode, Set.of((int) '$'));
        return new ChoiceSearch(vocabulary.tokenize(List.of(choices)), settings, settings.maxTokens(), maxTokensRead);
    }

    private static GeneratedText run(Map<String, Map<Character, Double>> model, ChoiceSearch search) {
        float[] logits = new float[128];
        do {
            int[] path = search.path();
            Arrays.fill(logits, -30);
            model.getOrDefault(new String(path, 0, path.length), Map.of('~', 1.0))
                    .forEach((token, probability) -> logits[token] = (float) Math.log(probability));
        } while (search.advance(logits));
        return search.result();
    }

    private static GeneratedText choose(Map<String, Map<Character, Double>> model, String... choices) {
        return run(model, search(ChoiceSearchTest::bytes, GREEDY, 99, choices));
    }

    @Test
    void llama23TheWholeAnswerDecidesAndAnUnlikelyBeginningIsNotRead() {
        GeneratedText result = choose(MAIL, "sp", "w", "xyz");

        assertThat(result.text()).isEqualTo("w");
        assertThat(result.search().orElseThrow().probability()).isCloseTo(0.449, within(1e-5));
        assertThat(result.search().orElseThrow().tokens()).isEqualTo(3);
    }

    @Test
    void llama23PunctuationEndsAnAnswerUnlessItContinuesAnotherChoice() {
        var model = Map.of(
                "", Map.of('1', 1.0),
                "1", Map.of('.', 0.9, '0', 0.06, '$', 0.04),
                "10", Map.of('$', 1.0),
                "1.", Map.of('5', 0.5, '$', 0.5),
                "1.5", Map.of('\n', 1.0));

        assertThat(choose(model, "10", "1").text()).isEqualTo("1");
        assertThat(choose(model, "10", "1", "1.5").text()).isEqualTo("1.5");
    }

    @Test
    void llama23AChoiceCountsWithOrWithoutTheSpaceThatItsTokenizerAdds() {
        Function<String, int[]> spaced = text -> bytes(" " + text);
        var afterSpace = Map.of("", Map.of(' ', 1.0), " ", Map.of('b', 1.0), " b", Map.of('$', 1.0));

        assertThat(run(afterSpace, search(spaced, GREEDY, 99, "a", "b")).text()).isEqualTo("b");
        assertThat(run(MAIL, search(spaced, GREEDY, 99, "a", "w")).text()).isEqualTo("w");
    }

    @Test
    void llama23ALimitGivesNoAnswerInsteadOfAWorseOne() {
        GenerationSettings oneToken = GenerationSettings.greedy(1);

        assertThat(run(MAIL, search(ChoiceSearchTest::bytes, GREEDY, 2, "sp", "w")))
                .extracting(GeneratedText::text, GeneratedText::finish)
                .containsExactly("", Finish.GRAMMAR_LIMIT);
        assertThat(run(MAIL, search(ChoiceSearchTest::bytes, oneToken, 99, "sp", "x")))
                .extracting(GeneratedText::text, GeneratedText::finish)
                .containsExactly("", Finish.LENGTH);
        assertThat(run(MAIL, search(ChoiceSearchTest::bytes, oneToken, 99, "sp", "w")))
                .extracting(GeneratedText::text, GeneratedText::finish)
                .containsExactly("w", Finish.STOP);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.5, 1, 2})
    void llama23ATemperatureSamplesWholeAnswers(double temperature) {
        long spam = IntStream.range(0, 2_000)
                .mapToObj(seed -> new GenerationSettings(16, temperature, 1, seed, List.of(), 0))
                .map(settings -> run(MAIL, search(ChoiceSearchTest::bytes, settings, 99, "sp", "w")))
                .filter(result -> result.text().equals("sp"))
                .count();

        double odds = Math.pow(0.11 / 0.449, 1 / temperature);
        assertThat(spam / 2_000.0).isCloseTo(odds / (1 + odds), within(0.03));
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(longs = {1, 2, 3})
    void llama23EachRowOfABatchGetsTheBestOfAnExhaustiveScoring(long seed, @TempDir Path folder) throws IOException {
        var random = new SplittableRandom(seed);
        List<TextGenerator.Prompt> prompts = new ArrayList<>();
        for (int row = 0; row < 12; row++) {
            // Equal lengths compete closely, and unequal ones begin each other.
            int shortest = random.nextBoolean() ? 3 : 1;
            List<String> texts = Stream.generate(() -> random.ints(random.nextInt(shortest, 4), 0, 3)
                            .mapToObj(letter -> "ab.".substring(letter, letter + 1))
                            .collect(Collectors.joining()))
                    .limit(6)
                    .distinct()
                    .toList();
            // The answers cross the end of a page.
            int[] prompt = IntStream.concat(IntStream.range(0, 27), random.ints(random.nextInt(1, 7), 0, 256))
                    .toArray();
            prompts.add(new TextGenerator.Prompt(
                    prompt,
                    GREEDY,
                    Optional.of(new WholeChoices(texts, 99, new TextChoices(texts))),
                    Optional.empty()));
        }
        try (TextGenerator generator = TinyLlama.open(folder)) {
            TextGenerator cached = generator.withPrefixCache("");
            List<GeneratedText> results = cached.generateAll(prompts, () -> false);
            for (int row = 0; row < prompts.size(); row++) {
                int[] prompt = prompts.get(row).tokens();
                var choices = (WholeChoices) prompts.get(row).grammar().orElseThrow();
                List<Double> all = choices.texts().stream()
                        .map(text -> probability(cached, prompt, text, choices.texts()))
                        .toList();
                double highest = Collections.max(all);
                GeneratedText result = results.get(row);

                assertThat(result.text()).isEqualTo(choices.texts().get(all.indexOf(highest)));
                assertThat(result.search().orElseThrow().probability()).isCloseTo(highest, withinPercentage(1e-6));
                assertThat(generator.restrictedTo(choices).generate(prompt, GREEDY))
                        .isEqualTo(result);
            }
        }
    }

    private static double probability(TextGenerator model, int[] prompt, String text, List<String> choices) {
        IntStream endings = ".,;:!?\r\n"
                .chars()
                .filter(next -> choices.stream().noneMatch(other -> other.startsWith(text + (char) next)));
        return IntStream.concat(endings, IntStream.of(TinyLlama.END))
                .mapToObj(ending -> Stream.of(prompt, bytes(text), new int[] {ending})
                        .flatMapToInt(Arrays::stream)
                        .toArray())
                .mapToDouble(tokens -> Math.exp(model.score(tokens, 0, () -> false).stream()
                        .skip(prompt.length - 1)
                        .mapToDouble(GeneratedToken::logprob)
                        .sum()))
                .sum();
    }
}
