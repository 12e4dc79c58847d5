package computer.autonet.ml.grammar;

import static computer.autonet.support.JsonMappers.JSON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import computer.autonet.port.language.OutputGrammar.Automaton;
import computer.autonet.testkit.GrammarTexts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** LLAMA-09 */
class PatternCompilerTest {
    private static final long SEED = 3;

    private static ObjectNode schema(String pattern) {
        return JSON.createObjectNode().put("type", "string").put("pattern", pattern);
    }

    private static Automaton automaton(JsonNode schema) {
        return new RuleAutomaton(new SchemaCompiler().response(schema));
    }

    private static boolean accepts(Automaton automaton, String text) {
        return GrammarTexts.accepts(automaton, TextNode.valueOf(text).toString());
    }

    private static String randomPattern(Random random, int depth) {
        List<String> forms = depth == 0
                ? List.of("a", "b", ".", "[^a]", "\\w", "[b-é]", "^", "$", "")
                : List.of("%s%s", "%s%s", "(%s|%s)", "(?:%s)*%s", "(%s)+?%s", "(%s){0,2}%s", "(?=%s)%s", "(?!%s)%s");
        String form = forms.get(random.nextInt(forms.size()));
        return depth == 0 ? form : form.formatted(randomPattern(random, depth - 1), randomPattern(random, depth - 1));
    }

    @Test
    void randomPatternsAcceptWhatJavasDo() {
        List<String> texts = new ArrayList<>(List.of(""));
        for (int i = 0; texts.get(i).length() < 4; i++) {
            for (String next : List.of("a", "b", "é")) {
                texts.add(texts.get(i) + next);
            }
        }
        var random = new Random(SEED);
        for (int i = 0; i < 200; i++) {
            String pattern = i % 2 == 0 ? "^" + randomPattern(random, 3) + "$" : randomPattern(random, 3);
            int min = i % 3;
            Optional<Automaton> compiled =
                    new PatternCompiler().string(List.of(pattern), min, 3).map(RuleAutomaton::new);
            assertThat(texts.stream()
                            .filter(text -> compiled.isPresent() && accepts(compiled.get(), text))
                            .toList())
                    .as("seed %d: %s", SEED, pattern)
                    .isEqualTo(texts.stream()
                            .filter(text -> text.length() >= min && text.length() <= 3)
                            .filter(Pattern.compile(pattern).asPredicate())
                            .toList());
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "^(?!\\.)(?!.*\\.\\.)[\\w'+.-]*[\\w+-]@([a-z\\d][a-z\\d-]*\\.)+[a-z]{2,}$",
                "^(?=.*[A-Z])(?=.*\\d)\\S{8,}$",
                "^[\"\\\\\\t\\x01😀-😎]+$",
                "^(a+)+b$",
                "^.{1,1000}$",
                "needle"
            })
    void everyGeneratedStringMatchesAndNoneIsADeadEnd(String pattern) throws IOException {
        Automaton automaton = automaton(schema(pattern).put("format", "custom").put("maxLength", 12));
        var random = new Random(SEED);
        for (int i = 0; i < 20; i++) {
            String text = JSON.readTree(GrammarTexts.random(automaton, random)).asText();
            assertThat(text).as("seed %d", SEED).containsPattern("(?d)" + pattern);
            assertThat(text.codePoints().count()).isLessThanOrEqualTo(12);
        }
    }

    @Test
    void aRangeHasExactlyItsCodePointsInEveryEncodedLength() {
        Automaton automaton = automaton(schema("^[\\x7e-\\u0845\\u1fc1-\\u{11041}]$"));
        assertThat(IntStream.range(0, 0x12000)
                        .filter(each -> Character.getType(each) != Character.SURROGATE)
                        .filter(each -> GrammarTexts.accepts(automaton, '"' + Character.toString(each) + '"')
                                != ((each >= 0x7e && each <= 0x845) || (each >= 0x1fc1 && each <= 0x11041))))
                .isEmpty();
    }

    @Test
    void aKnownFormatHoldsBesideAPatternUnlessTheyContradict() {
        Automaton date = automaton(schema("^20").put("format", "date"));
        assertThat(List.of("2024-02-29", "2023-02-29", "1999-01-01"))
                .map(text -> accepts(date, text))
                .containsExactly(true, false, false);
        assertThat(accepts(automaton(schema("^\\d\\d:\\d\\d$").put("format", "time")), "12:30"))
                .isTrue();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ^[ab]*a[ab]{40}$ ; too complex
            (((a{999}){999}){999}) ; too complex
            (((){999}){999}){999} ; too complex
            ((((((((((((((((((((((((a+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+)+ ; too complex
            a{99999999999} ; too complex
            ^(a?){5000}$ ; too complex
            (a)\\1 ; unsupported escape \\1
            (?<=a)b ; lookbehind
            [a ; unfinished
            a) ; unmatched
            a** ; malformed repetition
            a^ ; matches no string
            """)
    void aPatternIsRefusedWithItsCause(String pattern, String cause) {
        assertThatThrownBy(() -> automaton(schema(pattern))).hasMessageContainingAll("'pattern' at #", cause);
    }

    @Test
    void thePatternsOfASchemaShareOneBudgetAndEqualOnesCountOnce() {
        ObjectNode equal = JSON.createObjectNode();
        ObjectNode different = JSON.createObjectNode();
        for (int i = 0; i < 200; i++) {
            equal.withObjectProperty("properties").set("p" + i, schema("^0[ab]*a[ab]{8}$"));
            different.withObjectProperty("properties").set("p" + i, schema("^" + i + "[ab]*a[ab]{8}$"));
        }
        assertThat(GrammarTexts.accepts(automaton(equal), "{\"p7\": \"0abbbbbbbb\"}"))
                .isTrue();
        assertThatThrownBy(() -> automaton(different)).hasMessageContaining("too complex");
    }

    @Test
    void lengthAndNestingAreLimited() {
        assertThatThrownBy(() -> automaton(schema("(".repeat(PatternParser.MAX_LENGTH))))
                .hasMessageContaining("nested groups");
        assertThatThrownBy(() -> automaton(schema("a".repeat(PatternParser.MAX_LENGTH + 1))))
                .hasMessageContaining("4096 characters");
    }
}
