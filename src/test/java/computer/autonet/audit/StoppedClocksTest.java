package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.program.Letter;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.testkit.Recounted;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A program with a clock that ticks each minute, and gas for a few messages an hour. */
class StoppedClocksTest {
    private static final SigningKey ALICE = KernelNetwork.key("alice");
    private static final long MINUTE = 60_000;

    @TempDir
    private Path temp;

    private static KernelNetwork network(long hourlyGas) {
        var network = new KernelNetwork(List.of(ALICE), Law.FIRST.with(Parameter.PROGRAM_HOURLY_GAS, hourlyGas));
        byte[] counter = ProgramsTest.module("/computer/autonet/app/bench/counter.wasm");
        network.blobs.put(BlobId.of(counter), counter);
        return network;
    }

    private static ProcessId spawn(KernelNetwork network) {
        BlobId counter = network.blobs.keySet().iterator().next();
        Bytes founding = DataItem.sign(
                        ALICE,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(
                                new Tag("Data-Protocol", "ao"),
                                new Tag("Type", "Process"),
                                new Tag("Module", ProgramState.text(counter.hash())),
                                new Tag("Cron-Interval", "1-minute"),
                                new Tag("Cron-Tag-Action", "Tick")),
                        Bytes.EMPTY)
                .raw();
        assertThat(network.offer(founding)).isInstanceOf(Outcome.Record.class);
        return ((MessageCodec.Accepted) MessageCodec.parse(founding)).target(network.genesis.networkId());
    }

    /** What the program was told since it was founded, such as "Tick 1" in minute 1. */
    private static List<String> told(KernelNetwork network, ProcessId program) {
        List<String> told = new ArrayList<>();
        for (Letter letter : network.state(program, ProgramState.class).inbox().values()) {
            letter.tag("Action")
                    .ifPresent(action ->
                            told.add((letter.timestampMillis() - KernelNetwork.START_MILLIS) / MINUTE + " " + action
                                    + letter.tag("Cron").map(tick -> " " + tick).orElse("")));
        }
        return told;
    }

    @Test
    void prog07Prog08Prog10AClockWithoutGasStopsAndSaysSoAndGoesOnWithSome() throws Exception {
        KernelNetwork network = network(800_000);
        ProcessId program = spawn(network);
        network.elapse(59 * MINUTE);
        int ticks = told(network, program).size() - 1;
        assertThat(told(network, program))
                .endsWith(ticks + " Tick " + ticks, ticks + 1 + " Cron-Stopped")
                .hasSizeLessThan(50);
        network.elapse(MINUTE);
        assertThat(told(network, program)).hasSize(ticks + 2).endsWith("60 Tick " + (ticks + 1));

        network.elapse(49 * MINUTE);
        assertThat(network.state(program, ProgramState.class).isStopped()).isTrue();
        network.submit(
                ALICE, network.account(ALICE), ProgramRequest.Fuel.of(program, Amount.ofTokens(1), network.nowMillis));
        network.elapse(MINUTE);
        ticks = told(network, program).size() - 2;
        assertThat(told(network, program)).endsWith("109 Tick " + (ticks - 1), "110 Tick " + ticks);
        assertThat(network.state(program, ProgramState.class).answered())
                .isEqualTo(network.state(program, ProgramState.class).next());

        Path folder = temp.resolve("export");
        new Exporter(network, line -> {}).write(folder);
        assertThat(new Verifier(new ExportFolder(folder)).verify().problem()).isEmpty();
        assertThat(Recounted.programChain(new ExportFolder(folder).log(program)))
                .endsWith(network.state(program, ProgramState.class).chain().toHex());
    }

    @Test
    void prog07Prog10WhereNoGasIsFreeAProgramIsToldOnceOnly() {
        KernelNetwork network = network(0);
        ProcessId program = spawn(network);
        network.elapse(300 * MINUTE);
        assertThat(told(network, program)).containsExactly("1 Cron-Stopped");
    }
}
