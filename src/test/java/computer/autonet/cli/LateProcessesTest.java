package computer.autonet.cli;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.project.VoidRoundsTest;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.gateway.Problem;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.terminal.Session;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.GetProcessResponse;
import computer.autonet.v1.GetTaskResponse;
import computer.autonet.v1.Head;
import computer.autonet.v1.ListProcessesResponse;
import computer.autonet.v1.TaskState;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.pekko.stream.SystemMaterializer;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

/** A process is named a moment before it exists, and a command that is given its id waits for it. */
class LateProcessesTest extends AtAShell {
    private static final ProcessId TASK = new ProcessId(Kind.TASK, Hash.digest("late"));
    private static final Set<String> QUESTIONS = Set.of("getProcess", "getTask", "getProject", "listProcesses");

    private final AtomicInteger asked = new AtomicInteger();

    /**
     * Knows no process for so many questions, as a real gateway says it.
     *
     * @param later answers by the name of the call, in place of the network's
     */
    private GatewayService late(int questions, Map<String, Object> later) {
        asked.set(0);
        return (GatewayService) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GatewayService.class}, (proxy, method, arguments) -> {
                    String call = method.getName();
                    if (QUESTIONS.contains(call) && asked.incrementAndGet() <= questions) {
                        return call.equals("listProcesses")
                                ? Source.empty()
                                : CompletableFuture.failedFuture(
                                        Problem.of(Code.NO_SUCH_PROCESS, "nobody created it", "check the id"));
                    }
                    return later.containsKey(call) ? later.get(call) : method.invoke(shell.network, arguments);
                });
    }

    private static Map<String, Object> task() {
        var state = (TaskState) KindCodec.of(Kind.TASK).stateToProto(VoidRoundsTest.voidTask());
        Head head = Head.newBuilder().setNextSlot(1).build();
        return Map.of(
                "getTask",
                CompletableFuture.completedFuture(GetTaskResponse.newBuilder()
                        .setHead(head)
                        .setTask(state)
                        .build()),
                "getProcess",
                CompletableFuture.completedFuture(GetProcessResponse.newBuilder()
                        .setHead(head)
                        .setState(state.toByteString())
                        .build()),
                "listProcesses",
                Source.single(ListProcessesResponse.newBuilder()
                        .setProcess(Ids.toProto(TASK))
                        .build()));
    }

    @Test
    void cli05ATaskThatBeginsAMomentLaterIsShownByItsWholeIdAndByItsFirstDigits() {
        for (String id : List.of(TASK.toString(), TASK.hash().toHex(), TASK.brief())) {
            Shell.Ran ran = shell.runAgainst(late(2, task()), "task", "show", id);
            assertThat(ran.exit()).as(ran.err()).isZero();
            assertThat(ran.out()).contains(TASK.toString(), "NO_TRUTH");
        }
    }

    @Test
    void cli05SoIsAProjectAndAProcessOfAnyKind() {
        String project = project();
        for (String group : List.of("project", "process")) {
            Shell.Ran ran = shell.runAgainst(late(2, Map.of()), group, "show", project);
            assertThat(ran.exit()).as(ran.err()).isZero();
            assertThat(ran.out()).contains(project);
        }
    }

    /** As lists read the processes that their creator names. */
    @Test
    void cli05ACommandWaitsInVainOnlyOnce() {
        ProcessId project = ProcessId.parse(project());
        var gateway = new NodeGateway(
                late(2, Map.of()), SystemMaterializer.get(shell.system).materializer());
        try (var session = new Session(gateway, Shell.NOWHERE, Duration.ofMinutes(1), List.of(1, 1), () -> {})) {
            assertThat(session.created(project, ProjectState.Founded.class)).isPresent();
            asked.set(0);
            var nobodys = new ProcessId(Kind.PROJECT, Hash.digest("nobody's"));
            assertThat(session.process(nobodys.toString())).isEqualTo(nobodys);
            assertThat(asked).hasValue(3);
            assertThat(session.created(nobodys, ProjectState.Founded.class)).isEmpty();
            assertThat(asked).hasValue(4);
        }
    }
}
