package computer.autonet.cli.train;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.progress.Screen;
import computer.autonet.codec.RefusalWording;
import computer.autonet.codec.SealedEntry;
import computer.autonet.engine.work.training.DatasetUpload;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.project.NamedMembers;
import computer.autonet.protocol.project.OwnerData;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.SamplingBond;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.task.Safeguards;
import computer.autonet.service.settings.UserError;
import computer.autonet.terminal.Session;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;

/**
 * Uploads a job and creates its funded project, exactly once. The project's name ends with the job's fingerprint, so the owner's
 * account log shows whether an interrupted command has already paid.
 */
record ProjectLauncher(Session session, SigningKey owner, Screen screen) {
    private static final int ATTEMPTS = 3;
    private static final long POLL_MILLIS = 500;
    private static final int FINGERPRINT_DIGITS = 16;

    /**
     * The conditions under which a job is offered.
     *
     * @param members empty if the data is public
     * @param reproducible whether seeds follow from the job alone instead of the beacon
     */
    record Offer(
            Amount budget,
            List<Identity> members,
            PhaseTimes phases,
            boolean reproducible,
            Optional<ChallengeTerms> challenges) {}

    ProcessId launch(TrainingJob job, Offer offer) {
        Hash fingerprint = Commitment.tagged("autonet/train-offer/1")
                .with(job.fingerprint())
                .with(offer.budget().toString())
                .with(offer.challenges()
                        .map(terms -> terms.court() + " " + terms.windowMillis())
                        .orElse(""))
                .withAll(offer.members().stream().map(Identity::address).toList())
                .hash();
        String name = "train " + job.initial().manifest().family() + " "
                + fingerprint.toHex().substring(0, FINGERPRINT_DIGITS);
        Optional<ProcessId> existing = find(name);
        if (existing.isPresent()) {
            screen.line("resuming   the project with the same data and options; nothing is paid twice");
            return existing.get();
        }
        int samples = acceptableSamples(name, job, offer);
        if (samples != job.samples()) {
            screen.line(
                    "samples    raised to %s: with fewer, forging would pay at this budget",
                    samples == 0 ? "all segments" : samples);
        }
        var founding = new ProjectCommand.Found(owner.identity(), terms(name, job, offer, samples, upload(job, offer)));
        screen.status("creating and funding the project");
        ProcessId project = session.submit(owner, new AccountCommand.Create(founding, offer.budget(), Asset.ATN))
                .created()
                .get(0);
        awaitCreation(project);
        return project;
    }

    /** The account has paid, so its message will create the project, however busy the network is. */
    private ProjectState.Founded awaitCreation(ProcessId project) {
        screen.status("the budget is paid; waiting for the network to create %s", project);
        Optional<ProjectState.Founded> state = session.created(project, ProjectState.Founded.class);
        while (state.isEmpty()) {
            CompletableFuture.runAsync(() -> {}, session.client().timer().after(POLL_MILLIS))
                    .join();
            state = session.created(project, ProjectState.Founded.class);
        }
        return state.get();
    }

    /** The latest project of that name, unless its owner closed it early or its last model was withdrawn. */
    private Optional<ProcessId> find(String name) {
        return session.entries(session.account(owner.identity().address()), 0).stream()
                .map(SealedEntry::draft)
                .filter(draft -> draft.input() instanceof Input.Signed signed
                        && signed.command() instanceof AccountCommand.Create create
                        && create.founding() instanceof ProjectCommand.Found found
                        && found.terms().name().equals(name))
                .flatMap(draft -> draft.events().stream())
                .filter(AccountEvent.Created.class::isInstance)
                .map(event -> ((AccountEvent.Created) event).process())
                .reduce((earlier, later) -> later)
                .filter(project -> {
                    ProjectState.Founded state = awaitCreation(project);
                    return !(state.stage() instanceof Stage.Complete)
                            || state.latestRound() == state.terms().rounds();
                });
    }

    /**
     * Checks terms and balance before any data leaves the machine. The rules do not look at the placeholder ids.
     *
     * @return the job's number of samples, or more if the budget needs more (OWNED-19)
     */
    private int acceptableSamples(String name, TrainingJob job, Offer offer) {
        BlobId placeholder = job.initial().id();
        var data = new OwnerData(
                Collections.nCopies(job.data().shards().size(), placeholder),
                placeholder,
                offer.members().isEmpty()
                        ? Optional.empty()
                        : Optional.of(new NamedMembers(offer.members(), placeholder)),
                false,
                false);
        Law law = session.await(session.client().law());
        int samples = new SamplingBond(terms(name, job, offer, job.samples(), data), law).sufficientSamples();
        terms(name, job, offer, samples, data).unfit(law).ifPresent(refusal -> {
            throw new UserError(
                    refusal.code().name(),
                    RefusalWording.plain(refusal.detail()),
                    RefusalWording.plain(refusal.remedy()));
        });
        Amount balance = session.await(session.client().account(owner.identity().address()))
                .state()
                .balance();
        if (!balance.covers(offer.budget())) {
            throw new UserError(
                    "INSUFFICIENT_FUNDS",
                    "balance " + balance + " ATN, --budget " + offer.budget(),
                    "lower the budget, or receive " + offer.budget().minus(balance) + " ATN first");
        }
        return samples;
    }

    private OwnerData upload(TrainingJob job, Offer offer) {
        List<EncodedExamples> shards = job.data().shards();
        OwnerData data = new DatasetUpload(session.client(), owner, ForkJoinPool.commonPool())
                .upload(
                        shards.size(),
                        index -> {
                            screen.status("uploading shard %d of %d", index + 1, shards.size());
                            return shards.get(index);
                        },
                        job.data().validation(),
                        offer.members())
                .toCompletableFuture()
                .join();
        for (byte[] blob : job.initial().blobs()) {
            screen.status("uploading the model: %,d bytes", blob.length);
            session.client().putBlob(owner, blob).toCompletableFuture().join();
        }
        for (byte[] blob : job.initial().blobs()) {
            screen.status("erasure-coding the model: %,d bytes", blob.length);
            session.client()
                    .dispersal()
                    .spread(
                            owner,
                            owner.identity().address(),
                            blob,
                            () -> job.initial().tensorSizes(blob),
                            warning -> screen.note("warning    " + warning))
                    .toCompletableFuture()
                    .join();
        }
        return data;
    }

    private static ProjectTerms terms(String name, TrainingJob job, Offer offer, int samples, OwnerData data) {
        return ProjectTerms.withOwnerData(
                        name,
                        job.plan().toRecipe(),
                        job.initial().id(),
                        job.rounds(),
                        offer.budget().share(1, job.rounds()),
                        job.solvers(),
                        job.coordinators(),
                        ATTEMPTS,
                        offer.phases(),
                        samples,
                        data.withSchedule(offer.reproducible(), true))
                .with(new Safeguards(job.forcedErrors(), job.aggregation(), offer.challenges(), List.of()));
    }
}
