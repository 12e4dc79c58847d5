package computer.autonet.engine.work;

import computer.autonet.client.RefusedException;
import computer.autonet.codec.RefusalWording;
import computer.autonet.engine.work.training.Duty;
import computer.autonet.engine.work.training.ParticipantContext;
import computer.autonet.engine.work.training.Recipes;
import computer.autonet.engine.work.training.TrainingSource;
import computer.autonet.engine.work.training.replay.OpenedTrace;
import computer.autonet.engine.work.training.replay.TraceStore;
import computer.autonet.engine.work.training.timing.DatasetSize;
import computer.autonet.engine.work.training.timing.SpeedCheck;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.BoostedFamily;
import computer.autonet.port.training.Examples;
import computer.autonet.port.training.MemoryAllowance;
import computer.autonet.port.training.ModelDefinition;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.learning.Aggregation;
import computer.autonet.protocol.learning.Parameters;
import computer.autonet.protocol.learning.TreeEnsemble;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectState;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.protocol.project.policy.RoundPolicies;
import computer.autonet.protocol.role.Role;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * Checks, before a participant stakes, that it may do a project's work and has the memory and speed for it.
 *
 * @param data a solver's data set
 * @param speed empty where deadlines do not matter
 */
record CapabilityCheck(
        ParticipantContext context,
        Optional<Examples> data,
        Function<ProjectTerms, Optional<RefusedException>> objection,
        Optional<SpeedCheck> speed) {
    /** WORK-21: whoever stakes is charged for what it cannot do, so it has the model first that the next round starts from. */
    CompletionStage<Void> check(ProjectState.Founded project) {
        ProjectTerms terms = project.terms();
        requireMemory(terms);
        RoundProofs.requireTime(context, terms);
        objection.apply(terms).ifPresent(refusal -> {
            throw refusal;
        });
        if (!terms.admits(context.role(), context.me())) {
            Refusal refusal = terms.notAdmitted(new MemberKey(context.role(), context.me()));
            throw new RefusedException(
                    refusal.code().name(),
                    RefusalWording.plain(refusal.detail()),
                    RefusalWording.plain(refusal.remedy()));
        }
        refuseUnless(
                terms.taskProposers().isEmpty()
                        || Recipes.model(terms.recipe()).schema().hasRewards(),
                "the project has proposers of tasks, and its model has no environment");
        return TrainingSource.of(terms).prefetch(context, project, data).thenCompose(size -> check(project, size));
    }

    private CompletionStage<Void> check(ProjectState.Founded project, DatasetSize size) {
        Recipe recipe = project.terms().recipe();
        return TrainingSource.of(project.terms()).latestModel(context, project).thenCompose(base -> {
            int expected = context.trainer().parameterCount(Recipes.model(recipe));
            refuseUnless(
                    base.count() == expected,
                    "the project's model " + project.base() + " has " + base.count()
                            + " parameters, and its terms ask for " + expected);
            refuseUnless(
                    base.isTrainable(),
                    "the project's model " + project.base() + " has parameters so large that a training may overflow");
            refuseUnlessAggregable(project, base);
            BoostedFamily.shapeOf(Recipes.model(recipe)).ifPresent(shape -> requireScorable(shape, size));
            refuseUnlessShowable(project.terms(), expected);
            return speed.map(test -> test.check(project.terms(), size, expected))
                    .orElse(Duty.NOTHING);
        });
    }

    /** Whether the last check's failure lies in the terms or the machine, so that an immediate retry would fail too. */
    boolean isLasting(Throwable failure) {
        if (failure instanceof TrainingException unable) {
            return switch (unable.reason()) {
                case ENGINE_UNAVAILABLE, NOT_REPRODUCIBLE, RECIPE_INVALID -> true;
                default -> false;
            };
        }
        return failure instanceof RefusedException refused
                && refused.is(Code.INVALID_ARGUMENT)
                && speed.filter(SpeedCheck::isUndecided).isEmpty();
    }

    /** SEAM-05: checks the declared sizes before anything is fetched. Opening the model checks its activations and further copies. */
    private void requireMemory(ProjectTerms terms) {
        ModelDefinition model = Recipes.model(terms.recipe());
        boolean runsModel = context.role() == Role.SOLVER || context.role() == Role.COORDINATOR || screens(terms);
        long frozen = runsModel && model instanceof ModelManifest manifest ? BlobRef.totalSize(manifest.frozen()) : 0;
        int parameters = context.trainer().parameterCount(model);
        boolean holdsAll = (context.role() == Role.COORDINATOR || context.role() == Role.AGGREGATOR)
                && terms.safeguardsOrNone().aggregation().comparesUpdates();
        long updates = holdsAll ? terms.solvers() * Parameters.size(parameters) : 0;
        MemoryAllowance.require("the project's model", MemoryAllowance.forWeights(parameters, 0) + frozen + updates);
        if (TrainingSource.of(terms).usesDevice(context.role())) {
            context.trainer().requireDeviceRoom(model);
        }
    }

    private boolean screens(ProjectTerms terms) {
        return context.role() == Role.PROPOSER && terms.taskProposers().isPresent();
    }

    /** LEARN-15: the rules cannot check this, because they read neither manifests nor blobs. */
    private void refuseUnlessAggregable(ProjectState.Founded project, Parameters base) {
        Recipe recipe = project.terms().recipe();
        Aggregation rule = project.terms().safeguardsOrNone().aggregation();
        refuseUnless(
                BoostedFamily.shapeOf(Recipes.model(recipe)).isPresent() == rule.appendsTrees(),
                "the project's aggregation rule " + rule.label() + " cannot combine models of the family "
                        + recipe.model());
        refuseUnless(
                Recipes.updateFormat(Recipes.toTrainer(recipe)).acceptsStart(base),
                "the project's model " + project.base() + " has malformed trees");
    }

    /** LEARN-15: boosting holds two copies of every row's scores, so its memory depends on the data. */
    private static void requireScorable(TreeEnsemble.Shape shape, DatasetSize size) {
        long rows = (long) Math.max(size.shard(), size.validation());
        BoostedFamily.requireRows(shape, rows);
        long scoreBytes = 2 * rows * shape.outputs() * Float.BYTES;
        MemoryAllowance.require(
                "the project's model", MemoryAllowance.forWeights(shape.parameterCount(), 0) + scoreBytes);
    }

    /** TRAIN-12. */
    private void refuseUnlessShowable(ProjectTerms terms, int parameters) {
        int segments = terms.recipe().segments();
        int samples = RoundPolicies.verification(terms).scope().shownSegments();
        if (samples == 0) {
            return;
        }
        long shown = OpenedTrace.size(segments, samples, parameters) + Sealing.OVERHEAD;
        refuseUnless(
                OpenedTrace.fitsBlob(segments, samples, parameters),
                "the " + samples + " samples of a training have " + shown + " bytes, and a blob at most "
                        + OpenedTrace.LARGEST_BLOB);
        refuseUnless(
                TraceStore.fits(context.store(), segments, parameters)
                        || terms.phases().revealMillis() >= terms.phases().commitMillis(),
                "since its whole trace cannot be kept, a solver must replay its training to reveal samples, and has less time for that"
                        + " than to commit");
    }

    private static void refuseUnless(boolean fit, String fault) {
        if (!fit) {
            throw new RefusedException(Code.INVALID_ARGUMENT.name(), fault, "join another project");
        }
    }
}
