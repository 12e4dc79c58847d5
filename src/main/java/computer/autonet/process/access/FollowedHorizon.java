package computer.autonet.process.access;

import computer.autonet.base.Causes;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.StateCodec;
import computer.autonet.process.host.Question;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Horizon;
import computer.autonet.protocol.process.TimeMark;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.stream.javadsl.Sink;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the latest time that this node may stamp on entries. It polls the validator set for its newest time mark, and
 * requests a new one when due (HOST-26).
 */
public final class FollowedHorizon implements Supplier<Horizon> {
    private static final Logger LOG = LoggerFactory.getLogger(FollowedHorizon.class);

    /** So often it looks at the clock, which jumps when a machine has slept, and tries again what has failed. */
    private static final Duration LOOK = Duration.ofSeconds(1);

    /** While the node starts, and its processes wait for nothing else. */
    private static final Duration FIRST_LOOK = Duration.ofMillis(50);

    /** After this time without an answer the journal is asked again. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final int READS_PER_LEAD = 20;

    /** How long processes wait before the node's log says why, and says it again. A node that starts needs some seconds. */
    private static final long QUIET_MILLIS = 60_000;

    private final ActorSystem<?> system;
    private final ProcessId committee;
    private final Supplier<LawSchedule> laws;
    private final InstantSource clock;
    private volatile Horizon known = Horizon.UNKNOWN;

    // Of one look at a time.
    private OptionalLong originMillis = OptionalLong.empty();
    private long readMillis;
    private long quietSinceMillis;

    /** Allows nothing before {@link #follow}. */
    public FollowedHorizon(
            ActorSystem<?> system, ProcessId committee, Supplier<LawSchedule> laws, InstantSource clock) {
        this.system = system;
        this.committee = committee;
        this.laws = laws;
        this.clock = clock;
        this.quietSinceMillis = clock.millis();
    }

    @Override
    public Horizon get() {
        return known;
    }

    /** Whether this node's processes may record something now. */
    public boolean allowsNow() {
        long now = clock.millis();
        return known.allows(Kind.ACCOUNT, now, laws.get().at(now));
    }

    /**
     * Reads repeatedly until the system ends.
     *
     * @param markTime sends the committee a {@code MarkTime}
     */
    public void follow(Processes processes, Supplier<CompletionStage<?>> markTime) {
        Duration pause = laws.get().knownUntilMillis() > 0 ? LOOK : FIRST_LOOK;
        var unused = CompletableFuture.completedStage(clock.millis())
                .thenCompose(now -> look(processes, markTime, now))
                .whenComplete((done, failure) -> {
                    complainIfBehind(Optional.ofNullable(failure));
                    system.scheduler()
                            .scheduleOnce(pause, () -> follow(processes, markTime), system.executionContext());
                });
    }

    private CompletionStage<Void> look(Processes processes, Supplier<CompletionStage<?>> markTime, long now) {
        LawSchedule schedule = laws.get();
        Law law = schedule.at(now);
        // A mark that was worked out by another law than the committee's would be none.
        if (!schedule.knows(now) || Math.abs(now - readMillis) < law.get(Parameter.STAMP_LEAD) / READS_PER_LEAD) {
            return CompletableFuture.completedStage(null);
        }
        return read(processes, now, law)
                .thenCompose(done -> originMillis.isPresent() && known.wantsMark(now, law)
                        // Another node may be first, and this one is refused then.
                        ? markTime.get().handle((receipt, refused) -> now).thenCompose(any -> read(processes, now, law))
                        : CompletableFuture.completedStage(null))
                .thenRun(() -> readMillis = originMillis.isPresent() && known.wantsMark(now, law) ? 0 : now);
    }

    /** The committee itself is asked only when its first entry is old: until then a node needs nothing but its journal. */
    private CompletionStage<Void> read(Processes processes, long now, Law law) {
        return origin(processes).thenCompose(origin -> {
            originMillis = origin;
            if (origin.isEmpty()) {
                known = Horizon.beforeCommittee(now, law);
                return CompletableFuture.completedStage(null);
            }
            long since = origin.getAsLong();
            known = new Horizon(since, known.newest());
            return now < TimeMark.nextDueMillis(since, law)
                    ? CompletableFuture.completedStage(null)
                    : newest(processes).thenAccept(mark -> known = new Horizon(since, Optional.of(mark)));
        });
    }

    private CompletionStage<OptionalLong> origin(Processes processes) {
        return originMillis.isPresent()
                ? CompletableFuture.completedStage(originMillis)
                : entry(processes, 0)
                        .thenApply(first -> first.stream()
                                .mapToLong(entry -> entry.draft().timestampMillis())
                                .findAny());
    }

    private CompletionStage<TimeMark> newest(Processes processes) {
        return processes.query(committee, Question.SETTLED).thenCompose(view -> {
            var state = (CommitteeState)
                    KindCodec.of(committee.kind()).stateFromProto(StateCodec.domain(committee.kind(), view.domain()));
            return entry(processes, view.nextSlot() - 1).thenApply(found -> {
                long stamp = found.filter(last -> last.hash().equals(view.head()))
                        .orElseThrow(() -> new IllegalStateException("the journal lacks the committee's last entry"))
                        .draft()
                        .timestampMillis();
                return state.certification()
                        .markAfter(view.head(), stamp, laws.get().at(stamp));
            });
        });
    }

    private CompletionStage<Optional<SealedEntry>> entry(Processes processes, long slot) {
        return processes
                .entries(committee, slot)
                .completionTimeout(PATIENCE)
                .map(stored -> EntryCodec.read(committee, stored))
                .runWith(Sink.headOption(), system);
    }

    private void complainIfBehind(Optional<Throwable> failure) {
        long now = clock.millis();
        if (allowsNow()) {
            quietSinceMillis = now;
        } else if (Math.abs(now - quietSinceMillis) >= QUIET_MILLIS) {
            quietSinceMillis = now;
            LOG.error(
                    "this node records nothing: its clock says {}, and the last time that it has from the committee is {}{}."
                            + " Compare the clocks of all nodes, and see that the committee answers (committee show)",
                    Instant.ofEpochMilli(now),
                    known.newest()
                            .map(mark -> Instant.ofEpochMilli(mark.atMillis()).toString())
                            .orElse("none"),
                    failure.map(why -> " (" + Causes.of(why).getMessage() + ")").orElse(""));
        }
    }
}
