package computer.autonet.service.train.run;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.ProjectName;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.dao.ProjectMeasures;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.plan.TrainingQuote;
import computer.autonet.service.train.record.ModelDelivery;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Program;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** {@code train --circle}: uploads an order and proposes it to an organisation, once. The launcher's key is the proposer's. */
final class CircleTraining {
    private static final String TITLE = "Training: ";

    private final TrainWorkflow workflow;
    private final TrainSettings settings;
    private final ProjectLauncher launcher;
    private final Session session;
    private final TrainingListener listener;
    private final Identity proposer;
    private final ProcessId circle;
    private final DaoState.Founded state;

    CircleTraining(TrainWorkflow workflow, TrainSettings settings, ProjectLauncher launcher) {
        this.workflow = workflow;
        this.settings = settings;
        this.launcher = launcher;
        session = launcher.session();
        listener = workflow.listener();
        proposer = launcher.owner().identity();
        circle = session.process(Kind.DAO, settings.get(TrainOption.CIRCLE));
        state = session.created(circle, DaoState.Founded.class)
                .orElseThrow(() -> new UserError("NO_SUCH_PROCESS", "there is no " + circle, "see dao list"));
        if (!state.members().containsKey(proposer)) {
            throw new UserError(
                    "NOT_A_MEMBER", proposer.brief() + " is not in " + circle.brief(), "propose as a member");
        }
    }

    /** An organisation has no key, so its members read what an owner could. Empty if the data is public. */
    List<Identity> readers(List<Identity> workers) {
        if (workers.isEmpty()) {
            return workers;
        }
        if (!(state.charter().electorate() instanceof Electorate.Named)) {
            throw new UserError(
                    "FLAG_INVALID",
                    "--member also encrypts to the members of " + circle.brief() + ", who can join without a vote",
                    "use an organisation with named members, such as a circle");
        }
        return Stream.concat(workers.stream(), state.members().keySet().stream())
                .distinct()
                .sorted()
                .toList();
    }

    private static String suffix(TrainingOrder order, TrainingOffer offer) {
        return " (" + offer.tag(order.fingerprint()) + ")";
    }

    TrainingOutcome run(TrainWorkflow.Prepared prepared, TrainingOffer offer) throws IOException, InterruptedException {
        String suffix = suffix(prepared.order(), offer);
        Optional<TrainingProposal> earlier = find(suffix);
        if (earlier.isPresent()) {
            listener.info("resuming   your proposal with the same data and options; nothing is paid twice");
        }
        TrainingProposal proposal = earlier.orElseGet(
                () -> propose(prepared.order(), offer, suffix, offer.commandTag(prepared.command(settings))));
        prepared.inputs()
                .source()
                .ifPresent(source ->
                        LaunchNote.of(workflow.locations(), proposal.id()).save(source.data(), listener));
        listener.line("proposal   %s", proposal.id());
        if (earlier.flatMap(TrainingProposal::outcome).isEmpty()) {
            listener.line(
                    "next       each member, including you, decides: %s %s %s",
                    Program.called(),
                    state.charter().procedure() instanceof Procedure.Signatures ? "circle approve" : "proposal show",
                    proposal.id().brief());
            if (settings.has(TrainOption.DETACH)) {
                listener.line(
                        "resume     any member gets the model with train --resume %s",
                        proposal.id().brief());
                listener.endStatus();
                return new TrainingOutcome.Proposed(proposal.id());
            }
        }
        ProcessId project = proposal.awaitProject(workflow);
        ModelDelivery.LocalInputs inputs = prepared.inputs().with(launcher.modelCipher(project));
        listener.line("funded     by %s, which gets back what is not spent", circle.brief());
        listener.line("cancel     proposal create %s --title Stop --close-project %s", circle.brief(), project.brief());
        return settings.has(TrainOption.DETACH)
                ? workflow.detach(session, project, Optional.of(proposal.id()))
                : workflow.follow(
                                session,
                                project,
                                inputs,
                                new TrainingProgress(listener, System::currentTimeMillis),
                                "let the members decide, with proposal create --resume-project or --close-project")
                        .orderedBy(proposal.id());
    }

    /** The proposer's last proposal of this order, unless it failed or its project was closed early. Others could copy its title. */
    private Optional<TrainingProposal> find(String suffix) {
        return state.proposals().values().stream()
                .filter(tabled ->
                        tabled.author().equals(proposer) && tabled.title().endsWith(suffix))
                .reduce((older, newer) -> newer)
                .map(tabled -> new TrainingProposal(session, tabled.proposal()))
                .filter(proposal ->
                        proposal.outcome().map(this::hasUsableProject).orElse(true));
    }

    private boolean hasUsableProject(ProposalState.Closed closed) {
        return closed.created()
                .filter(project -> launcher.continues(project, ProjectLauncher::isAbandoned))
                .isPresent();
    }

    private Stream<TrainingProposal> ownOrders() {
        return state.proposals().values().stream()
                .filter(tabled ->
                        tabled.author().equals(proposer) && tabled.title().startsWith(TITLE))
                .map(tabled -> new TrainingProposal(session, tabled.proposal()));
    }

    /** LEARN-18: refuses a new order while the project of an earlier one, which may be the same command's, has not delivered. */
    private void requireDelivered(TrainingProposal order, String fingerprint) {
        order.outcome()
                .flatMap(ProposalState.Closed::created)
                .filter(created -> created.kind() == Kind.PROJECT)
                .filter(project -> ProjectName.parse(
                                launcher.awaitCreation(project).terms().name())
                        .mayBelongTo(fingerprint))
                .ifPresent(project -> {
                    launcher.requireFinished(
                            project, "proposal create " + circle.brief() + " --title Stop --close-project");
                    launcher.requireFetched(project, order.id(), workflow.locations());
                });
    }

    private TrainingProposal propose(TrainingOrder order, TrainingOffer offer, String suffix, String fingerprint) {
        listener.status("checking the terms");
        ownOrders().forEach(earlier -> requireDelivered(earlier, fingerprint));
        boolean waits = settings.has(TrainOption.WAIT_FOR_WORKERS);
        TrainingQuote quote = launcher.quote(order, offer, waits);
        launcher.requireFeasible(quote, waits);
        requireProposable(quote.cost());
        listener.line(
                "cost       at most %s ATN from the treasury of %s",
                quote.cost().briefUp(), circle.brief());
        quote.reportReserve(listener);
        quote.reportStake(listener);
        quote.reportSpeed(listener);
        listener.line(
                "upload     the data is %s, and stays on the network whatever the members decide",
                offer.members().isEmpty()
                        ? "public"
                        : "encrypted to " + offer.members().size() + " workers and members of the circle");

        var owner = new Identity(circle.hash());
        OwnerData data = launcher.uploadData(order, offer, owner);
        BlobCipher cipher = launcher.modelCipher(data.access(owner));
        launcher.uploadModels(order.models(), cipher, ModelCache.ofUser());
        ProjectTerms terms = quote.terms(
                new ProjectName(settings.title(), order.names(offer).get(0), Optional.of(fingerprint)).stored(),
                order.first(),
                data,
                cipher);
        var measure = new Alternative("", List.of(ProjectMeasures.order(circle, terms, quote.cost())));
        var command =
                new DaoCommand.Propose(TITLE + ProjectName.displayOrKind(terms) + suffix, "", "", List.of(measure));
        listener.status("creating the proposal");
        return new TrainingProposal(
                session,
                session.submit(launcher.owner(), circle, command).created().get(0));
    }

    /** The rules would refuse these only after the upload, or after the vote. */
    private void requireProposable(Amount cost) {
        // An organisation hears of an adoption only after its delay.
        boolean open = state.authors().containsKey(proposer);
        // An adopted order has no project yet, which would show whether it is this command's.
        Optional<ProcessId> adopted = ownOrders()
                .filter(order -> open ? order.awaitsDelay() : order.outcome().isEmpty())
                .map(TrainingProposal::id)
                .findFirst();
        if (adopted.isPresent()) {
            throw new UserError(
                    "RUN_UNFINISHED",
                    "your order " + adopted.get().brief() + " has not taken effect yet, so nothing was proposed",
                    "wait for it, or follow it with train --resume "
                            + adopted.get().brief());
        }
        if (open) {
            throw new UserError(
                    "PROPOSAL_OPEN",
                    "your last proposal is undecided",
                    "have it approved or declined, or let another member propose");
        }
        Amount left = state.left(Asset.ATN, session.nowMillis());
        if (!left.covers(cost)) {
            throw new UserError(
                    "SPENDING_LIMIT",
                    "the training costs up to " + cost.briefUp() + " ATN, and the charter leaves " + left.brief()
                            + " for this period",
                    "lower --budget, or raise the charter's limit");
        }
        Amount balance =
                session.await(session.client().account(circle.hash())).state().balance();
        if (!balance.covers(cost)) {
            throw new UserError(
                    "INSUFFICIENT_FUNDS",
                    "the training costs up to " + cost.briefUp() + " ATN, and the treasury has " + balance.brief(),
                    "lower --budget, or transfer ATN to " + circle);
        }
    }
}
