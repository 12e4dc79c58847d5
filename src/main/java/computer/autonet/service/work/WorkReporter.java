package computer.autonet.service.work;

import computer.autonet.base.Durations;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.LruMap;
import computer.autonet.base.ProcessId;
import computer.autonet.engine.work.training.WorkEvent;
import computer.autonet.engine.work.training.WorkListener;
import computer.autonet.engine.work.training.timing.DutyTimes;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.role.Role;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** Prints participants' progress and errors. An error is printed once, not at every retry. */
public final class WorkReporter implements WorkListener {
    private final Console console;
    private final boolean acts;
    /** What each participant has in its way: of a coordinator, it can be something for its projects and something for the committee. */
    private final Map<String, Set<String>> troubles = new ConcurrentHashMap<>();

    private final Set<Integer> rounds = new TreeSet<>();

    /** The latest reason printed for each project, which all of a node's participants in it report. */
    private final Map<ProcessId, String> waits = new LruMap<>(ProjectWork.MAX_PROJECTS);

    /** @param acts whether each act is printed, too */
    public WorkReporter(Console console, boolean acts) {
        this.console = console;
        this.acts = acts;
    }

    /** How many rounds had an act of a participant. */
    public synchronized int rounds() {
        return rounds.size();
    }

    @Override
    public void on(Identity who, Role role, WorkEvent event) {
        String name = role.label() + " " + who.brief();
        if (event instanceof WorkEvent.Troubled troubled) {
            trouble(name, troubled.what());
            return;
        }
        if (event instanceof WorkEvent.Warned warned) {
            console.say(
                    "warning",
                    name + ": " + warned.what(),
                    report -> report.with("who", name).with("what", warned.what()));
            return;
        }
        if (event instanceof WorkEvent.Failed failed) {
            console.say(
                    "failed",
                    name + " gave up: " + failed.what(),
                    report -> report.with("who", name).with("what", failed.what()));
            return;
        }
        if (event instanceof WorkEvent.Halted halted) {
            Instant since = Instant.ofEpochMilli(halted.sinceMillis());
            isNew(name, "halted");
            console.say(
                    "halted",
                    name + " is paused: no checkpoint covers events since " + since
                            + "; it resumes automatically when two thirds of the validators' stake sign again "
                            + "(committee show)",
                    report -> report.with("who", name).with("since", since.toString()));
            return;
        }
        // These four say nothing about whether a trouble is over.
        if (event instanceof WorkEvent.Timed timed) {
            if (acts) {
                speed(name, timed);
            }
            return;
        }
        if (event instanceof WorkEvent.Locking locking) {
            announce(name, role, locking);
            return;
        }
        if (event instanceof WorkEvent.Undrawable e) {
            String validator = role == Role.COORDINATOR
                    ? "; this does not affect its stake as a validator, which ends with committee leave"
                    : "";
            idle(name, e.project(), "it locks no stake in this project, because " + e.why() + validator);
            return;
        }
        if (event instanceof WorkEvent.Idle e) {
            if (acts || (e.lasting() && isNewWait(e))) {
                idle(name, e.project(), e.why());
            }
            return;
        }
        if (troubles.remove(name) != null) {
            console.say("resolved", name + " continues", report -> report.with("who", name));
        }
        if (event instanceof WorkEvent.StakeTooLow low) {
            console.say(
                    "stake",
                    name + " staked " + low.stake().brief() + " ATN and is no longer selected: the minimum stake is "
                            + low.least().briefUp() + " ATN; run project leave for it, then start this program again",
                    report ->
                            report.with("who", name).with("staked", low.stake()).with("least", low.least()));
        } else if (event instanceof WorkEvent.StakeRenewed e) {
            Instant until = Instant.ofEpochMilli(e.untilMillis());
            console.say(
                    "renewed",
                    name + " locked its " + e.purpose() + " stake of "
                            + e.stake().brief() + " ATN until " + until,
                    report -> report.with("who", name)
                            .with("purpose", e.purpose())
                            .with("staked", e.stake())
                            .with("until", until));
        } else if (event instanceof WorkEvent.Unfetched e) {
            console.say(
                    "unfetched",
                    name + " counts blob " + e.blob().hash().brief() + " as unreadable: " + e.why(),
                    report -> report.with("who", name).with("blob", e.blob()).with("why", e.why()));
        } else if (event instanceof WorkEvent.Staked && acts) {
            console.say("staked", "as " + role.label(), report -> report.with("role", role.label()));
        } else if (event instanceof WorkEvent.Proposed e) {
            act(e.round(), "proposed, and committed to " + (e.hiddenTasks() ? "hidden tasks" : "a held-out set"));
        } else if (event instanceof WorkEvent.Committed e) {
            act(e.round(), "trained and committed");
        } else if (event instanceof WorkEvent.Checking e && acts) {
            console.say(
                    "checks",
                    "round " + e.round() + ": the update of " + e.solver().brief(),
                    report -> report.with("round", e.round()).with("solver", e.solver()));
        } else if (event instanceof WorkEvent.Checked e) {
            act(
                    e.round(),
                    "checked the update of " + e.solver().brief() + (e.replays() ? ": it replays" : ": it is forged"));
        } else if (event instanceof WorkEvent.Abandoned e) {
            console.say(
                    "late",
                    name + " stopped its work for round " + e.round() + ", which went on without it",
                    report -> report.with("who", name).with("round", e.round()));
        } else if (event instanceof WorkEvent.Opened e) {
            act(e.round(), "measured and voted");
        } else if (event instanceof WorkEvent.Averaged e) {
            act(e.round(), "averaged the updates");
        }
    }

    /** JOIN-08. */
    private void announce(String who, Role role, WorkEvent.Locking lock) {
        boolean validator = lock.holder().kind() == Kind.COMMITTEE;
        String reason = validator
                ? "as a validator, which every coordinator also is"
                : "in project " + lock.holder().hash().brief();
        Instant until = Instant.ofEpochMilli(lock.untilMillis()).truncatedTo(ChronoUnit.SECONDS);
        console.say(
                "locks",
                who + " locks " + lock.stake().brief() + " ATN " + reason
                        + ", as security for missed deadlines and false work: for at least "
                        + Durations.format(lock.lockMillis()) + ", and until " + until + " unless it leaves earlier ("
                        + (validator ? "committee" : "project") + " leave)",
                report -> report.with("who", who)
                        .with("purpose", validator ? CommitteeCommand.Enrol.PURPOSE : role.label())
                        .with("holder", lock.holder())
                        .with("amount", lock.stake())
                        .with("lock millis", lock.lockMillis())
                        .with("until", until));
    }

    private void speed(String who, WorkEvent.Timed timed) {
        console.say(
                "speed",
                who + " in " + timed.project().hash().brief() + ": " + DutyTimes.describe(timed.speed()),
                report ->
                        report.with("who", who).with("project", timed.project()).with("speed", timed.speed()));
    }

    private void idle(String who, ProcessId project, String why) {
        console.say(
                "idle",
                who + " in " + project.hash().brief() + ": " + why,
                report -> report.with("who", who).with("project", project).with("why", why));
    }

    private synchronized boolean isNewWait(WorkEvent.Idle idle) {
        return !idle.why().equals(waits.put(idle.project(), idle.why()));
    }

    private void trouble(String who, String what) {
        if (isNew(who, what)) {
            console.say(
                    "trouble",
                    who + " tries again: " + what,
                    report -> report.with("who", who).with("what", what));
        }
    }

    private boolean isNew(String who, String what) {
        return troubles.computeIfAbsent(who, any -> ConcurrentHashMap.newKeySet())
                .add(what);
    }

    private void act(int round, String what) {
        synchronized (this) {
            rounds.add(round);
        }
        if (acts) {
            console.say(
                    "did",
                    "round " + round + ": " + what,
                    report -> report.with("round", round).with("what", what));
        }
    }
}
