package computer.autonet.service.train.bounty;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Amount;
import computer.autonet.base.ProcessId;
import computer.autonet.client.Freshness;
import computer.autonet.client.ProvedFacts;
import computer.autonet.client.encryption.BlobCipher;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.ImportedData;
import computer.autonet.ml.data.dataset.advice.ScoreCaveat;
import computer.autonet.port.file.ModelCache;
import computer.autonet.port.file.WorkingFolder;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.StakeReuse;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.project.ProjectBudget;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.Stage;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.service.train.OptionRules;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.plan.TrainingInputs;
import computer.autonet.service.train.record.ModelDelivery;
import computer.autonet.service.train.run.EmbeddedNetwork;
import computer.autonet.service.train.run.OwnerPayments;
import computer.autonet.service.train.run.ProjectLauncher;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.service.train.run.TrainingProgress;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** {@code train --bounty}: previews a bounty, creates it exactly once, supplies its test rows and saves its model. */
public record BountyTraining(TrainWorkflow workflow, TrainSettings settings) {
    private static final ScoreCaveat ROWS_REUSED = new ScoreCaveat(
            "TEST_ROWS_REUSED",
            "the score may be optimistic: these rows chose the updates' weights, and holders could train on those of earlier rounds;"
                    + " give other rows with --test");

    /** Only reads from the network. Without one, it assumes default protocol parameters. */
    public TrainingOutcome.Estimate estimate(Optional<Session> session) {
        session.ifPresent(open -> open.await(open.client().requireCurrentRules()));
        Law law = session.map(BountyTraining::law).orElseGet(EmbeddedNetwork::defaultLaw);
        var preview = BountyPreview.of(readOffer(), law, workflow);
        preview.report(workflow.listener());
        return preview.estimate();
    }

    public TrainingOutcome.Trained run(Session session, SigningKey owner) throws IOException, InterruptedException {
        TrainingListener listener = workflow.listener();
        Law law = law(session);
        var launcher = new ProjectLauncher(session, owner, listener);
        var payments = new OwnerPayments(session, owner.identity());
        List<BountyOffer> asBefore = payments.hasProjects()
                ? workflow.importer().earlierReadings(ReaderRevision.FIFTH).stream()
                        .flatMap(reading -> readAsBefore(reading).stream())
                        .toList()
                : List.of();
        Optional<BountyOffer> previous = asBefore.stream()
                .filter(old -> earlier(old, launcher, payments).isPresent())
                .findFirst();
        Optional<ProcessId> ofPrevious = previous.flatMap(old -> earlier(old, launcher, payments));
        BountyOffer offer = ofPrevious.isPresent() ? previous.orElseThrow() : readOffer();
        // Before the payment, because --test may be unreadable.
        ModelDelivery.LocalInputs inputs = inputs(offer.recipe().initial(), offer.rows(), offer.description());
        Optional<ProcessId> earlier = ofPrevious.or(() -> earlier(offer, launcher, payments));
        earlier.ifPresent(
                id -> listener.line("resuming   the bounty with the same rows and options; nothing is paid twice"));
        ProcessId project = earlier.orElseGet(() -> {
            session.await(session.client().requireCurrentRules());
            Stream.concat(Stream.of(offer), asBefore.stream())
                    .flatMap(read -> payments.projects(read::sharesRowsWith).stream())
                    .forEach(other -> requireSecretRows(launcher, other));
            workflow.requireReplaceable(inputs);
            return launch(launcher, BountyPreview.of(offer, law, workflow));
        });
        WorkingFolder.protect(folder(project));
        new WorkFolder(folder(project)).save(rowsKey(project), offer.rows().toBytes());
        Amount cost = ProjectBudget.needed(launcher.awaitCreation(project).terms(), law);
        listener.funded(project, "funded     " + cost.briefUp() + " ATN");
        return follow(session, project, Optional.of(owner), inputs);
    }

    /** {@code --resume}: continues with the test rows that the original command saved. Anybody else only follows. */
    public TrainingOutcome.Trained resume(Session session, ProcessId project, Supplier<Optional<SigningKey>> key)
            throws IOException, InterruptedException {
        ProjectState.Founded state = session.at(Freshness.RECENT).project(project);
        WorkingFolder.protect(folder(project));
        Optional<EncodedExamples> rows =
                new WorkFolder(folder(project)).load(rowsKey(project)).map(EncodedExamples::parse);
        Optional<SigningKey> owner = rows.flatMap(saved -> key.get())
                .filter(signer -> signer.identity().equals(state.owner()));
        if (owner.isEmpty() && !(state.stage() instanceof Stage.Complete)) {
            workflow.listener()
                    .warning("this command lacks the test rows or the owner's key, so it only follows the bounty;"
                            + " rounds take place while the owner's original command runs");
        }
        if (rows.isEmpty()) {
            return workflow.resume(session, project, key);
        }
        SavedModel initial = ModelDelivery.fetchInitial(session, state.terms(), BlobCipher.PLAIN);
        return follow(
                session,
                project,
                owner,
                inputs(initial, rows.get(), List.of(initial.manifest().schema().toString())));
    }

    private static Law law(Session session) {
        return session.await(session.client().law());
    }

    private BountyOffer readOffer() {
        return BountyOffer.read(workflow, settings.get(TrainOption.DATA), settings);
    }

    /** The offer as release 0.6 read it, by which its bounties are found: even a finished one has published the test rows. Empty if it could not read these rows. */
    private Optional<BountyOffer> readAsBefore(DataImporter reading) {

        try {
            return Optional.of(BountyOffer.read(workflow.silent(reading), settings.get(TrainOption.DATA), settings));
        } catch (DataException | TrainingException | UserError otherData) {
            return Optional.empty();
        }
    }

    private static Optional<ProcessId> earlier(BountyOffer offer, ProjectLauncher launcher, OwnerPayments payments) {
        return offer.earlier(payments::project, id -> launcher.holds(id, BountyTraining::lacksFloor))
                .filter(id -> launcher.continues(id, BountyTraining::endedWithoutModel))
                .findFirst();
    }

    private static boolean lacksFloor(ProjectState.Founded state) {
        return BountyStatus.of(state).flatMap(status -> status.terms().floor()).isEmpty();
    }

    private static boolean endedWithoutModel(ProjectState.Founded state) {
        return state.stage() instanceof Stage.Complete && state.models().isEmpty();
    }

    private ProcessId launch(ProjectLauncher launcher, BountyPreview preview) {
        ProvedFacts.requireTime(
                launcher.session().client(), preview.terms().phases().revealMillis());
        if (preview.rowsSeen()) {
            throw new UserError(
                    "TEST_ROWS_PUBLIC",
                    "the --from model has learned these test rows, so they cannot judge the holders' updates",
                    "give rows that it has not seen");
        }
        preview.report(workflow.listener());
        if (!settings.has(TrainOption.PUBLISH_DATA)) {
            throw new UserError(
                    "CONSENT_MISSING",
                    "a bounty publishes your test rows, and nothing has been sent or paid yet",
                    "add --publish-data to let anyone read them");
        }
        new OptionRules(settings).requireConsentForWeights();
        AccountState account = launcher.account();
        if (!account.balance().covers(preview.cost())
                || !StakeReuse.available(account, preview.law())
                        .covers(preview.cost().plus(preview.stake()))) {
            throw new UserError(
                    "INSUFFICIENT_FUNDS",
                    "balance " + account.balance().brief() + " ATN, and the bounty, its fees and your stake need "
                            + preview.cost().plus(preview.stake()).briefUp() + " ATN",
                    "lower --bounty, or receive the difference first");
        }
        launcher.uploadModels(List.of(preview.offer().recipe().initial()), BlobCipher.PLAIN, ModelCache.ofUser());
        return launcher.launch(preview.terms(), preview.cost());
    }

    /** @param other an earlier bounty with the same test rows */
    private static void requireSecretRows(ProjectLauncher launcher, ProcessId other) {
        if (launcher.holds(other, state -> !state.truths().isEmpty() || !(state.stage() instanceof Stage.Complete))) {
            throw new UserError(
                    "TEST_ROWS_PUBLIC",
                    "your bounty " + other.brief()
                            + " publishes the same test rows, so anybody could train on them and take this one",
                    "use new rows, or first cancel that bounty with project close if it has not begun");
        }
    }

    private ModelDelivery.LocalInputs inputs(SavedModel initial, EncodedExamples rows, List<String> lines) {
        List<EncodedExamples> test = workflow.testSets(initial);
        var data = new ImportedData(
                List.of(),
                0,
                rows,
                test,
                test.stream().mapToLong(EncodedExamples::count).sum());
        List<String> description = Stream.concat(
                        Stream.of("the holders' rows are private, and were read like these test rows:"), lines.stream())
                .toList();
        return workflow.localInputs(
                initial,
                new TrainingInputs(
                        initial,
                        data,
                        description,
                        Optional.empty(),
                        test.isEmpty() ? List.of(ROWS_REUSED) : List.of()),
                settings.get(TrainOption.SEED));
    }

    private TrainingOutcome.Trained follow(
            Session session, ProcessId project, Optional<SigningKey> owner, ModelDelivery.LocalInputs inputs)
            throws IOException, InterruptedException {
        if (owner.isEmpty()) {
            return workflow.follow(session, project, inputs);
        }
        var progress = new TrainingProgress(workflow.listener(), System::currentTimeMillis);
        try (var proposer = new BountyProposer(
                session, project, owner.get(), workflow, new WorkFolder(folder(project)), progress)) {
            proposer.start(inputs.validation().get(0));
            try {
                return workflow.follow(
                        session,
                        project,
                        inputs,
                        progress,
                        "repeat this command to continue; or get the unpaid rest back with project close " + project
                                + ", and then repeat it to release your stake and save the model so far");
            } finally {
                proposer.releaseStake();
            }
        }
    }

    private Path folder(ProcessId project) {
        return workflow.locations().runFolder(project.hash()).resolve("bounty");
    }

    private static String rowsKey(ProcessId project) {
        return "test-rows-" + project.hash();
    }
}
