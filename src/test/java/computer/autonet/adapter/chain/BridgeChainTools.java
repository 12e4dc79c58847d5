package computer.autonet.adapter.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.adapter.chain.contract.ModelShardRegistry;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.web3j.abi.EventEncoder;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Wallet;

/** Actions on a test's own chain for which the program has no command. */
public final class BridgeChainTools {
    private BridgeChainTools() {}

    public static Path anvilOrSkip() {
        return LocalChain.programOrSkip();
    }

    /** Writes a wallet file that opens quickly. */
    public static void writeWallet(Secp256k1Key key, Path file, String password) throws Exception {
        new ObjectMapper().writeValue(file.toFile(), Wallet.create(password, ECKeyPair.create(key.secret()), 16, 1));
    }

    public static void assertReverts(String error, Runnable call) {
        assertThatThrownBy(call::run)
                .as(error)
                .hasMessageContaining(org.web3j.crypto.Hash.sha3String(error).substring(0, 10));
    }

    /** Claims withdrawal 0 as if it were for another chain. */
    public static void claimForeign(BridgeConnection link) {
        String any = link.anchor.getContractAddress();
        link.call(link.anchor.withdraw(
                BigInteger.ZERO,
                new AnchorBridge.Withdrawal(BigInteger.ZERO, BigInteger.ONE, any, any, any, BigInteger.ONE),
                BigInteger.ONE,
                List.of()));
    }

    /** Seats signers as the DAO's timelock would after a vote. */
    public static void recover(Anvil anvil, BridgeConnection link, SignerSet signers) {
        String timelock = link.call(link.anchor.owner());
        anvil.setBalance(timelock, LocalChain.ETHER);
        var rpc = new JsonRpc(anvil.rpc());
        rpc.call("anvil_impersonateAccount", List.of(timelock), LocalChain.TIMEOUT);
        rpc.call(
                "eth_sendTransaction",
                List.of(Map.of(
                        "from",
                        timelock,
                        "to",
                        link.anchor.getContractAddress(),
                        "gas",
                        "0x200000",
                        "data",
                        link.anchor
                                .recoverCommittee(BridgeAbi.committee(signers).anchorSeats())
                                .encodeFunctionCall())),
                LocalChain.TIMEOUT);
        anvil.passTime(1);
    }

    /** Runs an action with an endpoint that appends a deposit of one wei for {@code to} to the contract's events. */
    public static void withInventedDeposit(URI chain, Hash to, Consumer<URI> action) throws IOException {
        try (var proxy = new FaultyRpcProxy(chain)) {
            proxy.on("eth_getLogs", call -> {
                ObjectNode answer = call.forward();
                var logs = (ArrayNode) answer.get("result");
                if (!logs.isEmpty()
                        && logs.get(logs.size() - 1)
                                .at("/topics/0")
                                .asText()
                                .equals(EventEncoder.encode(AnchorBridge.DEPOSITED_EVENT))) {
                    ObjectNode invented = logs.get(logs.size() - 1).deepCopy();
                    String one = "%064x".formatted(1);
                    var topics = (ArrayNode) invented.get("topics");
                    topics.set(1, "0x" + one);
                    topics.set(2, "0x" + to.toHex());
                    logs.add(invented.put("data", "0x" + one + one).put("logIndex", "0x63"));
                }
                call.answer(answer);
            });
            action.accept(proxy.url());
        }
    }

    /** Announces both copies of a registered model of one segment; the keeper has only the first. */
    public static void assertOnlyTheKeptShardPassesItsAudit(Anvil anvil, BridgeConnection link, byte[] content) {
        ModelShardRegistry registry = link.load(ModelShardRegistry::load, EvmWords.hex(link.contracts.shards()));
        var registered = link.chain.logs(registry.getContractAddress(), 0, link.chain.height());
        byte[] model = ModelShardRegistry.getModelRegisteredEventFromLog(registered.get(registered.size() - 1)).model;
        String keeper = EvmWords.hex(link.address());
        link.approve(registry.getContractAddress(), Amount.ofTokens(100).units());
        for (BigInteger shard : List.of(BigInteger.ZERO, BigInteger.ONE)) {
            link.call(registry.announce(model, shard));
            link.call(registry.openAudit(model, shard, keeper));
        }
        var layout = new Layout(content.length, Policy.TWO_COPIES);
        byte[] shard = new StripeCode(Policy.TWO_COPIES).segments(content)[0];
        var tree = ShardTree.of(List.of(ShardTree.segment(shard)));
        BigInteger chunks = BigInteger.valueOf(layout.chunks());
        BiConsumer<BigInteger, byte[]> answer = (audit, kept) -> {
            int chunk = new BigInteger(1, link.call(registry.auditOf(audit)).seed)
                    .mod(chunks)
                    .intValue();
            link.call(registry.answer(
                    audit,
                    new ModelShardRegistry.ShardAnswer(
                            tree.root().toArray(),
                            chunks,
                            List.of(Manifest.leaf(tree.root(), layout.chunks()).toArray()),
                            Arrays.copyOfRange(
                                    kept,
                                    chunk * ShardTree.CHUNK,
                                    Math.min(kept.length, (chunk + 1) * ShardTree.CHUNK)),
                            tree.path(chunk, shard).stream().map(Hash::toArray).toList())));
        };
        answer.accept(BigInteger.ZERO, shard);
        assertReverts(
                "ChunkProofInvalid(uint256,bytes32)", () -> answer.accept(BigInteger.ONE, new byte[shard.length]));
        anvil.passTime(Duration.ofDays(1).toSeconds());
        link.call(registry.fail(BigInteger.ONE));
        assertThat(link.call(registry.holdingOf(model, BigInteger.ZERO, keeper)).lockedWei)
                .isPositive();
        assertThat(link.call(registry.holdingOf(model, BigInteger.ONE, keeper)).lockedWei)
                .isZero();
    }
}
