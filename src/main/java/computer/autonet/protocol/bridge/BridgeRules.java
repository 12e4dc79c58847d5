package computer.autonet.protocol.bridge;

import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Rules;
import java.util.List;
import java.util.OptionalLong;

/** The rules of a bridge. They never read the chain: they act on what two thirds of the signers attest. */
public final class BridgeRules implements Rules<BridgeState, BridgeCommand, BridgeEvent> {
    public static final Kind KIND = Kind.of(30, "bridge");

    @Override
    public Kind kind() {
        return KIND;
    }

    @Override
    public BridgeState initial(ProcessId id, Genesis genesis) {
        return BridgeState.NONE;
    }

    @Override
    public boolean exists(BridgeState state) {
        return state.terms().isPresent();
    }

    @Override
    public Decision<BridgeEvent> decide(BridgeState state, BridgeCommand command, Context context) {
        return new BridgeHandler(state, context).decide(command);
    }

    @Override
    public BridgeState evolve(BridgeState state, BridgeEvent event) {
        return BridgeUpdate.evolve(state, event);
    }

    @Override
    public OptionalLong deadlineMillis(BridgeState state) {
        return exists(state) && !state.open() && !state.closed()
                ? OptionalLong.of(state.dueMillis())
                : OptionalLong.empty();
    }

    @Override
    public boolean keepsSchedule(BridgeState state) {
        return true;
    }

    /** BRIDGE-06: the entry also makes an idle network produce a certificate. */
    @Override
    public Decision.Accepted<BridgeEvent> onDeadline(BridgeState state, Context context) {
        return new Decision.Accepted<>(List.of(new BridgeEvent.CheckpointDue(context.timestampMillis())), List.of());
    }

    /** BRIDGE-05: a deposit can overtake the founder's payment into the bridge's account. */
    @Override
    public Decision.Accepted<BridgeEvent> onBounce(BridgeState state, Command ours, Refusal refusal, Context context) {
        return new Decision.Accepted<>(
                ours instanceof AccountCommand.Transfer credit
                        ? List.of(new BridgeEvent.CreditDeferred(new Payment(credit.to(), credit.amount())))
                        : List.of(),
                List.of());
    }
}
