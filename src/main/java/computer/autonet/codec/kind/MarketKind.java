package computer.autonet.codec.kind;

import computer.autonet.base.BlobId;
import computer.autonet.base.Kind;
import computer.autonet.codec.KindDefinition;
import computer.autonet.codec.StateForm;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.protocol.process.ByVersion;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Rules;
import java.util.List;

/** Inference markets. */
public final class MarketKind implements KindDefinition<MarketState, MarketCommand, MarketEvent> {
    @Override
    public Kind kind() {
        return MarketRules.KIND;
    }

    @Override
    public Existence existence() {
        return new Existence.CreatedBy(Kind.ACCOUNT);
    }

    @Override
    public ByVersion<Rules<MarketState, MarketCommand, MarketEvent>> rules() {
        return ByVersion.of(new MarketRules());
    }

    @Override
    public StateForm<MarketState> states() {
        return StateForm.ofRecords(MarketState.class, computer.autonet.v1.MarketState.getDefaultInstance());
    }

    @Override
    public Vocabulary<MarketCommand> commands() {
        return Vocabulary.ofRecords(MarketCommand.class, computer.autonet.v1.MarketCommand.getDefaultInstance());
    }

    @Override
    public Vocabulary<MarketEvent> events() {
        return Vocabulary.ofRecords(MarketEvent.class, computer.autonet.v1.MarketEvent.getDefaultInstance());
    }

    @Override
    public List<BlobId> blobs(MarketEvent event) {
        return event instanceof MarketEvent.Founded founded
                ? founded.terms().function().map(SoldFunction::blobs).orElse(List.of())
                : List.of();
    }
}
