package computer.autonet.client.market;

import static java.nio.charset.StandardCharsets.UTF_8;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.market.RowRoot;
import computer.autonet.protocol.market.RowSubject;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.protocol.process.Input;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An encrypted request, and the entry and event that answered, declined or expired it. */
record EndedRequest(MarketRequest request, Draft entry, Event outcome) {
    private static final long RETRY_MILLIS = 5_000;
    private static final long MAX_WAIT_MILLIS = 60_000;

    /** Only these codes, or a provider could pass its decline off as the market's refusal and never be avoided. */
    private static final Pattern REASON = Pattern.compile(
            "(INPUT_INVALID|PROMPT_INVALID|SETTINGS_INVALID|CONTEXT_EXCEEDED"
                    + "|MODEL_UNSUPPORTED|NO_SUCH_MODEL|TOO_LARGE|TIMEOUT|UNAVAILABLE): (.*); (.*)",
            Pattern.DOTALL);

    /**
     * Downloads and decrypts the answer, or the reason why there is none.
     *
     * @param input decrypted; without it the answer's root stays unchecked
     * @param windowMillis the time left for a challenge, of which a tenth may be spent waiting for a missing blob
     */
    CompletionStage<RequestOutcome> open(
            NetworkClient client, MarketTerms terms, RequestSecret secret, Optional<Bytes> input, long windowMillis) {
        if (!(outcome instanceof MarketEvent.Answered answer)) {
            return CompletableFuture.completedFuture(new RequestOutcome.Unpaid(reason(request.provider(), secret)));
        }
        Amount cost = request.price().share(answer.units(), 1);
        var challenge = new MarketCommand.ChallengeAnswer(
                answer.request(),
                answer.slot(),
                Bytes.of(secret.salt().toArray()),
                MarketCommand.ChallengeAnswer.WHOLE,
                Optional.empty());
        long until = client.timer().millis() + Math.min(MAX_WAIT_MILLIS, windowMillis / 10);
        return fetch(client, MarketPayload.of(answer), until)
                .thenApply(found -> found.flatMap(encrypted -> secret.open(RequestSecret.Part.OUTPUT, encrypted))
                        .map(output -> new PaidAnswer(
                                answer.request(),
                                request.provider(),
                                request.round(),
                                answer.units(),
                                cost,
                                output,
                                input.flatMap(sent -> commit(terms, secret, sent, output))))
                        .filter(paid -> paid.rows().map(this::isSigned).orElse(true))
                        .<RequestOutcome>map(paid -> new RequestOutcome.Answered(paid, challenge))
                        .orElseGet(() -> new RequestOutcome.Unreadable(cost, challenge)));
    }

    /** The root in the provider's command. */
    Optional<RowRoot> root() {
        return entry.input() instanceof Input.Signed signed && signed.command() instanceof MarketCommand.Answer answer
                ? answer.rows()
                : Optional.empty();
    }

    private Optional<CommittedRows> commit(MarketTerms terms, RequestSecret secret, Bytes input, Bytes output) {
        return root().map(signed -> {
            Hash subject = RowSubject.of(terms, request.round());
            List<RowLeaf> leaves = AnswerRows.of(subject, secret.rowSeed(), input, output);
            return new CommittedRows(
                    ((Input.Signed) entry.input()).raw(),
                    subject,
                    secret.rowSeed(),
                    leaves.get(0).inPiece(),
                    AnswerRows.tree(leaves));
        });
    }

    private boolean isSigned(CommittedRows rows) {
        return root().equals(Optional.of(AnswerRows.root(rows.tree())));
    }

    /** MARKET-20: the node that holds a blob may be away briefly, and a needless challenge costs the fees. */
    private static CompletionStage<Optional<Bytes>> fetch(
            NetworkClient client, MarketPayload payload, long untilMillis) {
        return payload.fetch(client)
                .thenCompose(found -> found.isPresent() || client.timer().millis() + RETRY_MILLIS > untilMillis
                        ? CompletableFuture.completedFuture(found)
                        : CompletableFuture.runAsync(() -> {}, client.timer().after(RETRY_MILLIS))
                                .thenCompose(paused -> fetch(client, payload, untilMillis)));
    }

    private RefusedException reason(Hash provider, RequestSecret secret) {
        if (!(outcome instanceof MarketEvent.Declined declined)) {
            return new RefusedException(
                    "TIMEOUT", provider.brief() + " did not answer in time", "retry; nothing was charged");
        }
        Matcher parts = REASON.matcher(new String(
                secret.open(RequestSecret.Part.REASON, declined.reason())
                        .orElse(Bytes.EMPTY)
                        .toArray(),
                UTF_8));
        return parts.matches()
                ? new RefusedException(parts.group(1), "the provider declined: " + parts.group(2), parts.group(3))
                : new RefusedException(
                        "UNAVAILABLE", provider.brief() + " declined without a reason", "retry; nothing was charged");
    }
}
