package computer.autonet.service.work;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.node.EventPrinter;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.Witness;
import computer.autonet.client.market.MarketClient;
import computer.autonet.client.market.MarketDirectory;
import computer.autonet.codec.KnownVersions;
import computer.autonet.codec.LawCodec;
import computer.autonet.engine.market.ModelPool;
import computer.autonet.engine.market.SellerPolicy;
import computer.autonet.engine.work.SoftmaxTrainer;
import computer.autonet.engine.work.Town;
import computer.autonet.engine.work.WorkEngine;
import computer.autonet.port.keys.Keys;
import computer.autonet.port.market.MarketFunction;
import computer.autonet.port.market.MarketModel;
import computer.autonet.port.training.BlobRef;
import computer.autonet.port.training.ExampleSchema;
import computer.autonet.port.training.ModelManifest;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.court.NetworkCourt;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.LawSchedule;
import computer.autonet.protocol.market.SoldFunction;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.testkit.VirtualNetwork;
import computer.autonet.v1.GetNetworkRequest;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;

/** A new network on virtual time, with machines that sell and judge automatically. Its model hashes the request. */
final class SellingNetwork {
    static final SigningKey BUYER = key("buyer");
    static final MarketModel HONEST = (request, units, cancelled) ->
            new MarketModel.Output(Hash.digest(request.toArray()).bytes(), units);
    private static final List<String> NODE = List.of("solver-1", "solver-2", "coordinator-1", "coordinator-2");

    final VirtualNetwork network;
    final NetworkClient client;
    final ProcessId court;
    private final List<Machine> machines = new ArrayList<>();
    private Optional<LawSchedule> enacted = Optional.empty();

    private static final class Host {
        @Mixin
        OutputOptions output = new OutputOptions();
    }

    final class Machine implements Keys {
        final StringWriter printed = new StringWriter();
        final AutoSeller seller;
        final AutoJury jury;
        final MachineStakes stakes;
        int loads;
        int calls;
        Runnable afterBlob = () -> {};
        private final List<String> names;

        private Machine(List<String> names, String price, String maxStake, MarketModel model) {
            this.names = names;
            var host = new Host();
            new CommandLine(host).setOut(new PrintWriter(printed));
            var console = new Console(new EventPrinter(host.output));
            NetworkClient own = connect(() -> calls++);
            var engine = new WorkEngine(
                    own,
                    new SoftmaxTrainer(network.clock),
                    new Town.Folder(),
                    network.clock,
                    () -> true,
                    (who, role, event) -> {});
            var work = new ProjectWork(own, engine, this, List.of(), network.clock, console);
            stakes = new AutoJoiner(
                            own,
                            work,
                            this,
                            JoinPolicy.candidates(List.of(), this),
                            JoinPolicy.parse("0", maxStake),
                            console)
                    .stakesAt(court);
            var models = new ModelPool(
                    (definition, parameters, blobs) -> {
                        loads++;
                        for (BlobRef blob :
                                ((ModelManifest) definition).frozen().values()) {
                            blobs.read(blob).toCompletableFuture().join();
                            afterBlob.run();
                        }
                        return model;
                    },
                    1L << 30,
                    Runnable::run);
            seller = new AutoSeller(
                    own,
                    stakes,
                    AutoMarkets.policy(Optional.of(court), price).orElseThrow(),
                    models,
                    network.clock,
                    console);
            jury = new AutoJury(
                    own,
                    court,
                    stakes,
                    work,
                    (key, limit) -> List.of(models.examiner(own, key, limit)),
                    seller::stop,
                    console);
            machines.add(this);
        }

        @Override
        public List<String> names() {
            return names;
        }

        @Override
        public SigningKey signer(String name) {
            return key(name);
        }

        Hash address() {
            return stakes.seller().identity().address();
        }

        AccountState account() {
            return network.result(client.account(address())).state();
        }

        boolean serves(MarketClient market) {
            return market.state().ranking().stream()
                    .anyMatch(row -> row.getKey().equals(address()));
        }

        void kill() {
            seller.close();
            jury.close();
            machines.remove(this);
        }
    }

    /** Workers have an invitation's default grant. */
    SellingNetwork() {
        this(KnownVersions.latest(), List.of());
    }

    /** A network of release 0.5, whose guardian is the buyer. */
    static SellingNetwork atVersion5() {
        var law = new TreeMap<>(LawCodec.toText(Law.FIRST));
        law.put("rules-version", "5");
        law.put("enactment-notice", "20s");
        return new SellingNetwork(LawCodec.fromText(law), List.of(BUYER.identity()));
    }

    private SellingNetwork(Law law, List<Identity> guardians) {
        var funds = new TreeMap<>(Map.of(BUYER.identity(), Amount.ofTokens(10_000)));
        NODE.forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(20_000)));
        List.of("solver-11", "solver-12").forEach(name -> funds.put(key(name).identity(), Amount.ofTokens(600)));
        var genesis = new Genesis(
                "selling", law, 10_080, funds, Tables.empty(), key("treasury").identity(), guardians);
        network = new VirtualNetwork(genesis);
        client = connect(() -> {});
        court = NetworkCourt.of(genesis).orElseThrow();
    }

    /** The virtual gateway knows only the law of the genesis, so this adds the one that is in force. */
    private NetworkClient connect(Runnable onCall) {
        GatewayApi real = network.gateway();
        var gateway = (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    onCall.run();
                    if (enacted.isPresent() && method.getName().equals("getNetwork")) {
                        return real.getNetwork(GetNetworkRequest.getDefaultInstance())
                                .thenApply(answer -> answer.toBuilder()
                                        .setLaw(LawCodec.toProto(enacted.get().at(answer.getNowMillis())))
                                        .build());
                    }
                    try {
                        return method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getTargetException();
                    }
                });
        return new NetworkClient(gateway, Witness.NONE, network.clock);
    }

    /** Returns when the version is in force. */
    void enactVersion6() {
        NetworkInfo info = network.result(client.network());
        ProcessId constitution = info.owned(Kind.CONSTITUTION, info.id());
        var upgrade = new ConstitutionCommand.ProposeAmendment(
                "Upgrade",
                "All nodes are ready.",
                "",
                new TreeMap<>(Map.of("rules-version", 6L)),
                Optional.empty(),
                Optional.empty());
        network.result(client.submit(BUYER, constitution, upgrade));
        network.result(client.submit(BUYER, constitution, new ConstitutionCommand.GiveOpinion(1, true, "Yes.")));
        enacted = Optional.of(((ConstitutionState) network.state(constitution)).laws());
        run(40);
    }

    static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    /** It judges, and is too dear to sell. */
    Machine node() {
        return new Machine(NODE, "1000000", "", HONEST);
    }

    /** @param number 1 or 2 */
    Machine worker(int number, String maxStake, MarketModel model) {
        return new Machine(List.of("solver-1" + number), SellerPolicy.AUTO_PRICE, maxStake, model);
    }

    Machine workerAt(int number, String price) {
        return new Machine(List.of("solver-1" + number), price, "", HONEST);
    }

    /** Stores the description of a model with these weights, but not the weights. */
    SoldFunction function(Map<String, BlobRef> weights) {
        var schema = new ExampleSchema(new ExampleSchema.Tokens(4, 32), new ExampleSchema.Classes(2));
        return described(new MarketFunction.Model(new ModelManifest("hash", schema, Map.of(), weights, Map.of(), 1, 1))
                .toBytes());
    }

    SoldFunction described(byte[] description) {
        return SoldFunction.of(network.result(client.putBlob(BUYER, description)), List.of());
    }

    /** With a buyer's default terms. */
    MarketClient market(SoldFunction function) {
        return MarketClient.create(
                client,
                BUYER,
                new MarketDirectory(client, court)
                        .defaultTerms(function, BUYER.identity().address()));
    }

    MarketClient market() {
        return market(function(Map.of()));
    }

    /** Gives each machine its turns, at the pace of {@link AutoMarkets}. */
    void run(int seconds) {
        for (int passed = 0; passed < seconds; passed += 2) {
            for (Machine machine : machines) {
                machine.seller.turn();
                machine.jury.turn(machine.names.equals(NODE) || machine.seller.sawJob());
            }
            network.elapse(2_000);
        }
    }
}
