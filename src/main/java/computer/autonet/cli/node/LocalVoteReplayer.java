package computer.autonet.cli.node;

import computer.autonet.base.CodedException;
import computer.autonet.cli.governance.Appeals;
import computer.autonet.cli.governance.JudgeReasons.Vote;
import computer.autonet.cli.governance.VoteReplayer;
import computer.autonet.engine.governance.jury.VoteReplay;
import computer.autonet.engine.governance.jury.VoteReplay.Outcome;
import computer.autonet.engine.governance.jury.VoteReplay.Result;
import computer.autonet.ml.data.DataException;
import computer.autonet.ml.hub.ModelHub;
import computer.autonet.port.llm.JudgeTranscript;
import computer.autonet.port.llm.LocalModel;
import computer.autonet.port.training.Quantization;
import computer.autonet.port.training.TrainingException;
import computer.autonet.protocol.trial.ReplayableModel;
import computer.autonet.protocol.trial.TrialState.Stage;
import computer.autonet.terminal.output.Report;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Replays a trial's votes with one local model at a time, and reports what that shows (TRIAL-20). */
public final class LocalVoteReplayer implements VoteReplayer {
    private static final String LIMITS = "A replay shows that a vote is the model's, not that it is right."
            + " Anybody can run the same model, so an owner can try wordings until the judge agrees.";

    private final LocalModel.Opener models;

    public LocalVoteReplayer() {
        this(LocalModel::open);
    }

    public LocalVoteReplayer(LocalModel.Opener models) {
        this.models = models;
    }

    @Override
    public boolean replay(Request request, Report report, Consumer<String> progress) {
        List<Vote> replayable = request.votes().stream()
                .filter(vote -> ReplayableModel.parse(vote.seat().model()).isPresent())
                .toList();
        Map<Vote, Result> results = replayAll(request, replayable, progress);
        String missingModel = missingModel(replayable);
        List<Report> rows = new ArrayList<>();
        for (Vote vote : request.votes()) {
            Result otherwise = notReplayed(
                    replayable.contains(vote)
                            ? missingModel
                            : "the judge asked an endpoint, whose answers cannot be reproduced");
            rows.add(row(request, vote, results.getOrDefault(vote, otherwise)));
        }
        List<Vote> falseVotes = replayable.stream()
                .filter(vote -> has(results, vote, Outcome.FALSE))
                .toList();
        long confirmed = count(results, Outcome.CONFIRMED);
        long abstained = count(results, Outcome.ABSTAINED);
        // A judge can change its model's answer by leaving out a party's file, so such a vote is not counted as
        // confirmed.
        long partial = count(results, Outcome.CONFIRMED_WITHOUT_FILES);
        long unchecked = request.votes().size() - confirmed - abstained - partial - falseVotes.size();
        report.with(
                "replay",
                request.votes().isEmpty()
                        ? "no judge has revealed a vote"
                        : confirmed + " confirmed, " + falseVotes.size() + " false, " + abstained + " abstained, "
                                + unchecked + " not replayed"
                                + (partial == 0 ? "" : ", " + partial + " confirmed without files"));
        if (!falseVotes.isEmpty()) {
            report.with("grounds for appeal", grounds(request, falseVotes))
                    .with("appeal", Appeals.command(request.id(), request.trial()));
        }
        report.with("limits", LIMITS).with("replayed", rows);
        return confirmed > 0 && confirmed + abstained == replayable.size();
    }

    private static long count(Map<Vote, Result> results, Outcome outcome) {
        return results.values().stream()
                .filter(result -> result.outcome() == outcome)
                .count();
    }

    private static boolean has(Map<Vote, Result> results, Vote vote, Outcome outcome) {
        Result result = results.get(vote);
        return result != null && result.outcome() == outcome;
    }

    /** A judge may name a wrong model or none, so each vote is tried with every model that the trial names. */
    private Map<Vote, Result> replayAll(Request request, List<Vote> votes, Consumer<String> progress) {
        Map<Vote, Result> results = new HashMap<>();
        List<Vote> open = new ArrayList<>(votes);
        for (String name : request.model().map(List::of).orElseGet(() -> namedModels(votes))) {
            Optional<CodedException> failure = replayInEachQuantization(request, name, open, results, progress);
            if (failure.isEmpty() || open.isEmpty()) {
                continue;
            }
            if (request.model().isPresent()) {
                throw failure.get();
            }
            if (!failure.get().code().equals(DataException.Reason.MODEL_NOT_FOUND.name())) {
                open.forEach(vote -> results.put(vote, cannotRun(name, failure.get())));
            }
        }
        return results;
    }

    private static Result cannotRun(String name, CodedException failure) {
        return notReplayed(name + " cannot be run: " + failure.getMessage());
    }

    /**
     * Only the hash of an enlistment tells its quantization. Removes the votes that it replays, and returns the first failure. If only
     * the smaller weights fit in memory, that is no failure, but a note on the votes that may need the larger ones.
     */
    private Optional<CodedException> replayInEachQuantization(
            Request request, String name, List<Vote> open, Map<Vote, Result> results, Consumer<String> progress) {
        LocalModel.Opener opener = request.model().isPresent() ? models : withoutDownloads(models);
        List<CodedException> failures = new ArrayList<>();
        for (Quantization quantization : LocalModel.QUANTIZATIONS) {
            if (open.isEmpty()) {
                break;
            }
            try (LocalModel model =
                    opener.open(name, quantization, Runtime.getRuntime().availableProcessors(), progress)) {
                if (open.stream().anyMatch(vote -> isOf(vote, model))) {
                    progress.accept(
                            "replaying with " + name + " in " + quantization + "; on a CPU this can take minutes");
                }
                replayWith(request, model, open, results, progress);
                for (CodedException tooLarge : failures) {
                    open.stream()
                            .filter(vote -> hasWeightsOf(vote, model))
                            .forEach(vote -> results.put(vote, cannotRun(name, tooLarge)));
                }
                failures.clear();
            } catch (CodedException unusable) {
                failures.add(unusable);
                // Only a lack of memory depends on the quantization.
                if (!unusable.code().equals(TrainingException.Reason.ENGINE_UNAVAILABLE.name())) {
                    break;
                }
            }
        }
        return failures.stream().findFirst();
    }

    private static void replayWith(
            Request request, LocalModel model, List<Vote> open, Map<Vote, Result> results, Consumer<String> progress) {
        var replay = new VoteReplay(
                request.reasons().session().client(),
                request.reasons().reader(),
                request.trial(),
                model.judge(),
                JudgeModelCommand.loader(),
                progress);
        for (Vote vote : List.copyOf(open)) {
            if (request.model().isPresent() || hasWeightsOf(vote, model)) {
                results.put(vote, replay.replay(vote.seat(), vote.transcript()));
            }
            if (isOf(vote, model)) {
                open.remove(vote);
            }
        }
    }

    private static boolean isOf(Vote vote, LocalModel model) {
        return vote.seat().model().equals(model.enlistment().name());
    }

    /** For names from transcripts: a judge must not decide what this machine downloads. */
    static LocalModel.Opener withoutDownloads(LocalModel.Opener opener) {
        // The hub's only notes would speak of a dry run.
        return (name, quantization, threads, progress) ->
                ModelHub.inDryRun(() -> opener.open(name, quantization, threads, note -> {}));
    }

    private static boolean hasWeightsOf(Vote vote, LocalModel model) {
        return vote.seat().withWeights().weights().equals(model.enlistment().weights());
    }

    private static String missingModel(List<Vote> votes) {
        List<String> named = namedModels(votes);
        return named.isEmpty()
                ? "no transcript names its model; give the name or folder with --model"
                : "its model is not on this machine; the judges name " + String.join(" and ", named)
                        + ". Give --model with a folder, or with a name that you trust, to download it";
    }

    private static List<String> namedModels(List<Vote> votes) {
        return votes.stream()
                .flatMap(vote -> vote.transcript().flatMap(JudgeTranscript::parse).stream())
                .map(JudgeTranscript::source)
                .filter(source -> !source.isEmpty())
                .distinct()
                .toList();
    }

    private static Result notReplayed(String why) {
        return new Result(Outcome.NOT_REPLAYED, List.of(), 0, "", why);
    }

    private static Report row(Request request, Vote vote, Result result) {
        var row = new Report()
                .with("round", vote.round())
                .with("judge", vote.seat().juror())
                .with("result", words(result.outcome()));
        if (result.outcome() == Outcome.FALSE) {
            row.with(
                            "differs in",
                            result.differences().stream()
                                    .map(LocalVoteReplayer::words)
                                    .collect(Collectors.joining(", ")))
                    .with(
                            "model vote",
                            result.choice() == 0
                                    ? "cannot tell"
                                    : request.trial()
                                            .matter()
                                            .rulings()
                                            .get(result.choice() - 1)
                                            .text())
                    .with("model reason", result.reason());
        }
        return row.with("note", Optional.of(result.remark()).filter(remark -> !remark.isEmpty()));
    }

    private static String words(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String grounds(Request request, List<Vote> falseVotes) {
        String judges =
                falseVotes.stream().map(vote -> vote.seat().juror().brief()).collect(Collectors.joining(", "));
        Stage stage = request.trial().stage();
        String when = stage == Stage.RULED
                ? "anybody can appeal until "
                        + Instant.ofEpochMilli(request.trial().dueMillis())
                : stage == Stage.OVER
                        ? "but the ruling is final"
                        : "an appeal must wait for the current panel's ruling";
        return (falseVotes.size() == 1 ? "judge " : "judges ") + judges + " did not publish what the model says; "
                + when;
    }
}
