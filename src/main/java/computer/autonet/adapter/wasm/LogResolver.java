package computer.autonet.adapter.wasm;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.port.Evaluator;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.ProgramLogs;
import computer.autonet.protocol.process.Result;
import computer.autonet.protocol.program.Spawn;
import computer.autonet.protocol.program.TrainedModel;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Fetches the log and the blobs that a request names, and has them computed (FUNC-05). */
final class LogResolver extends MeteredRows {
    /** A program can name any blob as its model. */
    private static final int MAX_MODEL_BYTES = 32 << 20;

    /** A whole memory, with its page numbers and tables. */
    private static final int MAX_IMAGE_BYTES = 72 << 20;

    /** Blobs are fetched beforehand, so that a program's thread never waits for the network. */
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
        spawn.model()
                .map(TrainedModel::blob)
                .ifPresent(id -> logs.blob(id, MAX_MODEL_BYTES)
                        .ifPresent(content -> shelf.blobs().put(id, content)));
        CompiledModule code = code(spawn.module(), shelf, checkTime)
                .orElseThrow(() -> unsupported(
                        "the program's module is missing, unusable or larger than 4 MiB",
                        "check the log with program export and verify"));
        var replay = new MessageReplay(history, shelf, checkTime);
        ProgramComputer computer = snapshot == null
                ? new ProgramComputer(code)
                : load(code, snapshot)
                        .or(() -> CancellableCall.run(() -> replay.rebuild(code, snapshot), checkTime))
                        .orElseThrow(() ->
                                unsupported("the snapshot does not follow from the log", "resolve with --from-start"));
        return CancellableCall.run(() -> replay.resolve(computer, request), checkTime);
    }

    /** Buyers choose the modules, so only the bundled ones stay compiled after a request. */
    private Optional<CompiledModule> code(BlobId module, Fetched shelf, Runnable checkTime) {
        if (Lua.BY_NAME.values().stream()
                .anyMatch(bundled -> BlobId.of(bundled.toArray()).equals(module))) {
            return Programs.checkedCode(module, shelf);
        }
        return logs.blob(module, MarketFunction.MAX_MODULE_BYTES)
                .flatMap(bytes -> CancellableCall.run(() -> compile(bytes), checkTime));
    }

    private static Optional<CompiledModule> compile(Bytes module) {
        try {
            return Optional.of(CompiledModule.compiled(module.toArray(), Optional.empty()));
        } catch (UnusableModule e) {
            return Optional.empty();
        }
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
