package computer.autonet.gateway.grpc;

import static computer.autonet.gateway.Answers.await;
import static computer.autonet.gateway.Answers.refusal;
import static computer.autonet.gateway.Settlers.ADA;
import static computer.autonet.gateway.Settlers.BOB;
import static computer.autonet.gateway.Settlers.EVE;
import static computer.autonet.gateway.Settlers.account;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.client.RemoteOperator;
import computer.autonet.codec.Ids;
import computer.autonet.codec.StateCodec;
import computer.autonet.gateway.LiveNode;
import computer.autonet.gateway.Settlers;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.keys.KeysException;
import computer.autonet.process.host.Hosting;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.toy.calculator.CalculatorKind;
import computer.autonet.toy.notebook.NotebookKind;
import computer.autonet.v1.AccountCommand;
import computer.autonet.v1.AccountState;
import computer.autonet.v1.ActRequest;
import computer.autonet.v1.ActResponse;
import computer.autonet.v1.AnyCommand;
import computer.autonet.v1.ConstitutionCommand;
import computer.autonet.v1.DrainRequest;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetClusterRequest;
import computer.autonet.v1.GetProcessRequest;
import computer.autonet.v1.GetProcessResponse;
import computer.autonet.v1.ListIdentitiesRequest;
import computer.autonet.v1.NamedIdentity;
import computer.autonet.v1.OperatorServiceClient;
import computer.autonet.v1.WatchRequest;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ForkJoinPool;
import org.apache.pekko.stream.javadsl.Sink;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the holder of the token can have the node sign, and that nobody else can. */
class OperatorTest {
    @TempDir
    static Path directory;

    private static final LoneNode LONE = new LoneNode();

    private static LiveNode node;
    private static GrpcBinding binding;
    private static OperatorServiceClient client;
    private static Path tokenFile;

    /** A keystore in memory. */
    private record Ring(Map<String, SigningKey> keys) implements Keys {
        @Override
        public List<String> names() {
            return List.copyOf(new TreeMap<>(keys).keySet());
        }

        @Override
        public SigningKey signer(String name) {
            SigningKey key = keys.get(name);
            if (key == null) {
                throw new KeysException(KeysException.Reason.NAME_UNKNOWN, "no " + name, "create it", null);
            }
            return key;
        }
    }

    @BeforeAll
    static void start() throws IOException {
        node = new LiveNode(directory);
        tokenFile = directory.resolve("operator-token");
        Files.writeString(tokenFile, "that of the last run");
        var endpoint = new OperatorEndpoint(
                node.endpoint,
                new Ring(Map.of("ada", ADA, "bob", BOB, "eve", EVE)),
                Settlers.GENESIS.networkId(),
                node.clock,
                ForkJoinPool.commonPool(),
                LONE);
        binding = await(GrpcBinding.bindOperator(node.system, 0, endpoint, OperatorToken.create(tokenFile)));
        client = OperatorServiceClient.create(LiveNode.settings(node.system, binding), node.system);
    }

    @AfterAll
    static void stop() {
        await(client.close());
        await(binding.unbind(Duration.ofSeconds(5)));
        node.close();
    }

    @Test
    void node13TheOperatorSeesTheClusterAndHasTheNodeLeave() {
        assertThat(refusal(client.getCluster(GetClusterRequest.getDefaultInstance()))
                        .status())
                .isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(refusal(client.drain(DrainRequest.getDefaultInstance())).status())
                .isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(LONE.left).isFalse();
        try (var operator = new RemoteOperator(
                new HostPort("127.0.0.1", binding.address().getPort()),
                bearer().replace("Bearer ", ""),
                Duration.ofSeconds(10))) {
            assertThat(await(operator.cluster()).getMembersList()).containsExactly(LoneNode.MEMBER);
            await(operator.drain());
        }
        assertThat(LONE.left).isTrue();
    }

    private static String bearer() {
        try {
            return "Bearer " + Files.readString(tokenFile).strip();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static CompletionStage<ActResponse> act(ActRequest.Builder request) {
        return client.act().addHeader("authorization", bearer()).invoke(request.build());
    }

    private static ActRequest.Builder transfer(String from, SigningKey to) {
        return ActRequest.newBuilder()
                .setAs(from)
                .setKind("account")
                .setAction("Transfer")
                .setMessage(AccountCommand.Transfer.newBuilder()
                        .setTo(Ids.bytes(to.identity().address()))
                        .setAmount("1000000000000000")
                        .build()
                        .toByteString());
    }

    private static String balance(SigningKey key) {
        return await(node.client.getAccount(GetAccountRequest.newBuilder()
                        .setOwner(Ids.bytes(key.identity().address()))
                        .build()))
                .getAccount()
                .getBalance();
    }

    @Test
    void gate13OnlyTheOwnerReadsTheTokenAndOnlyItsHolderActs() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(tokenFile)))
                .isEqualTo("rw-------");
        assertThat(bearer()).matches("Bearer [0-9a-f]{64}");
        assertThat(binding.address().getAddress().isLoopbackAddress()).isTrue();
        String before = balance(EVE);
        for (var call : List.of(
                client.act(transfer("eve", BOB).build()),
                client.act()
                        .addHeader("authorization", bearer() + "0")
                        .invoke(transfer("eve", BOB).build()),
                client.act()
                        .addHeader("authorization", "Bearer that of the last run")
                        .invoke(transfer("eve", BOB).build()))) {
            var no = refusal(call);
            assertThat(no.status()).isEqualTo(Status.Code.UNAUTHENTICATED);
            assertThat(no.reason()).isEqualTo("TOKEN_MISSING_OR_WRONG");
            assertThat(no.remedy()).contains("operator-token").doesNotContain(directory.toString());
        }
        assertThat(refusal(client.listIdentities(ListIdentitiesRequest.getDefaultInstance()))
                        .status())
                .isEqualTo(Status.Code.UNAUTHENTICATED);
        assertThat(balance(EVE)).isEqualTo(before);
    }

    private static CompletionStage<ActResponse> send(ByteString asset) {
        return act(transfer("ada", BOB)
                .setMessage(AccountCommand.Transfer.newBuilder()
                        .setTo(Ids.bytes(BOB.identity().address()))
                        .setAmount("5")
                        .setAsset(asset)
                        .build()
                        .toByteString()));
    }

    private static AccountState stateOf(ByteString owner) {
        return await(node.client.getAccount(
                        GetAccountRequest.newBuilder().setOwner(owner).build()))
                .getAccount();
    }

    @Test
    void acc17AnyGrpcToolSendsAndSeesOtherAssets() {
        ByteString gold = Ids.bytes(Settlers.GOLD.token());
        await(act(transfer("ada", BOB)));
        await(send(gold));
        AccountState ada = stateOf(Ids.bytes(ADA.identity().address()));
        assertThat(ada.getAssetsList())
                .containsExactly(AccountState.AssetsPair.newBuilder()
                        .setKey(gold)
                        .setValue("995")
                        .build());
        for (ByteString wrong : List.of(ByteString.copyFrom(new byte[32]), ByteString.copyFromUtf8("gold"))) {
            var no = refusal(send(wrong));
            assertThat(no.status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        }
        assertThat(refusal(send(Ids.bytes(Hash.digest("unheard of")))).reason()).isEqualTo("INSUFFICIENT_FUNDS");
    }

    @Test
    void gate14TheKeystoresIdentitiesAreListed() {
        var identities = await(client.listIdentities()
                .addHeader("authorization", bearer())
                .invoke(ListIdentitiesRequest.getDefaultInstance()));
        assertThat(identities.getIdentitiesList())
                .extracting(NamedIdentity::getName)
                .containsExactly("ada", "bob", "eve");
        assertThat(Ids.hash(identities.getIdentities(0).getAddress()))
                .isEqualTo(ADA.identity().address());
        assertThat(Ids.fromProto(identities.getIdentities(0).getAccount())).isEqualTo(account(ADA));
    }

    @Test
    void gate15ActsOfOneIdentityAtOnceGetOneNonceEach() {
        List<CompletionStage<ActResponse>> acts = new ArrayList<>();
        for (int i = 0; i < 40; i++) {
            acts.add(act(transfer("ada", BOB)));
        }
        assertThat(acts.stream().map(stage -> await(stage).getReceipt().getSlot()))
                .doesNotHaveDuplicates()
                .hasSize(40);
    }

    @Test
    void gate14AnActGoesToTheIdentitysOwnProcessUnlessATargetIsGiven() {
        var declared = await(act(ActRequest.newBuilder()
                        .setAs("bob")
                        .setKind("solver")
                        .setAction("Declare")
                        .setJson("{\"capacity\": 2}")))
                .getReceipt();
        assertThat(declared.getProcess().getKind()).isEqualTo(Kind.SOLVER.number());
        var proposed = await(act(ActRequest.newBuilder()
                        .setAs("ada")
                        .setKind("constitution")
                        .setAction("ProposeAmendment")
                        .setMessage(ConstitutionCommand.ProposeAmendment.newBuilder()
                                .setTitle("Rest")
                                .setText("Nodes may rest.")
                                .build()
                                .toByteString())))
                .getReceipt();
        assertThat(Ids.fromProto(proposed.getProcess()))
                .isEqualTo(
                        ProcessId.owned(Kind.CONSTITUTION, Settlers.GENESIS.networkId(), Settlers.GENESIS.networkId()));

        var open = refusal(
                act(ActRequest.newBuilder().setAs("bob").setKind("project").setAction("Resume")));
        assertThat(open.status()).isEqualTo(Status.Code.INVALID_ARGUMENT);
        assertThat(open.remedy()).contains("'target'");
        assertThat(refusal(act(transfer("ada", BOB).setTarget(proposed.getProcess())))
                        .reason())
                .isEqualTo("WRONG_TARGET");
        assertThat(refusal(act(transfer("eve", BOB).setTarget(Ids.toProto(account(ADA)))))
                        .reason())
                .isEqualTo("NOT_YOURS");
        assertThat(refusal(act(transfer("ada", BOB).setAction("Commit"))).reason())
                .isEqualTo("UNKNOWN_ACTION");
        assertThat(refusal(act(transfer("ada", BOB).setKind("purse"))).remedy()).contains("account");
        assertThat(refusal(act(transfer("ada", BOB).setMessage(ByteString.copyFromUtf8("no"))))
                        .reason())
                .isEqualTo("INVALID_ARGUMENT");
        assertThat(refusal(act(ActRequest.newBuilder().setAs("ada"))).reason()).isEqualTo("INVALID_ARGUMENT");
        assertThat(refusal(act(transfer("mallory", BOB))).reason()).isEqualTo("NAME_UNKNOWN");
    }

    /** A kind that stands among the tests alone: nothing here knows it by name. */
    @Test
    void gate21AnyKindTakesActsAndIsToldPageByPage() {
        // Its message is one field: the owner's 32 bytes.
        ByteString owner = ByteString.copyFrom(new byte[] {0x0a, Hash.SIZE})
                .concat(Ids.bytes(ADA.identity().address()));
        var create = AccountCommand.Create.newBuilder()
                .setFounding(AnyCommand.newBuilder()
                        .setKind(NotebookKind.NOTEBOOK.number())
                        .setAction("Found")
                        .setBody(owner))
                .setAmount("0")
                .build();
        var created = await(act(ActRequest.newBuilder()
                        .setAs("ada")
                        .setKind("account")
                        .setAction("Create")
                        .setMessage(create.toByteString())))
                .getReceipt();
        ProcessId notebook = Ids.fromProto(created.getCreated(0));
        // It is there when its account's message has arrived.
        await(node.client
                .watch(WatchRequest.newBuilder()
                        .setProcess(created.getCreated(0))
                        .build())
                .runWith(Sink.head(), node.system));
        ActRequest.Builder write = ActRequest.newBuilder()
                .setAs("ada")
                .setTarget(created.getCreated(0))
                .setAction("Write");
        for (int page = 0; page < 5; page++) {
            await(act(write.setJson("{\"text\": \"" + page + "\"}")));
        }
        var request = GetProcessRequest.newBuilder().setProcess(Ids.toProto(notebook));
        GetProcessResponse whole = await(node.client.getProcess(request.build()));
        assertThat(whole.getType()).isEqualTo("autonet.toy.NotebookState");
        assertThat(whole.getRows()).isEqualTo(5);
        assertThat(whole.getHead().getNextSlot()).isEqualTo(6);
        GetProcessResponse part =
                await(node.client.getProcess(request.setFromRow(3).setMaxRows(1).build()));
        assertThat(StateCodec.domain(NotebookKind.NOTEBOOK, Ids.bytes(part.getState()))
                        .toString())
                .contains("key: 4")
                .doesNotContain("key: 3", "key: 5");
        assertThat(part.getRows()).isEqualTo(5);
        assertThat(refusal(node.client.getProcess(request.setFromRow(-1).build()))
                        .reason())
                .isEqualTo("INVALID_ARGUMENT");
        var nobodys = ProcessId.created(NotebookKind.NOTEBOOK, notebook, 0, 0);
        assertThat(refusal(node.client.getProcess(GetProcessRequest.newBuilder()
                                .setProcess(Ids.toProto(nobodys))
                                .build()))
                        .reason())
                .isEqualTo("NO_SUCH_PROCESS");
    }

    @Test
    void host21AKindOfRawBytesComputesOnThreadsOfItsOwn() {
        ActRequest.Builder run =
                ActRequest.newBuilder().setAs("ada").setKind("calculator").setAction("Run");
        await(act(run.setMessage(ByteString.copyFromUtf8("2 3 + 4 *"))));
        assertThat(CalculatorKind.thread()).contains(Hosting.COMPUTING);
        assertThat(refusal(act(run.setMessage(ByteString.copyFromUtf8("+")))).reason())
                .isEqualTo("INVALID_ARGUMENT");
        assertThat(refusal(act(run.setJson("{}"))).remedy()).isNotBlank();
        GetProcessResponse told = await(node.client.getProcess(GetProcessRequest.newBuilder()
                .setProcess(Ids.toProto(ProcessId.owned(
                        CalculatorKind.CALCULATOR, Settlers.GENESIS.networkId(), Settlers.GENESIS.networkId())))
                .build()));
        assertThat(told.getType()).isEqualTo("google.protobuf.BytesValue");
        assertThat(StateCodec.domain(CalculatorKind.CALCULATOR, Ids.bytes(told.getState())))
                .isEqualTo(BytesValue.of(ByteString.copyFrom(new byte[] {0, 0, 0, 0, 0, 0, 0, 20})));
    }
}
