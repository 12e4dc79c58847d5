package computer.autonet.service.train.federation;

import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.engine.federation.Study;
import computer.autonet.engine.federation.StudyHistory;
import computer.autonet.ml.federation.FederatedLearner;
import computer.autonet.ml.federation.LedgerOptions;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.support.UserError;
import computer.autonet.terminal.profile.ProfileStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** A study file together with one member's options and records. It writes nothing and needs no key, so a dry run can use it. */
final class MemberSetup {
    private final TrainSettings settings;
    private final TrainingListener listener;
    private final Study written;

    MemberSetup(TrainSettings settings, TrainingListener listener) throws IOException {
        this.settings = settings;
        this.listener = listener;
        this.written = StudyFile.read(settings.get(TrainOption.FEDERATION));
        checkEvaluation();
        Optional<Path> test = settings.find(TrainOption.TEST);
        if (test.filter(Files::notExists).isPresent()) {
            throw new UserError("FILE_MISSING", "there is no " + test.get(), "correct --test");
        }
    }

    private void checkEvaluation() {
        Optional<Hash> pinned = written.settings().options().evaluate();
        Optional<Path> model = settings.find(TrainOption.FROM);
        if (pinned.isPresent() && model.isEmpty()) {
            throw new UserError(
                    "FLAG_MISSING",
                    "this study evaluates the model " + pinned.get().brief(),
                    "name your copy of its folder with --from");
        }
        if (model.isPresent() && pinned.isEmpty()) {
            // Only a valid model's hash is worth sending to the others.
            var unused = ModelFolder.read(model.get());
            throw new UserError(
                    "FLAG_INVALID",
                    "--from cannot be used with --federation unless the study evaluates that model",
                    "to score it without training, add this line to every copy of the study file: evaluate="
                            + ModelFolder.configHash(model.get()).toHex());
        }
    }

    /** The study as its file has it, with the latest protocol. */
    Study written() {
        return written;
    }

    /** Not named after the network: a node that claimed to be another must not get the same study run twice. */
    Path workFolder(Identity member) {
        return settings.find(TrainOption.DATA_DIR)
                .orElseGet(() -> besideKeystore("federations"))
                .resolve(written.nameHash().toHex().substring(0, 16) + "-" + member.brief());
    }

    /** What the first existing work folder of these members records. */
    StudyHistory history(List<Identity> members) {
        return members.stream()
                .map(this::workFolder)
                .filter(Files::isDirectory)
                .findFirst()
                .map(folder -> StudyHistory.of(new WorkFolder(folder)))
                .orElse(StudyHistory.NONE);
    }

    /** A study that has begun keeps the terms that its members joined on. */
    void requirePrivacyChoice(StudyHistory history) throws IOException {
        if (!history.hasBegun()) {
            StudyFile.requireEpsilon(settings.get(TrainOption.FEDERATION));
        }
    }

    /** The study with the protocol that this member uses. */
    Study study(StudyHistory history) {
        return history.applyTo(written);
    }

    /** Reads and checks the member's data. The caller closes the learner. */
    FederatedLearner learner(StudyHistory history) throws IOException {
        StudySettings agreed = study(history).settings();
        LedgerOptions ledger = new UserLedger(ProfileStore.ofUser(), listener::warning)
                .options(besideKeystore(UserLedger.BESIDE_KEYSTORE), settings);
        Supplier<FederatedLearner> open = () -> FederatedLearner.open(
                settings.find(TrainOption.FROM)
                        .map(Path::toString)
                        .map(agreed::withModel)
                        .orElse(agreed),
                settings.get(TrainOption.DATA),
                settings.reading(),
                ledger.withMayResume(history.hasBegun()),
                settings.get(TrainOption.THREADS),
                listener::relay);
        return settings.has(TrainOption.DRY_RUN) ? ModelHub.inDryRun(open) : open.get();
    }

    /** So that a member can resume from any directory. Only a dry run can be without a keystore. */
    private Path besideKeystore(String name) {
        return settings.find(TrainOption.KEYSTORE)
                .map(TrainOption.OwnerKeys::file)
                .orElseGet(() -> ProfileStore.ofUser().root())
                .resolveSibling(name);
    }
}
