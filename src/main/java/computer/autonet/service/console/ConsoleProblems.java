package computer.autonet.service.console;

import computer.autonet.base.Causes;
import computer.autonet.client.Failures;
import computer.autonet.gateway.Problem;
import computer.autonet.gateway.Problems;
import computer.autonet.terminal.ExpectedFailures;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Gives a client's failures to the browser with the code and words that a command would print. */
final class ConsoleProblems {
    private ConsoleProblems() {}

    static Problem of(Throwable failure) {
        Throwable cause = Causes.of(failure);
        if (cause instanceof Problem problem) {
            return problem;
        }
        return ExpectedFailures.of(
                        Failures.refusal(cause).map(Throwable.class::cast).orElse(cause))
                .map(known ->
                        Problem.of(Status.Code.FAILED_PRECONDITION, known.code(), known.problem(), known.remedy()))
                .orElseGet(() -> cause instanceof StatusRuntimeException
                        ? Problem.unavailable("the gateway does not answer", "try again")
                        : Problems.of(cause));
    }

    static <T> CompletionStage<T> explained(CompletionStage<T> stage) {
        return stage.exceptionallyCompose(failure -> CompletableFuture.failedFuture(of(failure)));
    }
}
