package computer.autonet.adapter.wasm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.program.ProgramState;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** PROG-23: the Lua module gives the exact value or an error. */
class LuaValuesTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String OWNER = ProgramState.text(Hash.digest("owner"));
    private static final long GAS = 500_000_000;

    private static ProgramComputer program;

    @BeforeAll
    static void start() throws Exception {
        program = new ProgramComputer(CompiledModule.compiled(Lua.MODULE.toArray(), Optional.empty()));
        String process = "{\"Process\":{\"Id\":\"me\",\"Owner\":\"" + OWNER + "\",\"Tags\":[]}}";
        assertThat(program.begin(process.getBytes(UTF_8), GAS).fault()).isEmpty();
        output("""
            amount = require('amount')
            function again(text) return json.encode(json.decode(text)) end
            function sent(fields) fields.Target = Owner return Send(fields) end
            function tag(value) return sent({ X = value }).Tags[5].value end
            function paid(value) return sent({ Payment = value }).Payment end
            """);
    }

    private static ObjectNode message(String action) {
        ObjectNode message = JSON.createObjectNode()
                .put("From", OWNER)
                .put("Timestamp", 1_709_210_096_789L)
                .put("Nonce", 1);
        message.putArray("Tags").addObject().put("name", "Action").put("value", action);
        return message;
    }

    private static JsonNode reply(ObjectNode message) throws IOException {
        var answer = program.handle(JSON.writeValueAsBytes(message), GAS);
        assertThat(answer.fault()).isEmpty();
        return JSON.readTree(answer.reply().toArray());
    }

    private static String output(String code) throws IOException {
        JsonNode reply = reply(message("Eval").put("Data", code));
        assertThat(reply.path("Error").asText()).as(code).isEmpty();
        return reply.at("/Output/data").asText().replace('\t', ' ');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        again('[1,null,3,null]') | [1,null,3,null]
        again('{"a":null,"b":{},"c":[]}') | {"a":null,"b":{},"c":[]}
        json.decode('{"a":null}').a, #json.decode('[null,null]'), json.decode('null') | nil 2 nil
        local t = json.decode('{"a":null,"b":null}') t.a = 1 collectgarbage() return json.encode(t) | {"a":1,"b":null}
        json.encode({ a = json.null, b = { [1] = 'a', [3] = 'c' } }) | {"a":null,"b":["a",null,"c"]}
        json.encode({ ['a\\0b'] = 1, a = 2 }) | {"a":2,"a\\u0000b":1}
        json.encode({ 2^53, 0.1 + 0.2, 0.1, 1e300 }) | [9007199254740992.0,0.30000000000000004,0.1,1e+300]
        again('[-9223372036854775808,2.5000000000000000000000,0e5]') | [-9223372036854775808,2.5,0.0]
        again([["\\ud83d\\ude00é€\\/"]]) | "😀é€/"
        os.date(), os.time() | 2024-02-29T12:34:56Z 1709210096
        os.date('%d.%m.%Y %a %b %j %%'), os.date('!%H:%M %Y', -60) | 29.02.2024 Thu Feb 060 % 23:59 1969
        os.date('*t').wday, os.date('*t').yday, os.time(os.date('*t', 5000000000)) | 5 60 5000000000
        os.time({ year = 1999, month = 13, day = 1, hour = 0 }), os.difftime(5, 3) | 946684800 2.0
        ao.log(1, nil, setmetatable({}, { __tostring = function() return 'own' end }), '\\255') | 1 nil own \\xFF
        { 1, nil, 3 } | { 1, 3 = 3 }
        tag(123456789012345678), tag(1 / 3), tag(1e15), tag(false) | 123456789012345678 0.3333333333333333 1000000000000000.0 false
        sent({ Data = 0.1 + 0.2 }).Data | 0.30000000000000004
        paid(0.1), paid(0.00001), paid(1e-18), paid(1e15), paid(3) | 0.1 0.00001 0.000000000000000001 1000000000000000 3
        amount.compare('2.0', 2), amount.sub('2', '2'), amount.of('007.50') | 0 0 7.5
        """)
    void prog23AValueIsExact(String code, String expected) throws IOException {
        assertThat(output(code)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        json.encode({ 1, 2, total = 3 }) | both strings and integers
        json.encode({ [0] = 1, 2 }) | positive integer
        json.encode({ 1, [1.5] = 2 }) | positive integer
        json.encode({ 1, [1000000] = 2 }) | more holes
        json.encode('\\xE2\\x82') | not UTF-8
        json.encode('\\xC0\\x80') | not UTF-8
        json.encode(0 / 0) | NaN
        json.decode('9223372036854775808') | does not fit
        json.decode('9007199254740993.0') | does not fit
        json.decode('1.000000000000000001') | does not fit
        json.decode('1e999') | does not fit
        json.decode('1e-999') | does not fit
        json.decode('010') | something follows
        json.decode('1.') | digit is missing
        json.decode('{"a":null,"a":2}') | twice
        json.decode([["\\ud83d\\u0041"]]) | unpaired surrogate
        json.decode([["C:\\data"]]) | unknown escape
        os.date('%Q') | invalid conversion
        os.time({ year = 2000 }) | missing
        tag({ 1 }) | X is { 1 }
        tag(1 / 0) | X is inf
        sent({ Data = print }) | Data is function
        sent({ Tags = { { name = 'A' } } }) | A is nil
        sent({ Tags = { 'A' } }) | a tag has no name
        sent({ 'A' }) | has no name
        paid(2.1 - 2) | PAYMENT_MALFORMED
        paid(1.5e-18) | PAYMENT_MALFORMED
        amount.sub(1, '1.000000000000000001') | negative
        amount.add('1,5', 1) | not an amount
        amount.div(1, 0) | not an integer
        error('', 0) | an error without a text
        error({ code = 7 }) | { code = 7 }
        """)
    void prog23AValueThatWouldChangeIsAnError(String code, String cause) throws IOException {
        assertThat(reply(message("Eval").put("Data", code)).path("Error").asText())
                .contains(cause);
    }

    @Test
    void floatsSurviveJsonInBothDirections() throws IOException {
        var random = new Random(1);
        for (int i = 0; i < 100; i++) {
            double value = Math.scalb(random.nextGaussian(), random.nextInt(-90, 90));
            assertThat(Double.parseDouble(output("again(again('" + value + "'))")))
                    .isEqualTo(value);
        }
    }

    private static String plain(BigDecimal number) {
        return number.stripTrailingZeros().toPlainString();
    }

    @Test
    void amountsAgreeWithBigDecimal() throws IOException {
        var random = new Random(2);
        for (int i = 0; i < 30; i++) {
            var a = new BigDecimal(new BigInteger(random.nextInt(128), random), 18);
            var b = new BigDecimal(new BigInteger(random.nextInt(128), random), 18);
            var n = new BigDecimal(new BigInteger(random.nextInt(49), random).add(BigInteger.ONE));
            BigDecimal quotient = a.divide(n, RoundingMode.DOWN);
            String code = """
                local a, b, n = '%s', '%s', %s
                return amount.compare(a, b), amount.add(a, b), amount.sub(amount.add(a, b), a), amount.mul(a, n), amount.div(a, n)
                """.formatted(plain(a), plain(b), n);
            assertThat(output(code).split(" ", -1))
                    .containsExactly(
                            Integer.toString(a.compareTo(b)),
                            plain(a.add(b)),
                            plain(b),
                            plain(a.multiply(n)),
                            plain(quotient),
                            plain(a.subtract(quotient.multiply(n))));
        }
    }

    @ParameterizedTest
    @CsvSource({"2,''", "2.01,0.01", "2.000000000000000001,0.000000000000000001", "1234567.123456789,1234565.123456789"
    })
    void theShopOfTheGuideReturnsExactChange(String paid, String change) throws IOException {
        String guide = Files.readString(Path.of("docs/program.md"));
        int from = guide.indexOf("local amount =");
        output(guide.substring(from, guide.indexOf("```", from)));
        JsonNode sent = reply(message("Buy").put("Payment", paid)).at("/Messages/0");
        assertThat(sent.path("Data").asText()).isEqualTo("the goods");
        assertThat(sent.path("Payment").asText()).isEqualTo(change);
    }

    @Test
    void aFixedReplyGoesToEachSender() throws IOException {
        output("Handlers.add('ping', { Action = { 'Hello', 'Ping' } }, Handlers.utils.reply({ Data = 'pong' }))");
        for (String sender : List.of("alice", "bob")) {
            assertThat(reply(message("Ping").put("From", sender))
                            .at("/Messages/0/Target")
                            .asText())
                    .isEqualTo(sender);
        }
    }

    @Test
    void forwardingReplacesATagAndNeverDropsBinaryData() throws IOException {
        output("Handlers.add('Pass', function(m) m.forward(Owner, { Action = 'Passed' }) end)");
        assertThat(reply(message("Pass")).findValuesAsText("value"))
                .contains("Passed")
                .doesNotContain("Pass");
        for (String action : List.of("Pass", "Eval")) {
            assertThat(reply(message(action).put("DataBase64", "/w=="))
                            .path("Error")
                            .asText())
                    .contains("not UTF-8");
        }
    }

    @Test
    void aSourceRunsAsEditorsSaveIt() throws IOException {
        assertThat(output("\uFEFF#!/usr/bin/lua\r\nlocal x = 2\r\nreturn x\r\n"))
                .isEqualTo("2");
    }

    @Test
    void prog23TheFirstModuleStaysForItsPrograms() {
        var first = new BlobId(Hash.ofHex("45b3c3db029fbdc6729ebc69be8affc1ac51d0aae4fb85fd0500cf15ebfecb7e"));
        assertThat(Evaluators.isBundled(first)).isTrue();
        assertThat(Evaluators.library("lua").orElseThrow()).isNotEqualTo(first);
    }
}
