package computer.autonet.engine.sync;

import com.google.protobuf.ByteString;
import computer.autonet.audit.CertifiedLogs;
import computer.autonet.base.Hash;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.CertifiedAnswers;
import computer.autonet.codec.CheckpointProof;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.process.ProcessState;
import computer.autonet.v1.ProofQuery;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proves states against the newest checkpoint that a certifier has reached, without ever blocking it (PROOF-09). Thread-safe. */
public final class ProofSource {
    private static final Logger LOG = LoggerFactory.getLogger(ProofSource.class);

    /** Saves reading and hashing a resting state again for each request. */
    private static final int CACHED_STATES = 32;

    private record View(
            SignedCertificate checkpoint,
            ProcessId committee,
            CertifiedHeads heads,
            Function<ProcessId, ProcessState<?>> states) {}

    private final Map<ProcessId, ProcessState<?>> cached = Collections.synchronizedMap(new LruMap<>(CACHED_STATES));
    private final AtomicBoolean asked = new AtomicBoolean();
    private volatile @Nullable View view;

    /** Call it on the thread that owns the logs, which must have this checkpoint's roots. */
    public void publish(SignedCertificate checkpoint, ProcessId committee, CertifiedLogs logs) {
        view = new View(checkpoint, committee, logs.heads(), logs.concurrentStates());
    }

    /** Serves nothing until the next {@link #publish}, so that clients go on to a source that is current. */
    public void withdraw() {
        view = null;
    }

    /** Whether a client has asked since the last call. */
    public boolean takeDemand() {
        return asked.getAndSet(false);
    }

    /** An {@code autonet.v1.CertifiedAnswer}; empty if there is none now. Blocks on the disk. */
    ByteString answer(ProofQuery query) {
        asked.set(true);
        View now = view;
        if (now == null) {
            return ByteString.EMPTY;
        }
        Certificate certificate = now.checkpoint().certificate();
        try {
            var answer = CertifiedAnswers.write(query, now.heads(), process -> state(now, process));
            if (!query.getKnownCheckpoint().equals(Ids.bytes(certificate.id()))) {
                answer.setCheckpoint(
                        CheckpointProof.encode(now.checkpoint(), state(now, now.committee()), now.heads()));
            }
            return answer.setNumber(certificate.number()).build().toByteString();
        } catch (RuntimeException e) {
            // The query is malformed, or the certifier is replacing the states.
            LOG.debug("no proof is served", e);
            return ByteString.EMPTY;
        }
    }

    private ProcessState<?> state(View now, ProcessId process) {
        Hash head = Tables.at(now.heads().heads(), process);
        ProcessState<?> state = cached.get(process);
        if (state == null || !state.head().equals(head)) {
            state = now.states().apply(process);
            cached.put(process, state);
        }
        if (!state.head().equals(head)) {
            throw new IllegalStateException("the state of " + process + " is of another checkpoint");
        }
        return state;
    }
}
