package computer.autonet.engine.work;

import computer.autonet.base.ProcessId;
import computer.autonet.client.Replica;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.Heartbeat;
import computer.autonet.protocol.law.Law;
import java.util.concurrent.CompletionStage;

/** Stops a proposer from taking its turn while the validator set is not checkpointing its project (CERT-13). */
final class CheckpointLiveness implements AutoCloseable {
    private final ParticipantContext context;
    private final FollowedLog committee;
    private final Runnable wake;

    private Heartbeat heartbeat = Heartbeat.STEADY;
    private boolean stopped;

    /** Whether it is woken when the heartbeat may have stopped: no log says so. */
    private boolean waiting;

    CheckpointLiveness(ParticipantContext context, FollowedLog committee, Runnable wake) {
        this.context = context;
        this.committee = committee;
        this.wake = wake;
    }

    CompletionStage<Boolean> beats(Replica project) {
        return context.network()
                .network()
                .thenCompose(info -> committee
                        .follow(ProcessId.committee(info.id()))
                        .thenCombine(
                                context.network().law(),
                                (seen, law) -> look(
                                        (CommitteeState) seen.state(),
                                        project.timestampMillis(),
                                        info.nowMillis(),
                                        law)));
    }

    private synchronized boolean look(CommitteeState state, long newestMillis, long nowMillis, Law law) {
        heartbeat = heartbeat.after(state.certification(), newestMillis);
        boolean had = stopped;
        stopped = heartbeat.hasStopped(nowMillis, law);
        if (stopped && !had) {
            context.tell(new WorkEvent.Halted(heartbeat.owedMillis()));
        }
        if (!stopped && !waiting && heartbeat.owedMillis() > 0) {
            waiting = true;
            context.network()
                    .timer()
                    .after(heartbeat.stopsMillis(law) - nowMillis)
                    .execute(this::lookAgain);
        }
        return !stopped;
    }

    private void lookAgain() {
        synchronized (this) {
            waiting = false;
        }
        wake.run();
    }

    @Override
    public void close() {
        committee.close();
    }
}
