package computer.autonet.testkit;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.Observed;
import computer.autonet.client.Replica;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Explains why a project did not advance: its stage, what its participants reported, and this JVM's threads. */
public final class StallReport {
    /** The network may be what stalled. */
    private static final long ANSWER_SECONDS = 10;

    private StallReport() {}

    /** The same failure with the report in its message. */
    public static AssertionError of(
            Throwable failure, NetworkClient client, ProcessId project, Callable<String> participants) {
        return new AssertionError(
                String.join(
                        "\n",
                        String.valueOf(failure.getMessage()),
                        orReason(() -> stage(client, project)),
                        "beacon awaits: "
                                + orReason(() ->
                                        answer(client.committee()).awaited().toString()),
                        "participants:",
                        orReason(participants),
                        "threads:",
                        threads()),
                failure);
    }

    private static String stage(NetworkClient client, ProcessId project) throws Exception {
        if (!(answer(client.project(project)) instanceof ProjectState.Founded state)) {
            return project + " does not exist";
        }
        String task = state.stage() instanceof Stage.Running running
                ? "\ntask: " + orReason(() -> replay(client, running.task()))
                : "";
        return "stage: " + state.stage() + " in round " + state.round() + task + "\nmembers: " + state.roster()
                + "\nattempts: " + state.summaries();
    }

    /** Simulated gateways serve a task's log, but not its state. */
    private static String replay(NetworkClient client, ProcessId task) throws Exception {
        return client.genesis()
                .thenApply(genesis -> Replica.of(task, genesis))
                .thenCompose(replica -> client.entries(task, replica::nextSlot, replica::take)
                        .thenApply(done -> replica.state().toString()))
                .toCompletableFuture()
                .get(ANSWER_SECONDS, TimeUnit.SECONDS);
    }

    private static <S> S answer(CompletionStage<Observed<S>> question) throws Exception {
        return question.toCompletableFuture()
                .get(ANSWER_SECONDS, TimeUnit.SECONDS)
                .state();
    }

    private static String orReason(Callable<String> part) {
        try {
            return part.call();
        } catch (Exception e) {
            return "unavailable: " + e;
        }
    }

    /** Threads with the same stack are listed together, since most wait in a pool. */
    private static String threads() {
        Map<List<StackTraceElement>, List<String>> byStack = new LinkedHashMap<>();
        for (var thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false)) {
            String owner = thread.getLockOwnerName() == null ? "" : " by " + thread.getLockOwnerName();
            byStack.computeIfAbsent(List.of(thread.getStackTrace()), stack -> new ArrayList<>())
                    .add(thread.getThreadName() + " " + thread.getThreadState() + owner);
        }
        var text = new StringBuilder();
        byStack.forEach((stack, names) -> {
            text.append(names).append('\n');
            stack.forEach(frame -> text.append("    ").append(frame).append('\n'));
        });
        return text.toString();
    }
}
