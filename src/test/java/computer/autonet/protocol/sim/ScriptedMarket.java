package computer.autonet.protocol.sim;

import static computer.autonet.protocol.sim.ScriptedNetwork.PEOPLE;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketEvent;
import computer.autonet.protocol.market.MarketOffer;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.solver.ProviderRecord;
import computer.autonet.protocol.solver.SolverState;
import computer.autonet.testkit.BlankAnswer;
import java.util.List;
import java.util.Optional;

/** A market in which a test signs every command itself. Person 0 gets the royalty. */
record ScriptedMarket(ScriptedNetwork network, ProcessId id) {
    static final long ANSWER_MILLIS = 60_000;
    static final long HOUR = 3_600_000;

    private static final Hash NAME = Hash.digest("name");
    private static final Bytes KEY =
            HybridKey.ofSeed(new byte[HybridKey.SEED_SIZE]).publicKey();
    private static final Bytes ENVELOPE = HybridKey.encapsulate(KEY, new byte[HybridKey.ENTROPY_SIZE])
            .orElseThrow()
            .ciphertext();

    /** {@code royalty} is in millionths. */
    static ScriptedMarket create(ScriptedNetwork network, long royalty) {
        var terms = new MarketTerms(
                new ProcessId(Kind.PROJECT, NAME),
                new ProcessId(Kind.COURT, NAME),
                royalty,
                PEOPLE.get(0).address(),
                Optional.empty(),
                Amount.ZERO,
                ANSWER_MILLIS,
                ANSWER_MILLIS,
                Optional.empty(),
                false,
                List.of(),
                Optional.empty());
        return new ScriptedMarket(
                network,
                network.create(0, new MarketCommand.Found(PEOPLE.get(0), terms, Optional.empty()), Amount.ZERO));
    }

    /** Stakes 200 ATN. */
    void join(int provider, Amount price) {
        network.send(provider, MarketCommand.Join.lock(id, Amount.ofTokens(200), new MarketOffer(price, 4, 1, KEY)));
    }

    /** Makes a provider active after a miss. */
    void offerAgain(int provider) {
        network.send(provider, id, new MarketCommand.Offer(offer(provider)));
    }

    private MarketOffer offer(int provider) {
        return Tables.at(state().providers(), PEOPLE.get(provider).address()).offer();
    }

    long openTab(int buyer, Amount budget, long millis) {
        var open = new MarketCommand.OpenTab(PEOPLE.get(buyer).address(), Optional.empty());
        network.send(
                buyer,
                new AccountCommand.Lock(
                        id, "tab", Asset.ATN, budget, network.world.nowMillis() + millis, Optional.of(open)));
        return state().tabs().lastKey();
    }

    private int buyer(long tab) {
        return PEOPLE.indexOf(new Identity(Tables.at(state().tabs(), tab).buyer()));
    }

    long ask(long tab, int provider, int units) {
        var ask = new MarketCommand.Ask(
                tab,
                PEOPLE.get(provider).address(),
                1,
                offer(provider).price(),
                units,
                ENVELOPE,
                Bytes.EMPTY,
                NAME,
                Bytes.EMPTY,
                Optional.empty(),
                false);
        return network.send(buyer(tab), id, ask).slot();
    }

    void answer(int provider, long request) {
        int units = Tables.at(state().pending(), request).units();
        network.send(provider, id, BlankAnswer.to(state(), request, units));
    }

    void sell(long tab, int provider, int units) {
        answer(provider, ask(tab, provider, units));
    }

    /** Lets all pending requests expire. */
    void sleep() {
        while (!state().pending().isEmpty()) {
            network.pass(ANSWER_MILLIS);
        }
    }

    void stopHost(long millis) {
        network.world.host(id).downUntilMillis = Long.MAX_VALUE;
        network.pass(millis);
    }

    void outage(long millis) {
        stopHost(millis);
        network.restart(id);
    }

    /** Takes back a tab's expired lock. */
    void withdraw(long tab) {
        network.send(
                buyer(tab),
                new AccountCommand.Withdraw(Tables.at(state().tabs(), tab).lock()));
    }

    /** Everybody leaves. Then no lock may remain, and every log must replay. */
    void finish() {
        network.pass(HOUR);
        state().tabs().keySet().forEach(tab -> network.send(buyer(tab), id, new MarketCommand.CloseTab(tab)));
        state().providers()
                .keySet()
                .forEach(provider ->
                        network.send(PEOPLE.indexOf(new Identity(provider)), id, new MarketCommand.Leave()));
        new MoneyInvariants(network.world).assertReleasedBy(id);
        network.world.all().forEach(Host::verify);
    }

    MarketState state() {
        return network.world.read(id, MarketState.class).orElseThrow();
    }

    List<MarketEvent.Missed> misses() {
        return network.world.host(id).journal.stream()
                .flatMap(stored -> stored.draft().events().stream())
                .filter(MarketEvent.Missed.class::isInstance)
                .map(MarketEvent.Missed.class::cast)
                .toList();
    }

    ProviderRecord record(int provider) {
        return network.world
                .read(network.world.owned(Kind.SOLVER, PEOPLE.get(provider).address()), SolverState.class)
                .map(SolverState::provider)
                .orElse(ProviderRecord.NONE);
    }

    Amount total(Hash owner) {
        return network.world
                .read(network.world.account(new Identity(owner)), AccountState.class)
                .map(AccountState::total)
                .orElse(Amount.ZERO);
    }
}
