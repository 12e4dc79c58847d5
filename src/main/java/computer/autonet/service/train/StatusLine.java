package computer.autonet.service.train;

import computer.autonet.support.Activity;

/** Joins a training's stage, such as its round, with the metered phase that runs inside it. Not thread-safe. */
public final class StatusLine {
    private Activity stage = Activity.NONE;
    private Activity phase = Activity.NONE;

    /** Returns what to show now. */
    public Activity stage(Activity next) {
        stage = next;
        return next.equals(Activity.NONE) ? next : joined();
    }

    /** Returns what to show now. Until it ends, a phase replaces the stage's detail, which follows its first colon. */
    public Activity phase(Activity next) {
        phase = next;
        return joined();
    }

    private Activity joined() {
        if (phase.equals(Activity.NONE)) {
            return stage;
        }
        String heading = stage.text().isEmpty() ? "" : stage.text().split(": ", 2)[0] + ": ";
        Activity measured = stage.timeLeft().isPresent() ? stage : phase;
        return new Activity(heading + phase.text(), measured.fraction(), measured.timeLeft());
    }
}
