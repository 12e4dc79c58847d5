package computer.autonet.engine.survival;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides when a node writes its next spore (AUDIT-15). All times are milliseconds.
 *
 * @param newest when the export of the newest spore began
 * @param notBefore monotonic time before which no attempt begins
 * @param retry the pause after the next failure
 */
record SporeSchedule(long every, Optional<Moment> newest, long notBefore, long retry) {
    /** Lets the other nodes of a starting cluster join, so that the spore has the files on their disks. */
    private static final long SETTLE = Duration.ofMinutes(1).toMillis();

    /** A reading of both clocks: the wall clock survives a restart, and the monotonic one cannot be set. */
    record Moment(long wall, long monotonic) {}

    static SporeSchedule start(Duration every, Moment now) {
        long pause = pause(every.toMillis());
        return new SporeSchedule(every.toMillis(), Optional.empty(), now.monotonic() + pause, pause);
    }

    private static long pause(long every) {
        return Math.min(every, SETTLE);
    }

    /** After reading the folder. A spore from the future has an unknown age, and counts as none. */
    SporeSchedule found(Optional<Long> wall, Moment now) {
        Optional<Moment> taken = wall.filter(time -> time <= now.wall())
                .map(time -> new Moment(time, now.monotonic() - (now.wall() - time)));
        return new SporeSchedule(every, taken, notBefore, retry);
    }

    /** The larger of the two clocks' ages: the wall clock may be set back, and the monotonic one stops during a suspend. */
    Optional<Duration> age(Moment now) {
        return newest.map(
                taken -> Duration.ofMillis(Math.max(now.wall() - taken.wall(), now.monotonic() - taken.monotonic())));
    }

    boolean isDue(Moment now) {
        return now.monotonic() >= notBefore
                && age(now).map(age -> age.toMillis() >= every).orElse(true);
    }

    /** While the node cannot read the network. */
    SporeSchedule postponed(Moment now) {
        return new SporeSchedule(every, newest, Math.max(notBefore, now.monotonic() + pause(every)), retry);
    }

    SporeSchedule written(Moment began, Moment now) {
        return new SporeSchedule(every, Optional.of(began), now.monotonic() + pause(every), pause(every));
    }

    /** The pause doubles up to the interval, because each attempt may read the whole network. */
    SporeSchedule failed(Moment now) {
        return new SporeSchedule(every, newest, now.monotonic() + retry, Math.min(every, 2 * retry));
    }
}
