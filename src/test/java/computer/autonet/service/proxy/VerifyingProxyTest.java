package computer.autonet.service.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RemoteGateway;
import computer.autonet.client.Subscription;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.SealedEntry;
import computer.autonet.ml.training.DispatchingTrainer;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.court.CourtCommand;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.protocol.trial.CourtTerms;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.testkit.Http2Headers;
import computer.autonet.testkit.NodeValidators;
import computer.autonet.v1.GetAccountRequest;
import computer.autonet.v1.GetNetworkRequest;
import computer.autonet.v1.SubmitRequest;
import java.lang.reflect.Proxy;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that checks nothing, behind the proxy, on a real node with a validator. */
@Tag("faults")
class VerifyingProxyTest {
    private static final SigningKey KEY = Ed25519Key.ofSeed(Hash.digest("owner").toArray());
    private static final Hash OTHER = Hash.digest("other");

    private volatile boolean lying;

    private static <T> T get(CompletionStage<T> answer) {
        return answer.toCompletableFuture().join();
    }

    @Test
    void invite19TrueAnswersPassAndFalseOnesNameTheGateway(@TempDir Path folder) throws Exception {
        var funds = new TreeMap<Identity, Amount>();
        funds.put(KEY.identity(), Amount.ofTokens(10_000));
        Law law = KnownVersions.latest().with(Parameter.BEACON_MEMBERS, 1).with(Parameter.CERTIFICATE_PAUSE, 1_000);
        var genesis =
                new Genesis("proxied", law, 1, funds, Tables.empty(), new Identity(Hash.digest("treasury")), List.of());
        ProcessId account = ProcessId.owned(
                Kind.ACCOUNT, genesis.networkId(), KEY.identity().address());
        try (Node node = Node.start(NodeConfig.embedded(folder, 0), genesis, DispatchingTrainer.withThreads(1))) {
            get(node.joined());
            for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
                get(node.client()
                        .submit(KEY, account, AccountCommand.RegisterKey.derived(use, KEY, genesis.networkId(), 0)));
            }
            get(node.client()
                    .submit(
                            KEY,
                            account,
                            CommitteeCommand.Enrol.stake(
                                    ProcessId.committee(genesis.networkId()),
                                    Amount.ofTokens(500),
                                    System.currentTimeMillis())));
            try (var validators = new NodeValidators(node, List.of(KEY));
                    var proxy = new VerifyingProxy(validators.client(sometimesLying(node.api())), 0);
                    var remote = RemoteGateway.at(proxy.address(), Duration.ofMinutes(1))) {
                assertThat(proxy.address().isLoopback()).isTrue();
                var socket = new InetSocketAddress(
                        proxy.address().host(), proxy.address().port());
                assertThat(Http2Headers.areAnswered(socket, 128 << 10, false)).isFalse();
                exercise(new NetworkClient(remote), account);
            }
        }
    }

    private void exercise(NetworkClient client, ProcessId account) {
        var procedure = new CourtTerms(3, Amount.ofTokens(1), Amount.ofTokens(5), 1, 600_000, 600_000, 1, 0);
        var create = new AccountCommand.Create(
                new CourtCommand.Found(KEY.identity(), "court", procedure), Amount.ZERO, Asset.ATN);
        Receipt receipt = get(client.submit(KEY, account, create));
        assertThat(receipt.created()).hasSize(1);
        var seen = new CompletableFuture<SealedEntry>();
        try (Subscription watch = client.watch(account, receipt.slot(), seen::complete)) {
            assertThat(get(seen).draft().slot()).isEqualTo(receipt.slot());
        }
        byte[] content = new byte[3 << 20];
        new Random(1).nextBytes(content);
        assertThat(get(client.getBlob(get(client.putBlob(KEY, content))))).isEqualTo(content);
        assertThat(get(client.account(OTHER)).state().balance()).isEqualTo(Amount.ZERO);
        assertThatThrownBy(() ->
                        get(client.submit(KEY, account, new AccountCommand.Transfer(OTHER, Amount.ofTokens(99_999)))))
                .cause()
                .hasMessageStartingWith("INSUFFICIENT_FUNDS: ");

        lying = true;
        assertThatThrownBy(() -> get(client.account(OTHER)))
                .hasMessageContaining("GATEWAY_LIED: gateway " + NodeValidators.GATEWAY);
        assertThat(get(client.gateway().getNetwork(GetNetworkRequest.getDefaultInstance()))
                        .getLuaModule())
                .isEqualTo(Ids.bytes(Evaluators.library("lua").orElseThrow().hash()));
        assertThatThrownBy(() -> get(client.submit(KEY, account, create))).hasMessageContaining("false receipt");
    }

    /** Invents a balance and a Lua module, and answers a command with the receipt of the first. */
    private GatewayApi sometimesLying(GatewayApi honest) {
        var first = new CompletableFuture<SubmitRequest>();
        return (GatewayApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    if (arguments[0] instanceof SubmitRequest request) {
                        first.complete(request);
                        return honest.submit(lying ? first.join() : request);
                    }
                    if (lying && arguments[0] instanceof GetAccountRequest request) {
                        return honest.getAccount(request)
                                .thenApply(shown -> shown.toBuilder()
                                        .setAccount(
                                                shown.getAccount().toBuilder().setBalance("7"))
                                        .build());
                    }
                    if (lying && arguments[0] instanceof GetNetworkRequest request) {
                        return honest.getNetwork(request)
                                .thenApply(shown -> shown.toBuilder()
                                        .setLuaModule(Ids.bytes(OTHER))
                                        .build());
                    }
                    return method.invoke(honest, arguments);
                });
    }
}
