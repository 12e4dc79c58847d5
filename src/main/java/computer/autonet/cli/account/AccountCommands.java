package computer.autonet.cli.account;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.RefusedException;
import computer.autonet.client.UnreachableException;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Lock;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.role.Role;
import computer.autonet.terminal.AssetOptions;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.ConsolePaths;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.KeystoreOptions;
import computer.autonet.terminal.MandateOptions;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.PayeeOptions;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.output.Reports;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet account}: balances, transfers and stakes. */
@Command(
        name = "account",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Show an account, transfer assets, and stake or withdraw ATN.")
public final class AccountCommands implements Runnable {
    /** Each entry costs up to two more requests. */
    private static final int USUAL_HISTORY = 200;

    private static final int MAX_HISTORY = 100_000;

    private final CliContext equipment;

    @Spec
    CommandSpec spec;

    public AccountCommands(CliContext equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show, transfer, accept, stake or withdraw");
    }

    @Command(
            name = "accept",
            mixinStandardHelpOptions = true,
            description = {
                "Set which organisation-issued assets your account accepts; others are returned to the sender.",
                "The list replaces the previous one. ATN and genesis assets are always accepted."
            },
            footer = "Example: autonet account accept 5a0c...e1 --as bob")
    int accept(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(
                            arity = "0..*",
                            paramLabel = "ASSET",
                            description = "Asset ids (64 hex digits, see dao show); omit to clear the list.")
                    @Nullable
                    List<String> assets) {
        List<Hash> accepted = (assets == null ? List.<String>of() : assets)
                .stream()
                        .map(asset -> Parse.asset(asset).token())
                        .distinct()
                        .sorted()
                        .toList();
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(Reports.applied(session.submit(key, new AccountCommand.Accept(accepted)))
                    .with("assets", accepted.size()));
        }
        return 0;
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show balances, locks, earnings and penalties of an identity, or the escrow of a project.",
            footer = {
                "Example: autonet account show alice",
                "         autonet account show project:HEX",
                "         autonet account show alice --proof alice.proof --lock 3"
            })
    int show(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin KeystoreOptions keystore,
            @Mixin ProofOptions proof,
            @Option(
                            names = "--history",
                            paramLabel = "N",
                            description =
                                    "Sum earnings and penalties, unverified, over the newest N log entries. Default: "
                                            + USUAL_HISTORY + "; with --json, 0.")
                    @Nullable
                    Integer history,
            @Parameters(
                            paramLabel = "OWNER",
                            arity = "0..1",
                            description = "A name in the keystore, an address, or project:HEX.")
                    @Nullable
                    String owner) {
        int entries = Objects.requireNonNullElse(history, output.json() ? 0 : USUAL_HISTORY);
        if (entries < 0 || entries > MAX_HISTORY) {
            throw CliException.users("LIMIT_INVALID", "--history is " + entries, "give 0 to " + MAX_HISTORY);
        }
        Hash hash = keystore.owner(equipment, gateway, owner == null ? keystore.onlyName(equipment.keyFiles()) : owner);
        try (Session session = gateway.open(equipment.connector())) {
            AccountState account = session.await(session.client().account(hash)).state();
            Report report = new Report()
                    .with("owner", hash)
                    .with("account", session.account(hash))
                    .with("balance", account.balance())
                    .with("total", account.total())
                    .with("assets", assets(account))
                    .with("locks", locks(account))
                    .with(
                            "stakes at markets",
                            Optional.of(new LockEnds(session, hash).marketStakes(account))
                                    .filter(rows -> !rows.isEmpty()));
            ReputationReport.addTo(report, session, hash);
            if (entries > 0) {
                addEarnings(report, session, hash, entries, output);
            }
            if (!output.json()) {
                report.with("console", ConsolePaths.directions(session.address(), ConsolePaths.identity(hash)));
            }
            proof.write(session, session.account(hash), report);
            output.print(report);
        }
        return 0;
    }

    /** A gateway that does not serve the history must not hide the balance. */
    private static void addEarnings(Report report, Session session, Hash owner, int entries, OutputOptions output) {
        try {
            new RecentEarnings(session).addTo(report, owner, entries);
        } catch (CliException | RefusedException | UnreachableException e) {
            output.progress("warning: the earnings could not be read: " + e.getMessage());
        }
    }

    public static List<Report> assets(AccountState account) {
        List<Report> assets = new ArrayList<>();
        account.assets()
                .forEach((asset, amount) -> assets.add(
                        new Report().with("asset", asset).with("balance", AssetOptions.told(asset, amount))));
        return assets;
    }

    public static List<Report> locks(AccountState account) {
        List<Report> locks = new ArrayList<>();
        account.locks()
                .forEach((number, lock) -> locks.add(new Report()
                        .with("lock", number)
                        .with("purpose", lock.purpose())
                        .with("holder", lock.holder())
                        .with("amount", AssetOptions.told(lock.asset(), lock.amount()))
                        .with("asset", AssetOptions.named(lock.asset()))
                        .with("until", until(lock))
                        .with("released", lock.released())));
        return locks;
    }

    /** A provider's stake, and a lock in a process's own escrow, last until their holder releases them. */
    private static Object until(Lock lock) {
        return lock.untilMillis() == Long.MAX_VALUE
                ? Report.reworded("released", "its holder releases it")
                : Instant.ofEpochMilli(lock.untilMillis()).toString();
    }

    @Command(
            name = "transfer",
            mixinStandardHelpOptions = true,
            description = "Send ATN or another asset to an identity, or to the escrow of a project.",
            footer = {
                "Example: autonet account transfer --as alice --to project:HEX 250",
                "         autonet account transfer --as alice --to bob --asset 0x... 1250000"
            })
    int transfer(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin AssetOptions asset,
            @Option(
                            names = "--to",
                            required = true,
                            paramLabel = "OWNER",
                            description = "An address, a name in the keystore, or project:HEX.")
                    String to,
            @Mixin PayeeOptions payee,
            @Option(names = "--confirm", description = "Wait until a checkpoint shows the transfer.") boolean confirm,
            @Parameters(
                            paramLabel = "AMOUNT",
                            description = "Amount in ATN, such as 12.5, or in the smallest units of another asset.")
                    String amount) {
        Amount sum = asset.amount(amount);
        SigningKey key = signer.key(equipment.keyFiles());
        Hash receiver = signer.owner(equipment, gateway, to);
        try (Session session = gateway.open(equipment.connector())) {
            boolean verifies = session.client().verifies();
            if (confirm && !verifies) {
                throw CliException.users(
                        "FLAG_INVALID",
                        "--confirm needs a trusted checkpoint, and nothing was sent",
                        "use a profile that verifies its gateway; see status");
            }
            payee.requireKnown(session, signer.open(equipment.keyFiles()), receiver);
            Receipt receipt = session.submit(key, new AccountCommand.Transfer(receiver, sum, asset.asset()));
            if (confirm) {
                confirm(session, receipt);
            }
            Report report = Reports.applied(receipt)
                    .with("to", receiver)
                    .with("sent", AssetOptions.told(asset.asset(), sum))
                    .with("asset", AssetOptions.named(asset.asset()));
            output.print(verifies ? report.with("receipt", confirm ? "confirmed" : "unconfirmed") : report);
        }
        return 0;
    }

    private static void confirm(Session session, Receipt receipt) {
        try {
            session.await(session.client().proofs().confirm(receipt));
        } catch (RefusedException e) {
            throw new RefusedException(
                    e.code(),
                    e.detail(),
                    "the transfer may have been applied, so check the account before you repeat it");
        }
    }

    @Command(
            name = "stake",
            mixinStandardHelpOptions = true,
            description = {"Lock ATN for a role in a project and join it.", "See law show for the minimum stake."},
            footer = "Example: autonet account stake --as alice --project HEX --role proposer 100")
    int stake(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Mixin MandateOptions mandate,
            @Option(names = "--project", required = true, paramLabel = "ID", description = "The project.")
                    String project,
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            required = true,
                            description = "proposer, solver, coordinator or aggregator.")
                    Role role,
            @Parameters(paramLabel = "AMOUNT", description = "In ATN.") String amount) {
        Amount sum = Parse.amount(amount);
        SigningKey key = signer.key(equipment.keyFiles());
        Hash owner = mandate.owner(signer, equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            ProcessId id = session.process(Kind.PROJECT, project);
            requireNoPledge(session, id, role);
            long now = session.await(session.client().network()).nowMillis();
            var stake = ProjectCommand.Join.stake(id, role, sum, now);
            Receipt receipt = session.submit(key, session.account(owner), mandate.lock(stake, session, owner));
            output.print(Reports.applied(receipt)
                    .with("project", id)
                    .with("role", role.label())
                    .with("staked", sum));
        }
        return 0;
    }

    /** PROJ-24: where data is public, a solver joins with what only its worker knows. */
    private static void requireNoPledge(Session session, ProcessId project, Role role) {
        if (role == Role.SOLVER
                && session.await(session.client().at(Freshness.FIXED).project(project))
                                .state()
                        instanceof ProjectState.Founded founded
                && !founded.terms().privateData()) {
            throw CliException.users(
                    "DATA_UNKNOWN",
                    "a solver of " + founded.terms().name() + " joins with the root of its data set",
                    "start a worker or a node with that data: it stakes automatically");
        }
    }

    @Command(
            name = "withdraw",
            mixinStandardHelpOptions = true,
            description = "Return a released or expired lock to the balance.",
            footer = {
                "Example: autonet account withdraw --as alice 1",
                "         autonet account withdraw --as alice --for project:HEX 4"
            })
    int withdraw(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Option(
                            names = "--for",
                            paramLabel = "OWNER",
                            description =
                                    "Owner of the expired lock: an address or project:HEX (default: your account).")
                    @Nullable
                    String owner,
            @Parameters(paramLabel = "LOCK", description = "Lock number from account show.") long lock) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            Hash whose = owner == null ? key.identity().address() : signer.owner(equipment, gateway, owner);
            try {
                Receipt receipt = session.submit(key, session.account(whose), new AccountCommand.Withdraw(lock));
                output.print(Reports.applied(receipt).with("withdrawn", lock));
            } catch (RefusedException e) {
                throw e.is(Code.STILL_LOCKED) ? new LockEnds(session, whose).explain(lock, e) : e;
            }
        }
        return 0;
    }
}
