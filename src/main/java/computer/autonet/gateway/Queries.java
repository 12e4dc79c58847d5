package computer.autonet.gateway;

import com.google.protobuf.Message;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.StateCodec;
import computer.autonet.process.host.ProcessView;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.Head;
import java.util.concurrent.CompletionStage;

/** Reads the states of processes, and refuses ids of another kind and processes that were never created (GATE-07). */
public final class Queries {
    /** Of one table in one answer: as many as it holds with room to spare, at some hundred bytes each. */
    private static final int MAX_ROWS = 1_000;

    private final ProcessReads log;
    private final Hash network;

    Queries(ProcessReads log, Hash network) {
        this.log = log;
        this.network = network;
    }

    /**
     * A state in its protobuf form.
     *
     * @param domain such as an {@code autonet.v1.TaskState}
     * @param rows of its longest table
     */
    record Found<M extends Message>(Head head, M domain, int rows) {}

    /** The process of a kind that an owner has without anybody creating it. */
    ProcessId owned(Kind kind, Hash owner) {
        return ProcessId.owned(kind, network, owner);
    }

    /** @param type of the kind's state */
    <M extends Message> CompletionStage<Found<M>> state(ProcessId id, Class<M> type) {
        return state(id, type, Question.STATE);
    }

    /** @param type of the kind's state */
    <M extends Message> CompletionStage<Found<M>> state(ProcessId id, Class<M> type, Question question) {
        return view(id, question)
                .thenApply(view -> new Found<>(
                        Head.newBuilder()
                                .setProcess(Ids.toProto(id))
                                .setNextSlot(view.nextSlot())
                                .setEntryHash(Ids.bytes(view.head()))
                                .setStateRoot(Ids.bytes(view.root()))
                                .build(),
                        type.cast(StateCodec.domain(id.kind(), view.domain())),
                        view.rows()));
    }

    /** A state as its rules have it. */
    <S> CompletionStage<S> domain(ProcessId id, Class<S> type) {
        return state(id, Message.class)
                .thenApply(found -> type.cast(KindCodec.of(id.kind()).stateFromProto(found.domain())));
    }

    /** A project has a log before it is founded if it has refused a message, such as a stake sent to a mistyped id. */
    CompletionStage<ProjectState.Founded> project(ProcessId id) {
        return domain(id, ProjectState.class).thenApply(state -> {
            if (state instanceof ProjectState.Founded founded) {
                return founded;
            }
            throw notCreated(id);
        });
    }

    private static Problem notCreated(ProcessId id) {
        return Problem.of(
                Code.NO_SUCH_PROCESS,
                "nobody created " + id,
                "check the id against a receipt or list; a new process takes a moment to appear");
    }

    /** The nonce that a sender must use next with a process. */
    CompletionStage<Long> nextNonce(ProcessId id, Identity sender) {
        return view(id, Question.nonceOf(sender)).thenApply(ProcessView::nextNonce);
    }

    private CompletionStage<ProcessView> view(ProcessId id, Question question) {
        return log.query(id, question).thenApply(view -> {
            if (KindCodec.of(id.kind()).existence() instanceof Existence.CreatedBy
                    && view.nextSlot() == 0
                    && !NetworkCourt.isFromGenesis(id, network)) {
                throw notCreated(id);
            }
            return view;
        });
    }

    /** The part of each table that a request asks for (GATE-21). */
    static Question rows(GetProcessRequest request) {
        int from = request.getFromRow();
        int most = request.getMaxRows();
        if (from < 0 || most < 0) {
            throw Problem.of(
                    Code.INVALID_ARGUMENT,
                    "there are no " + most + " rows from row " + from + " on",
                    "count rows from 0");
        }
        return Question.rows(from, most == 0 ? MAX_ROWS : Math.min(most, MAX_ROWS));
    }

    /** An id of one kind from a request. */
    public static ProcessId idOf(Kind kind, computer.autonet.v1.ProcessId proto) {
        ProcessId id = Ids.fromProto(proto);
        if (id.kind() != kind) {
            throw Problem.of(Code.WRONG_TARGET, id + " is no " + kind.label(), "give the id of a " + kind.label());
        }
        return id;
    }
}
