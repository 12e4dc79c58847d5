package computer.autonet.cli.bridge;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.app.demo.LocalBridge;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.Shell;
import computer.autonet.client.NodeGateway;
import computer.autonet.engine.bridge.BridgeRelayer;
import computer.autonet.engine.bridge.BridgeSigner;
import computer.autonet.engine.bridge.BridgeVoter;
import computer.autonet.engine.governance.checkpoint.Certifier;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.Certification;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.terminal.GatewayLogSource;
import computer.autonet.terminal.Session;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.Patience;
import computer.autonet.testkit.TestSystems;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;

/** A network in memory with a bridge to anvil. Validators, signers and relayer act only when the test gives them a turn. */
final class BridgedNetwork implements AutoCloseable {
    private final ActorSystem system = TestSystems.classic("bridged");
    private final InMemoryNetwork network;
    private final Certifier validators;
    private final List<Runnable> duties = new ArrayList<>();

    final Session session;
    final BridgeTerminal terminal;
    final BridgeLog log;
    BridgeConnection link;
    AnchorClient chain;
    BridgeFunds funds;

    /** Whether signers, relayer and anvil are restarted after every duty that changed something. */
    boolean restarts;

    BridgedNetwork(Path folder) throws Exception {
        Materializer materializer = Materializer.createMaterializer(system);
        network = new InMemoryNetwork(BridgeTerminal.genesis(), materializer);
        session = new Session(
                new NodeGateway(network, materializer), Shell.NOWHERE, Duration.ofMinutes(2), List.of(), () -> {});
        terminal = new BridgeTerminal(folder, (place, timeout) -> session);
        validators = BridgeTerminal.validators(session);
        log = new BridgeLog(
                new GatewayLogSource(session),
                ProcessId.parse(
                        terminal.create(LocalBridge.SIGNERS).get("bridge").asText()));
        terminal.local.bond(log.read().contracts(), LocalBridge.SIGNERS);
        start();
        until(BridgeState::isActive);
    }

    private void start() {
        link = terminal.local.connect(log.last().contracts(), "relayer");
        chain = new AnchorClient(link, 1);
        funds = new BridgeFunds(link);
        duties.clear();
        Stream.concat(LocalBridge.SIGNERS.stream(), Stream.of(LocalBridge.STANDBY))
                .forEach(name -> duties.add(signer(name, chain)::turn));
        duties.add(new BridgeRelayer(log, chain, 0)::turn);
    }

    /** A reading connection through an endpoint that answers as another chain. */
    BridgeConnection asChain(long chainId, URI endpoint) {
        BridgeContracts at = log.last().contracts();
        return BridgeConnection.open(
                endpoint,
                new BridgeContracts(
                        chainId,
                        at.firstBlock(),
                        at.anchor(),
                        at.token(),
                        at.rounds(),
                        at.shards(),
                        at.tasks(),
                        at.rewards()),
                Optional.empty());
    }

    BridgeVoter voter(String name) {
        return new BridgeVoter(session.client(), BridgeTerminal.ALICE, log.id(), LocalBridge.key(name));
    }

    BridgeSigner signer(String name, BridgeChain endpoint) {
        return new BridgeSigner(
                log,
                endpoint,
                new CheckpointAuditor(log, endpoint),
                voter(name),
                new WorkFolder(terminal.folder.resolve("signed")));
    }

    void restart() {
        link.close();
        terminal.restartChain();
        start();
    }

    void turn() {
        for (int i = 0; i < duties.size(); i++) {
            long before = network.entries() + link.gasUsed();
            duties.get(i).run();
            if (restarts && network.entries() + link.gasUsed() != before) {
                restart();
            }
        }
    }

    void until(Predicate<BridgeState> reached) {
        for (int turns = 0; !reached.test(log.read()); turns++) {
            assertThat(turns).as("turns, in %s", log.last()).isLessThan(10);
            turn();
        }
    }

    /** Fires the processes' timers in order. */
    void tickUntil(BooleanSupplier reached) {
        while (!reached.getAsBoolean()) {
            assertThat(network.tickNext()).isTrue();
        }
    }

    /** Makes the next checkpoint due, and has the validators certify everything so far. */
    Certificate certify() {
        tickUntil(() -> log.read().open());
        network.pass(600_000);
        session.client().forgetClock();
        Supplier<Certification> state =
                () -> session.await(session.client().committee()).state().certification();
        long next = state.get().number();
        Patience.await("a certificate", 30, () -> {
            validators.turn();
            return state.get().number() > next;
        });
        network.pass(600_000);
        session.client().forgetClock();
        return state.get().last().orElseThrow().certificate();
    }

    void anchor() {
        long epoch = log.read().lastEpoch() + 1;
        certify();
        until(state -> state.lastEpoch() == epoch);
    }

    void passChallengeWindow() {
        terminal.passDays(8);
        until(state -> state.checkpoints().values().stream()
                .allMatch(checkpoint -> checkpoint.status() == AnchorStatus.FINAL));
    }

    /** Three of the four signers put a checkpoint on the chain, bypassing the process. */
    Hash forge(AnchorRoots roots) {
        Hash id = roots.id(log.last().contracts());
        chain.submit(roots, chain.signers(), LocalBridge.quorum(id));
        return id;
    }

    Amount balance(SigningKey owner) {
        return balance(owner.identity().address());
    }

    Amount balance(Hash owner) {
        return session.await(session.client().account(owner)).state().balance();
    }

    Amount onChain(String name) {
        return funds.balance(LocalBridge.key(name).ethereumAddress());
    }

    Path export(String name) {
        return new Exporter(log.source(), note -> {})
                .write(terminal.folder.resolve(name))
                .path();
    }

    /** Deposits 100 ATN for alice, who pays bob 70, who withdraws 40 to carol. Checks the sums after each step. */
    void roundTrip() {
        Amount alice = balance(BridgeTerminal.ALICE);
        Amount bob = balance(BridgeTerminal.BOB);
        terminal.ok("bridge deposit 100 --to alice");
        check(100, "on chain");
        until(state -> state.deposits().size() == 2);
        check(0, "credited");
        session.submit(
                BridgeTerminal.ALICE,
                new AccountCommand.Transfer(BridgeTerminal.BOB.identity().address(), Amount.ofTokens(70)));
        terminal.ok("bridge withdraw 40 --as bob --to " + BridgeTerminal.address("carol"));
        check(40, "waits for a checkpoint");
        anchor();
        check(40, "in checkpoint 1, final after");
        assertThat(terminal.error("bridge claim 0")).startsWith("NOT_FINAL");
        passChallengeWindow();
        check(40, "\"status\":\"final\"");
        terminal.ok("bridge claim 0");
        check(0, "paid");
        until(state -> Tables.at(state.withdrawals(), 0L).claimed());
        assertThat(terminal.error("bridge claim 0")).startsWith("ALREADY_DONE");

        assertThat(balance(BridgeTerminal.ALICE)).isEqualTo(alice.plus(Amount.ofTokens(30)));
        assertThat(balance(BridgeTerminal.BOB)).isEqualTo(bob.plus(Amount.ofTokens(30)));
        assertThat(onChain("carol")).isEqualTo(Amount.ofTokens(40));
        assertThat(onChain(LocalBridge.FOUNDER)).isEqualTo(Amount.ofTokens(3_900));
    }

    private void check(long underWay, String status) {
        if (restarts) {
            restart();
        }
        assertThat(funds.held().plus(balance(log.id().hash()))).isEqualTo(Amount.ofTokens(40_000 + underWay));
        assertThat(terminal.ok("bridge show").toString()).contains("\"sumsAgree\":true", status);
    }

    void stopCluster() {
        validators.close();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }

    @Override
    public void close() {
        stopCluster();
        link.close();
        terminal.close();
    }
}
