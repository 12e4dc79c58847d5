package computer.autonet.client.market;

import computer.autonet.client.NetworkClient;
import computer.autonet.client.encryption.SignedKeys;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.process.Command;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The two live entries that made and ended a request (MARKET-25). */
record ShownOutcome(SealedEntry asked, SealedEntry ended, EndedRequest request) {
    /** Completes at once if the provider signed this outcome for the buyer's own request. Anything else needs a checkpoint. */
    CompletionStage<Void> check(
            NetworkClient client, MarketCommand.Ask own, RequestSecret secret, RequestOutcome outcome) {
        if (!client.verifies()) {
            return CompletableFuture.completedFuture(null);
        }
        MarketRequest shown = request.request();
        if (!shown.provider().equals(own.provider())
                || shown.round() != own.round()
                || !own.price().covers(shown.price())) {
            throw client.lie("shows another request than the one that was sent");
        }
        // Only the provider can encrypt with the secret, which ties its signature to this request.
        boolean decrypts = request.outcome() instanceof MarketEvent.Declined declined
                ? secret.open(RequestSecret.Part.REASON, declined.reason()).isPresent()
                : outcome instanceof RequestOutcome.Answered;
        return client.network()
                .thenCompose(network -> decrypts
                                && shown.price().equals(own.price())
                                && SignedKeys.isSigned(
                                        network.id(), own.provider(), ended.process(), ended.stored(), this::isReply)
                        ? CompletableFuture.completedFuture(null)
                        : client.proofs()
                                .confirm(asked)
                                .thenCompose(confirmed -> client.proofs().confirm(ended)));
    }

    private boolean isReply(Command signed) {
        if (request.outcome() instanceof MarketEvent.Answered answer) {
            return signed.equals(new MarketCommand.Answer(
                    answer.request(), answer.units(), answer.output(), answer.outputBlob(), request.root()));
        }
        return request.outcome() instanceof MarketEvent.Declined declined
                && signed.equals(new MarketCommand.Decline(declined.request(), declined.reason()));
    }
}
