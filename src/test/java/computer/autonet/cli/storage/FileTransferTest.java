package computer.autonet.cli.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.HostPort;
import computer.autonet.cli.AtAShell;
import computer.autonet.client.Failing;
import computer.autonet.client.NodeGateway;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.v1.GetBlobRequest;
import computer.autonet.v1.GetBlobResponse;
import computer.autonet.v1.PutBlobRequest;
import io.grpc.Status;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.NotUsed;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Sink;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** A file of 4 MiB on its way to one of two gateways and back. */
class FileTransferTest extends AtAShell {
    private static final HostPort FIRST = new HostPort("first", 1);

    /** Of 64 KiB: half of the file. */
    private static final int CHUNKS = 32;

    private final byte[] content = new byte[4 << 20];
    private final BlobId id;
    private final StringWriter said = new StringWriter();

    /** The first line that tells how long it takes. */
    private final CompletableFuture<String> told = new CompletableFuture<>();

    private Materializer materializer;

    FileTransferTest() {
        new Random(5).nextBytes(content);
        id = BlobId.of(content);
    }

    @BeforeEach
    void connect() {
        materializer = SystemMaterializer.get(shell.system).materializer();
    }

    private OutputOptions output() {
        var output = new OutputOptions();
        new CommandLine(output.command).setErr(new PrintWriter(said) {
            @Override
            public void println(String line) {
                super.println(line);
                if (line.contains("left")) {
                    told.complete(line);
                }
            }
        });
        return output;
    }

    /** @param first stands in the way of the first gateway */
    private <T> T run(Failing.Fault first, FileTransfer.Work<T> work) throws IOException {
        var gateway = new GatewayOptions();
        gateway.gateway.gateway = FIRST + ",second:2";
        return FileTransfer.run(
                gateway,
                (place, timeout) -> new Session(
                        new NodeGateway(
                                place.address().equals(FIRST) ? Failing.gateway(shell.network, first) : shell.network,
                                materializer),
                        place.address(),
                        timeout,
                        () -> {}),
                output(),
                work);
    }

    /** Stands still after the first half until somebody was told how long it takes. */
    private <T> Source<T, NotUsed> slowly(Source<T, NotUsed> chunks) {
        var passed = new AtomicInteger();
        return chunks.mapAsync(
                1,
                chunk -> passed.incrementAndGet() <= CHUNKS
                        ? CompletableFuture.completedFuture(chunk)
                        : told.thenApply(line -> chunk));
    }

    private void store() {
        shell.network
                .putBlob(Source.single(PutBlobRequest.newBuilder()
                        .setChunk(ByteString.copyFrom(content))
                        .build()))
                .toCompletableFuture()
                .join();
    }

    private Source<GetBlobResponse, NotUsed> stored(Object request) {
        return shell.network.getBlob((GetBlobRequest) request);
    }

    @SuppressWarnings("unchecked")
    private static Source<PutBlobRequest, NotUsed> sent(Object request) {
        return (Source<PutBlobRequest, NotUsed>) request;
    }

    @Test
    void whoFetchesAFileIsToldHowLongItWillTake() throws IOException {
        store();
        Path file = temp.resolve("back");
        run((method, request, real) -> slowly(stored(request)), (session, transfer) -> transfer.get(id, file));
        assertThat(file).hasBinaryContent(content);
        assertThat(told.join()).matches("2\\.0 of 4\\.0 MiB, [0-9.]+ MiB/s, \\d+ s left");
    }

    @Test
    void whoSendsAFileIsToldHowLongItWillTake() throws IOException {
        Path file = Files.write(temp.resolve("file"), content);
        run(
                (method, request, real) ->
                        method.equals("putBlob") ? shell.network.putBlob(slowly(sent(request))) : real.call(),
                (session, transfer) -> transfer.put(id, file, content.length, Bytes.EMPTY));
        assertThat(shell.network.blob(id.hash())).isEqualTo(content);
        assertThat(told.join()).matches("2\\.\\d of 4\\.0 MiB, [0-9.]+ MiB/s, \\d+ s left");
    }

    @Test
    void stor17WhenAGatewayEndsTheNextOneSendsWhatIsMissing() throws IOException {
        store();
        Path file = temp.resolve("back");
        long moved = run(
                (method, request, real) ->
                        stored(request).take(CHUNKS).concat(Source.failed(Status.UNAVAILABLE.asRuntimeException())),
                (session, transfer) -> {
                    transfer.get(id, file);
                    return transfer.movedBytes();
                });
        assertThat(file).hasBinaryContent(content);
        assertThat(moved).as("no byte came twice").isEqualTo(content.length);
        assertThat(said.toString()).contains("first:1 stopped responding; continuing at second:2");
    }

    @Test
    void stor17WhenAGatewayEndsTheNextOneIsSentAll() throws IOException {
        Path file = Files.write(temp.resolve("file"), content);
        run(
                (method, request, real) -> method.equals("putBlob")
                        ? sent(request)
                                .take(CHUNKS)
                                .runWith(Sink.ignore(), materializer)
                                .thenCompose(
                                        done -> CompletableFuture.failedFuture(Status.UNAVAILABLE.asRuntimeException()))
                        : real.call(),
                (session, transfer) -> transfer.put(id, file, content.length, Bytes.EMPTY));
        assertThat(shell.network.blob(id.hash())).isEqualTo(content);
        assertThat(said.toString()).contains("first:1 stopped responding; continuing at second:2");
    }
}
