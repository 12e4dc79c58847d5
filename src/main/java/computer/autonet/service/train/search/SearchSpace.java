package computer.autonet.service.train.search;

import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.SavedModel;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.service.train.TrainOption;
import computer.autonet.service.train.plan.BoostingSchedule;
import computer.autonet.service.train.plan.JobPlanner;
import computer.autonet.service.train.plan.TrainingJob;
import computer.autonet.service.train.plan.TrainingOrder;
import computer.autonet.support.Plural;
import computer.autonet.support.UserError;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Chooses the trials of a search. They depend only on the data and the flags, and a setting that a flag names is never varied. */
public final class SearchSpace {
    public static final int MAX_TRIALS = 64;

    private static final double[] BATCH_FACTORS = {1, 0.5, 1, 2, 0.25};
    /** Learning rates lie within this factor of the default. */
    private static final double RATE_RANGE = 10;

    private static final double TREE_RATE_RANGE = 2;
    /** Enough to reach every combination of model and batch size. */
    private static final int MAX_DRAWS = 1_024;

    private SearchSpace() {}

    /**
     * The first trial is {@code standard}. The others follow a Halton sequence, which covers the settings evenly for any count.
     *
     * @param variants other initial models for the same data
     */
    public static TrainingOrder trials(int count, TrainingJob standard, List<SavedModel> variants, JobPlanner planner) {
        Map<TrainingPlan, TrainingJob> trials = standard.growsTrees()
                ? treeTrials(count, standard, variants, planner)
                : gradientTrials(count, standard, variants, planner);
        int examples = standard.data().validation().count();
        if (examples < trials.size()) {
            throw new UserError(
                    "DATASET_TOO_SMALL",
                    Plural.count(examples, "validation example") + " cannot rank " + count + " trials",
                    remedy(examples) + ", or add data");
        }
        if (trials.size() < count) {
            throw new UserError(
                    "FLAG_INVALID",
                    "the given options leave only " + Plural.count(trials.size(), "distinct trial"),
                    remedy(trials.size()) + ", or leave out --learning-rate"
                            + (standard.growsTrees() ? "" : " or --batch"));
        }
        return new TrainingOrder(List.copyOf(trials.values()));
    }

    private static Map<TrainingPlan, TrainingJob> gradientTrials(
            int count, TrainingJob standard, List<SavedModel> variants, JobPlanner planner) {
        List<TrainingJob> bases = new ArrayList<>(List.of(standard));
        variants.forEach(model -> bases.add(planner.job(model, standard.data(), JobPlanner.Scaling.ON)));
        Map<TrainingPlan, TrainingJob> trials = new LinkedHashMap<>(Map.of(standard.plan(), standard));
        for (int draw = 1; draw < MAX_DRAWS && trials.size() < count; draw++) {
            TrainingJob base = bases.get((int) (halton(draw, 3) * bases.size()));
            TrainingPlan plan = vary(base, standard, draw, planner);
            trials.putIfAbsent(plan, standard.with(base.initial(), plan));
        }
        return trials;
    }

    /** Tries every model at one rate before the next rate, because early rungs favour a high rate that later ones do not. */
    private static Map<TrainingPlan, TrainingJob> treeTrials(
            int count, TrainingJob standard, List<SavedModel> variants, JobPlanner planner) {
        TrainingPlan usual = standard.plan();
        List<SavedModel> models = new ArrayList<>(List.of(standard.initial()));
        variants.stream()
                .map(model -> planner.withTreeSettings(model, standard.data()))
                .map(model -> new BoostingSchedule(model, standard.solvers(), usual.steps()))
                .filter(schedule -> schedule.maxRounds() >= standard.rounds())
                .forEach(schedule -> models.add(schedule.withRoomFor(standard.rounds())));
        Map<TrainingPlan, TrainingJob> trials = new LinkedHashMap<>(Map.of(usual, standard));
        for (int draw = 1; draw < MAX_DRAWS && trials.size() < count; draw++) {
            SavedModel model = models.get(draw % models.size());
            int rate = rate(usual, TREE_RATE_RANGE, draw / models.size(), planner);
            var plan = new TrainingPlan(
                    model.manifest(), usual.seed(), usual.steps(), usual.batch(), rate, usual.segmentSteps());
            trials.putIfAbsent(plan, standard.with(model, plan));
        }
        return trials;
    }

    public static String remedy(int trialsThatFit) {
        return trialsThatFit > 1 ? "use --search " + trialsThatFit : "leave out --search";
    }

    /** A larger model gets fewer steps, because all trials pay the same and a rung waits for the slowest. */
    private static TrainingPlan vary(TrainingJob base, TrainingJob standard, int draw, JobPlanner planner) {
        TrainingPlan plan = base.plan();
        ModelManifest manifest = base.initial().manifest();
        int batch = planner.settings()
                .find(TrainOption.BATCH)
                .orElse(within(plan.batch() * BATCH_FACTORS[draw % BATCH_FACTORS.length], Recipe.MAX_BATCH));
        double affordable = (double) standard.plan().steps()
                * standard.plan().batch()
                * standard.initial().manifest().costPerExample()
                / manifest.costPerExample();
        double examples = Math.min(affordable, (double) plan.steps() * plan.batch());
        int steps = planner.settings().find(TrainOption.STEPS).orElse(within(examples / batch, Recipe.MAX_STEPS));
        return planner.plan(manifest, steps, batch, rate(plan, RATE_RANGE, draw, planner))
                .withOptimization(plan.optimization());
    }

    private static int rate(TrainingPlan plan, double range, int draw, JobPlanner planner) {
        double varied = plan.learningRateMicros() * StrictMath.pow(range, 2 * halton(draw + 1, 2) - 1);
        return planner.settings().has(TrainOption.LEARNING_RATE)
                ? plan.learningRateMicros()
                : within(new BigDecimal(varied, new MathContext(2)).doubleValue(), Recipe.MICROS);
    }

    private static int within(double value, int max) {
        return (int) Math.max(1, Math.min(max, Math.round(value)));
    }

    /** The digits of {@code index} in that base, mirrored at the point: a number in [0, 1). */
    private static double halton(int index, int base) {
        return index == 0 ? 0 : (index % base + halton(index / base, base)) / base;
    }
}
