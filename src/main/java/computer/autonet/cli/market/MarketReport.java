package computer.autonet.cli.market;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.market.MarketClient;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.law.Unit;
import computer.autonet.protocol.market.ChainBeneficiary;
import computer.autonet.protocol.market.MarketProvider;
import computer.autonet.protocol.market.MarketState;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.market.ProviderHistory;
import computer.autonet.protocol.program.ProgramState;
import computer.autonet.terminal.Report;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Formats a market for display. Prices are text, because tables round amounts. */
final class MarketReport {
    private MarketReport() {}

    static Optional<Report> row(ProcessId id, MarketState state) {
        return state.terms()
                .map(terms -> new Report()
                        .with("market", id)
                        .with("project", terms.project())
                        .with("providers", state.ranking().size())
                        .with(
                                "price",
                                state.ranking().stream()
                                        .findFirst()
                                        .map(row ->
                                                row.getValue().offer().price().toString())));
    }

    static Report of(MarketClient market) {
        MarketState state = market.state();
        MarketTerms terms = state.terms().orElseThrow();
        return new Report()
                .with("market", market.id())
                .with("lua target", ProgramState.text(market.id().hash()))
                .with("project", terms.project())
                .with("founder", state.founder())
                .with(
                        "founder owns project",
                        state.founder().equals(Optional.of(market.project().owner())))
                .with("court", terms.court())
                .with("royalty", Unit.SHARE.write(terms.royalty()))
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
                .with("providers", rows(state.providers(), MarketReport::provider))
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

    private static Report provider(Hash address, MarketProvider provider) {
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
                .with("convicted", history.convicted());
    }

    private static <K, V> List<Report> rows(Map<K, V> table, BiFunction<K, V, Report> row) {
        return table.entrySet().stream()
                .map(each -> row.apply(each.getKey(), each.getValue()))
                .toList();
    }
}
