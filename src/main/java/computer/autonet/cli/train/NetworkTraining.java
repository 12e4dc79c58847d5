package computer.autonet.cli.train;

import computer.autonet.base.Amount;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.progress.Screen;
import computer.autonet.port.training.TrainingPlan;
import computer.autonet.protocol.challenge.ChallengeTerms;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.support.UserError;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Orders a training from a network that others run, or estimates it. */
record NetworkTraining(
        TrainWorkflow workflow, Path data, RecipeFlags recipe, NetworkFlags network, List<Identity> members) {
    /** @param resumeCommand the command that follows a project later */
    Report run(Session session, SigningKey owner, Function<ProcessId, String> resumeCommand)
            throws IOException, InterruptedException {
        Screen screen = workflow.screen();
        var offer = new TrainingOffer(
                network.budget(),
                members,
                network.phases(),
                Optional.of(stepTimer()),
                challenges(session),
                network.confidential);
        var launcher = new ProjectLauncher(session, owner, screen);
        TrainWorkflow.Prepared plain = workflow.earlierRun(
                        data,
                        recipe,
                        LegacyRuns.onNetwork(session, owner.identity()),
                        order -> launcher.isLaunched(order, offer))
                .orElseGet(() -> prepare(launcher, offer));
        List<ProcessId> projects = launcher.launch(plain.order(), offer, recipe.title(), network.waitsForWorkers);
        ProcessId project = projects.get(0);
        var prepared = new TrainWorkflow.Prepared(plain.order(), plain.inputs().with(launcher.modelCipher(project)));
        if (offer.confidential()) {
            screen.note(
                    "encrypted  models, updates, frozen weights, column names and labels; you and the members can read them");
            screen.note(
                    "public     the name, who takes part, pay, metrics, sizes, hashes, the model's shape and settings,"
                            + " class counts if weighted, and a numeric label's mean and scale");
        }
        String access = members.isEmpty() ? "public" : "encrypted to " + Report.count(members.size(), "member");
        if (prepared.order().isSearch()) {
            screen.line("funded     rung by rung, with at most %s ATN; the data is %s", offer.budget(), access);
            return workflow.search(
                    launcher,
                    prepared,
                    projects,
                    new TrainingProgress(screen, System::currentTimeMillis),
                    workflow.locations().runFolder(project.hash()));
        }
        screen.line(
                "funded     %s ATN; the data is %s",
                new OwnerPayments(session, owner.identity()).paid(project), access);
        screen.note("resume     " + resumeCommand.apply(project));
        return network.detach
                ? workflow.detach(session, project)
                : workflow.follow(session, project, prepared.inputs());
    }

    /** A project that was launched before the network enacted rules version 3 keeps its terms. */
    private TrainWorkflow.Prepared prepare(ProjectLauncher launcher, TrainingOffer offer) {
        Session session = launcher.session();
        TrainWorkflow.Prepared prepared = workflow.prepare(
                data, recipe, scaling(session.await(session.client().law())));
        TrainingJob job = prepared.order().first();
        var earlier = new TrainingOrder(recipe.job(job.initial(), job.data(), RecipeFlags.Scaling.OFF));
        return !prepared.order().isSearch() && launcher.isLaunched(earlier, offer)
                ? new TrainWorkflow.Prepared(earlier, prepared.inputs())
                : prepared;
    }

    private RecipeFlags.Scaling scaling(Law law) {
        if (network.confidential) {
            require(RulesFeature.CONFIDENTIAL_PROJECTS, law, "--confidential");
        }
        if (recipe.rewards.proposers != null) {
            require(RulesFeature.TASK_PROPOSERS, law, "--proposers");
        }
        if (recipe.trials > 1) {
            require(RulesFeature.SCALING, law, "--search");
        }
        return RulesFeature.SCALING.isEnacted(law) ? RecipeFlags.Scaling.ON : RecipeFlags.Scaling.OFF;
    }

    private static void require(RulesFeature feature, Law law, String option) {
        feature.unlessEnacted(law, option).ifPresent(refusal -> {
            throw new UserError(refusal.code().name(), refusal.detail(), refusal.remedy());
        });
    }

    private Optional<ChallengeTerms> challenges(Session session) {
        return recipe.safeguards.challenges(
                session, false, warning -> workflow.screen().line("warning    %s", warning));
    }

    /** Times each combination of model and batch size once. */
    private Function<TrainingPlan, Duration> stepTimer() {
        Map<List<Object>, Duration> known = new HashMap<>();
        return plan -> known.computeIfAbsent(List.of(plan.model(), plan.batch()), absent -> {
            workflow.screen().status("timing a training step");
            return workflow.trainer().stepTime(plan).toCompletableFuture().join();
        });
    }

    /** Only reads from the network. Without one, it assumes default protocol parameters and enough workers. */
    Report estimate(Optional<Session> session) {
        Law law = session.map(open -> open.await(open.client().law())).orElseGet(EmbeddedNetwork::defaultLaw);
        TrainingOrder order = workflow.prepare(data, recipe, scaling(law)).order();
        workflow.screen().status("timing this machine");
        MachineSpeed speed = MachineSpeed.measure(order.first(), workflow.trainer());
        Amount budget = network.budget != null
                ? network.budget()
                : Amount.ofTokens(
                        (order.schedule().totalRounds() + 1L) * order.first().solvers());
        var quote = new TrainingQuote(
                order,
                new TrainingOffer(
                        budget,
                        members,
                        network.phases(),
                        Optional.of(plan -> speed.step()),
                        session.flatMap(this::challenges),
                        network.confidential),
                session.map(KnownWorkers::on).orElse(KnownWorkers.NONE),
                law);
        return new TrainingEstimate(quote, speed)
                .report(workflow.screen(), network.budget != null, quote.refusal(network.waitsForWorkers));
    }
}
