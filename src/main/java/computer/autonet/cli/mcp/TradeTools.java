package computer.autonet.cli.mcp;

import static computer.autonet.cli.mcp.AgentConnection.REQUEST_ID;
import static computer.autonet.cli.mcp.DataTools.MAX_TOKENS;
import static computer.autonet.cli.mcp.DataTools.PROMPT;
import static computer.autonet.cli.mcp.DataTools.ROWS;
import static computer.autonet.cli.mcp.ToolParameter.text;
import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.agent.AgentPayments;
import computer.autonet.agent.AgentPurchase;
import computer.autonet.agent.AgentRoot;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.cli.identity.ChainFiles;
import computer.autonet.cli.identity.IdReport;
import computer.autonet.cli.market.MarketCommands;
import computer.autonet.cli.market.MarketReport;
import computer.autonet.cli.market.MarketRequests;
import computer.autonet.client.Risk;
import computer.autonet.client.market.AvoidedProviders;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.PaidAnswer;
import computer.autonet.ml.inference.MarketJson;
import computer.autonet.terminal.Parse;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The tools with which an agent checks peers, buys answers and pays. */
record TradeTools(AgentRoot root, AgentConnection network, AvoidedProviders avoided) {
    private static final ToolParameter PEER = text("peer", "An Auto ID, or an address such as a provider's.");
    private static final ToolParameter CHAIN = text("chain", "Path of the peer's certificate chain.");
    private static final ToolParameter MARKET = text("market", "A market's id.");
    private static final ToolParameter TEXTS = ToolParameter.list("texts", "string", "Texts to classify.");
    private static final ToolParameter PROVIDER = ToolParameter.matching(
            "provider", "^[0-9a-f]{64}$", "The only provider to ask, by address. Default: the cheapest.");
    private static final ToolParameter MAX_PRICE = ToolParameter.amount(
            "max_price", "The most to pay per row, text or token. Default: ten times the lowest price.");
    private static final ToolParameter TO = text("to", "The payee's Auto ID or address.");
    private static final ToolParameter NEW_ACCOUNT = ToolParameter.of(
            "new_account", "Pay an address that the network has never seen.", Map.of("type", "boolean"));
    private static final ToolParameter AMOUNT = ToolParameter.amount("amount", "The amount.");
    private static final ToolParameter SCOPE =
            ToolParameter.matching("scope", "^[!-~]{1,64}$", "Pay only if both ids have authorised this scope.");

    List<AgentTool> tools() {
        return List.of(
                new AgentTool(
                        "show_allowance",
                        "Show your Auto ID, what you may still spend, and your payments.",
                        AgentTool.Effect.READS_NETWORK,
                        "names that others chose",
                        List.of(),
                        List.of(),
                        arguments -> network.report(session -> IdReport.withSpending(
                                session, network.agent(session).id()))),
                new AgentTool(
                        "verify_peer",
                        "Check that a peer's Auto ID is active, and show whom it represents. Give peer or chain. Anybody can take any name, so compare the whole id with one that you trust.",
                        AgentTool.Effect.READS_NETWORK,
                        "names that the peer's issuer chose",
                        List.of(),
                        List.of(PEER, CHAIN),
                        this::verify),
                new AgentTool(
                        "list_markets",
                        "List the markets that sell models' answers, or show one market's terms and providers.",
                        AgentTool.Effect.READS_NETWORK,
                        "",
                        List.of(),
                        List.of(MARKET),
                        arguments -> network.report(session -> arguments
                                .find(MARKET)
                                .map(id -> MarketReport.offers(MarketCommands.find(session, id)))
                                .orElseGet(() -> MarketReport.all(session.live().accept(Risk.DISPLAY))))),
                new AgentTool(
                        "buy_answer",
                        "Buy a model's answer from your allowance. Give one of rows, texts and prompt; the provider reads it.",
                        AgentTool.Effect.SIGNS,
                        "a provider",
                        List.of(MARKET, REQUEST_ID),
                        List.of(ROWS, TEXTS, PROMPT, MAX_TOKENS, PROVIDER, MAX_PRICE),
                        this::buy),
                new AgentTool(
                        "pay",
                        "Pay from your allowance. It cannot be undone.",
                        AgentTool.Effect.SIGNS,
                        "",
                        List.of(TO, AMOUNT, REQUEST_ID),
                        List.of(SCOPE, NEW_ACCOUNT),
                        this::pay));
    }

    private JsonNode verify(ToolArguments arguments) throws IOException {
        arguments.requireOneOf(PEER, CHAIN);
        if (arguments.json(PEER).isPresent()) {
            return network.report(
                    session -> new Report().with("ids", IdReport.verified(session, arguments.text(PEER))));
        }
        List<X509Certificate> chain = ChainFiles.read(root.readable(arguments.text(CHAIN)));
        return network.report(session -> new Report().with("ids", List.of(IdReport.verified(session, chain))));
    }

    private JsonNode buy(ToolArguments arguments) throws IOException, InterruptedException {
        network.requireSending();
        arguments.requireOneOf(ROWS, TEXTS, PROMPT);
        JsonNode question = arguments
                .find(PROMPT)
                .map(prompt -> MarketRequests.chat(
                        prompt,
                        arguments.json(MAX_TOKENS).map(JsonNode::asInt).orElse(MarketRequests.DEFAULT_MAX_TOKENS)))
                .orElseGet(() -> arguments.values().<ObjectNode>deepCopy().retain(ROWS.name(), TEXTS.name()));
        return network.payOnce(arguments, (session, request) -> {
            MarketClient market = MarketCommands.find(session, arguments.text(MARKET));
            PaidAnswer paid = new AgentPurchase(request, market, avoided)
                    .buy(
                            MarketJson.write(question),
                            MarketRequests.maxUnits(question),
                            arguments
                                    .find(PROVIDER)
                                    .map(Hash::ofHex)
                                    .map(Set::of)
                                    .orElse(Set.of()),
                            arguments.find(MAX_PRICE).map(Parse::amount));
            return JSON.createObjectNode()
                    .put("request", paid.request())
                    .put("provider", paid.provider().toHex())
                    .put("cost", paid.cost().toString())
                    .set("answer", MarketRequests.answer(paid).orElseThrow(() -> {
                        avoided.add(market, paid.provider());
                        return market.malformed(paid.provider(), paid.request());
                    }));
        });
    }

    private JsonNode pay(ToolArguments arguments) throws IOException, InterruptedException {
        Amount amount = Parse.amount(arguments.text(AMOUNT));
        boolean newAccount =
                arguments.json(NEW_ACCOUNT).map(JsonNode::asBoolean).orElse(false);
        return network.payOnce(
                arguments,
                (session, request) -> JSON.createObjectNode()
                        .put(
                                "payment",
                                new AgentPayments(request)
                                        .pay(arguments.text(TO), amount, arguments.find(SCOPE), newAccount))
                        .put("sent", amount.toString())
                        .put("to", arguments.text(TO)));
    }
}
