package computer.autonet.cli.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.bridge.ChainOptions;
import computer.autonet.client.Freshness;
import computer.autonet.client.RefusedException;
import computer.autonet.client.court.BannedModels;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketMembers;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.market.ChainBeneficiary;
import computer.autonet.protocol.market.MarketStakes;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.terminal.BridgeOption;
import computer.autonet.terminal.CliContext;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GivenFlags;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet market create}. */
@Command(
        name = "create",
        mixinStandardHelpOptions = true,
        description = "Create a market for a project's models. Its terms cannot change.",
        footer = "Example: autonet market create --project HEX --court HEX --royalty 20%% --as owner")
final class MarketCreateCommand implements Callable<Integer> {
    private final CliContext context;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Mixin
    SignerOptions signer = new SignerOptions();

    @Mixin
    BridgeOption bridge = new BridgeOption();

    @Option(
            names = "--project",
            required = true,
            paramLabel = "ID",
            description = "The project whose models are served.")
    String project = "";

    @Option(
            names = "--court",
            paramLabel = "ID",
            description = "A court whose jurors run judge serve --compute. Default: the profile's, or the network's.")
    @Nullable
    String court;

    @Option(
            names = "--royalty",
            paramLabel = "SHARE",
            description = "The beneficiary's share of each payment. Default: none.")
    String royalty = "0%";

    @Option(
            names = "--to",
            paramLabel = "OWNER",
            description =
                    "The beneficiary: an account, or the 0x address of a project token on the bridge's chain. Default: the organisation that owns the project, or else you.")
    @Nullable
    String to;

    @Option(
            names = "--answer-time",
            paramLabel = "TIME",
            description = "How long a provider has for an answer (default: ${DEFAULT-VALUE}).")
    String answerTime = "1m";

    @Option(
            names = "--window",
            paramLabel = "TIME",
            description = "How long an answer can be challenged (default: ${DEFAULT-VALUE}).")
    String window = "10m";

    MarketCreateCommand(CliContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        new GivenFlags(output.command).onlyWith("--royalty", "--to");
        long share = MarketCommands.share("--royalty", royalty);
        long answerMillis = Parse.time("--answer-time", answerTime).toMillis();
        long windowMillis = Parse.time("--window", window).toMillis();
        Optional<Bytes> address =
                Optional.ofNullable(to).filter(text -> text.startsWith("0x")).map(ChainOptions::address);
        SigningKey key = signer.key(context.keyFiles());
        Optional<Hash> beneficiary = Optional.ofNullable(to)
                .filter(text -> address.isEmpty())
                .map(text -> signer.owner(context, gateway, text));
        try (Session session = gateway.open(context.connector())) {
            session.await(session.client().requireCurrentRules());
            ProcessId projectId = session.process(Kind.PROJECT, project);
            ProjectState.Founded state = session.at(Freshness.RECENT)
                    .created(projectId, ProjectState.Founded.class)
                    .orElseThrow(() ->
                            CliException.users("NO_SUCH_PROCESS", "there is no " + projectId, "see project list"));
            BannedModels.requireAllowed(state);
            List<Identity> members = MarketMembers.of(state);
            if (!members.isEmpty()) {
                requireSellable(members, key.identity());
            }
            ProcessId courtId = chosenCourt(session);
            var terms = new MarketTerms(
                    projectId,
                    courtId,
                    share,
                    beneficiary
                            .or(() -> state.owner().equals(key.identity())
                                    ? Optional.empty()
                                    : owningOrganisation(session, state))
                            .orElse(key.identity().address()),
                    address.map(
                            token -> new ChainBeneficiary(bridge.find(session).id(), token)),
                    deterrentStake(session, courtId, members),
                    answerMillis,
                    windowMillis,
                    Optional.empty(),
                    false,
                    List.of(),
                    Optional.empty());
            Law law = session.await(session.client().law());
            output.print(MarketReport.of(MarketClient.create(
                    session.client(), key, terms.withMembers(members).withBlobsIfEnacted(law))));
        }
        return 0;
    }

    private static void requireSellable(List<Identity> members, Identity founder) {
        if (!members.contains(founder)) {
            throw CliException.users(
                    "MODEL_CONFIDENTIAL",
                    "only the owner and members of a confidential project can sell its answers",
                    "name one of them with --as");
        }
    }

    /** An organisation's hash is the address of its treasury. */
    private static Optional<Hash> owningOrganisation(Session session, ProjectState.Founded project) {
        Hash owner = project.owner().address();
        try {
            return session.await(session.client()
                            .at(Freshness.FIXED)
                            .state(new ProcessId(Kind.DAO, owner), DaoState.Founded.class))
                    .map(organisation -> owner);
        } catch (RefusedException e) {
            if (e.is(Code.NO_SUCH_PROCESS)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The stake at which half a slash repays a challenger's fees. */
    private Amount deterrentStake(Session session, ProcessId id, List<Identity> members) {
        CourtState.Founded state = session.at(Freshness.RECENT)
                .created(id, CourtState.Founded.class)
                .orElseThrow(() -> CliException.users("NO_SUCH_PROCESS", "there is no " + id, "see court list"));
        CourtTerms terms = state.terms();
        if (terms.models() > 0) {
            throw CliException.users(
                    "COURT_UNFIT",
                    "language models judge at " + state.name(),
                    "choose a court created without --models");
        }
        long enlisted = members.stream()
                .filter(member -> state.jurors().containsKey(member))
                .count();
        if (!members.isEmpty() && enlisted <= terms.seats()) {
            output.progress("warning: a challenge needs " + terms.seats()
                    + " of the project's members as jurors, besides the provider, and the court has " + enlisted
                    + "; members enlist with judge serve --compute");
        } else if (state.jurors().size() < terms.seats()) {
            output.progress("warning: the court has fewer than " + terms.seats() + " jurors, so it cannot convict yet");
        }
        return MarketStakes.deterrent(terms, session.await(session.client().law()));
    }

    private ProcessId chosenCourt(Session session) {
        return Optional.ofNullable(court)
                .map(named -> session.process(Kind.COURT, named))
                .or(gateway.gateway::court)
                .or(() -> NetworkCourt.of(session.await(session.client().genesis())))
                .orElseThrow(() -> new MissingParameterException(
                        output.command.commandLine(),
                        output.command.findOption("--court"),
                        "Missing required option: '--court=ID'"));
    }
}
