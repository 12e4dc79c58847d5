package computer.autonet.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.NetworkClient;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.port.keys.KeyFiles;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.DerivedKeys;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.overlay.ProviderStake;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.NodeConfig;
import computer.autonet.service.node.Provider;
import computer.autonet.service.settings.Settings;
import computer.autonet.support.UserError;
import computer.autonet.testkit.FirstGenesis;
import computer.autonet.testkit.Forked;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.Printed;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine outside of the cluster keeps what its nodes store. */
@Tag("faults")
@Tag("alone")
class ProviderTest {
    private static final Ed25519Key OWNER =
            Ed25519Key.ofSeed(Hash.digest("owner").toArray());
    private static final Ed25519Key STORER =
            Ed25519Key.ofSeed(Hash.digest("storer").toArray());

    /** Its owner makes the beacons alone. */
    private static final Genesis GENESIS = FirstGenesis.of(
            "provided",
            Law.FIRST.with(Parameter.BEACON_MEMBERS, 1),
            1,
            new TreeMap<>(Map.of(OWNER.identity(), Amount.ofTokens(1_000), STORER.identity(), Amount.ofTokens(200))),
            Tables.empty(),
            OWNER.identity(),
            List.of());

    @TempDir
    private Path folder;

    private String gateway = "";

    private JsonNode run(String... command) throws Exception {
        var all = new ArrayList<>(List.of(command));
        all.addAll(List.of("--gateway", gateway, "--json"));
        return new ObjectMapper().readTree(Printed.by(all.toArray(String[]::new)));
    }

    /** What the committee does when somebody waits for a beacon. */
    private static void makeBeacon(NetworkClient client) throws InterruptedException {
        Hash network = GENESIS.networkId();
        long deadline = Patience.until(60);
        CommitteeState state = Local.await(client.committee(), 60).state();
        while (state.awaited().isEmpty()) {
            assertThat(System.nanoTime()).as("somebody waits for a beacon").isLessThan(deadline);
            new CountDownLatch(1).await(50, TimeUnit.MILLISECONDS);
            state = Local.await(client.committee(), 60).state();
        }
        ProcessId account =
                ProcessId.owned(Kind.ACCOUNT, network, OWNER.identity().address());
        Bytes proof = DerivedKeys.vrf(OWNER, account, 0)
                .prove(state.beacon().nextInput(network))
                .proof();
        var unused = Local.await(
                client.submit(OWNER, ProcessId.committee(network), new CommitteeCommand.HandIn(state.epoch(), proof)),
                60);
    }

    @Test
    void over13Over15Stor06WhoHasEnrolledKeepsShardsForAClusterThatItIsNoPartOf() throws Exception {
        KeyFiles.Store keys = new Pkcs12KeyFiles().create(folder.resolve("keys.p12"), "a long password".toCharArray());
        keys.add("owner", OWNER);
        keys.add("storer", STORER);
        String keystore = folder.resolve("keys.p12") + "";
        String password = Files.writeString(folder.resolve("password"), "a long password") + "";
        Path settings = folder.resolve("provider.conf");
        try (Node node = Node.start(
                NodeConfig.embedded(folder.resolve("node"), 0),
                GENESIS,
                new PyTorchTrainer(PyTorchTrainer.defaultCache()))) {
            Local.await(node.joined(), 60);
            gateway = "127.0.0.1:" + node.gateway().orElseThrow().getPort();
            Path early = Files.writeString(
                    folder.resolve("early.conf"), "autonet.data-dir = \"" + folder.resolve("early") + "\"");
            assertThatThrownBy(() -> Provider.start(
                            Settings.load(Settings.parseFile(early), Map.of(), Map.of()),
                            STORER,
                            node.client(),
                            HostPort.parse(gateway)))
                    .isInstanceOf(UserError.class)
                    .hasMessageStartingWith("STAKE_TOO_LOW");
            String[] as = {"--keystore", keystore, "--password-file", password, "--as"};
            for (String use : List.of("vrf", "chain")) {
                run("key", "register", "--use", use, as[0], as[1], as[2], as[3], as[4], "owner");
            }
            run("committee", "join", "500", as[0], as[1], as[2], as[3], as[4], "owner");
            // The stake reaches the committee after the command has returned, and enrol refuses a network without it.
            Patience.await(
                    "the first validator",
                    60,
                    () -> !Local.await(node.client().committee(), 60)
                            .state()
                            .members()
                            .isEmpty());
            run(
                    "provider",
                    "enrol",
                    "--capacity",
                    "50MiB",
                    "--price",
                    "0.5",
                    "--address",
                    "127.0.0.1:0",
                    "--out",
                    settings + "",
                    as[0],
                    as[1],
                    as[2],
                    as[3],
                    as[4],
                    "storer");
            makeBeacon(new NetworkClient(node.api()));
            Files.writeString(
                    settings, Files.readString(settings).replace("provider-data", folder.resolve("provider") + ""));
            try (Forked provider = Forked.start(
                    folder.resolve("provider.txt"),
                    List.of(),
                    "provider",
                    "run",
                    "--config",
                    settings + "",
                    "--gateway",
                    gateway,
                    as[0],
                    as[1],
                    as[2],
                    as[3],
                    as[4],
                    "storer")) {
                String said = provider.await("provider", 60);
                String address = said.substring(said.lastIndexOf(' ') + 1);
                long deadline = Patience.until(60);
                while (run("provider", "list").get("providers").size() < 2) {
                    assertThat(System.nanoTime())
                            .as("the node knows the provider")
                            .isLessThan(deadline);
                    new CountDownLatch(1).await(100, TimeUnit.MILLISECONDS);
                }
                assertThat(run("provider", "list").get("providers")).anySatisfy(offer -> {
                    assertThat(offer.get("address").asText()).isEqualTo(address);
                    assertThat(offer.get("free").asText()).isEqualTo("50 MiB");
                    assertThat(offer.get("price").asText()).startsWith("0.5");
                });
                byte[] content = new byte[700_000];
                new Random(1).nextBytes(content);
                Path file = Files.write(folder.resolve("file"), content);
                JsonNode put = run("blob", "put", file + "", as[0], as[1], as[2], as[3], as[4], "owner");
                assertThat(put.get("survives").asText()).isEqualTo("the loss of 1 node");
                assertThat(put.get("keepers"))
                        .anySatisfy(keeper ->
                                assertThat(keeper.get("address").asText()).isEqualTo(address));
                // STAKE-06: a later stake gives it another place, and it keeps its shards there.
                Local.await(
                        node.client()
                                .submit(
                                        STORER,
                                        ProcessId.owned(
                                                Kind.ACCOUNT,
                                                GENESIS.networkId(),
                                                STORER.identity().address()),
                                        ProviderStake.lock(
                                                GENESIS.networkId(),
                                                Law.FIRST.amount(Parameter.PROVIDER_STAKE),
                                                System.currentTimeMillis() + TimeUnit.DAYS.toMillis(180))),
                        60);
                makeBeacon(node.client());
                provider.await("provider", 2, 120);
                String again = provider.latest("provider", 60);
                String moved = again.substring(again.lastIndexOf(' ') + 1);
                deadline = Patience.until(60);
                while (!run("blob", "stat", put.get("blob").asText()).toString().contains(moved)) {
                    assertThat(System.nanoTime()).as("its shard is found again").isLessThan(deadline);
                    new CountDownLatch(1).await(500, TimeUnit.MILLISECONDS);
                }
                provider.terminate();
                assertThat(provider.status(60)).as(provider.text()).isZero();
            }
        }
    }
}
