package computer.autonet.adapter.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.chain.contract.ATNToken;
import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.adapter.chain.contract.DisputeManager;
import computer.autonet.adapter.chain.contract.ModelShardRegistry;
import computer.autonet.adapter.chain.contract.ParticipantStaking;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.port.ChainException;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.storage.Layout;
import computer.autonet.protocol.storage.Manifest;
import computer.autonet.protocol.storage.Policy;
import computer.autonet.protocol.storage.ShardTree;
import computer.autonet.protocol.storage.StripeCode;
import computer.autonet.protocol.storage.Zones;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Credentials;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.tx.gas.StaticGasProvider;

/** The deployed contracts, driven from Java alone: hashes, signatures and proofs made here hold there. */
class ContractsOnAnvilTest {
    private static final StaticGasProvider GAS = new StaticGasProvider(BigInteger.ZERO, BigInteger.ZERO);
    private static final Hash IDENTITY = Hash.digest("an account of the network");
    private static final List<Secp256k1Key> SIGNERS = LocalChain.keys("signer", 4);
    private static final List<Secp256k1Key> REFEREES = LocalChain.keys("referee", 3);
    private static final Committee SEATED = LocalChain.committee(SIGNERS, LocalChain.ETHER);
    private static final String NOWHERE = "0x" + "00".repeat(20);

    /** Where the bridge keeps the hash of its committee (contracts/STORAGE.md). */
    private static final String COMMITTEE_SLOT = "0x1";

    @TempDir
    static Path folder;

    private static Anvil anvil;
    private static ChainConnection chain;
    private static TransactionPipeline pipeline;
    private static PipelinedTransactions sender;
    private static ContractAddresses at;
    private static ATNToken token;
    private static AnchorBridge bridge;

    @BeforeAll
    static void deploy() throws Exception {
        anvil = LocalChain.start(folder.resolve("chain"));
        Credentials deployer = LocalChain.rich(anvil, "deployer");
        chain = ChainConnection.open(anvil.rpc(), AnvilSettings.LOCAL_CHAIN, LocalChain.TIMEOUT);
        pipeline =
                TransactionPipeline.open(chain, deployer, TransactionPipeline.Settings.LOCAL, folder.resolve("outbox"));
        sender = PipelinedTransactions.over(chain, pipeline);
        at = Deployment.deploy(chain, sender, terms(deployer.getAddress()));
        token = ATNToken.load(at.token(), chain.web3j(), sender, GAS);
        bridge = AnchorBridge.load(at.bridge(), chain.web3j(), sender, GAS);
        Player.bondSigners(token, anvil, chain, at, folder);
    }

    @AfterAll
    static void close() {
        if (pipeline != null) {
            pipeline.close();
            chain.close();
        }
        if (anvil != null) {
            anvil.close();
        }
    }

    private static DeploymentTerms terms(String holder) {
        return new DeploymentTerms(
                Hash.digest("constitution"),
                Map.of(holder, LocalChain.ETHER.multiply(BigInteger.valueOf(1_000_000))),
                LocalChain.ETHER.multiply(BigInteger.valueOf(2_000_000)),
                BigInteger.ONE,
                SEATED,
                LocalChain.committee(REFEREES, BigInteger.ONE),
                Hash.digest("state"),
                Hash.digest("log"),
                60);
    }

    @Test
    void everyContractBelongsToTheTimelock() throws Exception {
        assertThat(bridge.owner().send()).isEqualTo(at.timelock());
        assertThat(DisputeManager.load(at.disputes(), chain.web3j(), sender, GAS)
                        .owner()
                        .send())
                .isEqualTo(at.timelock());
        ParticipantStaking staking = ParticipantStaking.load(at.staking(), chain.web3j(), sender, GAS);
        assertThat(staking.owner().send()).isEqualTo(at.timelock());
        assertThat(staking.treasury().send()).isEqualTo(at.timelock());
        assertThat(staking.freezer().send()).isEqualTo(at.disputes());
        assertThatThrownBy(() -> bridge.setDisputes(at.token()).send())
                .isInstanceOfSatisfying(
                        ChainException.class, e -> assertThat(e.reason()).isEqualTo(ChainException.Reason.REVERTED));
    }

    @Test
    void addressesSurviveTheirFile() {
        Path file = folder.resolve("addresses.json");
        at.write(file);
        assertThat(ContractAddresses.read(file)).isEqualTo(at);
    }

    @Test
    void anAddressFileWithoutARoundRegistryStillOpens() throws Exception {
        String released = at.toJson().replaceAll("(?s),\\s*\"rounds\".*", "}");
        ContractAddresses read = ContractAddresses.read(Files.writeString(folder.resolve("released.json"), released));
        assertThat(read.rounds()).isNull();
        assertThat(read.firstBlock()).isZero();
        assertThat(LocalNetwork.isDeployed(chain, read)).isTrue();
    }

    @Test
    void aChallengedCheckpointGoesToTheRefereesWithWholeStakesAtRisk() throws Exception {
        DisputeManager disputes = DisputeManager.load(at.disputes(), chain.web3j(), sender, GAS);
        assertThat(disputes.isDirect(at.bridge()).send()).isTrue();
        assertThat(disputes.termsOf(at.bridge()).send().slashWei)
                .isGreaterThan(token.totalSupply().send());
        assertThat((List<?>) disputes.refereeSeats().send()).hasSameSizeAs(REFEREES);
    }

    @Test
    void theCommitteeHashesAlikeOnBothSides() throws Exception {
        assertThat(Hash.of(bridge.committee().send())).isEqualTo(SEATED.hash());
    }

    /** Nobody can deploy to address 0, so a chain with number 0 is given the bridge's code there, and its committee. */
    @Test
    void cert02TheBridgeGivesACertificateItsIdAndAcceptsTheSignaturesUnderIt() throws Exception {
        var certificate = new Certificate(
                1,
                Certificate.NO_PARENT,
                Hash.digest("logs"),
                Hash.digest("states"),
                Certificate.NO_WITHDRAWALS,
                12,
                new BlobId(Hash.digest("batch")));
        AnchorBridge.Checkpoint checkpoint = Checkpoints.of(certificate);
        String id = "0x" + certificate.id().toHex();
        String code = chain.web3j()
                .ethGetCode(at.bridge(), DefaultBlockParameterName.LATEST)
                .send()
                .getCode();
        AnvilSettings usual = AnvilSettings.in(folder.resolve("chain-0"), LocalChain.programOrSkip());
        try (Anvil zero = Anvil.start(new AnvilSettings(
                usual.program(),
                usual.folder(),
                usual.port(),
                0,
                usual.blockTime(),
                usual.snapshotEvery(),
                usual.memoryLimitMib()))) {
            var rpc = new JsonRpc(zero.rpc());
            rpc.call("anvil_setCode", List.of(NOWHERE, code), LocalChain.TIMEOUT);
            // Code that answers every call with 2^256 - 1, so that every seat is bonded.
            rpc.call("anvil_setCode", List.of(at.staking(), "0x5f195f5260205ff3"), LocalChain.TIMEOUT);
            rpc.call(
                    "anvil_setStorageAt",
                    List.of(NOWHERE, COMMITTEE_SLOT, "0x" + SEATED.hash().toHex()),
                    LocalChain.TIMEOUT);

            assertThat(answer(rpc, bridge.checkpointId(checkpoint))).isEqualTo(id);
            assertThat(answer(rpc, bridge.submit(checkpoint, signed(certificate.id()))))
                    .isEqualTo(id);
            assertThatThrownBy(() -> answer(rpc, bridge.submit(checkpoint, signed(Hash.digest("another id")))))
                    .hasMessageContaining("reverted");
        }
    }

    private static AnchorBridge.Certificate signed(Hash id) {
        return SEATED.anchorCertificate(LocalChain.signatures(SIGNERS, id.toArray()));
    }

    /** What the contract at address 0 returns. */
    private static String answer(JsonRpc rpc, RemoteFunctionCall<?> function) {
        var call = Map.of("to", NOWHERE, "data", function.encodeFunctionCall());
        return rpc.call("eth_call", List.of(call, "latest"), LocalChain.TIMEOUT).asText();
    }

    @Test
    void aWithdrawalIsPaidByAProofMadeInJavaOnce() throws Exception {
        BigInteger amount = LocalChain.ETHER.multiply(BigInteger.TEN);
        token.approve(at.bridge(), amount).send();
        bridge.deposit(at.token(), amount, IDENTITY.toArray()).send();
        var checkpoints = new Checkpoints(bridge, SEATED, SIGNERS);
        var withdrawals = new ArrayList<AnchorBridge.Withdrawal>();
        for (int i = 0; i < 5; i++) {
            String recipient = LocalChain.address(LocalChain.key("recipient" + i));
            withdrawals.add(
                    checkpoints.withdrawal(i, recipient, at.token(), LocalChain.ETHER.add(BigInteger.valueOf(i))));
        }
        MerkleTree tree = Checkpoints.tree(withdrawals);
        BigInteger epoch = checkpoints.certify(tree.root());
        BigInteger size = BigInteger.valueOf(5);
        anvil.passTime(bridge.challengeSeconds().send().longValueExact() + 1);
        bridge.finalize(epoch).send();
        // Each leaf of a tree that is not full has a path of its own length.
        for (int i = 0; i < 5; i++) {
            AnchorBridge.Withdrawal one = withdrawals.get(i);
            List<byte[]> path = Checkpoints.path(tree, i);
            bridge.withdraw(epoch, one, size, path).send();
            assertThat(token.balanceOf(one.recipient).send()).isEqualTo(one.amount);
            assertThatThrownBy(() -> bridge.withdraw(epoch, one, size, path).send())
                    .as("once")
                    .isInstanceOf(ChainException.class);
        }
    }

    @Test
    void stor03Stor04AnAuditOfAShardIsAnsweredByProofsOfTheNodeThatKeepsIt() throws Exception {
        ModelShardRegistry shards = ModelShardRegistry.load(at.shards(), chain.web3j(), sender, GAS);
        int shard = 2;
        var content = new byte[1_000_003];
        new Random(1).nextBytes(content);
        var layout = new Layout(content.length, new Policy(2, 3));
        byte[][][] stripes = new byte[layout.stripes()][][];
        var code = new StripeCode(layout.policy());
        for (int stripe = 0; stripe < stripes.length; stripe++) {
            int from = (int) layout.start(stripe);
            stripes[stripe] = code.segments(Arrays.copyOfRange(content, from, from + layout.bytesIn(stripe)));
        }
        List<ShardTree> trees = IntStream.range(0, 5)
                .mapToObj(i -> ShardTree.of(Arrays.stream(stripes)
                        .map(segments -> ShardTree.segment(segments[i]))
                        .toList()))
                .toList();
        var manifest = new Manifest(
                BlobId.of(content),
                layout.size(),
                layout,
                trees.stream().map(ShardTree::root).toList(),
                List.of(),
                Zones.ANY);
        BigInteger count = BigInteger.valueOf(layout.chunks());
        Hash root = manifest.root();
        BigInteger k = BigInteger.TWO;
        BigInteger n = BigInteger.valueOf(5);
        shards.register(root.toArray(), k, n).send();
        byte[] id = shards.modelId(root.toArray(), k, n, pipeline.address()).send();
        token.approve(at.shards(), LocalChain.ETHER.multiply(BigInteger.valueOf(100)))
                .send();
        BigInteger number = BigInteger.valueOf(shard);
        shards.announce(id, number).send();

        var opened = ModelShardRegistry.getAuditOpenedEvents(
                        shards.openAudit(id, number, pipeline.address()).send())
                .get(0);
        long asked = new BigInteger(1, opened.seed).mod(count).longValueExact();
        byte[] segment = stripes[ShardTree.segmentOf(asked)][shard];
        int from = (int) (asked * ShardTree.CHUNK % Layout.SEGMENT);
        byte[] right = Arrays.copyOfRange(segment, from, Math.min(segment.length, from + ShardTree.CHUNK));
        byte[] wrong = right.clone();
        wrong[0]++;
        for (byte[] chunk : List.of(wrong, right)) {
            var answer = new ModelShardRegistry.ShardAnswer(
                    trees.get(shard).root().toArray(),
                    count,
                    bytes(manifest.path(shard)),
                    chunk,
                    bytes(trees.get(shard).path(asked, segment)));
            if (chunk == right) {
                shards.answer(opened.audit, answer).send();
            } else {
                assertThatThrownBy(() -> shards.answer(opened.audit, answer).send())
                        .isInstanceOf(ChainException.class);
            }
        }
        BigInteger fee = shards.terms().send().component2();
        assertThat(shards.owed(pipeline.address()).send()).isEqualTo(fee.shiftRight(1));
    }

    private static List<byte[]> bytes(List<Hash> path) {
        return path.stream().map(Hash::toArray).toList();
    }
}
