package computer.autonet.service.migrate;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.genesis.Genesis;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Sums the events of accounts into what each owner holds, free or locked (MIGRATE-03). */
final class LegacyLedger {
    private record Holding(ProcessId account, Asset asset) {}

    private final LegacyGenesis genesis;
    private final Map<ProcessId, Hash> owners = new HashMap<>();
    private final Map<Holding, Amount> totals = new HashMap<>();

    LegacyLedger(LegacyGenesis genesis) {
        this.genesis = genesis;
        for (Identity holder : genesis.terms().endowed()) {
            ProcessId account = register(holder.address());
            credit(account, Asset.ATN, genesis.terms().allocations().getOrDefault(holder, Amount.ZERO));
            genesis.terms().assetsOf(holder).forEach((asset, amount) -> credit(account, asset, amount));
        }
    }

    private ProcessId register(Hash owner) {
        ProcessId account = genesis.account(owner);
        owners.put(account, owner);
        return account;
    }

    void apply(ProcessId account, String type, LegacyMessage event) {
        switch (type) {
            case "named" -> register(event.hash("owner"));
            case "credited" -> credit(account, event.asset(), event.amount("amount"));
            case "sent" -> debit(account, event.asset(), event.amount("amount"));
            case "charged" -> debit(account, Asset.ATN, event.amount("amount"));
            case "settled" -> debit(account, Asset.ATN, event.amount("paid"));
            default -> {
                // Stakes and reserved rewards stay within their account.
            }
        }
    }

    /** Completes a payment in flight. One that bounced is addressed to its payer. */
    void deliver(LegacyMessage parcel) {
        LegacyMessage payload = parcel.get("payload");
        LegacyMessage command = payload.variant().equals("ask")
                ? payload.get("ask")
                : payload.get("bounce").get("command");
        if (command.get("account").variant().equals("credit")) {
            LegacyMessage payment = command.get("account").get("credit");
            register(payment.hash("owner"));
            credit(parcel.process("receiver"), payment.asset(), payment.amount("amount"));
        }
    }

    private void credit(ProcessId account, Asset asset, Amount amount) {
        totals.merge(new Holding(account, asset), amount, Amount::plus);
    }

    private void debit(ProcessId account, Asset asset, Amount amount) {
        Amount total = total(account, asset);
        if (!total.covers(amount)) {
            throw new IllegalArgumentException(account + " spends more than it holds");
        }
        totals.put(new Holding(account, asset), total.minus(amount));
    }

    Amount total(ProcessId account, Asset asset) {
        return totals.getOrDefault(new Holding(account, asset), Amount.ZERO);
    }

    Hash owner(ProcessId account) {
        Hash owner = owners.get(account);
        if (owner == null) {
            throw new IllegalArgumentException("no entry names the owner of " + account);
        }
        return owner;
    }

    /**
     * The genesis of the new network.
     *
     * @param beneficiary maps the owner of an old account to the address that receives its money
     * @throws IllegalArgumentException if money has appeared or vanished
     */
    Genesis successor(UnaryOperator<Hash> beneficiary) {
        SortedMap<Asset, SortedMap<Identity, Amount>> balances = new TreeMap<>();
        totals.forEach((holding, amount) -> {
            if (!amount.isZero()) {
                balances.computeIfAbsent(holding.asset(), asset -> new TreeMap<>())
                        .merge(new Identity(beneficiary.apply(owner(holding.account()))), amount, Amount::plus);
            }
        });
        Genesis successor = genesis.successor(balances);
        if (!successor.issued().equals(genesis.terms().issued())) {
            throw new IllegalArgumentException("the accounts hold " + successor.issued() + ", but the genesis issued "
                    + genesis.terms().issued());
        }
        return successor;
    }
}
