package computer.autonet.adapter.wasm;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.port.Evaluator;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.protocol.process.Result;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.protocol.program.TrainedModel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Fetches the log and the blobs that a request names, and has them computed (FUNC-05). */
final class LogResolver extends MeteredRows {
    /** A program can name any blob as its module or model. */
    private static final int MAX_MODULE_BYTES = 32 << 20;

    /** A whole memory, with its page numbers and tables. */
    private static final int MAX_IMAGE_BYTES = 72 << 20;

    /** Blobs are fetched beforehand, so that the shared compiler thread never waits for the network. */
    private record Fetched(Map<BlobId, Bytes> blobs) implements Evaluator.Shelf {
        @Override
        public Optional<Bytes> blob(BlobId id) {
            return Optional.ofNullable(blobs.get(id));
        }

        @Override
        public BlobId keep(Bytes content) {
            return BlobId.of(content.toArray());
        }
    }

    private final ProgramLogs logs;

    LogResolver(ProgramLogs logs) {
        this.logs = logs;
    }

    @Override
    int maxRows() {
        return 1;
    }

    @Override
    long gasLimit(Bytes row) {
        return LogRequest.parse(row).gas();
    }

    @Override
    Result compute(Bytes row, Runnable checkTime) {
        LogRequest request = LogRequest.parse(row);
        ProgramLogs.History history = logs.read(request.program(), request.message(), request.snapshot());
        LogRequest.require(history.chain().equals(request.chain()), "the log has another chain hash at this message");
        ProgramLogs.Snapshot snapshot = history.snapshots().get(request.snapshot());
        LogRequest.require(
                snapshot != null || request.snapshot() == 0,
                "the log has no snapshot at message " + request.snapshot());

        Spawn spawn = history.state().spawn().orElseThrow();
        var shelf = new Fetched(new HashMap<>());
        Stream.concat(Stream.of(spawn.module()), spawn.model().map(TrainedModel::blob).stream())
                .forEach(id -> logs.blob(id, MAX_MODULE_BYTES)
                        .ifPresent(content -> shelf.blobs().put(id, content)));
        CompiledModule code = Programs.checkedCode(spawn.module(), shelf)
                .orElseThrow(
                        () -> unsupported("the program's module cannot run safely", "check it with program publish"));
        var replay = new MessageReplay(history, shelf, checkTime);
        ProgramComputer computer = snapshot == null
                ? new ProgramComputer(code)
                : load(code, snapshot)
                        .or(() -> WasmEnvironment.onOwnThread(() -> replay.rebuild(code, snapshot)))
                        .orElseThrow(() ->
                                unsupported("the snapshot does not follow from the log", "resolve with --from-start"));
        return WasmEnvironment.onOwnThread(() -> replay.resolve(computer, request));
    }

    /** Empty if the snapshot was deleted (PROG-18), or is not the recorded memory. */
    private Optional<ProgramComputer> load(CompiledModule code, ProgramLogs.Snapshot snapshot) {
        var computer = new ProgramComputer(code);
        for (BlobId id : snapshot.image().blobs()) {
            try {
                computer.load(logs.blob(id, MAX_IMAGE_BYTES).orElse(Bytes.EMPTY));
            } catch (IllegalArgumentException notAnImage) {
                return Optional.empty();
            }
        }
        return Optional.of(computer).filter(loaded -> loaded.root().equals(snapshot.root()));
    }

    /** A juror abstains on this code, because the provider may have had a snapshot that is now deleted. */
    private static InvalidRequestException unsupported(String problem, String remedy) {
        return new InvalidRequestException("MODEL_UNSUPPORTED", problem, remedy);
    }
}
