package computer.autonet.app.aging;

import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.governance.checkpoint.CertifiedPast;
import computer.autonet.engine.governance.checkpoint.CertifiedPastSteps;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.port.training.Trainer;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.work.AutoJoiner;
import computer.autonet.service.work.Console;
import computer.autonet.service.work.JoinPolicy;
import computer.autonet.service.work.JoinerSteps;
import computer.autonet.service.work.MarketSteps;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.ProjectWork;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** One run of {@code worker --auto}: the same parts and polling periods, on virtual time. */
final class WorkerProgram {
    private static final long HEAP_BYTES = 1L << 30;

    final AgingClock clock;
    final InstantGateway gateway;

    private final WorkEngine engine;
    private final Certifier certifier;
    private boolean leaving;

    WorkerProgram(AgingLedger ledger, WorkerMachine machine, Trainer trainer) {
        clock = new AgingClock(ledger);
        gateway = new InstantGateway(ledger, clock);
        var past = new CertifiedPast(machine.trusted(), clock::millis, machine);
        var client = new NetworkClient(
                machine.court.isPresent() ? gateway.apiWithMarkets() : gateway.api(), past.witness(), clock);
        engine = new WorkEngine(
                client,
                VirtualTrainer.of(trainer, clock),
                machine.disk().work(),
                clock,
                () -> true,
                (who, role, event) -> machine.heard(event));
        certifier = new Certifier(
                        client, engine::members, () -> true, machine.disk().snapshots())
                .sharing(engine.committee())
                .trusting(past, Optional.empty());
        var jobs = List.of(new ParticipantConfig(machine.role, machine.name, Stake.USUAL, Optional.empty()));
        Console console = machine.console();
        var work = new ProjectWork(client, engine, machine, jobs, clock, console);
        var joiner = new AutoJoiner(client, work, machine, jobs, JoinPolicy.parse("0", ""), console);
        Optional<Runnable> sales = machine.court.map(court -> MarketSteps.of(
                client,
                joiner,
                work,
                court,
                new ModelPool(new MarketModelLoader(trainer, 1), HEAP_BYTES, Runnable::run),
                console));
        clock.execute(() -> {
            Runnable compare = CertifiedPastSteps.begin(past, client, engine.committee());
            compare.run();
            clock.poll(Duration.ofSeconds(2), compare);
            clock.poll(Duration.ofMillis(500), certifier::turn);
            pollUntilLeaving(() -> JoinerSteps.scan(joiner, clock.millis()));
            sales.ifPresent(this::pollUntilLeaving);
        });
    }

    private void pollUntilLeaving(Runnable step) {
        clock.poll(Duration.ofSeconds(2), () -> {
            if (!leaving) {
                step.run();
            }
        });
    }

    /** Becomes a validator without waiting for a project. */
    void enrol(SigningKey key, ProcessId committee) {
        clock.execute(() -> engine.validator(key, committee));
    }

    /** As after SIGTERM; completes when it owes nothing more. */
    CompletableFuture<Void> leave() {
        leaving = true;
        return engine.leave().toCompletableFuture();
    }

    void kill() {
        clock.stop();
        gateway.disconnect();
        certifier.close();
    }
}
