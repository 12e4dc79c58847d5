package computer.autonet.client.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.MessageCodec;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.RowRoot;
import java.util.List;
import java.util.Optional;

/** What a provider's signature on an answer states (MARKET-33). It does not show that the market accepted the answer. */
public record SignedAnswer(Hash network, ProcessId market, Hash provider, long request, int units, RowRoot rows) {
    /** Reads an untrusted message without a network. Empty unless it is an answer with a root and a valid signature. */
    public static Optional<SignedAnswer> verify(Bytes command) {
        if (MessageCodec.parse(command) instanceof MessageCodec.Accepted message
                && message.input().command() instanceof MarketCommand.Answer answer
                && message.item().signatureValid()) {
            return message.network()
                    .flatMap(network -> answer.rows()
                            .map(rows -> new SignedAnswer(
                                    network,
                                    message.target(network),
                                    message.input().sender().address(),
                                    answer.request(),
                                    answer.units(),
                                    rows)));
        }
        return Optional.empty();
    }

    /** Whether the provider committed to this leaf as that row, counted from 0. */
    public boolean includes(RowLeaf leaf, int row, List<Hash> path) {
        return MerkleTree.includes(leaf.hash(), row, rows.count(), path, rows.root());
    }
}
