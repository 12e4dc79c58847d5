package computer.autonet.cli.audit;

import com.google.protobuf.Message;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Observed;
import computer.autonet.client.Risk;
import computer.autonet.codec.KindCodec;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.CommandJson;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.EntryReport;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.StateReport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet process}: generic commands for processes of any kind. */
@Command(
        name = "process",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Inspect any process, or send it a signed command (a diagnostic that may change).")
public final class ProcessCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec;

    public ProcessCommands(CliContext equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show, watch or act");
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show the state of a process, field by field.",
            footer = "Example: autonet process show solver:HEX")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(
                            names = "--from-row",
                            paramLabel = "ROW",
                            defaultValue = "0",
                            description = "The first row of its tables.")
                    int fromRow,
            @Option(
                            names = "--rows",
                            paramLabel = "COUNT",
                            defaultValue = "0",
                            description = "Rows per table; default: the node's limit.")
                    int rows,
            @Parameters(paramLabel = "ID", description = "The process, as KIND:HEX.") String process) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            ProcessId id = session.process(process);
            Observed<Message> found = session.await(session.client().process(id, fromRow, rows));
            output.print(
                    StateReport.add(new Report().with("process", id).with("entries", found.nextSlot()), found.state()));
        }
        return 0;
    }

    @Command(
            name = "watch",
            mixinStandardHelpOptions = true,
            description = "Print each entry of a process's log as it is recorded.",
            footer = "Example: autonet process watch solver:HEX --from 0")
    int watch(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(names = "--from", paramLabel = "SLOT", defaultValue = "0", description = "The first slot.")
                    long from,
            @Option(names = "--no-follow", description = "Print the existing entries and exit.") boolean once,
            @Parameters(paramLabel = "ID", description = "The process, as KIND:HEX.") String process) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            ProcessId id = session.process(process);
            if (once) {
                session.entries(id, from).forEach(entry -> EntryReport.print(output, entry));
            } else {
                output.progress("watching " + id.brief() + ", Ctrl-C ends");
                EntryReport.follow(output, session, id, from);
            }
        }
        return 0;
    }

    @Command(
            name = "act",
            mixinStandardHelpOptions = true,
            description = {
                "Sign and send any command.",
                "ACTION is a message in autonet/v1/KIND.proto, and BODY its JSON; bytes may be written 0xHEX."
            },
            footer = "Example: autonet process act --as alice solver Declare '{\"capacity\": 2}'")
    int act(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(
                            index = "0",
                            paramLabel = "ID",
                            description = "The process, as KIND:HEX; KIND alone for the identity's own.")
                    String process,
            @Parameters(index = "1", paramLabel = "ACTION", description = "Such as Declare.") String action,
            @Parameters(
                            index = "2",
                            arity = "0..1",
                            defaultValue = "{}",
                            paramLabel = "BODY",
                            description = "The command's fields as JSON; empty if omitted.")
                    String body) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId target = process.contains(":") ? session.process(process) : own(session, key, process);
            Receipt receipt = session.submit(key, target, CommandJson.command(target.kind(), action, body));
            output.print(new Report()
                    .with("process", receipt.process())
                    .with("slot", receipt.slot())
                    .with("entry", receipt.entryHash())
                    .with("created", (Object) receipt.created()));
        }
        return 0;
    }

    private static ProcessId own(Session session, SigningKey key, String label) {
        Kind kind = Kind.all().stream()
                .filter(known -> known.label().equals(label))
                .findFirst()
                .orElseThrow(() -> CliException.users(
                        "ID_INVALID", "unknown process kind '" + label + "'", "write KIND:HEX, KIND of " + Kind.all()));
        return KindCodec.of(kind)
                .existence()
                .usual(
                        kind,
                        session.await(session.client().network()).id(),
                        key.identity().address())
                .orElseThrow(() -> CliException.users(
                        "ID_INVALID", "there is more than one " + kind, "name it: " + kind + ":HEX"));
    }
}
