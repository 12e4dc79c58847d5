package computer.autonet.audit.bridge;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.LogsSnapshot;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Enclosed;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.ExitBalance;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Parcel;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.ProcessState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** BRIDGE-14: computes the exit list from the states at a certificate. */
final class ExitBalances {
    private final BridgeLog bridge;
    private final Map<ProcessId, ProcessState<?>> states = new TreeMap<>();

    /** ATN on their way to an account, which would otherwise be in nobody's balance. */
    private final Map<ProcessId, Amount> incoming = new HashMap<>();

    private ExitBalances(BridgeLog bridge) {
        this.bridge = bridge;
    }

    static List<ExitBalance> at(LogsSnapshot snapshot, BridgeLog bridge, BridgeState certified) {
        var balances = new ExitBalances(bridge);
        snapshot.states().forEach(state -> balances.states.put(state.id(), state));
        certified.deferred().forEach((owner, amount) -> balances.add(balances.account(owner), amount));
        snapshot.underWay().stream()
                .filter(way ->
                        way.source().kind() == Kind.ACCOUNT || way.source().equals(bridge.id()))
                .forEach(balances::readInFlight);
        return balances.states.values().stream()
                .flatMap(state -> balances.balance(state).stream())
                .toList();
    }

    private Optional<ExitBalance> balance(ProcessState<?> state) {
        if (!(state.domain() instanceof AccountState account)) {
            return Optional.empty();
        }
        Amount total = account.total().plus(incoming.getOrDefault(state.id(), Amount.ZERO));
        return account.keys(KeyUse.CHAIN)
                .now()
                .filter(key -> !total.isZero())
                .map(key -> new ExitBalance(account.owner().orElseThrow(), key, total));
    }

    /** Messages arrive in order, so those in flight are the last that the log sent to the receiver. */
    private void readInFlight(LogsSnapshot.UnderWay way) {
        ProcessState<?> source = Tables.at(states, way.source());
        int missing = way.messages().size();
        long delivered = Tables.at(source.sent(), way.receiver()) - missing;
        for (long slot = source.nextSlot() - 1; missing > 0; slot--) {
            Bytes stored = bridge.source().entries(way.source(), slot).get(0);
            for (Parcel parcel : EntryCodec.read(way.source(), stored).draft().outbox()) {
                if (parcel.receiver().equals(way.receiver()) && parcel.sequence() > delivered) {
                    missing--;
                    count(way, parcel.payload());
                }
            }
        }
    }

    private void count(LogsSnapshot.UnderWay way, Payload payload) {
        if (payload instanceof Payload.Done) {
            return;
        }
        Command command = payload.command();
        boolean bounced = payload instanceof Payload.Bounce;
        if (command instanceof AccountCommand.Credit credit && credit.asset().isAtn()) {
            // Money that encloses a command is still the payer's until a process accepts it.
            boolean enclosed =
                    !bounced && credit.act().filter(Enclosed.class::isInstance).isPresent();
            add(enclosed ? way.source() : way.receiver(), credit.amount());
        } else if (way.source().equals(bridge.id()) || way.receiver().equals(bridge.id())) {
            if (command instanceof BridgeCommand.Withdraw withdraw) {
                withdraw.backing().ifPresent(payment -> add(account(payment.owner()), payment.amount()));
            } else if (command instanceof AccountCommand.Transfer deposit) {
                add(account(deposit.to()), deposit.amount());
            }
        }
    }

    private void add(ProcessId account, Amount amount) {
        incoming.merge(account, amount, Amount::plus);
    }

    private ProcessId account(Hash owner) {
        return ProcessId.owned(Kind.ACCOUNT, bridge.genesis().networkId(), owner);
    }
}
