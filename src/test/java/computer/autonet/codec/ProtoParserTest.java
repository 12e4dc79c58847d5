package computer.autonet.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.sun.management.ThreadMXBean;
import computer.autonet.port.file.PathNames;
import computer.autonet.toy.v1.NotebookCommand;
import computer.autonet.v1.AccountCommand;
import computer.autonet.v1.Answer;
import computer.autonet.v1.EntryInput;
import computer.autonet.v1.EntryOutbox;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.InferResponse;
import computer.autonet.v1.ProcessMessage;
import computer.autonet.v1.ProcessPayload;
import computer.autonet.v1.ProjectCommand;
import computer.autonet.v1.SporeNote;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProtoParserTest {
    private static final HexFormat HEX = HexFormat.of();
    private static final String MALFORMED = "malformed";
    private static final byte[] KIND_3_THEN_0 = HEX.parseHex("0a020803" + "0a020800");

    @Test
    void msg29AnExplicitDefaultReplacesAValueOnlyWithinOneOccurrence() throws IOException {
        var twice = ProtoParser.parse(ProcessMessage.parser(), KIND_3_THEN_0);
        var once = ProtoParser.parse(ProcessMessage.parser(), HEX.parseHex("0a0408030800"));

        assertThat(twice.getSource().getKind()).isEqualTo(3);
        assertThat(once.getSource().getKind()).isZero();
    }

    @Test
    void msg29AnotherAlternativeOfAOneofDiscardsTheEarlierOne() throws IOException {
        var payload = ProtoParser.parse(ProcessPayload.parser(), HEX.parseHex("0a020803" + "1200" + "0a00"));

        assertThat(HEX.formatHex(payload.toByteArray())).isEqualTo("0a00");
    }

    @Test
    void msg29RandomInputMeansWhatItMeantToTheOldAlgorithm() throws Exception {
        List<Message> types = List.of(
                AccountCommand.getDefaultInstance(),
                ProjectCommand.getDefaultInstance(),
                EntryInput.getDefaultInstance(),
                EntryOutbox.getDefaultInstance(),
                ProcessMessage.getDefaultInstance(),
                Answer.getDefaultInstance(),
                SporeNote.getDefaultInstance(),
                InferResponse.getDefaultInstance());
        int malformed = 0;
        int corrected = 0;
        for (int seed = 0; seed < 10_000; seed++) {
            Message type = types.get(seed % types.size());
            byte[] bytes = new RandomEncodings(seed).next(type.getDescriptorForType());
            String expected = outcome(() -> ReferenceParser.parse(type.newBuilderForType(), bytes));

            assertThat(outcome(() -> ProtoParser.parse(type.getParserForType(), bytes)))
                    .as("seed %d", seed)
                    .isEqualTo(expected);
            malformed += expected.equals(MALFORMED) ? 1 : 0;
            corrected += expected.equals(outcome(() -> type.getParserForType().parseFrom(bytes))) ? 0 : 1;
        }
        assertThat(malformed).isGreaterThan(500);
        assertThat(corrected)
                .as("inputs that the generated parsers read differently")
                .isGreaterThan(200);
    }

    private static String outcome(Callable<Message> parsing) throws Exception {
        try {
            return HEX.formatHex(parsing.call().toByteArray());
        } catch (InvalidProtocolBufferException e) {
            return MALFORMED;
        }
    }

    @Test
    void aPluginsOwnTypesKeepTheResultOfTheirParsers() throws Exception {
        var dynamic = DynamicMessage.getDefaultInstance(ProcessMessage.getDescriptor())
                .getParserForType();
        assertThat(ProtoParser.parse(dynamic, KIND_3_THEN_0)).isEqualTo(dynamic.parseFrom(KIND_3_THEN_0));

        for (int seed = 0; seed < 500; seed++) {
            byte[] bytes = new RandomEncodings(seed).next(NotebookCommand.getDescriptor());
            assertThat(outcome(() -> ProtoParser.parse(NotebookCommand.parser(), bytes)))
                    .as("seed %d", seed)
                    .isEqualTo(outcome(() -> NotebookCommand.parseFrom(bytes)));
        }
    }

    /** The parts add an unknown field to a message, one to a nested message, and an element to a list in a oneof. */
    @ParameterizedTest
    @ValueSource(strings = {"0a027801", "0a0422027801", "5a021200"})
    void msg29FourTimesTheOccurrencesAllocateAboutFourTimesTheMemory(String part) throws IOException {
        for (Message type : List.of(GetProcessRequest.getDefaultInstance(), AccountCommand.getDefaultInstance())) {
            allocated(type, part.repeat(2));
            long small = allocated(type, part.repeat(2_000));

            assertThat(allocated(type, part.repeat(8_000))).isLessThan(6 * small);
        }
    }

    private static long allocated(Message type, String hex) throws IOException {
        byte[] bytes = HEX.parseHex(hex);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        ProtoParser.parse(type.getParserForType(), bytes);
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void msg29NestingEndsAtAHundredLevels() throws IOException {
        assertThat(withNestedGroups(100).getSource().getKind()).isEqualTo(3);
        assertThatThrownBy(() -> withNestedGroups(101)).isInstanceOf(InvalidProtocolBufferException.class);
        assertThatThrownBy(() -> withNestedGroups(100_000)).isInstanceOf(InvalidProtocolBufferException.class);
    }

    private static ProcessMessage withNestedGroups(int depth) throws IOException {
        String hex = "7b".repeat(depth) + "7c".repeat(depth) + HEX.formatHex(KIND_3_THEN_0);
        return ProtoParser.parse(ProcessMessage.parser(), HEX.parseHex(hex));
    }

    @Test
    void noOtherCodeCallsAGeneratedParser() throws IOException {
        Path root = Path.of("src/main/java/computer/autonet");
        var call = Pattern.compile(
                "(parse|merge)(Partial)?(Delimited)?From\\b(?!\\(\\s*ProtoParser\\.parse)|\\.readMessage\\(");
        List<String> callers = new ArrayList<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (call.matcher(Files.readString(file)).find()) {
                    callers.add(PathNames.portable(root.relativize(file)));
                }
            }
        }

        assertThat(callers)
                .as("use ProtoParser.parse(Type.parser(), bytes), which keeps the meaning of signed and stored bytes")
                .containsExactlyInAnyOrder(
                        "codec/ProtoParser.java",
                        // These read types that this build does not generate.
                        "adapter/journal/JournalScan.java",
                        "client/Failures.java",
                        "service/migrate/LegacyMessage.java",
                        // Merges messages, not bytes.
                        "gateway/Stakes.java");
    }
}
