package computer.autonet.cli.governance;

import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Voter;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoRules;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet delegate}: delegation of voting weight. */
@Command(
        name = "delegate",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = {
            "Delegate your vote to another member. Your own vote overrides the delegate's.",
            "A delegate that is not a member is an agent: it votes on your behalf and is labelled as such."
        })
public final class DelegateCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec = CommandSpec.create();

    public DelegateCommands(CliContext equipment) {
        this.equipment = equipment;
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: grant, revoke or show");
    }

    @Command(
            name = "grant",
            mixinStandardHelpOptions = true,
            description = "Delegate your vote on future proposals.",
            footer = "Example: autonet delegate grant dao:1234abcd bob --as alice --topic money --time 90d")
    int grant(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--topic",
                            defaultValue = "",
                            paramLabel = "TOPIC",
                            description = "A topic of the charter (default: all topics without another delegate).")
                    String topic,
            @Option(
                            names = "--share",
                            defaultValue = "100%",
                            paramLabel = "PERCENT",
                            description = "Share of your voting weight (default: ${DEFAULT-VALUE}).")
                    String share,
            @Option(
                            names = "--time",
                            defaultValue = "1y",
                            paramLabel = "TIME",
                            description = "Duration, such as 90d (default: ${DEFAULT-VALUE}).")
                    String time,
            @Option(
                            names = "--depth",
                            paramLabel = "TIMES",
                            description =
                                    "Maximum re-delegation depth, 0 to 8 (default: 1; agents cannot re-delegate).")
                    @Nullable
                    Integer depth,
            @Parameters(index = "0", paramLabel = "ID", description = "The organisation.") String dao,
            @Parameters(
                            index = "1",
                            paramLabel = "WHO",
                            description = "A member or an agent: an address, an Auto ID or a key's name.")
                    String to) {
        long millis = Parse.time("--time", time).toMillis();
        long millionths;
        try {
            millionths = Unit.SHARE.parseUnambiguous(share);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), "--share: " + e.getMessage(), e);
        }
        SigningKey key = signer.key(equipment.keyFiles());
        Optional<Identity> address = IdLookup.isId(to)
                ? Optional.empty()
                : Optional.of(new Identity(signer.owner(equipment.keyFiles(), to)));
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(DaoRules.KIND, dao);
            var ids = new IdLookup(session);
            Optional<AutoId> named = Optional.of(to).filter(IdLookup::isId).map(ids::exact);
            Identity member =
                    address.orElseGet(() -> ids.active(named.orElseThrow()).holder());
            boolean agent = !DaoCommands.founded(session, id).members().containsKey(member);
            var delegation = new Delegation(
                    member, millionths, session.nowMillis() + millis, depth != null ? depth : agent ? 0 : 1);
            Receipt receipt = session.submit(key, id, new DaoCommand.Delegate(topic, Optional.of(delegation)));
            if (agent) {
                new MemberIds(session).linkAgent(id, key, member, named, output);
            }
            output.print(Reports.applied(receipt)
                    .with("to", member)
                    .with("as", agent ? "agent" : "member")
                    .with("until", Instant.ofEpochMilli(delegation.untilMillis())));
        }
        return 0;
    }

    @Command(
            name = "revoke",
            mixinStandardHelpOptions = true,
            description = "Revoke a delegation for future proposals.",
            footer = "Example: autonet delegate revoke dao:1234abcd --as alice --topic money")
    int revoke(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--topic",
                            defaultValue = "",
                            paramLabel = "TOPIC",
                            description = "The topic of the delegation.")
                    String topic,
            @Parameters(paramLabel = "ID", description = "The organisation.") String dao) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(Reports.applied(session.submit(
                    key, session.process(DaoRules.KIND, dao), new DaoCommand.Delegate(topic, Optional.empty()))));
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "List an organisation's delegations.",
            footer = "Example: autonet delegate show dao:1234abcd")
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Parameters(paramLabel = "ID", description = "The organisation.") String dao) {
        try (Session session = gateway.open(equipment.connector())) {
            DaoState.Founded state = DaoCommands.founded(session, session.process(DaoRules.KIND, dao));
            List<Report> rows = new ArrayList<>();
            state.members().forEach((member, voter) -> add(rows, state, member, voter));
            output.print(new Report().with("delegations", rows));
        }
        return 0;
    }

    private static void add(List<Report> rows, DaoState.Founded state, Identity member, Voter voter) {
        voter.delegations()
                .forEach((topic, to) -> rows.add(new Report()
                        .with("member", member)
                        .with("topic", topic.isEmpty() ? "all others" : topic)
                        .with("to", to.to())
                        .with("as", state.members().containsKey(to.to()) ? "member" : "agent")
                        .with("share", Unit.SHARE.write(to.share()))
                        .with("until", Instant.ofEpochMilli(to.untilMillis()))
                        .with("passed on", to.depth() + " times at most")));
    }
}
