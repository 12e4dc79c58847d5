package computer.autonet.engine.governance.checkpoint;

import com.google.protobuf.ByteString;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.MemorySnapshot;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.WatchRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** A network whose committee has three members, over the real rules and logs, and what tests do in it. */
abstract class ThreeMembers {
    private final ActorSystem system = TestSystems.classic("certifier");
    final Materializer materializer = Materializer.createMaterializer(system);
    final List<SigningKey> members = List.of(key("a"), key("b"), key("c"));
    final Genesis genesis = genesis();
    final InMemoryNetwork network = new InMemoryNetwork(genesis, materializer);
    final NetworkClient client = new NetworkClient(new NodeGateway(network, materializer));
    final ProcessId committee = ProcessId.committee(genesis.networkId());
    final List<Certifier> running = new ArrayList<>();

    static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    private Genesis genesis() {
        var allocations = new TreeMap<Identity, Amount>();
        members.forEach(member -> allocations.put(member.identity(), Amount.ofTokens(1_000)));
        return new Genesis(
                "certified",
                Law.FIRST
                        .with(Parameter.CERTIFICATE_PAUSE, 1_000)
                        .with(Parameter.CERTIFICATE_TIME, 2_000)
                        .with(Parameter.CERTIFICATE_JUDGES, 1),
                1_000,
                Tables.copyOf(allocations),
                Tables.empty(),
                key("treasury").identity(),
                List.of());
    }

    static <T> T get(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    ProcessId account(SigningKey who) {
        return ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), who.identity().address());
    }

    @BeforeEach
    void enrolAll() {
        members.forEach(this::enrol);
    }

    void enrol(SigningKey member) {
        for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
            var register = AccountCommand.RegisterKey.derived(use, member, genesis.networkId(), 0);
            get(client.submit(member, account(member), register));
        }
        long now = get(client.network()).nowMillis();
        get(client.submit(member, account(member), CommitteeCommand.Enrol.stake(committee, Amount.ofTokens(500), now)));
    }

    @AfterEach
    void stop() {
        running.forEach(Certifier::close);
        system.terminate();
    }

    CommitteeState state() {
        return (CommitteeState) network.state(committee);
    }

    /** A node that shows each entry of one log with other events, or at another time. */
    GatewayApi lying(ProcessId log, UnaryOperator<Draft> lie) {
        var node = new NodeGateway(network, materializer);
        UnaryOperator<ByteString> forged = stored -> {
            SealedEntry entry = EntryCodec.read(log, Ids.bytes(stored));
            return Ids.bytes(EntryCodec.seal(log, lie.apply(entry.draft()), entry.previous())
                    .stored());
        };
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    Object asked = arguments == null ? "" : arguments[0];
                    if (asked instanceof WatchRequest request
                            && Ids.fromProto(request.getProcess()).equals(log)) {
                        return mapped(
                                node.watch(request),
                                shown -> shown.toBuilder()
                                        .setEntry(forged.apply(shown.getEntry()))
                                        .build());
                    }
                    if (asked instanceof ReadEntriesRequest request
                            && Ids.fromProto(request.getProcess()).equals(log)) {
                        return mapped(
                                node.readEntries(request),
                                shown -> shown.toBuilder()
                                        .setEntry(forged.apply(shown.getEntry()))
                                        .build());
                    }
                    return method.invoke(node, arguments);
                });
    }

    private <T> Flow.Publisher<T> mapped(Flow.Publisher<T> answers, UnaryOperator<T> change) {
        return JavaFlowSupport.Source.fromPublisher(answers)
                .map(change::apply)
                .runWith(JavaFlowSupport.Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), materializer);
    }

    static Draft changed(Draft draft, long timestampMillis, List<Event> events) {
        return new Draft(
                draft.slot(),
                draft.epoch(),
                timestampMillis,
                draft.law(),
                draft.input(),
                events,
                draft.bounced(),
                draft.extendedMillis(),
                draft.outbox(),
                draft.mark());
    }

    void pay() {
        get(client.submit(
                members.get(0),
                account(members.get(0)),
                new AccountCommand.Transfer(Hash.digest("x"), Amount.ofTokens(1))));
    }

    /** A machine that acts only when the test has it take a turn. */
    Certifier byHand(NetworkClient through, SigningKey... mine) {
        return byHand(through, new MemorySnapshot(), mine);
    }

    Certifier byHand(NetworkClient through, SnapshotStore disk, SigningKey... mine) {
        var certifier = new Certifier(through, () -> List.of(mine), () -> true, disk);
        running.add(certifier);
        return certifier;
    }

    void turns(Certifier certifier, String until, BooleanSupplier reached) {
        Patience.await(until, 15, () -> {
            // So it acts on what stands now, and proposes nothing of its own where a test is about to.
            Patience.await("it has the committee's log", 15, network::allCaughtUp);
            certifier.turn();
            return reached.getAsBoolean();
        });
    }
}
