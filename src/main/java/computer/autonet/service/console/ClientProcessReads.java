package computer.autonet.service.console;

import computer.autonet.base.Bytes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Failures;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.Ids;
import computer.autonet.gateway.ProcessReads;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.process.Code;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.ReadEntriesRequest;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.apache.pekko.stream.javadsl.Source;

/** States and logs through a client, which proves them. */
record ClientProcessReads(Supplier<NetworkClient> client) implements ProcessReads {
    @Override
    public CompletionStage<ProcessView> query(ProcessId process, Question question) {
        var request = GetProcessRequest.newBuilder()
                .setProcess(Ids.toProto(process))
                .setFromRow(question.fromRow())
                .setMaxRows(question.maxRows())
                .build();
        return client.get()
                .gateway()
                .getProcess(request)
                .thenApply(found -> new ProcessView(
                        found.getHead().getNextSlot(),
                        Ids.hash(found.getHead().getEntryHash()),
                        Ids.hash(found.getHead().getStateRoot()),
                        0,
                        found.getRows(),
                        Ids.bytes(found.getState())))
                // Callers skip a process whose read ends in a Problem, which must not hide a failed proof.
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(
                        Failures.refusal(failure)
                                        .filter(refused -> refused.is(Code.NO_SUCH_PROCESS))
                                        .isPresent()
                                ? ConsoleProblems.of(failure)
                                : failure));
    }

    @Override
    public Source<Bytes, NotUsed> entries(ProcessId process, long fromSlot) {
        return read(process, fromSlot, 0);
    }

    @Override
    public Source<Bytes, NotUsed> entry(ProcessId process, long slot) {
        return read(process, slot, 1);
    }

    private Source<Bytes, NotUsed> read(ProcessId process, long fromSlot, int maxEntries) {
        var request = ReadEntriesRequest.newBuilder()
                .setProcess(Ids.toProto(process))
                .setFromSlot(fromSlot)
                .setMaxEntries(maxEntries)
                .build();
        return JavaFlowSupport.Source.fromPublisher(client.get().gateway().readEntries(request))
                .map(answer -> Ids.bytes(answer.getEntry()));
    }
}
