package computer.autonet.cli.market;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.internal.Reputations;
import computer.autonet.client.market.MarketClient;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.market.ChainBeneficiary;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.ModelName;
import computer.autonet.protocol.market.ProviderHistory;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Formats a market for display. Prices are text, because tables round amounts. */
public final class MarketReport {
    private MarketReport() {}

    public static Report all(Session session) {
        return new Report()
                .with(
                        "markets",
                        session.await(session.client().processes(MarketRules.KIND)).stream()
                                .flatMap(id ->
                                        session
                                                .created(id, MarketState.class)
                                                .flatMap(state -> row(id, state))
                                                .stream())
                                .toList());
    }

    private static Optional<Report> row(ProcessId id, MarketState state) {
        return state.terms()
                .map(terms -> new Report()
                        .with("market", id)
                        .with("project", terms.soldProject())
                        .with("providers", state.ranking().size())
                        .with(
                                "price",
                                state.ranking().stream()
                                        .findFirst()
                                        .map(row ->
                                                row.getValue().offer().price().toString()))
                        .with(
                                "function",
                                terms.function().map(sold -> sold.description().hash()))
                        .with("claimed model", terms.modelName().map(ModelName::name)));
    }

    /** The terms and providers. */
    public static Report offers(MarketClient market) {
        return offers(market, market.state());
    }

    private static Report offers(MarketClient market, MarketState state) {
        MarketTerms terms = state.terms().orElseThrow();
        Map<Hash, Reputations.Standing> standings = market.await(new Reputations()
                .of(market.client(), terms.court(), state.providers().entrySet()));
        return new Report()
                .with("market", market.id())
                .with("lua target", ProgramState.text(market.id().hash()))
                .with("project", terms.soldProject())
                .with(
                        "function",
                        terms.function().map(sold -> sold.description().hash()))
                .with("claimed model", terms.modelName().map(ModelName::name))
                .with(
                        "claimed revision",
                        terms.modelName().map(ModelName::revision).filter(known -> !known.isEmpty()))
                .with("founder", state.founder())
                .with(
                        "founder owns project",
                        terms.soldProject().isPresent()
                                && state.founder()
                                        .equals(Optional.of(market.project().owner())))
                .with("court", terms.court())
                .with("royalty", Unit.SHARE.write(terms.royalty()))
                .with("network fee", terms.economy().map(term -> Unit.SHARE.write(term.networkFee())))
                .with(
                        "beneficiary",
                        terms.chain()
                                .map(to -> EvmWords.hex(to.address()))
                                .orElse(terms.beneficiary().toHex()))
                .with("bridge", terms.chain().map(ChainBeneficiary::bridge))
                .with(
                        "collected",
                        terms.chain()
                                .map(to -> market.await(market.client()
                                                .account(market.id().hash()))
                                        .state()
                                        .balance()))
                .with(
                        "minimum stake",
                        terms.requiredStake(market.await(market.client().law())))
                .with("answer time", Unit.TIME.write(terms.answerMillis()))
                .with("window", Unit.TIME.write(terms.windowMillis()))
                .with("blob payloads", terms.blobPayloads())
                .with(
                        "providers",
                        rows(
                                state.providers(),
                                (address, provider) -> provider(address, provider, Tables.at(standings, address))))
                .with(
                        "members",
                        Optional.of(terms.members().stream()
                                        .map(member -> new Report().with("member", member))
                                        .toList())
                                .filter(named -> !named.isEmpty()));
    }

    static Report of(MarketClient market) {
        MarketState state = market.state();
        return offers(market, state)
                .with(
                        "tabs",
                        rows(
                                state.tabs(),
                                (number, tab) -> new Report()
                                        .with("tab", number)
                                        .with("buyer", tab.buyer())
                                        .with("available", tab.available())
                                        .with("unsettled", tab.open())
                                        .with("closing", tab.closing())))
                .with(
                        "challenges",
                        rows(
                                state.trials(),
                                (request, trial) -> new Report()
                                        .with("request", request)
                                        .with("provider", trial.provider())
                                        .with("challenger", trial.challenger())
                                        .with("reopened", trial.isReopened())))
                .with(
                        "debts",
                        state.unpaid().stream()
                                .map(debt -> new Report()
                                        .with("account", debt.account())
                                        .with("to", debt.payment().owner())
                                        .with("amount", debt.payment().amount()))
                                .toList());
    }

    private static Report provider(Hash address, MarketProvider provider, Reputations.Standing standing) {
        ProviderHistory history = provider.history();
        return new Report()
                .with("provider", address)
                .with("status", provider.status().name().toLowerCase(Locale.ROOT))
                .with("round", provider.offer().round())
                .with("price", provider.offer().price().toString())
                .with("stake", provider.stake())
                .with("answered", history.answered())
                .with("declined", history.declined())
                .with("missed", history.missed())
                .with("convicted", history.convicted())
                .with("record", standing.fees().toString())
                .with("avoided", standing.convicted());
    }

    private static <K, V> List<Report> rows(Map<K, V> table, BiFunction<K, V, Report> row) {
        return table.entrySet().stream()
                .map(each -> row.apply(each.getKey(), each.getValue()))
                .toList();
    }
}
