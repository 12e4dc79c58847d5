package computer.autonet.app.demo;

import computer.autonet.adapter.chain.AnchorClient;
import computer.autonet.adapter.chain.AnvilSettings;
import computer.autonet.adapter.chain.BridgeConnection;
import computer.autonet.adapter.chain.BridgeFunds;
import computer.autonet.adapter.chain.ProjectContracts;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.bridge.BridgeSetup;
import computer.autonet.cli.progress.Screen;
import computer.autonet.engine.bridge.BridgeLoop;
import computer.autonet.engine.bridge.BridgeRelayer;
import computer.autonet.engine.bridge.BridgeSigner;
import computer.autonet.engine.bridge.BridgeVoter;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.EvmWords;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.bridge.BridgeProofs;
import computer.autonet.service.bridge.ProjectPublisher;
import computer.autonet.service.node.Node;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.Session;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The part of {@code demo --chain} that runs a bridge beside the training, then withdraws a reward and publishes the model. */
final class ChainDemo implements AutoCloseable {
    private static final Duration TURN = Duration.ofSeconds(1);
    private static final Amount OUTSIDE = Amount.ofTokens(20_000);
    private static final String USER = "user";

    /** What ended on the chain; {@code withdrawn} is in ATN. */
    record Settled(
            String bridge,
            String contract,
            long finalCheckpoint,
            BigDecimal withdrawn,
            String recipient,
            int round,
            String matureModel,
            String projectContract) {
        String summary() {
            return "checkpoint " + finalCheckpoint + " is final; "
                    + Amount.parseTokens(withdrawn.toPlainString()).brief() + " ATN withdrawn by proof; model "
                    + Hash.ofHex(matureModel).brief() + " is mature on chain";
        }
    }

    private final Session session;
    private final Path folder;
    private final Screen screen;
    private final LocalBridge local;
    private final BridgeLoop loop;
    private @Nullable BridgeConnection relayer;
    private @Nullable BridgeLog bridge;

    ChainDemo(Node node, Path folder, Screen screen) {
        this.session = new Session(node.api(), new HostPort("localhost", 0), DemoParticipants.PATIENCE, () -> {});
        this.folder = folder;
        this.screen = screen;
        this.local = new LocalBridge(folder, AnvilSettings.installedProgram());
        this.loop = new BridgeLoop(why -> screen.line("bridge: %s", why));
    }

    /** Creates the bridge, unless a resumed demo has it, and starts its signers. They share one replay, since they share a machine. */
    void start(SigningKey owner) {
        BridgeLog log = new BridgeSetup(
                        local.deployment(), OUTSIDE, TURN, owner.identity().address())
                .run(session, owner, local.wallet(LocalBridge.FOUNDER), step -> screen.status("%s", step));
        bridge = new BridgeLog(log.source(), log.id());
        local.bond(log.last().contracts(), LocalBridge.SIGNERS);
        local.anvil().snapshot();
        BridgeConnection link = local.connect(log.last().contracts(), LocalBridge.FOUNDER);
        relayer = link;
        var chain = new AnchorClient(link, 1);
        var auditor = new CheckpointAuditor(log, chain);
        var signed = new WorkFolder(folder.resolve("signed"));
        for (String name : LocalBridge.SIGNERS) {
            loop.repeat(
                    TURN,
                    new BridgeSigner(
                            log,
                            chain,
                            auditor,
                            new BridgeVoter(session.client(), owner, log.id(), LocalBridge.key(name)),
                            signed)::turn);
        }
        loop.repeat(TURN, new BridgeRelayer(log, chain, 0)::turn);
        screen.line(
                "%s to the chain at %s, with 4 bonded signers",
                log.id().brief(), local.anvil().rpc());
    }

    /** The newest checkpoint that the signers have seen on the chain. */
    long lastEpoch() {
        return Objects.requireNonNull(bridge).read().lastEpoch();
    }

    /** Withdraws a participant's reward, and publishes the project's last round. */
    Settled settle(ProcessId project, int rounds, DemoParticipants.Player earner, Amount reward)
            throws InterruptedException {
        BridgeLog log = Objects.requireNonNull(bridge);
        try (BridgeConnection user = local.connect(log.read().contracts(), USER)) {
            var chain = new AnchorClient(user, 1);
            // A long training fills the contract's queue of pending checkpoints.
            local.anvil().passTime(chain.challengeSeconds() + 1);
            if (await(log, "the signers", BridgeState::isActive).withdrawals().isEmpty()) {
                session.submit(earner.key(), BridgeCommand.Withdraw.transfer(log.id(), user.address(), reward));
            }
            screen.line("%s withdraws its reward to %s", earner.name(), EvmWords.hex(user.address()));
            BridgeState anchored = await(
                    log,
                    "a checkpoint with the withdrawal and the last round",
                    state -> !state.withdrawals().isEmpty()
                            && state.latestRound(project.hash()) == rounds
                            && state.checkpoints().values().stream()
                                    .anyMatch(checkpoint -> checkpoint.leaves() == state.leafCount()));
            loop.close();
            screen.line("checkpoint %d is on the chain; skipping its challenge window of 7 days", anchored.lastEpoch());
            local.anvil().passTime(chain.challengeSeconds() + 1);
            screen.status("claiming the withdrawal and publishing the model");
            var funds = new BridgeFunds(user);
            long index = anchored.withdrawals().firstKey();
            if (!funds.isClaimed(index)) {
                new BridgeProofs(log, user).claim(index);
            }
            var published = new ProjectPublisher(session, log, user, project, folder.resolve("bridge"))
                    .record(Optional.empty(), false);
            return new Settled(
                    log.id().toString(),
                    EvmWords.hex(anchored.contracts().anchor()),
                    chain.lastFinalEpoch(),
                    new BigDecimal(funds.balance(user.address()).toString()),
                    EvmWords.hex(user.address()),
                    published.round().round(),
                    new ProjectContracts(user).matureModel(published.contract()).toHex(),
                    EvmWords.hex(published.contract()));
        }
    }

    private BridgeState await(BridgeLog log, String what, Predicate<BridgeState> reached) throws InterruptedException {
        screen.status("waiting for %s", what);
        long start = System.nanoTime();
        while (!reached.test(log.read())) {
            if (System.nanoTime() - start > DemoParticipants.PATIENCE.toNanos()) {
                throw CliException.ours(
                        "TIMED_OUT",
                        "the demo waited in vain for " + what,
                        "see the messages above, and start it in a new folder");
            }
            Thread.sleep(TURN.toMillis() / 4);
        }
        return log.last();
    }

    @Override
    public void close() {
        loop.close();
        Optional.ofNullable(relayer).ifPresent(BridgeConnection::close);
        local.close();
    }
}
