package computer.autonet.adapter.wasm;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.port.Evaluator;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Run;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.protocol.program.Tank;
import computer.autonet.protocol.program.Trial;
import computer.autonet.testkit.Patience;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Programs that take all that they get, beside one that needs little. */
class ProgramTurnsTest {
    /** About a second of Lua. */
    private static final long LONG = 100_000_000;

    private static final BlobId LUA = BlobId.of(Lua.MODULE.toArray());

    private static final Bytes ENDLESS = Bytes.of(new TestModule()
            .bytes(new ModuleWriter()
                    .octets(Opcode.LOOP, Opcode.NO_RESULT, Opcode.BR, 0, Opcode.END, Opcode.I64_CONST, 0)));

    private static final Evaluator.Shelf SHELF = new Evaluator.Shelf() {
        @Override
        public Optional<Bytes> blob(BlobId id) {
            return Stream.of(Lua.MODULE, ENDLESS)
                    .filter(module -> id.equals(BlobId.of(module.toArray())))
                    .findFirst();
        }

        @Override
        public BlobId keep(Bytes content) {
            return BlobId.of(content.toArray());
        }
    };

    private static final Bytes EMPTY = Bytes.of("{}".getBytes(StandardCharsets.UTF_8));

    private final Programs programs = new Programs();

    /** A program that has its first message: this source. */
    private static Run founded(String name, String source) {
        return founded(name, LUA, source);
    }

    private static Run founded(String name, BlobId module, String source) {
        List<Tag> tags = List.of(new Tag("Type", "Process"), new Tag("On-Boot", "Data"));
        Hash self = Hash.digest(name);
        var first = new Letter(
                Hash.digest("message"),
                Hash.digest("owner"),
                Optional.empty(),
                Bytes.EMPTY,
                tags,
                Bytes.of(source.getBytes(StandardCharsets.UTF_8)),
                Optional.empty(),
                0,
                LONG);
        var state = new ProgramState(
                self,
                Optional.of(new Spawn(Hash.digest("owner"), module, tags, false)),
                1,
                self,
                Tables.with(Tables.empty(), 0L, first),
                0,
                0,
                Tables.empty(),
                Hash.digest(),
                Optional.empty(),
                0,
                Optional.empty(),
                new Tank(LONG, 0, 0),
                Tables.empty(),
                Optional.empty());
        return new Run(state, 1, false);
    }

    private static ProgramRequest.Computed result(CompletableFuture<Object> run) {
        return (ProgramRequest.Computed) run.join();
    }

    private CompletableFuture<Object> begin(Run run) {
        return programs.begin(run, SHELF, Runnable::run).toCompletableFuture();
    }

    @Test
    void prog19WhoeverNeedsLittleDoesNotWaitForThoseThatNeedMuch() {
        assertThat(result(begin(founded("first", "x = 1"))).answers().get(0).fault())
                .isEmpty();
        List<CompletableFuture<Object>> greedy = new ArrayList<>();
        for (int i = 0; i < 2 * Runtime.getRuntime().availableProcessors() + 1; i++) {
            greedy.add(begin(founded("greedy" + i, "while true do end")));
        }
        for (int i = 0; i < 3; i++) {
            assertThat(result(begin(founded("modest" + i, "x = 1")))
                            .answers()
                            .get(0)
                            .fault())
                    .isEmpty();
        }
        assertThat(greedy).as("they are still at it").anyMatch(one -> !one.isDone());
        for (CompletableFuture<Object> one : greedy) {
            var answer = result(one).answers().get(0);
            assertThat(answer.fault()).isEqualTo("OUT_OF_GAS");
            assertThat(answer.gas()).as("as if it had never been interrupted").isGreaterThan(LONG * 9 / 10);
        }
    }

    @Test
    void prog19QuestionsHaveTheirOwnGasAndHoldUpNoMessage() {
        BlobId endless = BlobId.of(ENDLESS.toArray());
        // Its module is compiled then, and whoever asks first is first.
        assertThat(result(begin(founded("first", endless, ""))).answers()).hasSize(1);
        List<CompletableFuture<Object>> questions = new ArrayList<>();
        int threads = Runtime.getRuntime().availableProcessors();
        for (int i = 0; i < 2 * threads + 1; i++) {
            Run asked = founded("asked" + i, endless, "");
            questions.add(programs.begin(new Trial(asked.state(), EMPTY), SHELF, Runnable::run)
                    .toCompletableFuture());
        }
        assertThat(result(begin(founded("paying", endless, "")))
                        .answers()
                        .get(0)
                        .gas())
                .as("it takes long, too")
                .isEqualTo(LONG);
        assertThat(questions.stream().filter(CompletableFuture::isDone))
                .as("those that came before it")
                .hasSizeLessThanOrEqualTo(threads);
        for (CompletableFuture<Object> one : questions) {
            assertThat(one.join())
                    .isEqualTo(Answer.failed(Programs.TRIAL_GAS, "OUT_OF_GAS").json());
        }
    }

    @Test
    void prog21ProgramsThatNobodyAsksHoldNoMemory() {
        var forgetful = new Programs(Duration.ofMillis(1));
        for (int i = 0; i < 3; i++) {
            assertThat(forgetful.evaluate(founded("idle" + i, "x = 1"), SHELF)).isNotNull();
        }
        long end = Patience.until(20);
        while (forgetful.held() > 0 && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        assertThat(forgetful.held()).isZero();
    }
}
