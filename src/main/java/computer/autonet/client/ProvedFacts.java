package computer.autonet.client;

import computer.autonet.base.BlobId;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Reads from busy logs, which are always ahead of their checkpoint. These wait only if the fact that matters is new. */
public final class ProvedFacts {
    /** In a shorter phase, waiting for a checkpoint could miss the deadline: under load one takes up to 48 s. */
    private static final long MIN_PHASE_MILLIS = 60_000;

    private ProvedFacts() {}

    /** Refuses, before a stake is locked, a duty whose phase is too short to wait for a checkpoint. */
    public static void requireTime(NetworkClient client, long phaseMillis) {
        lackOfTime(client, phaseMillis).ifPresent(refusal -> {
            throw refusal;
        });
    }

    /** The same as a value, for duties that only warn. */
    public static Optional<RefusedException> lackOfTime(NetworkClient client, long phaseMillis) {
        if (isTooShort(client, phaseMillis)) {
            return Optional.of(new RefusedException(
                    "PHASE_TOO_SHORT",
                    "a phase has " + phaseMillis / 1_000 + " s, and checking the gateway's answers in it can take "
                            + minPhaseMillis(client) / 1_000,
                    "ask for terms with longer phases, or take part unverified with --trust-gateway"));
        }
        return Optional.empty();
    }

    /** Whether waiting for a checkpoint could miss this phase's deadline. */
    public static boolean isTooShort(NetworkClient client, long phaseMillis) {
        return client.verifies() && phaseMillis < minPhaseMillis(client);
    }

    private static long minPhaseMillis(NetworkClient client) {
        long pause = client.proofContext
                .lastVerified()
                .map(last -> last.law().get(Parameter.CERTIFICATE_PAUSE))
                .orElse(0L);
        return Math.max(MIN_PHASE_MILLIS, 2 * pause);
    }

    /** A certified answer that has the current {@code fact}. Its other parts may be as old as the newest checkpoint. */
    public static <T> CompletionStage<T> current(
            NetworkClient client, Function<NetworkClient, CompletionStage<T>> read, Function<T, ?> fact) {
        if (!client.verifies()) {
            return read.apply(client);
        }
        return read.apply(client.at(Freshness.RECENT))
                .thenCompose(certified -> read.apply(client.live().accept(Risk.STALE))
                        .thenCompose(live -> fact.apply(live).equals(fact.apply(certified))
                                ? CompletableFuture.completedFuture(certified)
                                : read.apply(client.at(Freshness.NEXT))));
    }

    /** A project's live state. Its terms and owner are proved, unless it is complete and so needs no work. */
    public static CompletionStage<Observed<ProjectState>> projectForWork(NetworkClient client, ProcessId id) {
        return client.live()
                .accept(Risk.ROUND_PHASE)
                .project(id)
                .thenCompose(seen ->
                        seen.state() instanceof ProjectState.Founded shown && !(shown.stage() instanceof Stage.Complete)
                                ? confirmTerms(client, id, shown).thenApply(confirmed -> seen)
                                : CompletableFuture.completedFuture(seen));
    }

    /** Fails unless a checkpoint shows the project with these terms and this owner. Neither ever changes. */
    public static CompletionStage<Void> confirmTerms(NetworkClient client, ProcessId id, ProjectState.Founded shown) {
        if (!client.verifies()) {
            return CompletableFuture.completedFuture(null);
        }
        return client.at(Freshness.FIXED)
                .proofs()
                .prove(id, ProjectState.Founded.class, ProvedFacts::founding)
                .thenAccept(certified -> {
                    if (!certified.equals(Optional.of(founding(shown)))) {
                        throw client.lie("shows false terms for " + id.brief());
                    }
                });
    }

    /** Fails unless a checkpoint shows that the project started from this model, published it, or leaves no time to prove that (WORK-34). */
    public static CompletionStage<Void> confirmModel(NetworkClient client, ProcessId id, BlobId model) {
        if (!client.verifies()) {
            return CompletableFuture.completedFuture(null);
        }
        return client.at(Freshness.FIXED)
                .proofs()
                .prove(
                        id,
                        ProjectState.Founded.class,
                        project -> project.terms().initialModel().equals(model)
                                || project.models().contains(model)
                                || isTooShort(client, project.terms().phases().commitMillis()))
                .thenAccept(known -> {
                    if (!known.orElse(false)) {
                        throw client.lie("shows a model that " + id.brief() + " does not have");
                    }
                });
    }

    private static Map.Entry<Identity, ProjectTerms> founding(ProjectState.Founded project) {
        return Map.entry(project.owner(), project.terms());
    }
}
