package computer.autonet.client.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import java.util.Arrays;
import java.util.Optional;

/**
 * A request as the market's log has it.
 *
 * @param ask present if the input is encrypted
 * @param input empty if it is a blob; see {@link #payload}
 */
public record LoggedRequest(
        long number, MarketRequest state, long askedMillis, Optional<MarketCommand.Ask> ask, Bytes input) {
    /** The request that an entry made, if any. */
    public static Optional<LoggedRequest> of(Draft entry) {
        return MarketClient.event(entry, MarketEvent.Asked.class).map(asked -> {
            Optional<MarketCommand.Ask> ask = entry.input() instanceof Input.Signed signed
                    ? Optional.of((MarketCommand.Ask) signed.command())
                    : Optional.empty();
            Bytes input = ask.map(MarketCommand.Ask::input)
                    .orElseGet(() -> ((MarketCommand.Buy) ((Input.FromProcess) entry.input())
                                    .payload()
                                    .command())
                            .input());
            return new LoggedRequest(asked.request(), asked.state(), entry.timestampMillis(), ask, input);
        });
    }

    public static LoggedRequest read(MarketClient market, long number) {
        return market.entry(number)
                .flatMap(LoggedRequest::of)
                .orElseThrow(() -> new RefusedException(
                        "NO_SUCH_REQUEST", "the market has no request " + number, "give a number that infer printed"));
    }

    /** The number of the request that an event answers, declines or expires; -1 for other events. */
    public static long endedBy(Event event) {
        if (event instanceof MarketEvent.Answered answered) {
            return answered.request();
        }
        if (event instanceof MarketEvent.Declined declined) {
            return declined.request();
        }
        return event instanceof MarketEvent.Missed missed ? missed.request() : -1;
    }

    /** Prepares a challenge of its answer that publishes the salt. The secret follows from the key that asked, so buyers store nothing. */
    public MarketCommand.ChallengeAnswer challenge(MarketClient market, SigningKey key) {
        Bytes salt = salt(market, key);
        Draft outcome = lastEntry(market);
        if (MarketClient.event(outcome, MarketEvent.Answered.class).isEmpty()) {
            throw new RefusedException(
                    Code.WRONG_PHASE.name(), "request " + number + " was not answered", "nothing was charged for it");
        }
        return new MarketCommand.ChallengeAnswer(
                number, outcome.slot(), salt, MarketCommand.ChallengeAnswer.WHOLE, Optional.empty());
    }

    /** Waits for the outcome of an encrypted request of this key. Empty if it was declined or missed, which costs nothing. */
    public Optional<PaidAnswer> answer(MarketClient market, SigningKey key) {
        RequestOutcome outcome = outcome(market, key);
        if (outcome instanceof RequestOutcome.Unreadable) {
            throw market.malformed(state.provider(), number);
        }
        return outcome instanceof RequestOutcome.Answered answered ? Optional.of(answered.answer()) : Optional.empty();
    }

    /** Waits for what {@link MarketBuyer#send} returned, or would have returned, for this request. */
    public RequestOutcome outcome(MarketClient market, SigningKey key) {
        RequestSecret secret = secret(market, key);
        Draft last = lastEntry(market);
        Event end = last.events().stream()
                .filter(event -> endedBy(event) == number)
                .findFirst()
                .orElseThrow();
        MarketTerms terms = market.terms();
        long leftMillis = askedMillis
                + terms.answerMillis()
                + terms.windowMillis()
                - market.await(market.client().network()).nowMillis();
        Optional<Bytes> sent = state.commitsRows() && end instanceof MarketEvent.Answered
                ? market.await(payload().fetch(market.client()))
                        .flatMap(encrypted -> secret.open(RequestSecret.Part.INPUT, encrypted))
                : Optional.empty();
        return market.await(new EndedRequest(state, last, end).open(market.client(), terms, secret, sent, leftMillis));
    }

    /** The secret of an encrypted request, from the key that asked or from the provider's. */
    public RequestSecret secret(MarketClient market, SigningKey key) {
        return ask.filter(sent -> sent.provider().equals(key.identity().address()))
                .map(sent -> RequestSecret.of(providerKey(key, market.id()).decapsulate(sent.envelope()), sent.tab()))
                .orElseGet(() -> new RequestSecret(Salt.of(salt(market, key).toArray())));
    }

    /** The key to which buyers encrypt for this provider. */
    public static HybridKey providerKey(SigningKey provider, ProcessId market) {
        return HybridKey.ofSeed(provider.salt(market, 0, "market-provider").toArray());
    }

    /** The input, in the log or in a blob. */
    public MarketPayload payload() {
        return new MarketPayload(input, ask.flatMap(MarketCommand.Ask::inputBlob));
    }

    private Bytes salt(MarketClient market, SigningKey key) {
        return ask.map(sent -> {
                    byte[] masked = sent.hint().toArray();
                    byte[] secret = mask(key, market.id(), sent.saltHash(), Arrays.copyOf(masked, Salt.SIZE));
                    if (!Hash.digest(secret).equals(sent.saltHash())) {
                        throw new RefusedException(
                                Code.NOT_YOURS.name(),
                                "this key cannot decrypt request " + number,
                                "use the key and the client that asked");
                    }
                    return Bytes.of(secret);
                })
                .orElse(Bytes.EMPTY);
    }

    private Draft lastEntry(MarketClient market) {
        return market.awaitEntry(
                number,
                market.terms().answerMillis() + MarketClient.PATIENCE_MILLIS,
                entry -> entry.events().stream().anyMatch(event -> endedBy(event) == number));
    }

    /** Turns a salt into its hint and back, with a one-time pad that follows from the key. */
    static byte[] mask(SigningKey key, ProcessId market, Hash saltHash, byte[] value) {
        byte[] pad = key.salt(market, 0, saltHash.toHex()).toArray();
        for (int i = 0; i < pad.length; i++) {
            pad[i] ^= value[i];
        }
        return pad;
    }
}
