package computer.autonet.lies;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.cli.bridge.BridgeSetup;
import computer.autonet.engine.bridge.BridgeVoter;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.BridgeTerms;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.support.JsonMappers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Stream;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Wallet;
import org.web3j.crypto.exception.CipherException;

/** The commands that use a chain. Its mock runs no contracts: it records what is asked of which, and refuses the first transaction. */
final class BridgeStories {
    private static final long CHAIN = 31_337;
    private static final String ADDRESS = "0x" + "77".repeat(20);

    /** Every view returns 1, so this is the wallet's balance. */
    private static final String ONE_UNIT = "0.000000000000000001";

    private BridgeStories() {}

    static Story bridge() {
        Story story = TrainingStories.trained("bridge")
                .given(BridgeStories::found)
                .given(
                        "court create --name fair",
                        "market create --project $project --court $court --royalty 20% --to " + ADDRESS,
                        "account transfer --to $market 5")
                .given(run -> assertThat(BridgeSetup.createdBy(
                                run.session(), Cast.key("alice").identity()))
                        .hasSize(1))
                .step(
                        "BridgeSetup",
                        run -> run.result(
                                "earlier bridges",
                                BridgeSetup.createdBy(
                                                run.session(), Cast.key("alice").identity())
                                        .stream()
                                        .map(BridgeLog::id)
                                        .toList()))
                .aside();
        Stream.of(
                        "bridge deposit " + ONE_UNIT + " --to bob",
                        "bridge send " + ADDRESS + " --atn " + ONE_UNIT,
                        "bridge bond",
                        "bridge claim 0",
                        "bridge exit",
                        "bridge reseat",
                        "bridge watch --once --referee",
                        "bridge offer --project #project --advance 1",
                        "bridge invest " + ONE_UNIT + " --project #project --contract " + ADDRESS,
                        "bridge record --project $project",
                        "market contract $market --price 1 --contract " + ADDRESS,
                        "market income $market --contract " + ADDRESS)
                .forEach(line -> story.step(line, run -> onChain(run, line)).aside());
        story.given(BridgeStories::bondWithoutCheckpoints).aside();
        // The file exists, so the command ends after it has signed, and spends no seconds on scrypt.
        return story.step(
                        "bridge wallet",
                        run -> run.exitStatus("bridge wallet ~/wallet --as bob --wallet-password-file ~/password"))
                .commands("market royalty $market", "bridge withdraw 40 --to " + ADDRESS);
    }

    /** Without a recent checkpoint a bond can be released, but not staked. */
    private static void bondWithoutCheckpoints(Run run) throws IOException {
        for (String flag : List.of("", " --release")) {
            var stale = new Run(run.world, run.folder, new Lie.Replayed(run.world), Lie.Replayed.AGE_MILLIS);
            onChain(stale, "bridge bond" + flag);
            assertThat(stale.effects().isEmpty()).as("%s", stale.printed).isEqualTo(flag.isEmpty());
        }
    }

    private static Bytes address(int number) {
        return Bytes.ofHex("%02x".formatted(number).repeat(20));
    }

    private static void found(Run run) throws IOException, CipherException {
        var contracts =
                new BridgeContracts(CHAIN, 0, address(1), address(2), address(3), address(4), address(5), address(6));
        Amount bond = Amount.ofTokens(500);
        var terms = new BridgeTerms(
                contracts, Hash.digest("first"), Amount.ofTokens(1_000), bond, 1, 60_000, 1, Cast.address("alice"));
        Secp256k1Key signer = Secp256k1Key.ofSeed(Hash.digest("signer").toArray());
        List<Bytes> signers = List.of(signer.ethereumAddress());
        SigningKey owner = Cast.key("alice");
        run.world.ledger.submit(
                owner,
                Cast.account("alice"),
                BridgeCommand.Found.create(
                        owner.identity(),
                        terms,
                        new BridgeMembers(SignerSet.of(0, signers, bond), signers, List.of(address(8)))));
        run.world.ledger.settle();
        var supply = new ChainEvent.Deposited(
                0,
                run.newest("bridge").hash(),
                Tables.at(Cast.GENESIS.issued(), Asset.ATN).minus(terms.outside()));
        new BridgeVoter(run.othersClient(), owner, run.newest("bridge"), signer)
                .vote(run.state("bridge", BridgeState.class), new Attestation.Events(0, List.of(supply)));
        // The cheapest key derivation, because every run opens the wallet.
        JsonMappers.JSON.writeValue(
                run.folder.resolve("wallet").toFile(),
                Wallet.create("a long password", ECKeyPair.create(signer.secret()), 2, 1));
    }

    private static void onChain(Run run, String line) throws IOException {
        HttpServer chain = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        chain.createContext("/", exchange -> answer(run, exchange));
        chain.start();
        try {
            run.exitStatus(line
                    + " --wallet ~/wallet --wallet-password-file ~/password --data-dir ~/chain --rpc http://localhost:"
                    + chain.getAddress().getPort());
        } finally {
            chain.stop(0);
        }
    }

    private static void answer(Run run, HttpExchange exchange) throws IOException {
        JsonNode request = JsonMappers.JSON.readTree(exchange.getRequestBody());
        String method = request.required("method").asText();
        run.result(method, request.path("params").toString());
        ObjectNode reply =
                JsonMappers.JSON.createObjectNode().put("jsonrpc", "2.0").set("id", request.get("id"));
        switch (method) {
            case "eth_chainId" -> reply.put("result", "0x" + Long.toHexString(CHAIN));
            case "eth_getCode", "eth_getTransactionCount", "eth_blockNumber" -> reply.put("result", "0x1");
            case "eth_call" -> reply.put("result", "0x%064x".formatted(1));
            default -> reply.putObject("error").put("code", 3).put("message", "execution reverted");
        }
        byte[] body = JsonMappers.JSON.writeValueAsBytes(reply);
        exchange.getResponseHeaders().set("Connection", "close");
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
