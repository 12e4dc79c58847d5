package computer.autonet.ml.selection;

import computer.autonet.ml.data.DataException;
import computer.autonet.ml.data.ReaderFeature;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.DataImporter;
import computer.autonet.ml.data.dataset.DataKind;
import computer.autonet.ml.data.dataset.TextUse;
import computer.autonet.ml.data.dataset.advice.LanguageSurvey;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.ml.hub.PretrainedModel;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelDesigner;
import computer.autonet.port.training.ModelFamily;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingException;
import computer.autonet.support.UserError;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads data for the model that a user asks for: resolves {@code auto}, and refuses options that do not apply to the family. */
public final class ModelSelection {
    /** The kinds of project, each with the reason why it cannot train trees, if any. */
    public enum ProjectKind {
        OWNER_DATA(""),
        BOUNTY(""),
        OLDER_RULES("trees need a network with rules version 3"),
        SOLVER_DATA("trees cannot be trained on the solvers' own data");

        private final String obstacle;

        ProjectKind(String obstacle) {
            this.obstacle = obstacle;
        }
    }

    private final ModelDesigner.Choice choice;
    private final Set<FamilyOption> options;
    private final ProjectKind project;
    private final Consumer<String> progress;
    private InitialModel model;

    public ModelSelection(
            ModelDesigner.Choice choice, Set<FamilyOption> options, ProjectKind project, Consumer<String> progress) {
        if (choice.from().isPresent() && (choice.model().isPresent() || choice.loraRank() != 0)) {
            throw new UserError("FLAG_INVALID", "--from already fixes the model", "leave out --model and --lora");
        }
        if (choice.from().isPresent() && !choice.trainable().isEmpty()) {
            throw new UserError("FLAG_INVALID", "--from already fixes the tensors to train", "leave out --train");
        }
        if (choice.from().isPresent() && !choice.loraTargets().isEmpty()) {
            throw new UserError("FLAG_INVALID", "--from already fixes the adapted layers", "leave out --lora-targets");
        }
        this.choice = choice;
        this.options = options;
        this.project = project;
        this.progress = progress;
        this.model = new InitialModel(
                AutoModel.isChosen(this.choice) ? choice.withModel(Optional.empty()) : this.choice,
                TextUse.ALONE,
                progress);
    }

    public DataAnalysis analyze(DataImporter importer, Path data) {
        if (AutoModel.isChosen(choice)) {
            return analyzeAuto(choose(importer, data), importer, data);
        }
        if (suitsEncoderToLanguage(importer)
                && hasDefaultEncoder()
                && LanguageSurvey.needsMultilingual(importer, data)) {
            if (choice.model().isEmpty()) {
                return analyzeAuto(AutoModel.multilingual(), importer, data);
            }
            progress.accept("warning: --model bert takes the English encoder, and much of this text is in other"
                    + " languages; leave it out for a multilingual one");
        }
        return analyzeChecked(importer, data);
    }

    /** Runs and records of earlier revisions may have the English encoder for any language (DATA-42). */
    private static boolean suitsEncoderToLanguage(DataImporter importer) {
        return importer.options().revision().has(ReaderFeature.ENCODER_BY_LANGUAGE);
    }

    private boolean hasDefaultEncoder() {
        return choice.from().isEmpty() && choice.model().orElse("bert").equals("bert");
    }

    private DataAnalysis analyzeAuto(AutoModel auto, DataImporter importer, Path data) {
        use(auto);
        try {
            return analyzeChecked(importer, data);
        } catch (DataException e) {
            if (suitsEncoderToLanguage(importer)
                    || !auto.equals(AutoModel.multilingual())
                    || !auto.isUnavailable(e)
                    || !canUseEnglishEncoder()) {
                throw auto.explain(e);
            }
            return analyzeAuto(AutoModel.of(DataKind.TABLE_WITH_TEXT), importer, data);
        }
    }

    /** Not after Ctrl-C, nor in a dry run whose real run would download the other encoder. */
    private boolean canUseEnglishEncoder() {
        var hub = new ModelHub(System.getenv(), progress);
        return !Thread.currentThread().isInterrupted()
                && !hub.postponesDownloads()
                && hub.hasCachedWeights(PretrainedModel.DEFAULT);
    }

    private AutoModel choose(DataImporter importer, Path data) {
        DataKind kind = importer.kind(data);
        if (excludesTrees(kind)) {
            return AutoModel.insteadOfTrees(project.obstacle);
        }
        return LanguageSurvey.needsMultilingual(importer, data)
                ? AutoModel.multilingual()
                : AutoModel.of(kind, importer.options().revision());
    }

    private boolean excludesTrees(DataKind kind) {
        return kind == DataKind.TABLE && !project.obstacle.isEmpty();
    }

    private void use(AutoModel auto) {
        progress.accept("auto       " + auto.description());
        TextUse textUse = AutoModel.isChosen(choice) ? TextUse.WITH_COLUMNS : TextUse.ALONE;
        model = new InitialModel(choice.withModel(Optional.of(auto.model())), textUse, progress);
    }

    /** Checks the options as soon as the family is known, which is often before any data is read or downloaded. */
    private DataAnalysis analyzeChecked(DataImporter importer, Path data) {
        if (project == ProjectKind.SOLVER_DATA && model.growsTrees()) {
            throw new UserError(
                    "MODEL_UNSUPPORTED",
                    project.obstacle,
                    "use --model mlp, offer a bounty with train --bounty, or supply the data yourself with train --gateway");
        }
        model.knownFamily().ifPresent(family -> FamilyOption.check(options, family));
        // The label means of the trees' encoding would publish a bounty's test labels before their round.
        DataAnalysis analysis =
                project == ProjectKind.BOUNTY ? model.analyzePlain(importer, data) : model.analyze(importer, data);
        if (project != ProjectKind.BOUNTY) {
            importer.noteRareCategories(analysis);
        }
        if (model.knownFamily().isEmpty() && !options.isEmpty()) {
            FamilyOption.check(options, model.family(analysis.schema()).name());
        }
        return analysis;
    }

    /** The family for the result of {@link #analyze}. Trees may still give way to an MLP in {@link #create}. */
    public ModelFamily family(DataAnalysis analysis) {
        return model.knownFamily().map(ModelFamily::named).orElseGet(() -> model.family(analysis.schema()));
    }

    public boolean growsTrees() {
        return model.growsTrees();
    }

    /** The model for the result of {@link #analyze}. Only now does it show whether a table is within the limits of trees. */
    public SavedModel create(DataAnalysis analysis, EncodedExamples sample, long exampleCount) {
        try {
            return model.create(analysis, sample, exampleCount);
        } catch (TrainingException e) {
            if (!AutoModel.isChosen(choice) || !growsTrees() || e.reason() != TrainingException.Reason.RECIPE_INVALID) {
                throw e;
            }
            use(AutoModel.insteadOfTrees(e.problem()));
            return model.create(analysis, sample, exampleCount);
        }
    }

    public List<SavedModel> variants(DataAnalysis analysis, EncodedExamples sample, long exampleCount) {
        return model.variants(analysis, sample, exampleCount);
    }

    /** Recommends {@code auto} to a user who named no model, if it would train another one. */
    public void suggestAuto(DataImporter importer, Path data, DataAnalysis analysis) {
        if (choice.model().isEmpty() && choice.from().isEmpty()) {
            DataKind kind = importer.kind(data);
            if (!excludesTrees(kind)) {
                AutoModel.suggestion(kind, analysis.summary().columns().size() > 2)
                        .ifPresent(progress);
            }
        }
    }
}
