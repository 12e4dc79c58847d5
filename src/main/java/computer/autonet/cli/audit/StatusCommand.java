package computer.autonet.cli.audit;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.VerifiedCheckpoint;
import computer.autonet.codec.Ids;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.ListProcessesRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code autonet status}: a node's health and a summary of its network. */
@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = "Show a node's availability, network, process count and validators.",
        footer = {"Example: autonet status --gateway 127.0.0.1:9090", "Exit 0 if the node serves, 1 if it does not."})
public final class StatusCommand implements Callable<Integer> {
    private final CliContext equipment;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    public StatusCommand(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public Integer call() {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            boolean serves = session.await(session.gateway().serves());
            long askedNanos = System.nanoTime();
            NetworkInfo network = session.await(session.client().network());
            long answeredMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - askedNanos);
            Report report = new Report()
                    .with("gateway", gateway.gateway.address())
                    .with("serves", serves)
                    .with("network", network.id())
                    .with("name", network.name())
                    .with("lua module", luaModule(session))
                    .with("answered in", answeredMillis + " ms")
                    .with("clock ahead", network.clockAheadMillis() + " ms");
            if (serves) {
                List<ProcessId> processes =
                        session.all(session.gateway().listProcesses(ListProcessesRequest.getDefaultInstance())).stream()
                                .map(response -> Ids.fromProto(response.getProcess()))
                                .toList();
                report.with("processes", processes.size())
                        .with(
                                "projects",
                                processes.stream()
                                        .filter(process -> process.kind() == Kind.PROJECT)
                                        .count());
                CommitteeState shown =
                        session.await(session.client().committee()).state();
                shown.certification()
                        .last()
                        .ifPresent(last -> report.with(
                                        "certificate", last.certificate().number())
                                .with("certified until", Instant.ofEpochMilli(last.atMillis())));
                Optional<VerifiedCheckpoint> proved = provedCheckpoint(session);
                proved.ifPresent(newest -> report.with("certificate", newest.number())
                        .with("certified until", Instant.ofEpochMilli(newest.atMillis())));
                report.with("verified", proved.isPresent());
                StakeHolders.addTo(
                        report,
                        proved.map(VerifiedCheckpoint::validators).orElse(shown),
                        session.await(session.client().genesis()));
            }
            output.print(report);
            return serves ? 0 : CliException.OURS;
        }
    }

    /** This command diagnoses, so a missing proof is a warning. */
    private Optional<VerifiedCheckpoint> provedCheckpoint(Session session) {
        try {
            return session.client().verifies()
                    ? session.await(session.client().proofs().checkpoint())
                    : Optional.empty();
        } catch (RefusedException e) {
            output.progress("warning: " + e.getMessage());
            return Optional.empty();
        }
    }

    /** What programs in Lua are founded from, as ao's clients write it. */
    private static String luaModule(Session session) {
        return ProgramState.text(
                Ids.hash(session.await(session.gateway().getNetwork(GetNetworkRequest.getDefaultInstance()))
                        .getLuaModule()));
    }
}
