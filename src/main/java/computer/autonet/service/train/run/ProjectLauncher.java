package computer.autonet.service.train.run;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Durations;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.Risk;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.client.encryption.ProjectCiphers;
import computer.autonet.engine.work.training.DatasetUpload;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ProjectName;
import computer.autonet.port.training.SavedModel;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.NetworkFee;
import computer.autonet.protocol.court.CourtState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.ProjectAccess;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.service.train.LowBalanceException;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.KnownWorkers;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.service.train.plan.TrainingQuote;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.Plural;
import computer.autonet.support.ProgressMeter;
import computer.autonet.support.UserError;
import computer.autonet.terminal.ReportNotice;
import computer.autonet.terminal.Session;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Uploads an order and creates its funded projects, exactly once. The trials of a search are funded for their first rung. */
public record ProjectLauncher(Session session, SigningKey owner, TrainingListener listener) {
    private static final long POLL_MILLIS = 500;
    private static final long RECOUNT_MILLIS = 3_000;

    /** Returns the project of each job. Projects that exist keep their titles. */
    public List<ProcessId> launch(
            TrainingOrder order, TrainingOffer offer, Optional<String> title, boolean waitsForWorkers) {
        return launch(order, offer, title, Optional.empty(), project -> {}, waitsForWorkers);
    }

    /**
     * @param command the fingerprint that new projects get; empty on the embedded network, whose folder has it
     * @param guard sees each project that may be the same command's, and throws if a new one must not be paid for
     */
    List<ProcessId> launch(
            TrainingOrder order,
            TrainingOffer offer,
            Optional<String> title,
            Optional<String> command,
            Consumer<ProcessId> guard,
            boolean waitsForWorkers) {
        List<String> names = order.names(offer);
        var payments = new OwnerPayments(session, owner.identity());
        List<ProcessId> projects = new ArrayList<>(find(order, names, payments));
        if (projects.isEmpty()) {
            command.map(payments::possiblyOf).orElse(List.of()).forEach(guard);
        }
        Optional<String> used = projects.isEmpty()
                ? title
                : ProjectName.parse(awaitCreation(projects.get(0)).terms().name())
                        .title();
        if (title.isPresent() && !title.equals(used)) {
            listener.note("--name is ignored: the project exists, and its name cannot change");
        }
        if (!projects.isEmpty()) {
            listener.line(
                    "resuming   the %s with the same data and options%s",
                    order.isSearch() ? "search" : "project", offer.isLocal() ? "" : "; nothing is paid twice");
        }
        List<Receipt> receipts = new ArrayList<>();
        if (projects.size() < names.size()) {
            listener.status("checking the terms");
            TrainingQuote quote = quote(order, offer, waitsForWorkers || !projects.isEmpty());
            if (projects.isEmpty()) {
                accept(quote, waitsForWorkers);
            }
            OwnerData data = projects.isEmpty()
                    ? uploadData(order, offer, owner.identity())
                    : awaitCreation(projects.get(0)).terms().ownerData().orElseThrow();
            BlobCipher cipher = modelCipher(data.access(owner.identity()));
            if (projects.isEmpty()) {
                uploadModels(order.models(), cipher, offer.isLocal() ? ModelCache.NONE : ModelCache.ofUser());
            }
            for (int index = projects.size(); index < names.size(); index++) {
                String name = new ProjectName(used, names.get(index), command).stored();
                receipts.add(create(quote, quote.terms(name, order.jobs().get(index), data, cipher)));
            }
        }
        receipts.forEach(receipt -> projects.add(receipt.created().get(0)));
        receipts.forEach(receipt -> session.await(session.client().proofs().confirm(receipt)));
        projects.forEach(this::awaitCreation);
        return projects;
    }

    /** A starting node announces its workers one by one, so a shortage is recounted until their number stops growing. */
    TrainingQuote quote(TrainingOrder order, TrainingOffer offer, boolean acceptsShortage) {
        session.await(session.client().requireCurrentRules());
        Law law = session.await(session.client().law());
        Predicate<KnownWorkers> suffice = known -> new TrainingQuote(order, offer, known, law).hasAmpleWorkers();
        var quote = new TrainingQuote(
                order, offer, offer.isLocal() ? KnownWorkers.NONE : KnownWorkers.on(session, law, suffice), law);
        int counted = 0;
        while (!acceptsShortage && quote.workers().count() > counted && quote.lacksOnlyWorkers()) {
            counted = quote.workers().count();
            sleep(RECOUNT_MILLIS);
            quote = new TrainingQuote(order, offer, KnownWorkers.on(session, law, suffice), law);
        }
        return quote;
    }

    private void sleep(long millis) {
        Interruptibly.join(
                CompletableFuture.runAsync(() -> {}, session.client().timer().after(millis)));
    }

    private Receipt create(TrainingQuote quote, ProjectTerms terms) {

        Amount funds = quote.order().isSearch()
                ? terms.reward().share(quote.order().schedule().rungs().get(0).lastRound(), 1)
                : quote.cost();
        return create(terms, funds);
    }

    /** Creates one funded project, and waits until it exists. */
    public ProcessId launch(ProjectTerms terms, Amount funds) {
        Receipt receipt = create(terms, funds);
        ProcessId project = receipt.created().get(0);
        session.await(session.client().proofs().confirm(receipt));
        awaitCreation(project);
        return project;
    }

    private Receipt create(ProjectTerms terms, Amount funds) {
        Amount price = NetworkFee.creationPrice(session.await(session.client().law()));
        if (!price.isZero()) {
            listener.note("this network charges %s ATN for creating a project, besides its budget", price.brief());
        }
        listener.status("creating and funding the project");
        var founding = new ProjectCommand.Found(owner.identity(), terms);
        return session.live().accept(Risk.RECEIPT).submit(owner, new AccountCommand.Create(founding, funds, Asset.ATN));
    }

    /** The account has paid, so its message will create the project, however busy the network is. */
    public ProjectState.Founded awaitCreation(ProcessId project) {
        listener.status("the budget is paid; waiting for the network to create %s", project);
        Optional<ProjectState.Founded> state = session.at(Freshness.FIXED).created(project, ProjectState.Founded.class);
        while (state.isEmpty()) {
            sleep(POLL_MILLIS);
            state = session.at(Freshness.FIXED).created(project, ProjectState.Founded.class);
        }
        return state.get();
    }

    /** The projects created so far. A single training starts anew if its owner closed it early or its last model was withdrawn. */
    private List<ProcessId> find(TrainingOrder order, List<String> names, OwnerPayments payments) {
        return names.stream()
                .flatMap(name -> payments.project(name).stream())
                .filter(project -> order.isSearch() || continues(project, ProjectLauncher::isAbandoned))
                .toList();
    }

    /**
     * LEARN-18: refuses a new order while this project, which may be the same command's, still runs. Bounties have their own check.
     *
     * @param cancel the command that cancels a project, without the project's id
     */
    void requireFinished(ProcessId project, String cancel) {
        if (holds(project, state -> state.terms().bounty().isEmpty() && !(state.stage() instanceof Stage.Complete))) {
            String finish = isTrial(project)
                    ? "finish its search with the release that began it"
                    : "get its model with train --resume " + project.brief();
            throw new UserError(
                    "RUN_UNFINISHED",
                    project
                            + " is unfinished, and an earlier release may have ordered it for this command, so nothing was paid",
                    finish + ", or cancel it with " + cancel + " " + project.brief());
        }
    }

    /**
     * LEARN-18: refuses a new order while the model of this project, which was ordered from this folder, was never fetched.
     *
     * @param order what the command created: the project, or the proposal of it
     */
    void requireFetched(ProcessId project, ProcessId order, TrainWorkflow.Locations locations) {
        Path note = LaunchNote.of(locations, order).file();
        if (Files.exists(note)
                && !RunFolder.hasExport(note.resolveSibling(""), project)
                && holds(project, state -> state.terms().bounty().isEmpty() && !isAbandoned(state))
                && trialsBeside(project).stream()
                        .noneMatch(trial -> RunFolder.hasExport(note.resolveSibling(""), trial))) {
            throw new UserError(
                    "RUN_UNFINISHED",
                    "the model of " + project
                            + " was never fetched, and an earlier release may have ordered it for this command, so nothing was paid",
                    "fetch it with train --resume " + order.brief() + ", or delete " + note);
        }
    }

    /** All trials of this project's search, which delivers only its winner. Empty for a single training. */
    private List<ProcessId> trialsBeside(ProcessId project) {
        ProjectName name = ProjectName.parse(awaitCreation(project).terms().name());
        return name.isTrial() ? new OwnerPayments(session, owner.identity()).projects(name::sharesSearch) : List.of();
    }

    private boolean isTrial(ProcessId project) {
        return ProjectName.parse(awaitCreation(project).terms().name()).isTrial();
    }

    /** Whether a repeated command continues its project. If not, nothing else would tell of that one's reports or ban (REPORT-10). */
    public boolean continues(ProcessId project, Predicate<ProjectState.Founded> hasEnded) {
        if (!holds(project, hasEnded)) {
            return true;
        }
        ReportNotice.warnings(session, project)
                .forEach(text -> listener.warning(
                        "the same command created %s earlier, which it cannot continue: %s", project.brief(), text));
        return false;
    }

    /** Proves a fact about a launched project's current state. */
    public boolean holds(ProcessId project, Predicate<ProjectState.Founded> fact) {
        awaitCreation(project);
        return session.await(session.client().proofs().prove(project, ProjectState.Founded.class, fact::test))
                .orElseThrow();
    }

    static boolean isAbandoned(ProjectState.Founded state) {
        return state.stage() instanceof Stage.Complete
                && !state.hasStoppedEarly()
                && Math.min(state.latestRound(), state.countedRounds())
                        < state.terms().rounds();
    }

    /** Throws the first reason why the network could not train the order. */
    void requireFeasible(TrainingQuote quote, boolean waitsForWorkers) {
        quote.refusal(waitsForWorkers).ifPresent(refusal -> {
            throw refusal;
        });
        if (quote.offer().confidential()) {
            quote.offer()
                    .challenges()
                    .ifPresent(terms ->
                            requireJurorsAreMembers(terms.court(), quote.offer().members()));
        }
    }

    private void accept(TrainingQuote quote, boolean waitsForWorkers) {
        requireFeasible(quote, waitsForWorkers);
        Amount balance = account().balance();
        Amount budget = quote.offer().budget();
        Amount cost = quote.cost();
        if (!balance.covers(cost)) {
            throw new LowBalanceException(balance, budget, cost);
        }
        int samples = quote.draft(quote.order().first()).samples();
        if (samples != quote.order().first().samples()) {
            listener.line(
                    "samples    raised to %s: with fewer, forging would pay at this budget",
                    samples == 0 ? "all segments" : samples);
        }
        if (quote.offer().isLocal()) {
            return;
        }
        session.await(session.client().blobRetention())
                .ifPresent(time -> listener.line(
                        "retention  the data, updates and intermediate models are deleted %s after the project is settled;"
                                + " the logs and the best and last models stay",
                        Durations.format(time.toMillis())));
        quote.reportProposerPay(listener);
        quote.reportReserve(listener);
        quote.reportStake(listener);
        quote.reportSpeed(listener);
        if (quote.isCapped()) {
            listener.line(
                    "budget     only %s ATN is used, the most that solvers' bonds cover; --samples 0 has no such limit",
                    quote.cost().twoDecimals());
        }
    }

    public AccountState account() {
        return session.await(session.client()
                        .live()
                        .accept(Risk.RECEIPT)
                        .account(owner.identity().address()))
                .state();
    }

    /** The cipher of a launched project's models. */
    BlobCipher modelCipher(ProcessId project) {
        return modelCipher(RoundPolicies.access(awaitCreation(project)));
    }

    BlobCipher modelCipher(ProjectAccess access) {
        return session.await(ProjectCiphers.unlock(
                        session.client(), access.forModels(), () -> Optional.of(owner), ForkJoinPool.commonPool()))
                .models();
    }

    /** OWNED-24: a panel of outsiders could examine nothing, so a forger would go free. */
    private void requireJurorsAreMembers(ProcessId court, List<Identity> members) {
        List<String> outsiders = session.at(Freshness.RECENT).created(court, CourtState.Founded.class).stream()
                .flatMap(state -> state.jurors().keySet().stream())
                .filter(juror -> !members.contains(juror) && !juror.equals(owner.identity()))
                .map(Identity::brief)
                .toList();
        if (!outsiders.isEmpty()) {
            throw new UserError(
                    "COURT_UNFIT",
                    "only members can judge a challenge of an encrypted model, and the court has "
                            + Plural.count(outsiders.size(), "other juror") + ", such as " + outsiders.get(0),
                    "add its jurors to --member, name another --court, or leave it out so that checkers replay");
        }
    }

    OwnerData uploadData(TrainingOrder order, TrainingOffer offer, Identity projectOwner) {
        List<EncodedExamples> shards = order.first().data().shards();
        try (var meter = ProgressMeter.start("sent", shards.size(), "shards")) {
            return Interruptibly.join(new DatasetUpload(
                            session.client(), owner, projectOwner, ForkJoinPool.commonPool())
                    .upload(
                            shards.size(),
                            index -> {
                                listener.status("uploading shards");
                                meter.advance(index == 0 ? 0 : 1);
                                return shards.get(index);
                            },
                            order.first().data().validation(),
                            offer.members(),
                            offer.confidential()));
        }
    }

    /** The cache spares the export a download of what this machine has sent. */
    public void uploadModels(List<SavedModel> models, BlobCipher cipher, ModelCache cache) {
        TrainingOrder.forEachBlob(models, (model, blob) -> {
            listener.status("uploading the model: %,d bytes", blob.length);
            byte[] stored = cipher.encrypt(blob);
            BlobId id = Interruptibly.join(
                    session.client().dispersal().keep(owner, owner.identity().address(), stored));
            cache.put(id, stored);
        });
        TrainingOrder.forEachBlob(models, (model, blob) -> {
            listener.status("erasure-coding the model: %,d bytes", blob.length);
            Interruptibly.join(session.client()
                    .dispersal()
                    .spread(
                            owner,
                            owner.identity().address(),
                            cipher.encrypt(blob),
                            () -> cipher.encrypts() ? List.of() : model.tensorSizes(blob),
                            warning -> listener.warning("%s", warning)));
        });
    }
}
