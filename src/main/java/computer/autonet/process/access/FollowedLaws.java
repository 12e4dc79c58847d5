package computer.autonet.process.access;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.SealedEntry;
import computer.autonet.codec.UnknownVersionException;
import computer.autonet.process.host.HostSettings;
import computer.autonet.process.host.StoredState;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.ProcessState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the schedule of protocol parameters by polling the constitution's log, and records when each poll began
 * (LAW-06). A change that the journal lacks at that time takes effect only later.
 */
public final class FollowedLaws implements Supplier<LawSchedule> {
    private static final Logger LOG = LoggerFactory.getLogger(FollowedLaws.class);

    /** After this time without an answer the journal is asked again. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** After this time without a snapshot, the whole log is read. */
    private static final Duration SNAPSHOT_PATIENCE = Duration.ofSeconds(10);

    private static final Duration RAREST_READ = Duration.ofMinutes(1);

    /** Between two complaints about the same thing. */
    private static final Duration QUIET = Duration.ofMinutes(1);

    /** How long before a law that it lacks a program stops: others have its processes in time, also on busy machines. */
    private static final Duration LEAD = Duration.ofSeconds(20);

    /**
     * A law that this program cannot decide by.
     *
     * @param fromMillis when it is in force
     * @param why and what to do
     */
    public record Lacking(long fromMillis, UnknownVersionException why) {
        long stopMillis() {
            return fromMillis - LEAD.toMillis();
        }
    }

    /** The laws that a snapshot holds, and the first record after its last entry. */
    private record Start(SortedMap<Long, Law> enacted, long nextSequence) {}

    private final ActorSystem<?> system;
    private final ReadLog log;
    private final Genesis genesis;
    private final ProcessId constitution;
    private final InstantSource clock;
    private final Consumer<Lacking> stop;
    private final SortedMap<Long, Law> enacted = new TreeMap<>();
    private final Map<String, Long> complainedMillis = new HashMap<>();
    private long nextSequence;
    private volatile LawSchedule known;
    private volatile long readMillis;

    private FollowedLaws(ActorSystem<?> system, Genesis genesis, InstantSource clock, Consumer<Lacking> stop) {
        this.system = system;
        this.log = new ReadLog(system);
        this.genesis = genesis;
        Hash network = genesis.networkId();
        this.constitution = ProcessId.owned(Kind.CONSTITUTION, network, network);
        this.clock = clock;
        this.stop = stop;
        this.known = LawSchedule.unchanged(genesis.law()).until(0);
        this.readMillis = clock.millis();
    }

    /**
     * Reads repeatedly until the system ends. Until the first answer no law is known.
     *
     * @param stop called shortly before a law comes into force that this program lacks (LAW-07)
     */
    public static FollowedLaws start(
            ActorSystem<?> system, Genesis genesis, InstantSource clock, Consumer<Lacking> stop) {
        var laws = new FollowedLaws(system, genesis, clock, stop);
        laws.readOn();
        return laws;
    }

    @Override
    public LawSchedule get() {
        return known;
    }

    /** How long ago this node last knew all that the constitution's log had. */
    public Duration lag() {
        return Duration.ofMillis(Math.max(0, clock.millis() - readMillis));
    }

    /** The first enacted law that this program cannot decide by. */
    public Optional<Lacking> lacking() {
        return lacking(known.enacted());
    }

    private static Optional<Lacking> lacking(SortedMap<Long, Law> enacted) {
        for (Map.Entry<Long, Law> next : enacted.entrySet()) {
            Optional<UnknownVersionException> why = KnownVersions.lacking(next.getValue());
            if (why.isPresent()) {
                return Optional.of(new Lacking(next.getKey(), why.get()));
            }
        }
        return Optional.empty();
    }

    private void readOn() {
        read().whenComplete((done, failure) -> {
            long now = clock.millis();
            if (failure != null) {
                complain(
                        now,
                        "the constitution's log cannot be read: {}; processes wait from {} on, until it can",
                        String.valueOf(failure.getMessage()),
                        Instant.ofEpochMilli(known.knownUntilMillis()));
            }
            lacking().ifPresent(lacking -> {
                complain(
                        now,
                        "from {} on a law is in force that this program cannot decide by: {}. The node stops before",
                        Instant.ofEpochMilli(lacking.fromMillis()),
                        String.valueOf(lacking.why().getMessage()));
                if (now >= lacking.stopMillis()) {
                    stop.accept(lacking);
                }
            });
            system.scheduler().scheduleOnce(pause(known, lacking(), now), this::readOn, system.executionContext());
        });
    }

    private void complain(long now, String text, Object... facts) {
        if (now - complainedMillis.getOrDefault(text, 0L) >= QUIET.toMillis()) {
            complainedMillis.put(text, now);
            LOG.error(text, facts);
        }
    }

    /** Ten reads may fail before a process waits; and a program that has to stop looks at the clock when it has to. */
    static Duration pause(LawSchedule known, Optional<Lacking> lacking, long now) {
        long tenth = known.at(now).get(Parameter.ENACTMENT_NOTICE) / 20;
        long usual = Math.min(tenth, RAREST_READ.toMillis());
        return Duration.ofMillis(lacking.map(Lacking::stopMillis)
                .filter(stop -> stop > now)
                .map(stop -> Math.min(usual, stop - now))
                .orElse(usual));
    }

    /** One after the other: the entries that are new, and then what follows from all. */
    private CompletionStage<?> read() {
        long began = clock.millis();
        return skipToSnapshot().thenCompose(skipped -> readEntries(began));
    }

    /** LAW-06: every review and report adds an entry, so the first read must not start at the beginning. */
    private CompletionStage<Void> skipToSnapshot() {
        if (nextSequence > 0 || known.knownUntilMillis() > 0) {
            return CompletableFuture.completedStage(null);
        }
        var settings = HostSettings.from(system.settings().config());
        // A shorter log has no snapshot, and nodes that start a new database together should not all create its table.
        return log.hasRecord(constitution, settings.snapshotEvery())
                .thenCompose(isLong -> isLong
                        ? StoredState.load(system, settings, constitution, SNAPSHOT_PATIENCE)
                        : CompletableFuture.completedStage(Optional.<ProcessState<?>>empty()))
                .thenCompose(stored -> stored.map(this::placeAfter)
                        .orElseGet(() -> CompletableFuture.completedStage(Optional.empty())))
                .toCompletableFuture()
                .orTimeout(SNAPSHOT_PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
                .handle((start, failure) -> {
                    if (failure != null) {
                        LOG.debug("the constitution's snapshot is unusable, so its whole log is read", failure);
                    } else if (start.isPresent()) {
                        enacted.putAll(start.get().enacted());
                        nextSequence = start.get().nextSequence();
                    }
                    return null;
                });
    }

    /** Empty unless the journal has the snapshot's last entry. */
    private CompletionStage<Optional<Start>> placeAfter(ProcessState<?> snapshot) {
        return log.entry(constitution, snapshot.nextSlot() - 1)
                .thenApply(found -> found.filter(last -> EntryCodec.read(constitution, last.stored())
                                .hash()
                                .equals(snapshot.head()))
                        .map(last ->
                                new Start(((ConstitutionState) snapshot.domain()).enacted(), last.sequence() + 1)));
    }

    private CompletionStage<Void> readEntries(long began) {
        return log.entries(constitution, nextSequence)
                .completionTimeout(PATIENCE)
                .runForeach(
                        found -> {
                            SealedEntry entry = EntryCodec.read(constitution, found.stored());
                            for (Event event : entry.draft().events()) {
                                if (event instanceof ConstitutionEvent.Enacted next) {
                                    enacted.put(next.fromMillis(), next.law());
                                }
                            }
                            nextSequence = found.sequence() + 1;
                        },
                        system)
                .exceptionally(failure -> {
                    // An entry that was decided by the law that this program lacks: what follows is not for it either.
                    if (lacking(enacted).isPresent()
                            && UnknownVersionException.behind(failure).isPresent()) {
                        return Done.getInstance();
                    }
                    throw new CompletionException(failure);
                })
                .thenRun(() -> {
                    readMillis = began;
                    LawSchedule heard = LawSchedule.heard(genesis.law(), enacted, began);
                    known = heard.until(
                            lacking(heard.enacted()).map(Lacking::fromMillis).orElse(Long.MAX_VALUE));
                });
    }
}
