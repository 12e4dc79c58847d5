package computer.autonet.process.host;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramRules;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.testkit.People;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.Test;

/** A host has computed what a process waits for, beside everything else that it does. */
class JobRunnerTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private static byte[] lua() {
        try (InputStream module = JobRunnerTest.class.getResourceAsStream("/computer/autonet/adapter/wasm/lua.wasm")) {
            return module.readAllBytes();
        } catch (IOException e) {
            throw new IllegalStateException("the module of this build cannot be read", e);
        }
    }

    private static Bytes founding(byte[] module) {
        return DataItem.sign(
                        People.ALICE,
                        Optional.empty(),
                        Optional.empty(),
                        List.of(
                                new Tag("Data-Protocol", "ao"),
                                new Tag("Type", "Process"),
                                new Tag("On-Boot", "Data"),
                                new Tag(
                                        "Module",
                                        ProgramState.text(BlobId.of(module).hash()))),
                        Bytes.of("return 6 * 7".getBytes(StandardCharsets.UTF_8)))
                .raw();
    }

    @Test
    void proc26Proc28AResultIsLoggedOnceItsBlobIsThereAndQuestionsLeaveNoTrace() throws Exception {
        byte[] lua = lua();
        Bytes founding = founding(lua);
        ProcessId id = ((MessageCodec.Accepted) MessageCodec.parse(founding)).target(People.GENESIS.networkId());
        try (var host = new HostFixture()) {
            ActorRef<Request> program = host.start(id, HostedKind.of(ProgramRules.KIND));
            assertThat(host.submit(program, founding)).isInstanceOf(Answer.Receipted.class);
            // It is acknowledged before anybody computes, and waits: the module is not at hand.
            assertThat(host.entries(id)).hasSize(1);
            host.blobs
                    .put(new java.io.ByteArrayInputStream(lua))
                    .toCompletableFuture()
                    .join();
            List<SealedEntry> entries = host.entries(id);
            for (long end = System.nanoTime() + LONG.toNanos(); entries.size() < 2 && System.nanoTime() < end; ) {
                host.answers.expectNoMessage(Duration.ofMillis(50));
                entries = host.entries(id);
            }
            var computed = (Input.Computed) entries.get(1).draft().input();
            var result = (ProgramRequest.Computed) computed.result();
            assertThat(new String(result.answers().get(0).reply().toArray(), StandardCharsets.UTF_8))
                    .contains("\"data\":\"42");

            Bytes question = Bytes.of("{\"Data\":\"\",\"Tags\":[]}".getBytes(StandardCharsets.UTF_8));
            program.tell(new Request.Consult(question, host.answers.getRef()));
            Answer.Computed answer = host.answers.expectMessageClass(Answer.Computed.class, LONG);
            assertThat(new String(answer.result().toArray(), StandardCharsets.UTF_8))
                    .contains("\"GasUsed\"");
            assertThat(host.entries(id)).hasSize(2);
        }
    }
}
