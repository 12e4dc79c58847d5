package computer.autonet.engine.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.market.LoggedAnswer;
import computer.autonet.client.market.MarketClient;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.market.MarketCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;

/** Recomputes a challenged row or answer, and compares the bytes (MARKET-08, MARKET-35). It gives up when the download and the computation exceed {@code limit}. */
public record AnswerExaminer(NetworkClient client, PublishedModels models, Duration limit)
        implements ChallengeExaminer {
    /** The declines that prove a request invalid. Any other, such as MODEL_UNSUPPORTED, shows only a limit of this release. */
    public static final Set<String> REQUEST_FAULTS = Set.of(
            "INPUT_INVALID", "PROMPT_INVALID", "SETTINGS_INVALID", "CONTEXT_EXCEEDED", "NO_SUCH_MODEL", "TOO_LARGE");

    @Override
    public Optional<Examination> examine(ProcessId subject, Challenge challenge) {
        return examine(subject, challenge, List.of(), limit);
    }

    @Override
    public Optional<Examination> examine(ProcessId subject, Challenge challenge, List<Bytes> evidence, Duration time) {
        if (!(challenge instanceof MarketCommand.ChallengeAnswer contested)) {
            return Optional.empty();
        }
        try {
            return Optional.of(judge(
                    new MarketClient(client, subject), contested, evidence, time.compareTo(limit) < 0 ? time : limit));
        } catch (MarketModel.InvalidRequestException e) {
            return Optional.of(Examination.of(
                    ChallengeOutcome.UNDECIDED, "this release cannot compute the answer (" + e.getMessage() + ")"));
        } catch (RuntimeException e) {
            if (!(Causes.of(e) instanceof CancellationException late)) {
                throw e;
            }
            // A second look would take as long, and end after the time to vote.
            return Optional.of(Examination.of(
                    ChallengeOutcome.UNDECIDED, "this machine ran out of time (" + late.getMessage() + ")"));
        }
    }

    /**
     * What is wrong with the answer, if anything.
     *
     * @throws MarketModel.InvalidRequestException if this release cannot compute the answer, which another one might
     */
    public Optional<String> findFault(MarketClient market, MarketCommand.ChallengeAnswer challenge) {
        return Optional.of(judge(market, challenge, List.of(), limit))
                .filter(found -> found.outcome().upholds())
                .map(Examination::reason);
    }

    private Examination judge(
            MarketClient market, MarketCommand.ChallengeAnswer challenge, List<Bytes> evidence, Duration time) {
        long end = client.timer().millis() + time.toMillis();
        var hearing = new AnswerHearing(
                LoggedAnswer.read(market, challenge),
                models,
                () -> client.timer().millis() > end);
        return challenge.row() == MarketCommand.ChallengeAnswer.WHOLE
                ? hearing.judgeWhole(challenge.salt().isEmpty() ? evidence : List.of(challenge.salt()))
                : hearing.judgeRow(challenge.row() - 1, evidence);
    }
}
