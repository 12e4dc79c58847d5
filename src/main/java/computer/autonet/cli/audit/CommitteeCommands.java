package computer.autonet.cli.audit;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.Risk;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.GatewayOptions;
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
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code autonet committee}: the validator set, which produces beacons and checkpoints. */
@Command(
        name = "committee",
        addMethodSubcommands = false,
        mixinStandardHelpOptions = true,
        description = "Show, join or leave the validator set, which produces beacons and checkpoints.")
public final class CommitteeCommands implements Runnable {
    private final CliContext equipment;

    @Spec
    CommandSpec spec;

    public CommitteeCommands(CliContext equipment) {
        this.equipment = equipment;
        this.spec = CommandSpec.create();
    }

    @Override
    public void run() {
        throw new ParameterException(spec.commandLine(), "give a command: show, join or leave");
    }

    @Command(
            name = "show",
            mixinStandardHelpOptions = true,
            description = "Show the validators, the latest beacon and checkpoint, and pending contributions.",
            footer = "Example: autonet committee show")
    int show(@Mixin OutputOptions output, @Mixin GatewayOptions gateway) {
        try (Session session = gateway.open(equipment.connector()).live().accept(Risk.DISPLAY)) {
            CommitteeState state = session.await(session.client().committee()).state();
            Law law = session.await(session.client().law());
            Optional<SignedCertificate> last = state.certification().last();
            List<Report> members = new ArrayList<>();
            state.members()
                    .forEach((who, member) -> members.add(new Report()
                            .with("member", who)
                            .with("stake", member.stake())
                            .with("counts from", member.fromEpoch())
                            .with("presence", member.leaving() ? "leaving" : member.present() ? "present" : "away")
                            .with(
                                    "output",
                                    state.awaited().contains(who) ? "awaited" : handedIn(state, who) ? "here" : "-")));
            output.print(new Report()
                    .with("epoch", state.epoch())
                    .with("doing", doing(state, law))
                    .with("beacon", state.beacon().value())
                    .with("waiting processes", state.waiting().size())
                    .with("certificate", last.map(signed -> signed.certificate().id()))
                    .with(
                            "certificate number",
                            last.map(signed -> signed.certificate().number()))
                    .with("certified until", last.map(signed -> Instant.ofEpochMilli(signed.atMillis())))
                    .with("next certificate", certifying(state))
                    .with("members", members));
        }
        return 0;
    }

    private static boolean handedIn(CommitteeState state, Identity who) {
        return state.collection()
                .filter(open -> open.outputs().containsKey(who))
                .isPresent();
    }

    private static String certifying(CommitteeState state) {
        return state.certification()
                .open()
                .map(open -> open.agreed()
                        ? "signed by " + open.signatures().size() + " of "
                                + state.electorate().size()
                        : "checked by " + open.opinions().size() + " of "
                                + state.electorate().size())
                .orElse("not proposed");
    }

    /** In a sentence, also for {@code project show}. */
    public static String doing(CommitteeState state, Law law) {
        if (state.collection().isPresent()) {
            return "waits for " + state.awaited().size() + " of "
                    + state.electorate().size() + " members until "
                    + Instant.ofEpochMilli(state.collection().get().deadlineMillis());
        }
        return state.waiting().isEmpty()
                ? "nobody needs a beacon"
                : "waits for members: " + state.electorate().size() + " are there, " + law.get(Parameter.BEACON_MEMBERS)
                        + " are needed";
    }

    @Command(
            name = "join",
            mixinStandardHelpOptions = true,
            description = {
                "Lock a stake and become a validator. Registers keys for vrf and chain if the identity has none.",
                "Then run worker --auto --role coordinator, which does a validator's duties and earns its pay."
            },
            footer = "Example: autonet committee join --as alice")
    int join(
            @Mixin OutputOptions output,
            @Mixin GatewayOptions gateway,
            @Mixin SignerOptions signer,
            @Parameters(
                            paramLabel = "AMOUNT",
                            arity = "0..1",
                            description = "Stake in ATN; default: the protocol minimum.")
                    @Nullable
                    String amount) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            Amount stake = amount == null
                    ? session.await(session.client().at(Freshness.FIXED).law()).amount(Parameter.COMMITTEE_STAKE)
                    : Parse.amount(amount);
            registerMissingKeys(session, key);
            var lock = CommitteeCommand.Enrol.stake(committee(session), stake, session.nowMillis());
            output.print(Reports.applied(session.submit(key, lock)).with("staked", stake));
            output.progress(
                    "to do a validator's duties, keep this running: autonet worker --auto --role coordinator --as "
                            + signer.name());
        }
        return 0;
    }

    private static void registerMissingKeys(Session session, SigningKey key) {
        AccountState account = session.await(
                        session.client().account(key.identity().address()))
                .state();
        Hash network = session.await(session.client().network()).id();
        for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
            // A key that its owner revoked is not replaced unasked.
            if (account.keys(use).changes().isEmpty()) {
                session.submit(key, AccountCommand.RegisterKey.derived(use, key, network, 0));
            }
        }
    }

    @Command(
            name = "leave",
            mixinStandardHelpOptions = true,
            description = "Leave the validator set; the stake is returned after its lock period.",
            footer = "Example: autonet committee leave --as alice")
    int leave(@Mixin OutputOptions output, @Mixin GatewayOptions gateway, @Mixin SignerOptions signer) {
        SigningKey key = signer.key(equipment.keyFiles());
        try (Session session = gateway.open(equipment.connector())) {
            output.print(Reports.applied(session.submit(key, committee(session), new CommitteeCommand.Leave())));
        }
        return 0;
    }

    private static ProcessId committee(Session session) {
        var network = session.await(session.client().network());
        return ProcessId.committee(network.id());
    }
}
