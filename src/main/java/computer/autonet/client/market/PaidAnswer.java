package computer.autonet.client.market;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRequest;
import computer.autonet.protocol.market.RequestSecret;
import java.util.Optional;

/** A provider's decrypted output, and what it costs. */
public record PaidAnswer(long request, Hash provider, int round, int units, Amount cost, Bytes output) {
    /** Empty if the output does not decrypt. */
    static Optional<PaidAnswer> open(MarketRequest request, MarketEvent.Answered answer, RequestSecret secret) {
        return secret.open(RequestSecret.Part.OUTPUT, answer.output())
                .map(output -> new PaidAnswer(
                        answer.request(),
                        request.provider(),
                        request.round(),
                        answer.units(),
                        request.price().share(answer.units(), 1),
                        output));
    }
}
