package computer.autonet.cli.pipe;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.CliException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

/** CLI-22: reads the parent's messages and passes each to its call, until the input or the parent ends. */
public final class PipeServer {
    /** The first argument of the program. Its value is the version of the messages. */
    public static final String FLAG = "--pipe=1";

    /** More than the longest command line of an operating system. */
    private static final int MAX_MESSAGE_BYTES = 16 << 20;

    /** Time for cancelled trainings to close their journals. */
    private static final long STOP_SECONDS = 20;

    private final Map<Long, PipeCall> calls = new ConcurrentHashMap<>();
    private final LoadedModels models = new LoadedModels(Runtime.getRuntime().maxMemory() / 4);
    private final IdleParsers parsers = new IdleParsers();
    private final PrintStream out;
    private final ToIntBiFunction<Error, PrintWriter> errors;

    PipeServer(PrintStream out, ToIntBiFunction<Error, PrintWriter> errors) {
        this.out = out;
        this.errors = errors;
    }

    /**
     * Takes over the standard streams, and returns the exit status.
     *
     * @param parent its process id
     * @param errors reports an error of the JVM, and returns the call's status
     */
    public static int serve(String parent, ToIntBiFunction<Error, PrintWriter> errors) {
        System.setProperty("autonet.terminal.level", "ERROR");
        InputStream in = System.in;
        var server = new PipeServer(
                new PrintStream(new FileOutputStream(FileDescriptor.out), false, StandardCharsets.UTF_8), errors);
        System.setIn(InputStream.nullInputStream());
        System.setOut(System.err);

        var status = new CompletableFuture<Integer>();
        // Two threads, because a status can block on a full pipe.
        var timer = Executors.newScheduledThreadPool(2, DaemonThreads.named("autonet-pipe-timer"));
        var unusedStatus = timer.scheduleWithFixedDelay(
                () -> server.calls.values().forEach(PipeCall::sendStatus), 1, 1, TimeUnit.SECONDS);
        // A fork of the parent may keep the input open. In a container the parent is not visible.
        if (isAncestor(parent)) {
            var unusedWatch = timer.scheduleWithFixedDelay(
                    () -> {
                        if (!isAncestor(parent)) {
                            status.complete(0);
                        }
                    },
                    1,
                    1,
                    TimeUnit.SECONDS);
        }
        DaemonThreads.start("autonet-pipe", () -> {
            try {
                server.read(in);
                status.complete(0);
            } catch (IOException | IllegalArgumentException e) {
                // A parser's message may quote a password.
                System.err.println("PROGRAM_FAILED: a message is malformed or too long; use the SDK of this release");
            } finally {
                status.complete(CliException.OURS);
            }
        });
        status.join();
        server.stop();
        return status.join();
    }

    /** A killed process counts as alive until it is reaped, but loses its children at once. */
    private static boolean isAncestor(String pid) {
        return Stream.iterate(
                        ProcessHandle.current().parent(),
                        Optional::isPresent,
                        each -> each.flatMap(ProcessHandle::parent))
                .anyMatch(each -> Long.toString(each.orElseThrow().pid()).equals(pid));
    }

    /** Returns at the end of the input, also within a message. */
    void read(InputStream in) throws IOException {
        byte[] header = new byte[Integer.BYTES];
        while (in.readNBytes(header, 0, header.length) == header.length) {
            int length = ByteBuffer.wrap(header).getInt();
            if (length < 0 || length > MAX_MESSAGE_BYTES) {
                throw new IOException("message too long");
            }
            byte[] message = in.readNBytes(length);
            if (message.length == length) {
                dispatch(JSON.readTree(message));
            }
        }
    }

    private void dispatch(JsonNode message) throws IOException {
        long id = message.required("id").asLong();
        String type = message.required("type").asText();
        var replies = new PipeReplies(out, id);
        if (type.equals("open")) {
            calls.putIfAbsent(id, new PipeCall(replies, () -> calls.remove(id)));
            replies.send("ok", "");
            return;
        }
        PipeCall call = calls.get(id);
        if (call == null) {
            replies.end(PipeCall.CANCELLED);
            return;
        }
        switch (type) {
            case "file" ->
                call.append(
                        message.required("name").asText(),
                        Base64.getDecoder().decode(message.required("data").asText()),
                        room());
            case "folder" -> call.createFolder(message.required("parent").asText());
            case "run" -> call.start(new PipeCommand(message, call, models, parsers, errors)::run);
            case "sent" -> call.modelArrived();
            case "cancel" -> call.cancel();
            default -> throw new IOException("unknown message");
        }
    }

    /** The files of all calls may fill half of the heap. */
    private long room() {
        return Runtime.getRuntime().maxMemory() / 2
                - calls.values().stream().mapToLong(PipeCall::bytes).sum();
    }

    /** The calls' folders are deleted afterwards, at exit, when nothing writes to them any more. */
    private void stop() {
        CompletableFuture.allOf(calls.values().stream().map(PipeCall::interrupt).toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
                .join();
    }
}
