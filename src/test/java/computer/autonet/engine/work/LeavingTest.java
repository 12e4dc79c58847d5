package computer.autonet.engine.work;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.app.demo.adversary.Behaviour;
import computer.autonet.client.GatewayApi;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.ProjectView;
import computer.autonet.port.training.Examples;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.TaskState;
import computer.autonet.v1.WatchRequest;
import computer.autonet.v1.WatchResponse;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** WORK-15: who is told to stop stays for as long as the round can still need it, in whatever phase it is told. */
@Timeout(180)
class LeavingTest {
    /** Does what it owes, but in one phase only when it is let. */
    private record Holding(Class<?> phase, CompletableFuture<Void> let) implements Duties {
        @Override
        public Duty solver(ParticipantContext context, Examples data) {
            return held(Duties.OWED.solver(context, data));
        }

        @Override
        public Duty coordinator(ParticipantContext context) {
            return held(Duties.OWED.coordinator(context));
        }

        private Duty held(Duty duty) {
            return new Duty() {
                @Override
                public CompletionStage<Void> perform(ProjectView situation) {
                    return situation
                                    .task()
                                    .filter(task -> phase.isInstance(task.state()))
                                    .isPresent()
                            ? let.thenCompose(now -> duty.perform(situation))
                            : duty.perform(situation);
                }

                @Override
                public Optional<String> owed(ProjectView situation) {
                    return duty.owed(situation);
                }
            };
        }
    }

    private static Flow.Publisher<WatchResponse> delayed(
            Flow.Publisher<WatchResponse> watch, CompletionStage<Void> start) {
        return subscriber -> start.thenRun(() -> watch.subscribe(subscriber));
    }

    /** Its stake is recorded, and it has not heard yet that the project has it. */
    @Test
    void work15WhoIsStoppedWhileItJoinsSaysThatItIsAway() {
        try (var town = new Town(1, 2, 3)) {
            var heard = new CompletableFuture<Void>();
            GatewayApi gateway = town.network.gateway();
            var slow = (GatewayApi) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {GatewayApi.class},
                    (proxy, method, arguments) -> arguments[0] instanceof WatchRequest watch
                            ? delayed(gateway.watch(watch), heard)
                            : method.invoke(gateway, arguments));
            WorkEngine engine = town.engine(slow);
            Participant solver = town.solver(engine, 3, Behaviour.HONEST);
            town.awaitEvent("Staked");
            CompletionStage<Void> left = engine.leave().thenRun(engine::close);
            town.await(state -> solver.hasLeft() || solver.owed().contains("as soon as it has joined"));
            heard.complete(null);
            town.network.result(left);
            assertThat(town.member(Role.SOLVER, 3).away()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                TaskState.AwaitingSolutions.class,
                TaskState.Sharing.class,
                TaskState.Sealing.class,
                TaskState.Opening.class
            })
    void work15ASolverASeatAndAnAggregatorThatHaveDoneTheirPartOfAPhaseStay(Class<?> phase) {
        try (var town = new Town(1, 2, 3)) {
            var holding = new Holding(phase, new CompletableFuture<>());
            WorkEngine staying = town.engine();
            town.proposer(staying, 1, Behaviour.HONEST);
            town.solver(staying, 3, holding);
            staying.coordinator(Town.key(13), town.project, Town.STAKE, holding);
            town.coordinator(staying, 14, Behaviour.HONEST);
            WorkEngine ofSolver = town.engine();
            Participant solver = town.solver(ofSolver, 4, Behaviour.HONEST);
            WorkEngine ofSeat = town.engine();
            Participant seat = town.coordinator(ofSeat, 15, Behaviour.HONEST);
            Participant aggregator = town.aggregator(ofSeat, 5);
            town.await(state -> state.stage() instanceof Stage.Running running
                    && phase.isInstance(town.network.state(running.task())));
            town.network.runDue();

            ofSolver.leave().thenRun(ofSolver::close);
            CompletionStage<Void> left = ofSeat.leave().thenRun(ofSeat::close);
            CompletionStage<Void> toldAgain = ofSeat.leave();
            town.await(state -> town.member(Role.SOLVER, 4).away()
                    && town.member(Role.COORDINATOR, 15).away()
                    && town.member(Role.AGGREGATOR, 5).away());
            town.network.runDue();
            assertThat(solver.hasLeft()).isFalse();
            assertThat(seat.hasLeft()).as("only before its draw").isEqualTo(phase == TaskState.AwaitingSolutions.class);
            assertThat(aggregator.hasLeft()).isEqualTo(seat.hasLeft());

            holding.let().complete(null);
            town.finishes();
            town.network.result(left);
            town.network.result(toldAgain);
            town.chargedNobody(Role.SOLVER);
            town.chargedNobody(Role.COORDINATOR);
            town.chargedNobody(Role.AGGREGATOR);
        }
    }
}
