package computer.autonet.agent;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.client.Observed;
import computer.autonet.client.RefusedException;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.account.Grant;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.IdAllowance;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Spends an agent's allowance. The network decides; a refusal is given the command with which the owner can lift it. */
public final class AgentPayments {
    static final String STEP = "pay";

    private final PaidRequest request;
    private final ActingAgent agent;
    private final Session session;
    private final IdLookup ids;

    public AgentPayments(PaidRequest request) {
        this.request = request;
        this.agent = request.agent();
        this.session = agent.session();
        this.ids = new IdLookup(session);
    }

    /** Pays an Auto ID or, without a scope, an address. Returns the payment's number. */
    public long pay(String payee, Amount amount, Optional<String> scope) {
        String path = agent.id().path();
        if (scope.isEmpty()) {
            Supplier<Hash> to = () -> IdLookup.isAddress(payee)
                    ? Hash.ofHex(payee)
                    : ids.active(ids.exact(payee)).holder().address();
            return send(() -> new AutoidCommand.Pay(path, to.get(), amount), amount, to, "")
                    .slot();
        }
        AutoId peer = ids.exact(payee);
        try {
            return send(
                            () -> new AutoidCommand.PayPeer(path, peer, scope.get(), amount),
                            amount,
                            () -> ids.lineage(peer).row().holder().address(),
                            scope.get())
                    .slot();
        } catch (RefusedException e) {
            if (e.is(Code.NOT_AUTHORISED)
                    && !ids.lineage(agent.id()).authorizes(peer, scope.get(), session.nowMillis())) {
                throw new OwnerActionException(
                        e.code(),
                        e.detail(),
                        List.of(
                                "id",
                                "authorize",
                                agent.id().toString(),
                                "--peer",
                                peer.toString(),
                                "--scope=" + scope.get()));
            }
            throw e;
        }
    }

    /** Moves money to the agent's own account, since an allowance cannot lock any. Returns the amount, which an earlier attempt may have set. */
    Amount draw(Amount amount) {
        Draft entry = send(
                () -> new AutoidCommand.Pay(agent.id().path(), agent.address(), amount), amount, agent::address, "");
        return ((AutoidCommand.Pay) ((Input.Signed) entry.input()).command()).amount();
    }

    /** Waits for credits that are on their way to the agent's account. */
    void awaitBalance(Amount needed) {
        Observed<AccountState> account = session.await(session.client().account(agent.address()));
        while (!account.state().balance().covers(needed)) {
            session.awaitEntry(session.account(agent.address()), account.nextSlot(), entry -> true);
            account = session.await(session.client().account(agent.address()));
        }
    }

    private Draft send(Supplier<Command> command, Amount amount, Supplier<Hash> to, String scope) {
        try {
            Draft entry = request.submit(STEP, agent.id().tree(), command);
            Optional<RefusedException> refusal = ids.awaitPayment(agent.id().tree(), entry.slot());
            if (refusal.isPresent()) {
                request.forget(STEP);
                throw refusal.get();
            }
            return entry;
        } catch (RefusedException e) {
            if (e.is(Code.BEYOND_MANDATE) || e.is(Code.NO_SUCH_MANDATE)) {
                throw new OwnerActionException(e.code(), e.detail(), allow(amount, to.get(), scope));
            }
            throw e;
        }
    }

    /** A new allowance replaces the old one, so it repeats the cap, and stays limited to one scope or payee where it can. */
    private List<String> allow(Amount amount, Hash to, String scope) {
        Optional<IdAllowance> allowance = ids.lineage(agent.id()).row().allowance();
        Optional<Mandate> mandate = allowance.flatMap(ids::grant).map(Grant::mandate);
        Amount cap = mandate.map(Mandate::cap).filter(old -> old.covers(amount)).orElse(amount);
        List<String> words = new ArrayList<>(List.of("id", "allow", agent.id().toString(), cap.toString()));
        if (!scope.isEmpty() && allowance.filter(old -> !old.scope().isEmpty()).isPresent()) {
            words.add("--scope=" + scope);
        }
        if (mandate.flatMap(Mandate::receiver).isPresent()) {
            words.add("--only-to=" + to.toHex());
        }
        return words;
    }
}
