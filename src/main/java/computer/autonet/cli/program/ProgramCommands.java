package computer.autonet.cli.program;

import com.fasterxml.jackson.databind.JsonNode;
import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Risk;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.program.Assignment;
import computer.autonet.protocol.program.Money;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.protocol.program.Results;
import computer.autonet.protocol.program.TrainedModel;
import computer.autonet.terminal.AssetOptions;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.EntryReport;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import computer.autonet.v1.NumberedAnswer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet program}: creates, calls and inspects programs that run on the network. */
@Command(
        name = "program",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Run Lua or WebAssembly programs on the network, and send them messages.",
            "Ids use ao's format of 43 characters; program ids start with prog."
        })
public final class ProgramCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public ProgramCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "give a command: new, publish, spawn, send, assign, ask, result, results, read, watch, show, trust, fuel, trace, attest, export"
                        + ", run, map or resolve");
    }

    // Programs

    @Command(
            name = "new",
            mixinStandardHelpOptions = true,
            description = "Generate a starter program with build instructions.",
            footer = "Example: autonet program new --lang lua my-token")
    int create(
            @Mixin OutputOptions output,
            @Option(
                            names = "--lang",
                            paramLabel = "LANGUAGE",
                            defaultValue = "lua",
                            description = "lua, assemblyscript, c or rust (default: ${DEFAULT-VALUE}).")
                    ProgramTemplate language,
            @Parameters(paramLabel = "DIR", description = "A new folder.") Path folder) {
        try {
            List<Path> written = language.write(folder);
            output.print(new Report()
                    .with("folder", folder)
                    .with("files", written.stream().map(Path::toString).toList())
                    .with("next", language.next(folder)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return 0;
    }

    @Command(
            name = "publish",
            mixinStandardHelpOptions = true,
            description = "Store a WebAssembly module, from which programs are spawned.",
            footer = "Example: autonet program publish counter.wasm --as alice")
    int publish(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(paramLabel = "FILE", description = "The module.") Path file) {
        Bytes module = ModuleFile.read(file);
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            BlobId id = session.await(session.client().putBlob(key, module.toArray()));
            output.print(new Report()
                    .with("module", ProgramState.text(id.hash()))
                    .with("size", module.size())
                    .with(
                            "next",
                            Program.called() + " program spawn --module " + ProgramState.text(id.hash()) + " --as "
                                    + signer.name()));
        }
        return 0;
    }

    @Command(
            name = "spawn",
            mixinStandardHelpOptions = true,
            description = "Create a program from Lua source or a published module.",
            footer = "Example: autonet program spawn token.lua --as alice --cron 10s")
    int spawn(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--module",
                            paramLabel = "ID",
                            description = "A published module to use instead of the Lua runtime.")
                    @Nullable
                    String module,
            @Option(names = "--tag", paramLabel = "NAME=VALUE", description = "A tag for the program; repeatable.")
                    @Nullable
                    Map<String, String> tags,
            @Option(
                            names = "--cron",
                            paramLabel = "INTERVAL",
                            description = "Send it an Action=Cron message at this interval, such as 10s, 5m, 1h or 1d.")
                    @Nullable
                    String cron,
            @Option(
                            names = "--model",
                            paramLabel = "PROJECT",
                            description = "Project whose latest model the program can query (Action=Infer).")
                    @Nullable
                    String project,
            @Option(names = "--no-wait", description = "Do not wait for the program to start.") boolean noWait,
            @Parameters(arity = "0..1", paramLabel = "FILE", description = "Source to run at startup.") @Nullable
                    Path source) {
        SigningKey key = signer.key(equipment.keyFiles());
        Optional<Bytes> code =
                Optional.ofNullable(source).map(module == null ? NewProgram::luaSource : MessageOptions::file);
        List<Tag> own = new ArrayList<>();
        if (tags != null) {
            tags.forEach((name, value) -> own.add(new Tag(name, value)));
        }
        if (cron != null) {
            if (tags != null && tags.containsKey("Cron-Interval")) {
                throw new ParameterException(spec.commandLine(), "give --cron or --tag Cron-Interval, not both");
            }
            own.add(new Tag("Cron-Interval", Parse.pace(cron)));
            own.add(new Tag("Cron-Tag-Action", "Cron"));
        }
        try (Session session = gateway.open(equipment.connector())) {
            if (project != null) {
                own.add(new Tag(
                        TrainedModel.TAG,
                        NewProgram.newestModel(session, project).toString()));
            }
            DataItem item = NewProgram.item(session, key, Optional.ofNullable(module), code, own);
            ProcessId program = session.await(session.client().submit(item)).process();
            Report report = new Report()
                    .with("program", ProgramState.text(program.hash()))
                    .with("owner", ProgramState.text(key.identity().address()));
            output.print(
                    noWait
                            ? report
                            : report.with(
                                    "said", ProgramReport.said(new RemoteProgram(session, program).answer(item.id()))));
        }
        return 0;
    }

    // Messages

    @Command(
            name = "send",
            mixinStandardHelpOptions = true,
            description = "Send a message to a program and show its reply.",
            footer = {
                "Example: autonet program send ID --as alice --action Transfer --tag Quantity=5",
                "         autonet program send ID --as alice --action Buy --pay 2.5",
                "Exit 0: it replied. 1: it failed to handle the message, and any payment is refunded."
            })
    int send(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin MessageOptions letter,
            @Option(names = "--no-wait", description = "Do not wait for the answer.") boolean noWait,
            @Option(
                            names = "--pay",
                            paramLabel = "AMOUNT",
                            description = "Payment to attach, in ATN or the smallest units of --asset.")
                    @Nullable
                    String pay,
            @Mixin AssetOptions asset,
            @Parameters(paramLabel = "ID", description = "The program.") String program) {
        ProcessId id = gateway.program(equipment.connector(), program);
        new GivenFlags(spec).onlyWith("--pay", "--asset");
        Optional<Money> money = Optional.ofNullable(pay).map(sum -> new Money(asset.asset(), asset.amount(sum)));
        SigningKey key = signer.key(equipment.keyFiles());
        if (money.isPresent()) {
            try (Session session = gateway.open(equipment.connector())) {
                long number = new PaidMessage(id, letter.post(id.hash()), money.get()).send(session, key);
                Object sum = AssetOptions.told(asset.asset(), money.get().amount());
                if (noWait) {
                    output.print(new Report().with("paid", sum).with("number", number));
                    return 0;
                }
                NumberedAnswer answer = new RemoteProgram(session, id).answer(number);
                String became = ProgramReport.failed(answer) ? "returned" : "paid";
                output.print(ProgramReport.answered(new Report().with(became, sum), answer));
                return status(answer);
            }
        }
        DataItem item = MessageOptions.item(key, Optional.of(id.hash()), letter.tags(), letter.data());
        try (Session session = gateway.open(equipment.connector())) {
            Receipt receipt = session.await(session.client().submit(item));
            Report report =
                    new Report().with("message", ProgramState.text(item.id())).with("slot", receipt.slot());
            if (noWait) {
                output.print(report);
                return 0;
            }
            NumberedAnswer answer = new RemoteProgram(session, id).answer(item.id());
            output.print(ProgramReport.answered(report, answer));
            return status(answer);
        }
    }

    private static int status(NumberedAnswer answer) {
        return ProgramReport.failed(answer) ? 1 : 0;
    }

    @Command(
            name = "ask",
            aliases = "dry-run",
            mixinStandardHelpOptions = true,
            description = "Dry-run a message: show the reply without signing anything or changing state.",
            footer = "Example: autonet program ask ID --action Balance")
    int ask(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin MessageOptions letter,
            @Parameters(paramLabel = "ID", description = "The program.") String program) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            JsonNode reply =
                    new RemoteProgram(session, session.program(program)).ask(letter.tags(), letter.dataAsText());
            output.print(ProgramReport.told(new Report(), reply));
        }
        return 0;
    }

    @Command(
            name = "assign",
            mixinStandardHelpOptions = true,
            description = {
                "Deliver to a program a signed message that was addressed to another program.",
                "The recipient must have the tag Accept-Assigned=yes."
            },
            footer = "Example: autonet program assign ID MESSAGE --of OTHER")
    int assign(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(names = "--of", required = true, paramLabel = "ID", description = "The original recipient.")
                    String other,
            @Parameters(index = "0", paramLabel = "ID", description = "The new recipient.") String program,
            @Parameters(index = "1", paramLabel = "MESSAGE", description = "The message's id.") String message) {
        ProcessId id = gateway.program(equipment.connector(), program);
        Hash wanted = Parse.message(message);
        try (Session session = gateway.open(equipment.connector())) {
            DataItem sent = new RemoteProgram(session, session.program(other))
                    .signed(wanted)
                    .orElseThrow(() -> CliException.users(
                            "NO_SUCH_MESSAGE", "nobody has signed " + message + " for " + other, "check both ids"));
            NumberedAnswer answer = new RemoteProgram(session, id).send(Assignment.of(sent, id.hash()));
            output.print(ProgramReport.answered(new Report(), answer));
        }
        return 0;
    }

    @Command(
            name = "result",
            mixinStandardHelpOptions = true,
            description = "Wait for a program's result for a message, and show it.",
            footer = "Example: autonet program result ID 7")
    int result(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(index = "0", paramLabel = "ID", description = "The program.") String program,
            @Parameters(index = "1", paramLabel = "MESSAGE", description = "Message id or number.") String message) {
        ProcessId id = gateway.program(equipment.connector(), program);
        Optional<Hash> named = Parse.isMessageNumber(message) ? Optional.empty() : Optional.of(Parse.message(message));
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            var remote = new RemoteProgram(session, id);
            NumberedAnswer answer =
                    named.isPresent() ? remote.answer(named.get()) : remote.answer(Long.parseLong(message));
            output.print(ProgramReport.answered(new Report(), answer));
        }
        return 0;
    }

    @Command(
            name = "results",
            mixinStandardHelpOptions = true,
            description = "Show a program's latest results.",
            footer = "Example: autonet program results ID --limit 5")
    int results(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "10",
                            description = "Number of results, at most 100 (default: ${DEFAULT-VALUE}).")
                    int limit,
            @Parameters(paramLabel = "ID", description = "The program.") String program) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            output.print(ProgramReport.listed(new RemoteProgram(session, session.program(program)).lastAnswers(limit)));
        }
        return 0;
    }

    @Command(
            name = "read",
            mixinStandardHelpOptions = true,
            description = "Show the latest messages that a program received, or a single one.",
            footer = {"Example: autonet program read ID --limit 5", "         autonet program read ID 7"})
    int read(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(
                            names = "--limit",
                            paramLabel = "N",
                            defaultValue = "10",
                            description = "Number of messages if MESSAGE is omitted (default: ${DEFAULT-VALUE}).")
                    int limit,
            @Parameters(index = "0", paramLabel = "ID", description = "The program.") String program,
            @Parameters(index = "1", arity = "0..1", paramLabel = "MESSAGE", description = "Message id or number.")
                    @Nullable
                    String message) {
        ProcessId id = gateway.program(equipment.connector(), program);
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            var remote = new RemoteProgram(session, id);
            remote.state();
            if (message == null) {
                List<ProgramReport.Got> last = remote.lastMessages(limit);
                if (output.json()) {
                    output.print(new Report()
                            .with(
                                    "messages",
                                    last.stream().map(ProgramReport.Got::report).toList()));
                } else {
                    last.forEach(one -> output.line(one.line(), one.report()));
                }
                return 0;
            }
            output.print(remote.message(message).report());
        }
        return 0;
    }

    @Command(
            name = "watch",
            mixinStandardHelpOptions = true,
            description = "Stream a program's incoming messages, output and outgoing messages.",
            footer = "Example: autonet program watch ID")
    int watch(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(
                            names = "--from",
                            paramLabel = "NUMBER",
                            description = "First message to show; default: new messages only.")
                    @Nullable
                    Long from,
            @Option(names = "--no-follow", description = "Print the existing entries and exit.") boolean once,
            @Parameters(paramLabel = "ID", description = "The program.") String program) {
        ProcessId id = gateway.program(equipment.connector(), program);
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            new RemoteProgram(session, id).state();
            long first = from == null ? 0 : from;
            var results = new Results();
            if (once) {
                session.entries(id, 0).forEach(entry -> ProgramReport.print(output, entry, results, first));
            } else {
                long slot = from == null
                        ? session.await(session.client().process(id, 0, 1)).nextSlot()
                        : 0;
                output.progress("watching " + ProgramState.text(id.hash()) + ", Ctrl-C ends");
                EntryReport.follow(
                        output, session, id, slot, entry -> ProgramReport.print(output, entry, results, first));
            }
        }
        return 0;
    }

    // What it is

    @Command(
            name = "show",
            aliases = "state",
            mixinStandardHelpOptions = true,
            description = "Show a program's status: messages, memory root and gas.",
            footer = "Example: autonet program show ID")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The program.") String program) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            ProcessId id = session.program(program);
            ProgramState state = new RemoteProgram(session, id).state();
            AccountState account =
                    session.await(session.client().account(state.self())).state();
            output.print(ProgramReport.standing(id, state, account));
        }
        return 0;
    }

    @Command(
            name = "trust",
            mixinStandardHelpOptions = true,
            description = "Show which senders a program accepts and when its results become final.",
            footer = "Example: autonet program trust ID")
    int trust(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The program.") String program) {
        try (Session session = gateway.open(equipment.connector())) {
            output.print(ProgramReport.trust(new RemoteProgram(session, session.program(program)).state()));
        }
        return 0;
    }

    @Command(
            name = "fuel",
            mixinStandardHelpOptions = true,
            description = "Buy gas for a program beyond its free hourly allowance.",
            footer = "Example: autonet program fuel ID 2.5 --as alice")
    int fuel(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(index = "0", paramLabel = "ID", description = "The program.") String program,
            @Parameters(index = "1", paramLabel = "AMOUNT", description = "In ATN, such as 2.5.") String amount) {
        Amount sum = Parse.amount(amount);
        ProcessId id = gateway.program(equipment.connector(), program);
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            new RemoteProgram(session, id).state();
            Receipt receipt = session.submit(key, ProgramRequest.Fuel.of(id, sum, session.nowMillis()));
            output.print(Reports.applied(receipt)
                    .with("program", ProgramState.text(id.hash()))
                    .with("paid", sum));
        }
        return 0;
    }

    @Command(
            name = "trace",
            mixinStandardHelpOptions = true,
            description = {
                "Trace a message back to the signed message that caused it,",
                "and forward to all messages that it caused, across programs."
            },
            footer = "Example: autonet program trace ID 7")
    int trace(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(index = "0", paramLabel = "ID", description = "The program.") String program,
            @Parameters(index = "1", paramLabel = "NUMBER", description = "Message number, as printed by send.")
                    long number) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            var trace = new MessageTrace(session);
            List<Report> hops = trace.of(session.program(program), number);
            output.print(new Report()
                    .with("causes", trace.causes(session.program(program), number))
                    .with("hops", hops));
        }
        return 0;
    }

    @Command(
            name = "attest",
            mixinStandardHelpOptions = true,
            description = {
                "Recompute and sign the results of a program that lists you in its Attesters tag.",
                "If you are not listed, you lock the program's Bond and lose it if your result is wrong.",
                "Runs until stopped."
            },
            footer = "Example: autonet program attest ID --as carol")
    int attest(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--no-follow", description = "Attest pending results and exit.") boolean once,
            @Parameters(paramLabel = "ID", description = "The program.") String program) {
        ProcessId id = gateway.program(equipment.connector(), program);
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            var attester = new Attester(session, key, id, output);
            ProgramState state = new RemoteProgram(session, id).state();
            if (once) {
                attester.attest(state);
            } else {
                attester.follow(state);
            }
        }
        return 0;
    }

    @Command(
            name = "export",
            mixinStandardHelpOptions = true,
            description = {
                "Export a program's log, account, memory and received messages to a new folder.",
                "Anyone can verify the export, and autonet program resurrect restores it on a node."
            },
            footer = "Example: autonet program export ID --out my-token")
    int export(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Option(names = "--out", required = true, paramLabel = "DIR", description = "A new or empty folder.")
                    Path out,
            @Parameters(paramLabel = "ID", description = "The program.") String program) {
        ProcessId id = gateway.program(equipment.connector(), program);
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            var remote = new RemoteProgram(session, id);
            remote.state();
            output.print(Reports.exported(out, remote.export(output, out)));
        }
        return 0;
    }

    @Command(
            name = "run",
            mixinStandardHelpOptions = true,
            description = {
                "Create a Lua program and open a REPL: each line runs in the program, until the end of input.",
                "Use --program to connect to a program that you own."
            },
            footer = "Example: autonet program run token.lua --as alice")
    int console(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(names = "--program", paramLabel = "ID", description = "An existing program.") @Nullable
                    String existing,
            @Parameters(arity = "0..1", paramLabel = "FILE", description = "Its source.") @Nullable Path source) {
        if (existing != null && source != null) {
            throw new ParameterException(spec.commandLine(), "give FILE for a new program or --program, not both");
        }
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId program;
            if (existing == null) {
                DataItem item = NewProgram.item(
                        session,
                        key,
                        Optional.empty(),
                        Optional.ofNullable(source).map(NewProgram::luaSource),
                        List.of());
                program = session.await(session.client().submit(item)).process();
                new RemoteProgram(session, program).answer(item.id());
            } else {
                program = session.program(existing);
            }
            output.progress("program " + ProgramState.text(program.hash()) + "; end with Ctrl-D");
            var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                DataItem item = MessageOptions.item(
                        key,
                        Optional.of(program.hash()),
                        List.of(new Tag("Action", "Eval")),
                        MessageOptions.text(line));
                NumberedAnswer answer = new RemoteProgram(session, program).send(item);
                output.line(ProgramReport.said(answer), ProgramReport.answered(new Report(), answer));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return 0;
    }
}
