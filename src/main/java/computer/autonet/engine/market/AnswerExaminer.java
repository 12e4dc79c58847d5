package computer.autonet.engine.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Causes;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.market.LoggedRequest;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketPayload;
import computer.autonet.engine.challenge.ChallengeExaminer;
import computer.autonet.engine.challenge.Examination;
import computer.autonet.port.market.MarketModel;
import computer.autonet.protocol.challenge.Challenge;
import computer.autonet.protocol.challenge.ChallengeOutcome;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.RequestSecret;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Recomputes a challenged answer and compares the bytes (MARKET-08). It gives up when the download and the computation exceed {@code limit}. */
public record AnswerExaminer(NetworkClient client, PublishedModels models, Duration limit)
        implements ChallengeExaminer {
    /** The declines that prove a request invalid. Any other, such as MODEL_UNSUPPORTED, shows only a limit of this release. */
    public static final Set<String> REQUEST_FAULTS = Set.of(
            "INPUT_INVALID", "PROMPT_INVALID", "SETTINGS_INVALID", "CONTEXT_EXCEEDED", "NO_SUCH_MODEL", "TOO_LARGE");

    @Override
    public Optional<Examination> examine(ProcessId subject, Challenge challenge) {
        if (!(challenge instanceof MarketCommand.ChallengeAnswer contested)) {
            return Optional.empty();
        }
        try {
            return Optional.of(judge(new MarketClient(client, subject), contested));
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

    @Override
    public Optional<Examination> examine(ProcessId subject, Challenge challenge, Duration time) {
        return new AnswerExaminer(client, models, time.compareTo(limit) < 0 ? time : limit).examine(subject, challenge);
    }

    /**
     * What is wrong with the answer, if anything.
     *
     * @throws MarketModel.InvalidRequestException if this release cannot compute the answer, which another one might
     */
    public Optional<String> findFault(MarketClient market, MarketCommand.ChallengeAnswer challenge) {
        return Optional.of(judge(market, challenge))
                .filter(found -> found.outcome().upholds())
                .map(Examination::reason);
    }

    private Examination judge(MarketClient market, MarketCommand.ChallengeAnswer challenge) {
        LoggedRequest request = LoggedRequest.read(market, challenge.request());
        MarketEvent.Answered answer = market.entry(challenge.answerSlot())
                .flatMap(entry -> MarketClient.event(entry, MarketEvent.Answered.class))
                .orElseThrow();
        // MARKET-20: a missing input never counts against the provider, and the next juror may find it.
        Optional<Bytes> input = market.await(request.payload().fetch(client));
        if (input.isEmpty()) {
            return Examination.missing(ChallengeOutcome.UNDECIDED, "the buyer's input is missing");
        }
        Optional<Bytes> output = market.await(MarketPayload.of(answer).fetch(client));
        if (output.isEmpty()) {
            return Examination.missing(ChallengeOutcome.UNAVAILABLE, "the answer is missing");
        }
        return recompute(
                        market,
                        request,
                        answer.units(),
                        open(challenge.salt(), RequestSecret.Part.INPUT, input.get()),
                        open(challenge.salt(), RequestSecret.Part.OUTPUT, output.get()))
                .map(fault -> Examination.of(ChallengeOutcome.FALSE, fault))
                .orElseGet(() -> Examination.of(ChallengeOutcome.STANDS, "the model gives the same answer"));
    }

    private Optional<String> recompute(
            MarketClient market, LoggedRequest request, int charged, Optional<Bytes> input, Optional<Bytes> output) {
        if (input.isEmpty() || output.isEmpty()) {
            return Optional.of("the request or its answer does not decrypt");
        }
        long end = client.timer().millis() + limit.toMillis();
        try {
            PublishedModels.requireKnownFormat(request.state(), input.get());
            BooleanSupplier late = () -> client.timer().millis() > end;
            MarketModel.Output expected = models.use(
                    market,
                    request.state().round(),
                    late,
                    model -> model.recompute(input.get(), request.state().units(), output.get(), late));
            if (!expected.bytes().equals(output.get())) {
                return Optional.of("the model gives another answer");
            }
            return charged > expected.units()
                    ? Optional.of("it charges " + charged + " units for " + expected.units())
                    : Optional.empty();
        } catch (MarketModel.InvalidRequestException e) {
            if (!REQUEST_FAULTS.contains(e.code())) {
                throw e;
            }
            return Optional.of("the request had to be declined (" + e.getMessage() + ")");
        }
    }

    private static Optional<Bytes> open(Bytes salt, RequestSecret.Part part, Bytes logged) {
        return salt.isEmpty() ? Optional.of(logged) : new RequestSecret(Salt.of(salt.toArray())).open(part, logged);
    }
}
