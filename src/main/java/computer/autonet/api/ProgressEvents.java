package computer.autonet.api;

import computer.autonet.support.Activity;
import computer.autonet.support.Notice;

/** Turns the reports of the services into {@link Progress}. */
final class ProgressEvents {
    private ProgressEvents() {}

    static Progress of(String line) {
        return Notice.in(line).map(ProgressEvents::of).orElseGet(() -> new Progress.Info(line));
    }

    static Progress of(Activity activity) {
        return new Progress.Status(activity.text(), activity.fraction(), activity.timeLeft());
    }

    static Progress of(Notice notice) {
        return notice.isWarning()
                ? new Progress.Warning(notice.message(), notice.line())
                : new Progress.Note(notice.message(), notice.line());
    }
}
