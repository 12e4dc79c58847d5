package computer.autonet.app.aging;

import computer.autonet.protocol.role.Role;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts each worker to sleep for eight hours a day, without warning. A role's bedtimes are spread evenly, as across time zones. The first
 * worker of each role stands for a server, and stays awake.
 */
final class SleepSchedule {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final long NIGHT = DAY / 3;

    private final AgingNetwork network;

    /** Each worker's bedtime, as milliseconds into the day. A newcomer takes that of the worker that it replaces. */
    private final Map<WorkerMachine, Long> bedtimes = new LinkedHashMap<>();

    /** The ends of sleeps that began outside the schedule. */
    private final Map<WorkerMachine, Long> naps = new HashMap<>();

    private boolean postponed;
    private long nextMillis;

    SleepSchedule(AgingNetwork network) {
        this.network = network;
    }

    /** Starts the schedule for the network's present workers. */
    void begin() {
        for (Role role : AgingNetwork.ROLES) {
            List<WorkerMachine> laptops = network.workers.stream()
                    .filter(worker -> worker.role == role)
                    .skip(1)
                    .toList();
            long first = network.ledger.random.nextLong(DAY);
            for (int i = 0; i < laptops.size(); i++) {
                bedtimes.put(laptops.get(i), (first + i * DAY / laptops.size()) % DAY);
            }
        }
        nextMillis = 0;
    }

    void replace(WorkerMachine gone, WorkerMachine newcomer) {
        Optional.ofNullable(bedtimes.remove(gone)).ifPresent(bedtime -> bedtimes.put(newcomer, bedtime));
    }

    /** A worker with a bedtime falls asleep now, for a whole night. Returns false if it cannot at this moment. */
    boolean nap(WorkerMachine worker) {
        boolean can = bedtimes.containsKey(worker)
                && worker.isAwake()
                && worker.program().clock.isBetweenTasks();
        if (can) {
            naps.put(worker, network.ledger.nowMillis() + NIGHT);
            nextMillis = 0;
            worker.sleep();
        }
        return can;
    }

    /** While this is set, workers wake up but do not fall asleep. */
    void postpone(boolean value) {
        postponed = value;
        nextMillis = 0;
    }

    void end() {
        bedtimes.keySet().stream().filter(WorkerMachine::isAsleep).forEach(WorkerMachine::wake);
        bedtimes.clear();
    }

    /** When {@link #turn} has something to do next. */
    long nextMillis() {
        return nextMillis;
    }

    /** Call this between events, when no program is in the middle of a task. */
    void turn() {
        long now = network.ledger.nowMillis();
        if (now < nextMillis) {
            return;
        }
        naps.values().removeIf(end -> end <= now);
        nextMillis = naps.values().stream().min(Long::compare).orElse(Long.MAX_VALUE);
        bedtimes.forEach((worker, bedtime) -> {
            long sinceBedtime = Math.floorMod(now - bedtime, DAY);
            boolean night = sinceBedtime < NIGHT || naps.containsKey(worker);
            nextMillis = Math.min(nextMillis, now - sinceBedtime + (sinceBedtime < NIGHT ? NIGHT : DAY));
            if (!night && worker.isAsleep()) {
                worker.wake();
            } else if (night && !postponed && worker.isAwake()) {
                worker.sleep();
            }
        });
    }
}
