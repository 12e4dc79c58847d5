package computer.autonet.client.market;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.port.market.AnswerRows;
import computer.autonet.port.market.RowEvidence;
import computer.autonet.port.market.RowLeaf;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.RequestSecret;
import computer.autonet.protocol.market.RowRoot;
import computer.autonet.protocol.market.RowSubject;
import computer.autonet.protocol.process.Draft;
import java.util.List;
import java.util.Optional;

/** A challenged answer and its request, as the market's log has them. Methods block. */
public record LoggedAnswer(
        MarketClient market, LoggedRequest request, MarketEvent.Answered event, Optional<RowRoot> rows) {
    public static LoggedAnswer read(MarketClient market, MarketCommand.ChallengeAnswer challenge) {
        LoggedRequest request = LoggedRequest.read(market, challenge.request());
        Draft entry = market.entry(challenge.answerSlot()).orElseThrow();
        MarketEvent.Answered event =
                MarketClient.event(entry, MarketEvent.Answered.class).orElseThrow();
        return new LoggedAnswer(market, request, event, new EndedRequest(request.state(), entry, event).root());
    }

    public Hash subject() {
        return RowSubject.of(market.terms(), request.state().round());
    }

    /** The input as it was sent; empty if its blob is missing. */
    public Optional<Bytes> input() {
        return market.await(request.payload().fetch(market.client()));
    }

    /** The output as it was sent; empty if its blob is missing. */
    public Optional<Bytes> output() {
        return market.await(MarketPayload.of(event).fetch(market.client()));
    }

    /** The evidence for a row, counted from 0. Empty if a payload is missing or unreadable, or the root has no such row. */
    public Optional<RowEvidence> evidence(RequestSecret secret, int row) {
        if (rows.isEmpty() || row < 0 || row >= rows.get().count()) {
            return Optional.empty();
        }
        Optional<Bytes> input = input().flatMap(encrypted -> secret.open(RequestSecret.Part.INPUT, encrypted));
        Optional<Bytes> output = output().flatMap(encrypted -> secret.open(RequestSecret.Part.OUTPUT, encrypted));
        if (input.isEmpty() || output.isEmpty()) {
            return Optional.empty();
        }
        List<RowLeaf> leaves = AnswerRows.of(subject(), secret.rowSeed(), input.get(), output.get());
        MerkleTree tree = AnswerRows.tree(leaves);
        return rows.filter(AnswerRows.root(tree)::equals).map(root -> new RowEvidence(leaves.get(row), tree.path(row)));
    }
}
