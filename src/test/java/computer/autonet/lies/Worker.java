package computer.autonet.lies;

import computer.autonet.base.ProcessId;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.client.NetworkClient;
import computer.autonet.engine.work.Stake;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.engine.work.training.Duties;
import computer.autonet.ml.inference.MarketModelLoader;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.role.Role;
import computer.autonet.service.work.AutoJoiner;
import computer.autonet.service.work.Console;
import computer.autonet.service.work.JoinPolicy;
import computer.autonet.service.work.ParticipantConfig;
import computer.autonet.service.work.ProjectWork;
import computer.autonet.terminal.output.OutputOptions;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** The engines of {@code worker}, put together on a run's clock. */
final class Worker implements AutoCloseable {
    static final List<String> COORDINATORS = List.of("carol", "dave", "erin");

    private static final class Output {
        @Mixin
        OutputOptions options = new OutputOptions();
    }

    final Console console;
    final WorkEngine engine;
    final ProjectWork work;
    final Optional<AutoJoiner> joiner;

    Worker(Run run, NetworkClient client, List<ParticipantConfig> jobs) {
        var output = new Output();
        new CommandLine(output).setOut(new PrintWriter(run.printed)).setErr(new PrintWriter(run.printed));
        console = new Console(new EventPrinter(output.options));
        engine = new WorkEngine(
                        client,
                        BlockingTrainer.in(run.world),
                        new Town.Folder(),
                        run.clock,
                        () -> true,
                        (who, role, event) -> run.log(role + " " + event))
                .withoutSpeedTest();
        engine.acceptCourts(Stream.ofNullable(run.world.newest.get("court")).toList());
        work = new ProjectWork(client, engine, new Cast(), jobs, run.clock, console);
        // A joiner takes over the projects of its work, so a worker with its own data has none.
        joiner = jobs.stream().anyMatch(job -> job.data().isPresent())
                ? Optional.empty()
                : Optional.of(new AutoJoiner(client, work, new Cast(), jobs, JoinPolicy.parse("0", ""), console));
    }

    static ParticipantConfig job(Role role, String name) {
        return new ParticipantConfig(role, name, Stake.USUAL, Optional.empty());
    }

    /** Starts three coordinators and an aggregator. */
    void staff(ProcessId project, Duties coordinators) {
        COORDINATORS.forEach(name -> engine.coordinator(Cast.key(name), project, Stake.USUAL, coordinators));
        engine.aggregator(Cast.key("frank"), project, Stake.USUAL, Duties.OWED);
    }

    static MarketModel.Loader models() {
        return new MarketModelLoader(BlockingTrainer.SHARED, 1);
    }

    @Override
    public void close() {
        joiner.ifPresent(AutoJoiner::close);
        work.close();
        engine.close();
    }
}
