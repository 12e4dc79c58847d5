package computer.autonet.cli.network;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.cli.pipe.StandardContext;
import computer.autonet.client.Freshness;
import computer.autonet.client.Observed;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.VerifiedCheckpoint;
import computer.autonet.codec.Ids;
import computer.autonet.port.file.IoFailure;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Grant;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.role.Role;
import computer.autonet.support.net.CaBundle;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import computer.autonet.terminal.profile.ProfilePins;
import computer.autonet.v1.GetNetworkRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet network invite}: writes an invitation and grants its mandate. */
@Command(
        name = "invite",
        mixinStandardHelpOptions = true,
        description = {
            "Write an invitation: the gateways, their CA, a checkpoint and a grant to be claimed once.",
            "The grant is not reserved: it stays in your balance until it is claimed."
        },
        footer = {
            "Example: autonet network invite --grant 600 --out bob.invite",
            "         autonet network invite --out bob.invite --address a.example:9090,b.example:9090",
            "         autonet network invite --list --out members.txt"
        })
public final class InviteCommand implements Callable<Integer> {
    private static final Duration LONGEST_LIFE = Duration.ofDays(365);
    private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Option(
            names = "--out",
            paramLabel = "FILE",
            description = "A new file, named after the newcomer. Required without --list.")
    Path out = Path.of("");

    @Option(
            names = "--list",
            description =
                    "Instead list who has claimed which invitation; --out then gets their addresses, for --member.")
    boolean list;

    @Option(
            names = "--grant",
            paramLabel = "ATN",
            description = "The newcomer's funds (default: ${DEFAULT-VALUE}, which covers a solver's stake).")
    String grant = "600";

    @Option(
            names = "--expires",
            paramLabel = "DURATION",
            description = "How long it can be claimed, up to 1y (default: ${DEFAULT-VALUE}).")
    String expires = "7d";

    @Option(
            names = "--address",
            paramLabel = "HOST:PORT",
            description = "The gateways as the newcomer reaches them, comma-separated; https://HOST for a public"
                    + " certificate. Default: those of --gateway.")
    @Nullable
    String address;

    private final CliContext context;

    public InviteCommand() {
        this(StandardContext.create());
    }

    public InviteCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        var given = new GivenFlags(output.command);
        if (list) {
            if (Stream.of("--grant", "--expires", "--address").anyMatch(given::has)) {
                throw CliException.users(
                        "FLAG_INVALID", "--list writes no invitation", "leave out --grant, --expires and --address");
            }
            Optional<Path> addresses = given.has("--out") ? Optional.of(out) : Optional.empty();
            output.print(new InvitationList(gateway)
                    .report(context.connector(), signer.key(context.keyFiles()).identity(), addresses));
        } else if (given.has("--out")) {
            invite();
        } else {
            throw new MissingParameterException(
                    output.command.commandLine(),
                    output.command.findOption("--out"),
                    "Missing required option: '--out=FILE'");
        }
        return 0;
    }

    private void invite() throws IOException {
        Amount amount = Parse.amount(grant);
        Duration life = Parse.time("--expires", expires);
        if (life.isZero() || life.compareTo(LONGEST_LIFE) > 0) {
            throw CliException.users("DURATION_INVALID", "--expires is " + expires, "give more than 0 and at most 1y");
        }
        List<HostPort> gateways = address == null ? ownGateways() : GatewayAddress.parse(address, "--address: ");
        if (!NetworkInvitation.canList(GatewayAddress.format(gateways))) {
            throw CliException.users(
                    "GATEWAY_INVALID",
                    "the gateways are too many or too long for an invitation",
                    "name up to " + NetworkInvitation.MAX_GATEWAYS + " with --address");
        }
        SigningKey key = signer.key(context.keyFiles());
        try (Session session = gateway.open(context.connector())) {
            long now = session.nowMillis();
            Session live = session.live().accept(Risk.RECEIPT);
            Optional<Hash> proved = (session.client().verifies()
                            ? session.await(session.client().proofs().checkpoint())
                            : session.recentCheckpoint())
                    .map(VerifiedCheckpoint::id);
            Observed<AccountState> account =
                    session.await(live.client().account(key.identity().address()));
            checkFunds(amount, account.state(), session.await(session.client().law()), now);
            var invitation = new NetworkInvitation(
                    session.await(session.client().network()).id(),
                    gateways,
                    authority(),
                    proved.or(() -> session.await(session.client().committee())
                            .state()
                            .certification()
                            .last()
                            .map(last -> last.certificate().id())),
                    key.identity(),
                    account.nextSlot(),
                    amount,
                    now + life.toMillis(),
                    Secrets.random(),
                    proved.isPresent() && session.pins().proofs() != ProfilePins.ProofMode.OFF);
            removeFinished(session, key, account.state(), now);
            // Before the grant, so that no mandate is granted for a file that cannot be written.
            InvitationFile.write(out, invitation);
            try {
                session.submit(key, new AccountCommand.GrantMandate(invitation.mandate(), 0));
            } catch (RefusedException e) {
                Files.delete(out);
                throw e;
            }
            remember(invitation);
            warnOfAccess(invitation, session.pins().get(ProfilePins.PRACTICE).isPresent());
            report(invitation, InvitationGrant.of(live, invitation).map(InvitationGrant::number));
        }
    }

    /** INVITE-15: without loopback addresses if there are others, because they would lead the newcomer to its own machine. */
    private List<HostPort> ownGateways() {
        List<HostPort> all = gateway.gateway.addresses();
        List<HostPort> remote = all.stream().filter(each -> !each.isLoopback()).toList();
        return remote.isEmpty() ? all : remote;
    }

    private void remember(NetworkInvitation invitation) {
        try {
            new InvitationList(gateway).remember(invitation.mandate(), out);
        } catch (IOException e) {
            output.progress("warning: --list will show this invitation without its name: "
                    + IoFailure.of(e).cause());
        }
    }

    /** INVITE-05. */
    private void checkFunds(Amount amount, AccountState account, Law law, long now) {
        Amount least = law.amount(Parameter.FIRST_PAYMENT);
        if (amount.isZero() || !amount.covers(least)) {
            throw CliException.users(
                    "AMOUNT_INVALID",
                    "a grant of " + amount + " ATN cannot open an account",
                    "give more than 0 and at least " + least + " ATN");
        }
        if (!account.balance().covers(amount)) {
            throw CliException.users(
                    "INSUFFICIENT_FUNDS",
                    "the grant is " + amount + " ATN, and your balance "
                            + account.balance().brief() + " ATN",
                    "lower --grant, or add funds");
        }
        Amount promised = account.mandates().values().stream()
                .filter(other -> NetworkInvitation.isGrant(other.mandate()) && !isOver(other, now))
                .map(other -> other.mandate().cap())
                .reduce(amount, Amount::plus);
        if (!account.balance().covers(promised)) {
            output.progress("warning: your open invitations grant " + promised.briefUp() + " ATN, and your balance is "
                    + account.balance().brief() + " ATN; a claim that it does not cover is refused");
        }
        if (!amount.covers(law.minimumStake(Role.SOLVER))) {
            output.progress("warning: a worker needs at least " + law.minimumStake(Role.SOLVER) + " ATN to stake");
        }
    }

    private static boolean isOver(Grant grant, long now) {
        return !grant.spent().isZero() || grant.mandate().untilMillis() <= now;
    }

    /** Only the certificates of {@code --ca}, because such a file may also hold a private key. */
    private Optional<String> authority() throws IOException {
        Optional<Path> file = pinnedFile();
        if (file.isEmpty()) {
            return Optional.empty();
        }
        var pem = new StringBuilder();
        try {
            for (Certificate certificate : CaBundle.read(file.get())) {
                pem.append("-----BEGIN CERTIFICATE-----\n")
                        .append(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate.getEncoded()))
                        .append("\n-----END CERTIFICATE-----\n");
            }
        } catch (CertificateException e) {
            throw CliException.users(
                    "CA_UNREADABLE", file.get() + " has an invalid certificate", "name a PEM file with certificates");
        }
        return Optional.of(pem.toString());
    }

    private static Stream<Long> finished(AccountState account, long now) {
        return account.mandates().entrySet().stream()
                .filter(other -> NetworkInvitation.isGrant(other.getValue().mandate()) && isOver(other.getValue(), now))
                .map(Map.Entry::getKey);
    }

    /** An account holds few mandates (ACC-12), so each new invitation removes the oldest finished one. */
    private static void removeFinished(Session session, SigningKey key, AccountState account, long now) {
        Optional<Long> finished = finished(account, now).findFirst();
        if (finished.isPresent() && session.client().verifies()) {
            AccountState certified = session.await(session.client()
                            .at(Freshness.RECENT)
                            .account(key.identity().address()))
                    .state();
            finished = finished(certified, now)
                    .filter(number -> account.mandates().containsKey(number))
                    .findFirst();
        }
        try {
            finished.ifPresent(number -> session.submit(key, new AccountCommand.RevokeMandate(number)));
        } catch (RefusedException e) {
            // A simultaneous invitation may have removed it.
            if (!e.is(Code.NO_SUCH_MANDATE)) {
                throw e;
            }
        }
    }

    /** Says what may keep the newcomer out. None is an error, because this machine may see the gateways differently. */
    private void warnOfAccess(NetworkInvitation invitation, boolean practice) {
        if (practice && address == null) {
            output.progress("note: an invitation to a practice network works only on this machine");
        } else if (invitation.gateways().stream().allMatch(HostPort::isLoopback)) {
            output.progress("warning: " + GatewayAddress.format(invitation.gateways())
                    + " can be reached only from this machine; for another, give --address HOST:PORT");
        } else if (!invitation.hasTls()) {
            output.progress("warning: the gateways have no TLS, so the newcomer cannot authenticate them");
        }
        if (address != null) {
            invitation.gateways().forEach(each -> probe(each, invitation.network()));
        }
        if (gateway.gateway.certificateFolder().isPresent()) {
            output.progress("note: your client certificate is not included; if the gateways require one, issue another,"
                    + " for network join --client-certificate");
        }
        if (invitation.checkpoint().isEmpty()) {
            output.progress("note: the network has no checkpoint yet; the newcomer will trust the first that it sees");
        } else if (!invitation.proofs()) {
            output.progress("warning: the checkpoint is unverified, and the invitation does not require proofs");
        }
    }

    /** The inviter's CA, unless {@code --address} names only {@code https} gateways, which have public certificates. */
    private Optional<Path> pinnedFile() {
        boolean unpinned =
                address != null && GatewayAddress.parse(address, "").stream().allMatch(HostPort::https);
        return unpinned ? Optional.empty() : gateway.gateway.authorityFile();
    }

    private void probe(HostPort each, Hash network) {
        var place = GatewayAddress.of(List.of(each), pinnedFile(), gateway.gateway.certificateFolder());
        try (Session session = context.connector().connect(place, PROBE_TIMEOUT)) {
            var answer = session.await(session.gateway().getNetwork(GetNetworkRequest.getDefaultInstance()));
            if (!Ids.hash(answer.getNetworkId()).equals(network)) {
                output.progress("warning: --address " + each + " serves another network");
            }
        } catch (CliException | RefusedException | UnreachableException e) {
            output.progress("warning: --address " + each + " does not work from here: " + e.getMessage());
        }
    }

    private void report(NetworkInvitation invitation, Optional<Long> mandate) {
        output.print(new Report()
                .with("file", out)
                .with("network", invitation.network())
                .with("gateways", GatewayAddress.format(invitation.gateways()))
                .with("tls", invitation.hasTls())
                .with("checkpoint", invitation.checkpoint())
                .with("grant", invitation.grant())
                .with("reserved", false)
                .with("expires", Instant.ofEpochMilli(invitation.expiresMillis()))
                .with("mandate", mandate));
        output.progress(
                "send the file privately: its holder can claim the grant, which stays in your balance until then");
        mandate.ifPresent(number -> output.progress(
                "to withdraw it, or later remove its claimant: " + Program.called() + " network strike " + number));
    }
}
