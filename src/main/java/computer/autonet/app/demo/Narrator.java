package computer.autonet.app.demo;

import computer.autonet.base.Identity;
import computer.autonet.cli.progress.Screen;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.protocol.role.Role;

/** Shows in the status line what participants are doing. */
record Narrator(DemoParticipants cast, Screen screen) implements WorkListener {
    @Override
    public void on(Identity who, Role role, WorkEvent event) {
        String name = cast.nameOf(who);
        if (event instanceof WorkEvent.Training t) {
            screen.status(
                    "round %d  %s trains, step %d of %d, loss %.3f",
                    t.round(), name, t.step(), t.steps(), t.lossNats());
        } else if (event instanceof WorkEvent.Measuring m) {
            screen.status("round %d  %s evaluates model %d of %d", m.round(), name, m.model(), m.models());
        } else if (event instanceof WorkEvent.Proposed p) {
            screen.status("round %d  %s proposes and commits to a held-out set", p.round(), name);
        } else if (event instanceof WorkEvent.Committed c) {
            screen.status("round %d  %s has committed its update", c.round(), name);
        } else if (event instanceof WorkEvent.TruthRevealed t) {
            screen.status("round %d  %s reveals the held-out set", t.round(), name);
        } else if (event instanceof WorkEvent.Revealed r) {
            screen.status("round %d  %s reveals its update", r.round(), name);
        } else if (event instanceof WorkEvent.Opened o) {
            screen.status("round %d  %s reveals its vote", o.round(), name);
        } else if (event instanceof WorkEvent.Averaged a) {
            screen.status("round %d  %s attests the average", a.round(), name);
        } else if (event instanceof WorkEvent.Misbehaved m) {
            screen.status("round %d  %s %s", m.round(), name, m.how());
        } else if (event instanceof WorkEvent.Troubled t) {
            screen.status("%s tries again: %s", name, t.what());
        } else if (event instanceof WorkEvent.Failed failed) {
            screen.line("%s gave up: %s", name, failed.what());
        } else if (event instanceof WorkEvent.Staked) {
            screen.status("%s locks its stake", name);
        }
    }
}
