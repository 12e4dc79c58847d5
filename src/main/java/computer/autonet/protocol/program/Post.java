package computer.autonet.protocol.program;

import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.RulesFeature;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A message that a program sends.
 *
 * @param target a program's id; or a person's address, who finds it in the program's answers
 * @param anchor 32 bytes, or none
 * @param payment what the target gets with it
 * @param mandate by which another's account pays that; absent: the program's own does
 */
public record Post(
        Hash target, Bytes anchor, List<Tag> tags, Bytes data, Optional<Money> payment, Optional<HeldMandate> mandate) {
    public Post {
        tags = List.copyOf(tags);
    }

    Hash digest() {
        return Commitment.tagged("autonet/post/1")
                .with(target)
                .with(Hash.digest(anchor.toArray()))
                .withAll(digests(tags))
                .with(Hash.digest(data.toArray()))
                .with(payment.map(Money::toString).orElse(""))
                .with(mandate.map(HeldMandate::toString).orElse(""))
                .hash();
    }

    /** Name and value of each, in their order. */
    static List<Hash> digests(List<Tag> tags) {
        return tags.stream()
                .flatMap(tag -> Stream.of(Hash.digest(tag.name()), Hash.digest(tag.value())))
                .toList();
    }

    /** Whether the network carries it; all else is only read in the program's answer. */
    public boolean leaves() {
        return payment.isPresent() || ProgramRules.KIND.marks(target);
    }

    /** MARKET-10: the request to a market that this message stands for, if any. */
    private Optional<Command> purchase(Context context) {
        if (!RulesFeature.MARKETS.isEnacted(context.law())
                || !Letter.value(tags, "Action").equals(Optional.of("Buy-Answer"))) {
            return Optional.empty();
        }
        var reply = new ProgramRequest.Purchased(
                context.self().hash(), target, News.reference(tags).stream().toList(), Bytes.EMPTY);
        return Optional.of(new MarketCommand.Buy(
                new ProcessId(MarketRules.KIND, target),
                Letter.value(tags, "Provider").orElse(""),
                Letter.value(tags, "Round").orElse(""),
                data,
                reply,
                Optional.empty()));
    }

    /** PROG-14: what the account that pays is asked. The message goes with the money if there is a program to read it. */
    AccountCommand transfer(Money sum, Context context) {
        Optional<Command> act = ProgramRules.KIND.marks(target)
                ? Optional.of(new ProgramRequest.Receive(
                        new Post(target, anchor, tags, data, Optional.empty(), Optional.empty())))
                : purchase(context);
        return mandate.<AccountCommand>map(
                        held -> new AccountCommand.TransferUnder(held.number(), target, sum.amount(), sum.asset(), act))
                .orElseGet(() -> new AccountCommand.Transfer(target, sum.amount(), sum.asset(), act));
    }
}
