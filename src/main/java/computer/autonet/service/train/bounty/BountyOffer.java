package computer.autonet.service.train.bounty;

import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.RefusalWording;
import computer.autonet.engine.work.training.timing.BountyPhases;
import computer.autonet.ml.data.dataset.DataAnalysis;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.selection.AutoModel;
import computer.autonet.ml.selection.BountyRecipe;
import computer.autonet.ml.selection.ModelSelection;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.EncodedExamples;
import computer.autonet.port.training.ModelTiming;
import computer.autonet.port.training.ProjectName;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.Trainer;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.BountyTerms;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.TrainSettings;
import computer.autonet.service.train.TrainingListener;
import computer.autonet.service.train.plan.RoundWork;
import computer.autonet.service.train.plan.TrainingOffer;
import computer.autonet.service.train.run.TrainWorkflow;
import computer.autonet.service.work.ListedColumns;
import computer.autonet.service.work.SlicedHoldout;
import computer.autonet.support.Interruptibly;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Parse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A bounty as its owner's options and test rows define it, before anything is sent.
 *
 * @param rows shuffled
 * @param description lines about them for the model card
 */
record BountyOffer(TrainSettings settings, BountyRecipe recipe, EncodedExamples rows, List<String> description) {
    /** Round 1 pays the most, so it has room for more holders than it waits for. */
    private static final int MIN_PLACES = 8;

    private static final Duration DEFAULT_JOINING_TIME = Duration.ofMinutes(10);

    static BountyOffer read(TrainWorkflow workflow, Path path, TrainSettings settings) {
        TrainingListener listener = workflow.listener();
        listener.status("reading the test rows");
        TrainSettings chosen = settings.has(TrainOption.MODEL) || settings.has(TrainOption.FROM)
                ? settings
                : settings.with(TrainOption.MODEL, AutoModel.NAME);
        var chooser = new ModelSelection(
                chosen.choice(), settings.familyOptions(), ModelSelection.ProjectKind.BOUNTY, listener::relay);
        DataAnalysis analysis = chooser.analyze(workflow.importer(), path);
        analysis.description().forEach(listener::relay);
        EncodedExamples rows = workflow.importer().whole(analysis);
        int rounds = rounds(settings);
        if (rows.count() < SlicedHoldout.minBountyRows(rounds)) {
            throw new UserError(
                    "DATASET_TOO_SMALL",
                    Plural.count(rows.count(), "test row") + " cannot judge " + Plural.count(rounds, "round"),
                    "give at least " + SlicedHoldout.minBountyRows(rounds) + (rounds > 1 ? ", or lower --rounds" : ""));
        }
        listener.status("building the model");
        var recipe = BountyRecipe.of(
                chooser.create(analysis, rows, rows.count()),
                settings.has(TrainOption.FROM),
                rows,
                places(settings),
                rounds,
                settings.find(TrainOption.STEPS).stream()
                        .mapToInt(Integer::intValue)
                        .findFirst(),
                settings.find(TrainOption.LEARNING_RATE).stream()
                        .mapToInt(rate -> (int) Math.round(rate * Recipe.MICROS))
                        .findFirst(),
                settings.get(TrainOption.SEED));
        return new BountyOffer(settings, recipe, rows, analysis.summary().cardLines());
    }

    private static int rounds(TrainSettings settings) {
        return settings.find(TrainOption.ROUNDS).orElse(BountyRecipe.ROUNDS);
    }

    private int plannedRounds() {
        return !settings.has(TrainOption.ROUNDS) ? SlicedHoldout.usefulRounds(rows.count()) : rounds(settings);
    }

    private static int places(TrainSettings settings) {
        return Math.max(MIN_PLACES, settings.get(TrainOption.SOLVERS));
    }

    /** The number of rows in each round's set, and in the spare one. */
    List<Integer> setSizes() {
        return SlicedHoldout.forBounty(rows, plannedRounds(), true).sizes();
    }

    /** The rows of round 1. */
    EncodedExamples firstSet() {
        return rows.select(IntStream.range(0, setSizes().get(0)).toArray());
    }

    /** The terms without a floor. */
    private BountyTerms bounty() {
        var listed = ListedColumns.of(Preprocessing.from(recipe.initial().preprocessing()));
        return new BountyTerms(
                Parse.amount(settings.get(TrainOption.BOUNTY)),
                settings.get(TrainOption.SOLVERS),
                settings.find(TrainOption.JOINING_TIME)
                        .orElse(DEFAULT_JOINING_TIME)
                        .toMillis(),
                listed.label(),
                listed.columns(),
                Optional.empty());
    }

    /** The {@link ProjectName#key}, by which the same command finds its project. Half of its tag depends on the rows alone. */
    String key() {
        return key(plannedRounds());
    }

    /**
     * The projects that the same command may have created. One from before the rules knew floors has the default rounds of that time.
     *
     * @param byKey the owner's latest project with a key
     */
    Stream<ProcessId> earlier(Function<String, Optional<ProcessId>> byKey, Predicate<ProcessId> lacksFloor) {
        return Stream.concat(
                        byKey.apply(key(rounds(settings))).filter(lacksFloor).stream(), byKey.apply(key()).stream())
                .distinct();
    }

    private String key(int rounds) {
        BountyTerms bounty = bounty();
        TrainingPlan plan = recipe.plan();
        Hash all = Commitment.tagged("autonet/train-bounty/1")
                .with(rows.id().hash())
                .with(recipe.initial().manifest().id().hash())
                .with(recipe.initial().id().hash())
                .with(Long.toString(plan.seed()))
                .with(plan.steps())
                .with(plan.learningRateMicros())
                .with(rounds)
                .with(settings.get(TrainOption.COORDINATORS))
                .with(Long.toString(settings.find(TrainOption.PHASE_SECONDS).orElse(0L)))
                .with(bounty.amount().units())
                .with(bounty.minHolders())
                .with(Long.toString(bounty.joiningMillis()))
                .hash();
        return "train " + recipe.initial().manifest().family() + " "
                + rows.id().hash().brief() + all.brief();
    }

    /** Whether the project with that key is a bounty on the same rows, whatever its options. */
    boolean sharesRowsWith(String key) {
        return key.startsWith(rows.id().hash().brief(), key.lastIndexOf(' ') + 1);
    }

    /**
     * Times this machine for the deadlines, and refuses terms on which the bounty could not run.
     *
     * @param floorCheck how long this machine took to check the floor, as a holder does before it reveals
     */
    ProjectTerms terms(Law law, Trainer trainer, Optional<BountyFloor> floor, Duration floorCheck) {
        SavedModel initial = recipe.initial();
        ModelTiming timing =
                Interruptibly.join(ModelTiming.measure(trainer.withBlobs(initial.frozenSource()), recipe.plan()));
        PhaseTimes least = BountyPhases.withFloorCheck(
                law, settings.phases().orElse(PhaseTimes.each(RoundWork.MIN_PHASE_MILLIS)), floorCheck.toMillis());
        ProjectTerms terms = ProjectTerms.withBounty(
                new ProjectName(settings.title(), key()).stored(),
                recipe.plan().toRecipe(),
                initial.id(),
                plannedRounds(),
                places(settings),
                settings.get(TrainOption.COORDINATORS),
                TrainingOffer.ATTEMPTS,
                BountyPhases.of(
                        law, recipe.plan(), timing, places(settings), setSizes().get(0), least),
                BoostedFamily.shapeOf(initial.manifest()).isPresent() ? Aggregation.APPEND : Aggregation.FEDAVG,
                Optional.empty(),
                floor.map(bounty()::withFloor).orElseGet(this::bounty));
        terms.unfit(law).ifPresent(refusal -> {
            throw new UserError(
                    refusal.code().name(),
                    RefusalWording.plain(refusal.detail()),
                    RefusalWording.plain(refusal.remedy()));
        });
        return terms;
    }
}
