package computer.autonet.protocol.market;

import computer.autonet.base.Hash;
import java.util.Optional;

/**
 * What a market keeps of a challenged answer, so that it can be challenged again after a trial without a ruling (MARKET-15).
 *
 * @param agent who may challenge it besides the buyer
 * @param saltHash absent if input and output are not encrypted
 * @param raisedMillis the time by which jurors must have enlisted
 * @param liableMillis when the provider's liability ends, less {@link MarketState#outageMillis}; 0 during the first trial
 * @param reopened whether it awaits another challenge instead of a verdict
 */
public record ContestedAnswer(
        Hash agent, Optional<Hash> saltHash, long answerSlot, long raisedMillis, long liableMillis, boolean reopened) {
    ContestedAnswer reopenedUntil(long millis) {
        return new ContestedAnswer(agent, saltHash, answerSlot, raisedMillis, millis, true);
    }

    ContestedAnswer onTrial() {
        return new ContestedAnswer(agent, saltHash, answerSlot, raisedMillis, liableMillis, false);
    }
}
