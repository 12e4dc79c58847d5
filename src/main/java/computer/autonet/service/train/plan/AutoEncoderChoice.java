package computer.autonet.service.train.plan;

import computer.autonet.ml.data.ReaderRevision;
import computer.autonet.ml.data.dataset.DataKind;
import computer.autonet.ml.selection.AutoModel;
import computer.autonet.ml.selection.LocalModelName;
import computer.autonet.port.training.EncoderFallback;
import computer.autonet.protocol.law.Law;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.run.TrainWorkflow;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Handles {@code train --model auto} on unlabelled images, where the family depends on the network and on the release. */
public record AutoEncoderChoice(TrainWorkflow workflow, Path data, TrainSettings settings) {
    private boolean applies() {
        return !settings.hasRewards()
                && !settings.has(TrainOption.FROM)
                && AutoModel.isChosen(LocalModelName.resolve(settings.choice(), Path.of(".")))
                && workflow.importer().kind(data) == DataKind.UNLABELLED_IMAGES;
    }

    /** The settings with the {@link EncoderFallback} if it is needed. They name its family, so that the record does too. */
    public TrainSettings settle(Supplier<Law> law) {
        Optional<String> warning =
                applies() ? EncoderFallback.warning(law.get(), settings.find(TrainOption.BATCH)) : Optional.empty();
        warning.ifPresent(text -> workflow.importer().note("warning: " + text));
        return warning.isPresent() ? settings.with(TrainOption.MODEL, EncoderFallback.FALLBACK) : settings;
    }

    /** The revisions that chose another family for this command. Its project must be found again, or it would be paid twice. */
    public List<ReaderRevision> differingRevisions() {
        return applies() ? List.of(ReaderRevision.FOURTH) : List.of();
    }
}
