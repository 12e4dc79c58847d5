package computer.autonet.service.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.Bytes;
import computer.autonet.engine.batch.RowResult;
import computer.autonet.engine.batch.RowSpool;
import computer.autonet.ml.inference.EncoderUse;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.ml.training.EngineChoice;
import computer.autonet.port.market.PieceRows;
import computer.autonet.port.market.Pieces;
import computer.autonet.port.training.ModelFiles;
import computer.autonet.port.training.Quantization;
import computer.autonet.service.predict.PredictionOutput;
import computer.autonet.testkit.LocalModels;
import computer.autonet.testkit.ScriptedLlama;
import computer.autonet.testkit.TinyLlama;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A language model over a file. In JSON, single quotes stand for double quotes. */
class TextTaskTest {
    private static final PromptSettings CHAT = PromptSettings.DEFAULTS;
    private static final PromptSettings PLAIN = CHAT.withChat(false);
    private static final PromptSettings YES_OR_NO = CHAT.withChoices(List.of("yes", "no"));

    @TempDir
    static Path folder;

    private static Path tiny;
    private static JobModel model;

    private final List<String> notes = new ArrayList<>();

    @BeforeAll
    static void write() throws IOException {
        tiny = TinyLlama.write(folder.resolve("tiny"));
        model = JobModel.local(tiny, Quantization.NONE, EncoderUse.OWN_JOB, EngineChoice.CPU, 1, line -> {});
    }

    private static Path file(String name, String content) throws IOException {
        return Files.writeString(folder.resolve(name), content.replace('\'', '"'));
    }

    private TextTask task(JobModel used, Path input, PromptSettings settings) {
        var none = Optional.<String>empty();
        return new TextTask(
                used,
                new FileRequest(
                        new ModelFiles.InputFile(
                                input, none, Optional.empty(), none, none, none, Optional.empty(), List.of()),
                        new PredictionOutput(Optional.empty(), false, true, true),
                        false,
                        settings,
                        Optional.empty()),
                notes::add);
    }

    /** The rows, and then the errors. */
    private static List<String> read(TextTask task) {
        List<String> found = new ArrayList<>();
        try (var rows = new RowSpool();
                var lines = new InputLines()) {
            task.read(rows, lines);
            rows.forEach(
                    row -> found.add(new String(row.input().toArray(), StandardCharsets.UTF_8).replace('"', '\'')));
            lines.join(
                    Stream.generate(() -> new RowResult(Bytes.EMPTY, Optional.empty()))
                            .iterator(),
                    (line, outputs) -> Optional.of(line.error())
                            .filter(error -> !error.isEmpty())
                            .ifPresent(found::add));
        }
        return found;
    }

    private List<String> prompts(String name, String content, PromptSettings settings) throws IOException {
        return read(task(model, file(name, content), settings)).stream()
                .map(row -> row.replaceFirst(".*?'seed':\\d+,", ""))
                .toList();
    }

    private static JsonNode predict(Path input, Object... flags) throws IOException {
        return LocalModels.predict(
                Stream.concat(Stream.of(tiny, input), Stream.of(flags)).toArray());
    }

    @Test
    void llama21WhatRelease05SoldKeepsItsRowsAndItsFunction() throws IOException {
        String overlong = "x".repeat(300);
        TextTask table = task(model, file("t.csv", "prompt\n' Hi '\n" + overlong + "\n"), PLAIN);
        TextTask lines = task(
                model, file("t.jsonl", """
                {'custom_id':'a','url':'/v1/completions','body':{'prompt':'Hi','logprobs':false,'max_completion_tokens':3,'stop':'x'}}
                {'custom_id':'b','url':'/v1/chat/completions','body':{'n':2,'store':true,'messages':[{'role':'user','weight':1,'content':[{'text':'Hi'}]}]}}
                """), new PromptSettings(Optional.empty(), Optional.of("S"), CHAT.generation()));

        String usual = "{'max_tokens':128,'temperature':0.7,'top_p':0.9,'seed':";
        String chat = ",'messages':[{'role':'system','content':'S'},{'role':'user','content':'Hi'}]}";
        assertThat(read(table))
                .startsWith(usual + "1,'prompt':' Hi '}", usual + "2,'prompt':'" + overlong + "'}")
                .last()
                .asString()
                .startsWith("CONTEXT_EXCEEDED: the prompt has 300 tokens");
        assertThat(read(lines))
                .containsExactly(
                        usual.replace("128", "3") + "1,'stop':['x'],'prompt':'Hi'}",
                        usual + 3 + chat,
                        usual + 4 + chat);
        assertThat(List.of(table.answering(model), lines.answering(model))).containsOnly(model);
        assertThat(notes).anyMatch(note -> note.endsWith("fields of messages: 'weight'"));
    }

    @Test
    void llama21OnlyAMarketThatCanBeAnotherOneGetsExtendedRows() throws IOException {
        Path input = file("t.jsonl", "{'custom_id':'a','body':{'prompt':'Hi','top_k':3}}");
        TextTask free = task(model, input, CHAT);
        TextTask named = task(model, input, CHAT);
        named.keepFunction();

        assertThat(read(free)).singleElement().asString().contains("'top_k':3");
        assertThat(free.answering(model).function().orElseThrow().function().id())
                .isNotEqualTo(model.function().orElseThrow().function().id());
        assertThat(read(named))
                .singleElement()
                .asString()
                .startsWith("INPUT_INVALID")
                .contains("--model");
        assertThat(named.answering(model)).isSameAs(model);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'messages':[{'role':'user','content':[{'type':'text','text':'a'},{'type':'text','text':'b'}]}]} | user:a\\nb
            {'conversations':[{'from':'human','value':'a'},{'from':'gpt','value':'b'}],'system':'s'}         | system:s user:a
            {'prompt':'a','input':'b','context':'c','system':'s','completion':'d'}                           | system:s user:a\\n\\nb\\n\\nc
            {'instruction':'a','history':[['b','c']],'output':'d'}                                           | user:b assistant:c user:a
            {'prompt':[{'role':'developer','content':'s'},{'role':'critic','content':7}],'chosen':'x'}       | system:s critic:7
            {'prompt':1.50,'id':1}                                                                           | user:1.50
            """)
    void llama06ARecordGivesThePromptOfTraining(String record, String turns) throws IOException {
        assertThat(prompts("t.jsonl", record, CHAT))
                .singleElement()
                .extracting(row -> row.replaceAll("^.*?role':'|'}]}$", "")
                        .replace("','content':'", ":")
                        .replace("'},{'role':'", " "))
                .isEqualTo(turns);
    }

    @Test
    void whatAModelWouldNotSeeIsNamedOrRefused() throws IOException {
        assertThat(prompts("t.jsonl", """
                        {'prompt':'a','system':'s','context':['c']}
                        {'messages':[{'role':'user','content':[{'type':'image_url'}]}]}
                        {'prompt':'%s'}
                        {'messages':[{'role':'user','name':'n','content':'a'}]}
                        """.formatted("x".repeat(1_100_000)), PLAIN))
                .satisfiesExactly(
                        row -> assertThat(row).isEqualTo("'prompt':'a'}"),
                        row -> assertThat(row).startsWith("'messages'"),
                        error -> assertThat(error).contains("line 2: the content of a message is not text"),
                        error -> assertThat(error).contains("line 3: the row has more than"));
        assertThat(notes).anyMatch(note -> note.contains("does not see 'system', 'context', 'messages.name'"));
        assertThat(prompts("t.json", "{'messages':[{'from':'a','text':'b'}]}", PLAIN))
                .containsExactly("'prompt':'b'}");
        assertThat(prompts("t.csv", "messages.0.role,messages.0.content\nuser,a\n", CHAT))
                .containsExactly("'messages':[{'role':'user','content':'a'}]}");
    }

    @Test
    void aRecordsToolsAndCallsReachTheTemplateAsInABatchLine() throws IOException {
        JobModel agent = JobModel.local(
                ScriptedLlama.write(folder.resolve("agent"), List.of("Hm"), List.of()),
                Quantization.NONE,
                EncoderUse.OWN_JOB,
                EngineChoice.CPU,
                1,
                line -> {});
        String chat = """
                {'tools':[{'type':'function','function':{'name':'f','parameters':{'type':'object','properties':{'b':{},'a':{'maximum':2}}}}}],\
                'messages':[{'role':'user','content':'a'},\
                {'role':'assistant','tool_calls':[{'id':'x','function':{'name':'f','arguments':'{}'}}]},\
                {'role':'tool','tool_call_id':'x','content':'3'}]}""";

        assertThat(read(task(agent, file("t.jsonl", chat), CHAT)))
                .isEqualTo(read(task(agent, file("t.jsonl", "{'custom_id':'a','body':" + chat + "}"), CHAT)))
                .singleElement()
                .asString()
                .contains("'tokens'", "'b':{},'a'");
        assertThat(read(task(agent, file("t.jsonl", chat), YES_OR_NO)).get(0))
                .contains("'choices'")
                .doesNotContain("'calls'");
    }

    @Test
    void aModelWithoutATemplateEndsTheJobAndBlankPromptsAreCounted() throws IOException {
        Path base = TinyLlama.write(folder.resolve("base"));
        Files.writeString(base.resolve("tokenizer_config.json"), "{}");
        Path input = file("t.jsonl", "{'custom_id':'a','body':{'messages':[{'role':'user','content':' '}]}}");
        Path out = folder.resolve("out.jsonl");

        assertThatThrownBy(() -> LocalModels.predict(base, input, "--keep-going", "--out", out))
                .hasMessageStartingWith("MODEL_UNSUPPORTED");
        assertThat(predict(input, "--max-tokens=1", "--out", out)
                        .get("emptyInputs")
                        .asInt())
                .isEqualTo(1);
    }

    @Test
    void aChatModelGetsItsTemplateUnlessTheUserOptsOutAndABaseModelGetsNone() throws IOException {
        Path base = TinyLlama.write(folder.resolve("bare"));
        Files.writeString(base.resolve("tokenizer_config.json"), "{}");
        Path input = file("t.txt", "Hi");

        for (Object source : List.of(input, "--prompt=Hi")) {
            int chat = promptTokens(tiny, source, "--chat");
            assertThat(promptTokens(tiny, source, "--seed=1")).isEqualTo(chat).isGreaterThan(2);
            assertThat(promptTokens(tiny, source, "--system=S")).isGreaterThan(chat);
            assertThat(promptTokens(tiny, source, "--no-chat")).isEqualTo(2);
            assertThat(promptTokens(tiny, source, "--chat=false")).isEqualTo(2);
            assertThat(promptTokens(base, source, "--seed=1")).isEqualTo(2);
        }
    }

    private static int promptTokens(Path model, Object source, String flag) throws IOException {
        return LocalModels.predict(model, source, flag, "--max-tokens=1")
                .findValue("promptTokens")
                .asInt();
    }

    @Test
    void theReportSaysSoIfManyRowsAllGetOneChoice() throws IOException {
        JsonNode many = predict(file("t.txt", "a\n".repeat(20)), "--choices=yes,no");
        JsonNode few = predict(file("t.txt", "a\n".repeat(19)), "--choices=yes,no");
        JsonNode mixed = predict(file("t.txt", "a\n".repeat(20)), "--choices=up,no", "--temperature=2", "--top-p=1");

        assertThat(many.get("onlyChoice")).isNotNull().isEqualTo(many.at("/predictions/0/choice"));
        assertThat(many.get("warnings").toString()).contains("every row has the same answer");
        assertThat(mixed.findValuesAsText("choice")).contains("up", "no");
        assertThat(List.of(few, mixed)).noneMatch(report -> report.has("onlyChoice"));
    }

    @Test
    void aTemplateNamesColumnsAndLeavesOtherBracesAndCellsAlone() throws IOException {
        PromptSettings settings = PLAIN.withTemplate("{Order No} {{ text }} \\{text} {\"a\":{\"b\":1}} {}");

        assertThat(prompts("t.csv", "order_no,text,id\n007,{id} $1,a\n,x,b\n,,c\n", settings))
                .containsExactly(
                        "'prompt':'007 {id} $1 {text} {\\'a\\':{\\'b\\':1}} {}'}",
                        "'prompt':' x {text} {\\'a\\':{\\'b\\':1}} {}'}",
                        "PROMPT_INVALID: every column that the template names is empty; fill one");
        assertThat(prompts("t.txt", "a\n", YES_OR_NO.withTemplate("{choices}: {text}"))
                        .get(0))
                .contains("'choices':['yes','no']", "'content':'yes, no: a'");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {Ada's note} {{ Q: why }} {size {cm}} {"x"}   | a b c d
            {{"k": {{"n": {id}}}}} {{{id}}} {{}}          | {"k": {"n": 1}} {1} {}
            {"k": {"n": {id}}} {'k': 2} {"k": {{id}}}     | {"k": {"n": 1}} {'k': 2} {"k": 1}
            {id} \\{price:.2f} \\{{id}} \\{{"k": 2}} } {  | 1 {price:.2f} {{id}} {{"k": 2}} } {
            {basket} {to} {to.Post Box} {basket.1} {mix}  | ["hat",1.5] {"post_box":[7]} [7] 1.5 ["x"]
            """)
    void aTemplateNamesAnyColumnOrListAndHalvesDoubledBraces(String template, String prompt) throws IOException {
        Path input = Files.writeString(folder.resolve("names.jsonl"), """
                {"id":1,"Ada's note":"a","Q: why":"b","size {cm}":"c","\\"x\\"":"d","basket":["hat",1.5],"to":{"post_box":[7]},"mix":["x"]}
                {"id":2,"mix":"y"}
                """);

        assertThat(read(task(model, input, PLAIN.withTemplate(template))).get(0))
                .endsWith(MarketJson.object()
                        .put("prompt", prompt)
                        .toString()
                        .substring(1)
                        .replace('"', '\''));
    }

    @Test
    void aLanguageModelSeesTheDescriptionsOfItsChoices() throws IOException {
        PromptSettings described = YES_OR_NO.withDescriptions(Map.of("no", "never"));

        assertThat(prompts("t.txt", "a", described.withTemplate("{choices}: {text}"))
                        .get(0))
                .contains("'choices':['yes','no']", "yes, no (never): a");
    }

    @Test
    void anEmbeddingModelGivesTheNearestChoiceAndItsMargin() throws IOException {
        Path encoder = LocalModels.tinyEncoder(folder.resolve("encoder"));
        Path input = file("words.txt", "good bad\nbad\ngood\n");
        List<JsonNode> vectors = LocalModels.predict(encoder, input).findValues("embedding");

        JsonNode rows = LocalModels.predict(encoder, input, "--choices=good,B,good_bad", "--describe=B=bad")
                .get("predictions");

        assertThat(rows.findValuesAsText("choice")).containsExactly("good_bad", "B", "good");
        assertThat(rows.at("/0/similarity").asDouble()).isCloseTo(1, within(1e-6));
        assertThat(rows.at("/0/margin").asDouble())
                .isPositive()
                .isCloseTo(
                        1 - Math.max(cosine(vectors.get(0), vectors.get(1)), cosine(vectors.get(0), vectors.get(2))),
                        within(1e-5));
        assertThatThrownBy(() -> LocalModels.predict(encoder, input, "--choices=a,b", "--temperature=1"))
                .hasMessageContaining("does not generate text");
    }

    private static double cosine(JsonNode a, JsonNode b) {
        return dot(a, b) / Math.sqrt(dot(a, a) * dot(b, b));
    }

    private static double dot(JsonNode a, JsonNode b) {
        return IntStream.range(0, a.size())
                .mapToDouble(i -> a.get(i).asDouble() * b.get(i).asDouble())
                .sum();
    }

    @Test
    void choicesAndSchemasFillTypedColumnsAndCutAnswersAreCounted() throws IOException {
        Path input = file("t.csv", "text,id\na,1\nb,2\n");
        String schema = """
                {'$defs':{'Kind':{'enum':['x','y']}},'required':['kind','n','finish','list'],'properties':{'kind':{'$ref':'#/$defs/Kind'},
                 'n':{'type':'integer','minimum':7,'maximum':7},'finish':{'type':'boolean'},'list':{'type':'array','maxItems':0}}}""";
        Path out = folder.resolve("out.csv");

        predict(input, "--no-chat", "--choices=no, not now", "--keep=text", "--out", out);
        assertThat(Files.readString(out))
                .matches(
                        "input,line,choice,probability,finish,prompt_tokens,completion_tokens,text\n(\\d,\\d,(no|not now),[-.\\dEe]+,stop,1,\\d,[ab]\n){2}");
        predict(input, "--schema", file("schema.json", "\ufeff" + schema), "--out", out);
        assertThat(Files.readString(out))
                .matches(
                        "input,line,kind,n,answer_finish,list,finish,.*\n(\\d,\\d,[xy],7,(true|false),\\[],stop,.*\n){2}");
        JsonNode report =
                predict(input, "--no-chat", "--schema", schema.replace('\'', '"'), "--max-tokens=5", "--out", out);
        assertThat(report.get("cutAnswers").asInt()).isEqualTo(2);
        assertThat(Files.readAllLines(out).get(1)).isEqualTo("0,2,,,,,length,1,5");
    }

    @Test
    void aNumberKeepsEveryDigitOrIsAnErrorAndARequiredPropertyHasAColumn() {
        var columns = new AnswerColumns(
                CHAT.withSchema("{'properties':{'i':{'type':'integer'},'x':{'type':'number'}},'required':['more']}"
                        .replace('\'', '"')),
                new InputCounts());
        Function<String, List<?>> cells = text -> columns.cells(
                new InputLines.Line("1", "", Map.of(), 1, ""),
                List.of(MarketJson.write(
                        MarketJson.object().put("text", text.replace('\'', '"')).put("finish", "stop"))));

        assertThat(cells.apply("{'i': 1742059386114028573, 'x': 0.25, 'more': [0.12345678901234567890123]}")
                        .toString())
                .startsWith("[1742059386114028573, 0.25, [0.12345678901234567890123], stop");
        for (String text : List.of("{'i': 17420593861140285730}", "{'x': 1742059386114028573}", "{'x': 1e999}")) {
            assertThatThrownBy(() -> cells.apply(text)).hasMessageStartingWith("ANSWER_INVALID");
        }
    }

    @Test
    void batch06AnAnswerOutsideTheChoicesIsMalformedWithoutAnyComputation() throws IOException {
        TextTask task = task(model, file("t.txt", "a"), YES_OR_NO);

        assertThat(Stream.of("yes|stop", "ye|length", "ye|stop", "maybe|end").map(answer -> {
                    String[] parts = answer.split("\\|", -1);
                    Bytes output = MarketJson.write(MarketJson.object()
                            .put("text", parts[0])
                            .put("finish", parts[1])
                            .put("prompt_tokens", 1)
                            .put("completion_tokens", 1));
                    return task.format()
                            .results(Pieces.answer(List.of(Pieces.Row.of(output))), 1)
                            .isPresent();
                }))
                .containsExactly(true, true, false, false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            --template={txet}                           | the template names 'txet'
            --template={id:.2f}{text}                   | takes no format, so write {id}
            --template={Ada's}{text}                    | has no such column
            --template={idd:>4}{text}                   | has no such column
            --choices=a,b --describe=c=d                | not among --choices
            --choices=a,b --describe=a=                 | is empty
            --choices=a,b --describe=a=b                | would not see --describe
            --template=Hello                            | names no column
            --template={text} --text=text               | exclude each other
            --chat --no-chat                            | exclude each other
            --system=a --no-chat                        | exclude each other
            --choices=yes                               | has only 'yes'
            --choices=yes,,no                           | a choice is empty
            --choices=a,b --stop=a                      | --stop could cut
            --schema=missing.json                       | there is no file
            --schema={"type":"string"}                  | no object with properties
            --schema={"properties":{"a":{"not":{}}}}    | keyword 'not'
            """)
    void aWrongOptionIsNamed(String flags, String problem) {
        assertThatThrownBy(() -> predict(file("t.csv", "text,id\na,1\n"), (Object[]) flags.split(" ")))
                .hasMessageContaining(problem);
    }

    @Test
    void aLineThatIsTooLongOrSpellsAMissingTokenFailsAlone() throws IOException {
        Path gemma = TinyLlama.write(folder.resolve("gemma"));
        JsonNode tokenizer = MarketJson.read(Bytes.of(Files.readAllBytes(gemma.resolve("tokenizer.json"))));
        tokenizer
                .withArrayProperty("added_tokens")
                .add(tokenizer
                        .at("/added_tokens/0")
                        .<ObjectNode>deepCopy()
                        .put("id", 258)
                        .put("content", "<image>"));
        Files.writeString(gemma.resolve("tokenizer.json"), tokenizer.toString());
        Path out = folder.resolve("out.jsonl");
        String line = "{'custom_id':'%s','url':'/completions','body':{'max_tokens':1,'prompt':'%s'}}\n";

        LocalModels.predict(
                gemma,
                file(
                        "t.jsonl",
                        line.formatted("a", "x".repeat(9 << 20))
                                + line.formatted("b", "<image>")
                                + line.formatted("c", "Hi")),
                "--keep-going",
                "--out",
                out);

        assertThat(Files.readAllLines(out))
                .map(text -> MarketJson.read(PieceRows.text(text)))
                .map(json ->
                        json.get("custom_id").asText() + json.at("/error/code").asText())
                .containsExactly("aTOO_LARGE", "bPROMPT_INVALID", "c");
    }
}
