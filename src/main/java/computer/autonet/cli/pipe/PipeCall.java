package computer.autonet.cli.pipe;

import computer.autonet.api.Progress;
import computer.autonet.base.TerminalText;
import computer.autonet.port.file.IoFailure;
import computer.autonet.port.file.PrivateFolder;
import computer.autonet.port.file.Renames;
import computer.autonet.service.predict.MemoryFiles;
import computer.autonet.support.DaemonThreads;
import computer.autonet.terminal.CliException;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The state of one call: its files in memory, its temporary folder and its thread. The server's reader drives it. */
final class PipeCall {
    static final int CANCELLED = 130;

    /** Starts an argument that names a file of the call. No real path has this character. */
    private static final String IN_MEMORY = "\0";

    private static final List<Path> PIPES = List.of(Path.of("/dev/stdin"), Path.of("/dev/stdout"));

    final PipeReplies replies;
    private final Runnable forget;
    private final MemoryFiles files = new MemoryFiles();
    private final CountDownLatch model = new CountDownLatch(1);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final List<PrivateFolder> folders = new ArrayList<>();
    private final Map<String, PrivateFolder> spilled = new ConcurrentHashMap<>();
    private long bytes;
    private volatile @Nullable Thread thread;
    private volatile String status = "";

    PipeCall(PipeReplies replies, Runnable forget) {
        this.replies = replies;
        this.forget = forget;
    }

    long bytes() {
        return bytes;
    }

    void append(String name, byte[] data, long room) throws IOException {
        // A model's files must stay in one folder, and have to fit in the heap anyway.
        if (spilled.containsKey(name) || (data.length > room && name.matches("\\w+"))) {
            spill(name, data);
            return;
        }
        if (data.length > room) {
            replies.send(
                    "refused",
                    "DATASET_TOO_LARGE: " + name
                            + " does not fit in half of the program's heap; save it and give its path, or raise AUTONET_HEAP");
            return;
        }
        Path file = files.path(name).toAbsolutePath();
        Files.createDirectories(file.getParent());
        Files.write(file, data, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        bytes += data.length;
        replies.send("ok", "");
    }

    /** Continues a frame that outgrows the heap in a file, which is deleted when the call or the program ends. */
    private void spill(String name, byte[] data) {
        try {
            Path inMemory = files.path(name);
            if (!spilled.containsKey(name)) {
                spilled.put(name, PrivateFolder.temporary());
            }
            Path file = path(IN_MEMORY + name);
            if (Files.exists(inMemory)) {
                Renames.move(inMemory, file);
                bytes -= Files.size(file);
            }
            Files.write(file, data, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            replies.send("ok", "");
        } catch (IOException e) {
            replies.send("refused", "FILE_NOT_WRITTEN: " + IoFailure.of(e));
        }
    }

    /** The path that an argument names. */
    Path path(String argument) {
        if (argument.startsWith(IN_MEMORY)) {
            String name = argument.substring(1);
            PrivateFolder folder = spilled.get(name);
            return folder == null ? files.path(name) : folder.path().resolve(name);
        }
        Path path = Path.of(argument);
        if (PIPES.contains(path)) {
            throw new CommandLine.TypeConversionException(argument + " is the program's connection to its caller");
        }
        return path;
    }

    /** Sends a text file that the command has written to memory. */
    void sendResult(String name) throws IOException {
        try (Reader text = Files.newBufferedReader(files.path(name));
                Writer out = replies.writer("result")) {
            text.transferTo(out);
        }
        Files.delete(files.path(name));
    }

    /** The folder is deleted when the call is cancelled or the program ends. */
    void createFolder(String parent) {
        try {
            var folder = PrivateFolder.in(Path.of(parent), "autonet-");
            folders.add(folder);
            replies.send("ok", folder.path().toString());
        } catch (IOException e) {
            replies.send("refused", "FILE_NOT_WRITTEN: " + IoFailure.of(e, Path.of(parent)));
        }
    }

    void start(IntSupplier command) {
        thread = DaemonThreads.start("autonet-call", () -> {
            int exit = CliException.OURS;
            try {
                exit = command.getAsInt();
            } finally {
                end(exit);
            }
        });
    }

    /** Asks for the remaining files of a model that the parent holds in memory. */
    void fetchModel() throws InterruptedException {
        replies.send("model", "");
        model.await();
    }

    void modelArrived() {
        model.countDown();
    }

    /** Sends the events of CLI-20. */
    void report(Progress event) {
        if (event instanceof Progress.Status) {
            status = event.text().replace(IN_MEMORY, "");
        } else if (event instanceof Progress.Warning warning) {
            replies.send("warning", TerminalText.escape(warning.message()));
        } else {
            replies.send("line", TerminalText.escape(event.text().replace(IN_MEMORY, "")));
        }
    }

    void sendStatus() {
        if (thread != null) {
            replies.send("status", TerminalText.escape(status));
        }
    }

    /** The result completes when no command is running. */
    CompletableFuture<Boolean> interrupt() {
        Thread running = thread;
        if (running == null) {
            return CompletableFuture.completedFuture(true);
        }
        running.interrupt();
        return ended;
    }

    void cancel() {
        if (!interrupt().isDone()) {
            return;
        }
        delete(folders);
        end(CANCELLED);
    }

    private void delete(Collection<PrivateFolder> temporary) {
        for (PrivateFolder folder : temporary) {
            try {
                folder.close();
            } catch (IOException | UncheckedIOException e) {
                replies.send("err", folder.path() + " was left behind: " + IoFailure.reason(e) + "\n");
            }
        }
    }

    private void end(int exit) {
        delete(spilled.values());
        forget.run();
        ended.complete(true);
        replies.end(exit);
    }
}
