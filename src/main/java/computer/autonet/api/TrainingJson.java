package computer.autonet.api;

import computer.autonet.base.Amount;
import computer.autonet.engine.federation.Study;
import computer.autonet.ml.data.dataset.encode.Preprocessing;
import computer.autonet.ml.folder.ModelFolder;
import computer.autonet.protocol.project.RoundSummary;
import computer.autonet.protocol.project.bounty.BountyStatus;
import computer.autonet.protocol.task.BountyFloor;
import computer.autonet.protocol.task.RoundReport;
import computer.autonet.service.train.EvaluationJson;
import computer.autonet.service.train.HiddenTaskSummary;
import computer.autonet.service.train.TrainingOutcome;
import computer.autonet.service.train.TrainingResult;
import computer.autonet.service.train.TrainingRun;
import computer.autonet.service.train.bounty.BountyShares;
import computer.autonet.service.train.record.ModelVerification;
import computer.autonet.service.train.run.ProjectFollower;
import computer.autonet.service.train.search.SearchResult;
import computer.autonet.terminal.BountyText;
import computer.autonet.terminal.output.Report;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The {@code --json} form of the results of {@code train} and of {@code verify} for a model. */
final class TrainingJson {
    private TrainingJson() {}

    static String of(TrainingRun.Result result, List<Progress.Warning> warnings) {
        Report report = of(result.outcome()).with("notes", result.notes());
        // A study's "warnings" are those that all members share.
        boolean isStudy = result.outcome() instanceof TrainingOutcome.StudyFinished
                || result.outcome() instanceof TrainingOutcome.StudyPreviewed;
        List<String> messages =
                warnings.stream().map(Progress.Warning::message).distinct().toList();
        return report.with(
                        isStudy ? "local warnings" : "warnings",
                        Optional.of(messages).filter(any -> !any.isEmpty()))
                .json();
    }

    static Report of(TrainingOutcome outcome) {
        if (outcome instanceof TrainingOutcome.Trained trained) {
            Report report = of(trained.result());
            trained.search()
                    .ifPresent(
                            search -> report.with("best trial", search.winner().number())
                                    .with("paid", search.paid())
                                    .with(
                                            "trials",
                                            search.rows().stream()
                                                    .map(TrainingJson::trial)
                                                    .toList()));
            return report.with("proposal", trained.proposal())
                    .with("features", trained.features().map(TrainingJson::features));
        }
        if (outcome instanceof TrainingOutcome.Detached detached) {
            return new Report()
                    .with("project", detached.project())
                    .with("detached", true)
                    .with("escape probability", detached.terms().escapeProbability())
                    .with("proposal", detached.proposal());
        }
        if (outcome instanceof TrainingOutcome.Proposed proposed) {
            return new Report().with("proposal", proposed.proposal()).with("detached", true);
        }
        if (outcome instanceof TrainingOutcome.Estimate estimate) {
            return estimate.details() instanceof TrainingOutcome.ProjectDetails project
                    ? estimate(estimate, project)
                    : estimate(estimate, (TrainingOutcome.BountyDetails) estimate.details());
        }
        if (outcome instanceof TrainingOutcome.StudyPreviewed preview) {
            return fill(
                            study(preview.study()).with("dry run", true).with("rows", preview.rows()),
                            preview.disclosure().json())
                    .with("budget", fill(new Report(), preview.spending().json()));
        }
        var finished = (TrainingOutcome.StudyFinished) outcome;
        return fill(
                study(finished.study())
                        .with("process", finished.process())
                        .with("folder", finished.folder())
                        .with("read only", finished.readOnly())
                        .with("bytes sent", finished.bytesSent())
                        .with("bytes received", finished.bytesReceived())
                        .with("test", finished.testScore()),
                finished.result().json());
    }

    private static Report of(TrainingResult result) {
        ProjectFollower.Finished run = result.run();
        Report report = new Report()
                .with("task", Preprocessing.from(result.model().preprocessing()).task())
                .with("model", ModelFolder.savedId(result.model()))
                .withJson("metrics", result.metrics().json())
                .with("measured on", result.scores().measuredOn())
                .with(
                        "rounds",
                        run.rounds().stream().map(round -> round(result, round)).toList())
                .with(
                        "participants",
                        run.pay().entrySet().stream()
                                .map(paid -> new Report()
                                        .with("identity", paid.getKey().identity())
                                        .with("role", paid.getKey().role().label())
                                        .with("earned", paid.getValue()))
                                .toList())
                .with("bounty", run.bounty().map(TrainingJson::bounty))
                .with("result round", run.result().round())
                .with("refitted", result.refitted())
                .with("stopped early", run.stoppedEarly())
                .with("withdrawn rounds", (Object) run.withdrawn())
                .with("escape probability", run.terms().escapeProbability())
                .with("project", run.project())
                .with("out", result.out())
                .with("export", result.export())
                .with("report", ModelFolder.report(result.out()));
        result.scores()
                .evaluation()
                .ifPresent(known -> report.withJson(
                        "evaluation", new EvaluationJson(known).details().json()));
        return report;
    }

    private static Report round(TrainingResult result, RoundSummary round) {
        var report = new Report().with("round", round.round());
        result.run()
                .encoder()
                .ifPresent(monitor -> monitor.figures(round).json().forEachEntry(report::withJson));
        HiddenTaskSummary.of(round)
                .ifPresent(hidden -> report.with("hidden tasks", hidden.report().tasks())
                        .with("hidden reward", hidden.report().reward())
                        .with("proposer scores", (Object) hidden.scores())
                        .with("level weights", (Object) hidden.report().levelWeights()));
        return report.with(result.metric().label(), round.report().map(RoundReport::value))
                .with("loss", round.report().map(RoundReport::loss))
                .with("accepted", round.accepted().size())
                .with("earned", round.earned())
                .with("model", round.model());
    }

    private static Report bounty(BountyShares shares) {
        BountyStatus status = shares.status();
        return new Report()
                .with("amount", status.terms().amount())
                .with("paid", status.awarded())
                .with("returned", status.remainder())
                .with("fees", shares.fees())
                .with("floor", status.terms().floor().map(BountyFloor::removed))
                .with("loss removed", status.removed())
                .with("own model", shares.ownModel().isPresent())
                .with(
                        "holders",
                        shares.holders().stream()
                                .map(holder -> new Report()
                                        .with("identity", holder.getKey())
                                        .with("earned", holder.getValue())
                                        .with("share", BountyText.share(holder.getValue(), status.awarded())))
                                .toList());
    }

    private static Report trial(SearchResult.Row row) {
        return new Report()
                .with("trial", row.trial())
                .with("family", row.family())
                .with("learning rate", row.learningRate())
                .with("batch", row.batch())
                .with("steps", row.steps())
                .with("rounds", row.rounds())
                .with("status", row.status())
                .with(row.metric().label(), row.validation().map(RoundReport::value))
                .with("loss", row.validation().map(RoundReport::loss))
                .with("settings", fill(new Report(), row.settings()))
                .with("failure", row.failure())
                .with("paid", row.paid())
                .with("project", row.project());
    }

    private static Report features(TrainingOutcome.FeatureUse features) {
        Report report = new Report().with("file", features.file()).with("cost", Amount.ZERO);
        features.purchase()
                .ifPresent(purchase -> report.with("cost", purchase.cost())
                        .with("market", purchase.market())
                        .with("repeated", purchase.repeated()));
        return report.with("rows", features.bought().rows())
                .with("checked", features.bought().checked())
                .with("reads", features.reads())
                .with("computed here", features.computedHere());
    }

    private static Report estimate(TrainingOutcome.Estimate estimate, TrainingOutcome.ProjectDetails project) {
        return new Report()
                .with("local seconds", estimate.localTime().toSeconds())
                .with("one solver seconds", project.oneSolverTime().map(Duration::toSeconds))
                .with("network seconds", estimate.networkTime().toSeconds())
                .with("machines", project.machines())
                .with("cost", estimate.cost())
                .with("reserve", project.reserve())
                .with("updates", project.updates())
                .with("update pay", project.updatePay())
                .with("proposer pay", project.proposerPay())
                .with("solver stake", project.solverStake())
                .with("speed", project.speed())
                .with("upload bytes", estimate.uploadBytes())
                .with("network gains", project.networkGains())
                .with("advice", project.advice())
                .with("refusal", estimate.refusal());
    }

    private static Report estimate(TrainingOutcome.Estimate estimate, TrainingOutcome.BountyDetails bounty) {
        Report alone = new Report()
                .with("loss removed", bounty.alone().removed())
                .with(bounty.metric().label(), bounty.alone().metric());
        return new Report()
                .with("local seconds", estimate.localTime().toSeconds())
                .with("network seconds", estimate.networkTime().toSeconds())
                .with("cost", estimate.cost())
                .with("upload bytes", estimate.uploadBytes())
                .with(
                        "bounty",
                        new Report()
                                .with("amount", bounty.amount())
                                .with("fees", estimate.cost().minus(bounty.amount()))
                                .with("stake", bounty.stake())
                                .with("alone", alone)
                                .with("floor", bounty.floor().removed())
                                .with("rows seen", bounty.rowsSeen())
                                .with("weak signal", bounty.alone().isWeak()));
    }

    private static Report study(Study study) {
        return new Report()
                .with("study", study.settings().name())
                .with("members", study.members())
                .with("protocol", study.settings().protocol().number());
    }

    private static Report fill(Report report, Map<?, ?> values) {
        values.forEach((name, value) ->
                report.with(name.toString(), value instanceof Map<?, ?> nested ? fill(new Report(), nested) : value));
        return report;
    }

    static String of(ModelVerification.Differs verdict) {
        return new Report()
                .with("holds", false)
                .with("reproduced", false)
                .with("problem", verdict.problem())
                .json();
    }

    static String of(ModelVerification.Holds verdict) {
        Report report = new Report()
                .with("holds", true)
                .with("reproduced", verdict.reproduction().isPresent())
                .with("model", verdict.model())
                .with("origin", verdict.origin().label())
                .with("files", verdict.files());
        verdict.reproduction()
                .ifPresent(repeated -> report.with("base", repeated.base())
                        .with("rounds", repeated.rounds())
                        .with("updates", repeated.updates())
                        .with(
                                "validation " + repeated.validation().metric(),
                                repeated.validation().value())
                        .with("validation loss", repeated.validation().loss()));
        return report.with(
                        "shown",
                        verdict.reproduction().isPresent()
                                ? "training on this data gives exactly this model and its validation metrics"
                                : "the files are those that the record names")
                .with("not recomputed", (Object) verdict.notRecomputed())
                .with("not shown", (Object) verdict.notShown())
                .json();
    }
}
