package computer.autonet.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.LogCursor;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestSystems;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrunedAnswersTest {
    private static final int MESSAGES = 600;

    /** A program whose clock sends it two messages for each computation. Each answer's gas is its number. */
    private static ProcessId run(KernelNetwork network) {
        Bytes spawn = DataItem.sign(
                        Settlers.ADA,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(
                                new Tag("Data-Protocol", "ao"),
                                new Tag("Variant", "ao.TN.1"),
                                new Tag("Type", "Process"),
                                new Tag("Module", ProgramState.text(Hash.digest("module"))),
                                new Tag("Cron-Interval", "1-second")),
                        Bytes.EMPTY)
                .raw();
        network.offer(spawn);
        ProcessId program = ((MessageCodec.Accepted) MessageCodec.parse(spawn)).target(network.genesis.networkId());
        for (int number = 1; number < MESSAGES; number++) {
            network.nowMillis += 1_000;
            network.handle(program, new Input.Tick(network.nowMillis));
            if (number % 2 == 1) {
                var result = new ProgramRequest.Computed(
                        number - 1, List.of(answer(number - 1), answer(number)), Hash.digest(), Optional.empty());
                assertThat(network.handle(program, new Input.Computed(result))).isInstanceOf(Outcome.Record.class);
            }
        }
        return program;
    }

    private static Answer answer(long gas) {
        return new Answer(gas, "", Bytes.EMPTY, false, List.of(), List.of());
    }

    @ParameterizedTest
    @CsvSource({"3, 300", "4, 172"})
    void prog25OldComputationsLeaveTheStateAndTheirAnswersAreStillFound(int version, int rows) {
        var network = new KernelNetwork(List.of(Settlers.ADA), Law.FIRST.with(Parameter.RULES_VERSION, version));
        ProcessId program = run(network);
        assertThat(network.state(program, ProgramState.class).answers()).hasSize(rows);
        var repeated = new ProgramRequest.Computed(0, List.of(answer(0)), Hash.digest(), Optional.empty());
        assertThat(network.handle(program, new Input.Computed(repeated))).isInstanceOf(Outcome.Stale.class);

        ProcessState<?> state =
                new LogCursor(network, network.genesis, program).advance(Long.MAX_VALUE, (before, entry) -> {});
        var read = new AtomicInteger();
        var log = new ScriptedLog() {
            @Override
            public CompletionStage<ProcessView> query(ProcessId process, Question question) {
                return CompletableFuture.completedFuture(ProcessView.of(state, question));
            }
        };
        log.entries = slot -> Source.from(network.entries(program, slot)).map(entry -> {
            read.incrementAndGet();
            return entry;
        });
        ActorSystem system = TestSystems.classic("answers");
        try {
            var answers = new ProgramAnswers(log, new SentMessages(), Materializer.matFromSystem(system));
            for (long number : new long[] {0, 1, 2, 131, 255, 256, MESSAGES - 1}) {
                read.set(0);
                assertThat(Local.await(answers.answer(program, number), 60).answer())
                        .isEqualTo(answer(number));
                assertThat(read).hasValueLessThan(60);
            }
        } finally {
            system.terminate();
        }
    }
}
