package computer.autonet.cli.bridge;

import static computer.autonet.adapter.chain.BridgeChainTools.assertReverts;
import static computer.autonet.cli.bridge.BridgeTerminal.BOB;
import static computer.autonet.cli.bridge.BridgeTerminal.address;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.adapter.chain.BlindEndpoint;
import computer.autonet.adapter.chain.BridgeChainTools;
import computer.autonet.adapter.chain.contract.AnchorBridge;
import computer.autonet.adapter.work.WorkFolder;
import computer.autonet.app.demo.LocalBridge;
import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.ExportSource;
import computer.autonet.audit.bridge.BridgeLog;
import computer.autonet.audit.bridge.CheckpointAuditor;
import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.MerkleTree;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.cli.Shell;
import computer.autonet.port.BridgeChain;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.BridgeWithdrawal;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.project.PhaseTimes;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.project.Recipe;
import computer.autonet.terminal.BridgeOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Attacks on a bridge and failures of it, against the real contracts. */
@Tag("contracts-long")
class BridgeAcceptanceTest {
    private static final Hash FORGED = Hash.digest("forged");

    private BridgedNetwork network;
    private BridgeTerminal terminal;

    @BeforeAll
    static void needsAnvil() {
        BridgeChainTools.anvilOrSkip();
    }

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        network = new BridgedNetwork(folder);
        terminal = network.terminal;
    }

    @AfterEach
    void stop() {
        network.close();
    }

    private void withdraw(int atn) {
        terminal.ok("bridge withdraw " + atn + " --as bob --to " + address("carol"));
    }

    private String watch(String wallet, String flags) {
        Shell.Ran ran = terminal.run(wallet, "bridge watch --once" + flags);
        return ran.out() + ran.err();
    }

    private Amount bond(String name) {
        return network.funds.bondOf(LocalBridge.key(name).ethereumAddress());
    }

    @Test
    void bridge12RestartsOfSignersRelayerAndChainAfterEveryStepChangeNothing() {
        network.restarts = true;
        network.roundTrip();
        assertThat(terminal.create(LocalBridge.SIGNERS).get("bridge").asText())
                .isEqualTo(network.log.id().toString());
        assertThat(network.funds.depositCount()).isEqualTo(2);
    }

    @Test
    void badProofsAndBadInputAreRefusedEachWithItsOwnError() {
        withdraw(40);
        network.anchor();
        var tree = MerkleTree.of(network.log.read().leaves());
        BridgeWithdrawal real = Tables.at(network.log.last().withdrawals(), 0L);
        assertReverts("CheckpointNotFinal(uint64)", () -> network.funds.claim(1, 0, real, tree));
        network.passChallengeWindow();
        assertReverts("WithdrawalForeign(uint256,address)", () -> BridgeChainTools.claimForeign(network.link));
        assertReverts(
                "WithdrawalProofInvalid(bytes32)",
                () -> network.funds.claim(
                        1, 0, new BridgeWithdrawal(real.payer(), real.recipient(), Amount.ofTokens(41), false), tree));
        network.funds.claim(1, 0, real, tree);
        assertReverts("AlreadyWithdrawn(uint64)", () -> network.funds.claim(1, 0, real, tree));

        Map.of(
                        "claim 7",
                        "WITHDRAWAL_UNKNOWN",
                        "deposit 0.5 --to bob",
                        "AMOUNT_INVALID",
                        "deposit 9999 --to bob",
                        "FUNDS_TOO_LOW",
                        "withdraw 1 --as bob --to 0x5fbDB2315678afecb367f032d93F642f64180aa3",
                        "ADDRESS_INVALID",
                        "withdraw 99999 --as bob --to " + address("carol"),
                        "INSUFFICIENT_FUNDS",
                        "show --bridge 00000000",
                        "BRIDGE_UNKNOWN",
                        "show --rpc SECRET",
                        "RPC_INVALID",
                        "exit",
                        "BRIDGE_OPEN",
                        "reseat --as bob",
                        "NOT_AUTHORISED",
                        "watch --referee",
                        "NOT_A_MEMBER")
                .forEach((line, code) -> assertThat(terminal.error("bridge " + line))
                        .startsWith(code)
                        .doesNotContain("SECRET"));
    }

    @Test
    void bridge10AnInventedDepositNeedsAQuorumAndThenStopsHonestSigners() throws Exception {
        BridgeChainTools.withInventedDeposit(terminal.local.anvil().rpc(), FORGED, url -> {
            try (BridgeChain lying =
                    BridgeCommands.readChain(url, network.log.last().contracts())) {
                network.signer("signer-1", lying).turn();
                network.turn();
                assertThat(network.log.read().votes()).hasSize(1);
                assertThat(network.balance(FORGED)).isEqualTo(Amount.ZERO);

                network.signer("signer-2", lying).turn();
                network.signer("signer-3", lying).turn();
            }
        });
        Certificate certificate = network.certify();
        assertThatThrownBy(() -> new CheckpointAuditor(network.log, network.chain).settle(certificate))
                .hasMessage("deposit 1 was credited, but is not on the chain");
    }

    private void assertAnOmittedRejectionIsNoticed() throws Exception {
        try (var endpoint = new BlindEndpoint(terminal.local.anvil().rpc());
                BridgeChain blind = BridgeCommands.readChain(
                        endpoint.url(), network.log.last().contracts())) {
            endpoint.drop(AnchorBridge.CHECKPOINTREJECTED_EVENT);
            assertThatThrownBy(blind::events)
                    .hasMessageStartingWith("HISTORY_INCOMPLETE")
                    .hasMessageContaining("a rejected checkpoint");
        }
    }

    @Test
    void bridge13AFalseCheckpointFallsWithItsChildAndNewSignersContinue() throws Exception {
        withdraw(40);
        Amount held = network.funds.held();
        AnchorRoots truth = new CheckpointAuditor(network.log, network.chain)
                .settle(network.certify())
                .roots(1, network.chain.checkpointAt(0));
        network.signer("signer-4", network.chain).turn();
        Hash parent = network.forge(
                new AnchorRoots(1, truth.parent(), truth.logRoot(), truth.stateRoot(), FORGED, truth.batchHash()));
        Hash child = network.forge(
                new AnchorRoots(2, parent, truth.logRoot(), truth.stateRoot(), FORGED, truth.batchHash()));
        terminal.ok("bridge send --atn 200 --ether 1 " + address("watcher"));

        assertThat(watch("watcher", "")).contains("its withdrawal root does not follow", "challenged checkpoint 1");
        assertThat(watch("referee-1", " --referee"))
                .contains("signed the verdict")
                .doesNotContain("rejected");
        assertThat(watch("referee-2", " --referee")).contains("rejected checkpoint 1");
        assertThat(watch("watcher", "")).contains("collected 200 ATN");
        assertAnOmittedRejectionIsNoticed();

        assertThat(Stream.of(parent, child).map(network.chain::status))
                .containsOnly(Optional.of(AnchorStatus.REJECTED));
        assertThat(LocalBridge.SIGNERS.stream().map(this::bond))
                .containsExactly(Amount.ZERO, Amount.ZERO, Amount.ZERO, BridgeSetup.BOND);
        assertThat(network.onChain("watcher")).isEqualTo(Amount.ofTokens(950));
        assertThat(network.funds.held()).isEqualTo(held);
        assertThat(terminal.ok("bridge show").get("status").asText()).startsWith("halted");

        terminal.local.bond(network.log.last().contracts(), List.of(LocalBridge.STANDBY));
        BridgeChainTools.recover(
                terminal.local.anvil(),
                network.link,
                SignerSet.of(1, LocalBridge.addresses(Stream.of("signer-4", LocalBridge.STANDBY)), BridgeSetup.BOND));
        terminal.ok("bridge reseat --as alice");
        network.until(state -> state.lastCheckpoint().equals(truth.id(state.contracts())));
        assertAnOmittedRejectionIsNoticed();
        network.passChallengeWindow();
        assertThat(terminal.ok("bridge claim 0").get("paid").asText()).isEqualTo("40");
    }

    @Test
    void bridge13ATrueCheckpointSurvivesAChallengeAndAStaleOneDoesNot() {
        network.anchor();
        withdraw(40);
        network.anchor();
        terminal.ok("bridge send --atn 200 " + address("relayer"));
        network.chain.challenge(network.chain.checkpointAt(1));
        watch("referee-1", " --referee");
        assertThat(watch("referee-3", " --referee")).contains("confirmed checkpoint 1");
        network.passChallengeWindow();
        assertThat(network.chain.collectBonds().plus(network.onChain("relayer")))
                .isEqualTo(Amount.ZERO);

        network.forge(new CheckpointAuditor(network.log, network.chain)
                .verify(network.chain.checkpointAt(1))
                .roots(3, network.chain.checkpointAt(2)));
        assertThat(watch(LocalBridge.FOUNDER, "")).contains("older than that of its parent", "challenged checkpoint 3");
    }

    @Test
    void bridge13ACheckpointWithoutLogsCostsATenthOfTheBondsAndRefereesNeedNoNode() {
        String offline = " --export " + network.export("export");
        Hash id = network.forge(new AnchorRoots(1, network.chain.checkpointAt(0), FORGED, FORGED, FORGED, FORGED));
        assertThat(watch(LocalBridge.FOUNDER, offline))
                .contains("is unavailable")
                .doesNotContain("challenged");
        terminal.passDays(4);
        assertThat(watch(LocalBridge.FOUNDER, offline)).contains("challenged checkpoint 1");
        assertThat(watch("referee-1", " --referee" + offline)).doesNotContain("signed");
        terminal.passDays(2);
        String ruling = watch("referee-1", " --referee" + offline).replaceFirst("(?s).*( --ruling \\w+).*", "$1");
        watch("referee-2", " --referee" + offline + ruling);

        assertThat(network.chain.status(id)).contains(AnchorStatus.REJECTED);
        assertThat(LocalBridge.SIGNERS.stream().map(this::bond))
                .containsExactly(Amount.ofTokens(450), Amount.ofTokens(450), Amount.ofTokens(450), BridgeSetup.BOND);
    }

    @Test
    void bridge13AChallengedParentDoesNotShieldItsChildAndBothBondsReturn() {
        Hash parent = network.forge(new AnchorRoots(1, network.chain.checkpointAt(0), FORGED, FORGED, FORGED, FORGED));
        network.forge(new AnchorRoots(2, parent, FORGED, FORGED, FORGED, FORGED));
        terminal.passDays(4);
        assertThat(watch(LocalBridge.FOUNDER, ""))
                .contains("challenged checkpoint 1")
                .doesNotContain("challenged checkpoint 2");
        terminal.local.anvil().passTime(Duration.ofHours(60).toSeconds());
        assertThat(watch(LocalBridge.FOUNDER, "")).contains("challenged checkpoint 2");

        watch("referee-1", " --referee");
        assertThat(watch("referee-2", " --referee")).contains("rejected checkpoint 1");
        assertThat(watch(LocalBridge.FOUNDER, "")).contains("collected 200 ATN");
        terminal.passDays(4);
        assertThat(watch(LocalBridge.FOUNDER, "")).contains("collected 200 ATN");
        assertThat(network.chain.openChallenges()).isZero();
    }

    @Test
    void createWarnsWhenTooLittleIsOutsideForTheQuorumOfTheDao() {
        String create = "bridge create --as alice --time-scale 1 --signer " + address("signer-1") + " --referee "
                + address("referee-1") + " --outside ";
        assertThat(terminal.run(LocalBridge.FOUNDER, create + 3_999).err()).contains("warning", "quorum of 4000 ATN");
        assertThat(terminal.run(LocalBridge.FOUNDER, create + 4_000).err()).doesNotContain("quorum");
    }

    @Test
    void bridge08SeatsFollowTheBondsWithoutAnOperator() {
        BridgeState before = network.log.read();
        var next = SignerSet.of(
                1,
                LocalBridge.addresses(Stream.of("signer-2", "signer-3", "signer-4", LocalBridge.STANDBY)),
                BridgeSetup.BOND);
        assertReverts(
                "SeatNotBonded(address,uint256)",
                () -> network.chain.rotate(
                        next, before.signers(), LocalBridge.quorum(new Attestation.Rotation(next).digest(before))));
        terminal.passDays(30);
        terminal.ok("signer-1", "bridge bond --release");
        network.anchor();
        assertThat(network.chain.signers()).isEqualTo(before.signers());

        terminal.ok("bridge send --atn 500 " + address(LocalBridge.STANDBY));
        terminal.ok(LocalBridge.STANDBY, "bridge bond");
        network.anchor();
        assertThat(network.log.read().signers()).isEqualTo(next).isEqualTo(network.chain.signers());
        terminal.passDays(22);
        assertThat(terminal.ok("signer-1", "bridge bond --release")
                        .get("balance")
                        .asText())
                .isEqualTo("500");
    }

    @Test
    void bridge09ACircleReseatsOnlyWithAllRequiredApprovals() {
        String circle = terminal.ok(
                        "dao create --as alice --name stewards --charter circle --member alice --member bob --set signatures=2")
                .get("dao")
                .asText();
        String bridge = terminal.ok(
                        "second-founder",
                        "bridge create --as bob --outside 4000 --signer " + address("signer-1") + " --referee "
                                + address("referee-1") + " --steward " + circle + " --data-dir "
                                + terminal.folder.resolve("second"))
                .get("bridge")
                .asText();
        var log = new BridgeLog(network.log.source(), ProcessId.parse(bridge));
        String reseat = "bridge reseat --as alice --bridge " + bridge + " --standby " + address(LocalBridge.STANDBY);
        assertThat(terminal.error(reseat)).startsWith("INSUFFICIENT_FUNDS");
        terminal.ok("account transfer --as alice --to " + circle + " 1");
        String proposal = terminal.ok(reseat).get("proposal").asText();
        terminal.ok("circle approve " + proposal + " --as alice");
        assertThat(log.read().members().candidates()).hasSize(1);
        terminal.ok("circle approve " + proposal + " --as bob");
        network.tickUntil(() -> log.read().members().candidates().size() > 1);
        assertThat(log.last().members().candidates())
                .isEqualTo(LocalBridge.addresses(Stream.of("signer-1", LocalBridge.STANDBY)));
    }

    @Test
    void bridge11ASignerNeverSignsTwoCheckpointsForOneEpoch() {
        network.certify();
        new WorkFolder(terminal.folder.resolve("signed"))
                .save(
                        "checkpoint-" + address("signer-1").substring(2) + "-"
                                + network.log.read().lastCheckpoint().toHex(),
                        FORGED.toArray());
        assertThatThrownBy(network.signer("signer-1", network.chain)::turn).hasMessageStartingWith("ALREADY_SIGNED");
        assertThat(network.log.read().votes()).isEmpty();
    }

    @Test
    void bridge16VerifyNamesAChangedEntryAMissingLogAndAnEarlyEnd() throws IOException {
        Path early = network.export("early");
        assertThat(terminal.error("verify " + early)).contains("no final checkpoint yet");
        withdraw(40);
        network.anchor();
        network.passChallengeWindow();
        Path whole = network.export("whole");
        assertThat(terminal.ok("verify " + whole).get("holds").asBoolean()).isTrue();
        assertThat(terminal.error("verify " + early)).contains("final checkpoint 1 on the chain: the logs end before");

        String account = network.session.account(BOB.identity().address()).toString();
        Path log = whole.resolve("log").resolve(account.replace(':', '-'));
        byte[] bytes = Files.readAllBytes(log);
        bytes[bytes.length - 80] ^= 1;
        Files.write(log, bytes);
        assertThat(terminal.error("verify " + whole)).contains(account + " slot ");
        Files.delete(log);
        assertThat(terminal.error("verify " + whole)).contains(account, "missing");
        BridgeLog exported = BridgeOption.find(new ExportSource(new ExportFolder(whole)), "");
        assertThatThrownBy(() -> new CheckpointAuditor(exported, network.chain).verify(network.chain.checkpointAt(1)))
                .as("without the manifest")
                .hasMessageContaining(account + " is missing");
    }

    @Test
    void bridge14UsersOfADeadNetworkExitOnceFromAnExport() {
        withdraw(40);
        network.anchor();
        withdraw(5);
        String offline = " --export " + network.export("export");
        terminal.ok("bridge deposit 100 --to bob");
        network.stopCluster();
        terminal.passDays(61);

        String bob = terminal.ok("bridge wallet " + terminal.folder.resolve("own.json") + " --as bob" + offline)
                .get("address")
                .asText();
        assertThat(terminal.ok("bridge exit --address " + bob + offline)
                        .get("exited")
                        .asText())
                .isEqualTo("19960");
        assertThat(terminal.ok("bridge exit --address " + bob + offline)
                        .get("exited")
                        .asText())
                .isEqualTo("0");
        assertThat(network.funds.balance(ChainOptions.address(bob))).isEqualTo(Amount.ofTokens(19_960));
        assertThat(terminal.ok("carol", "bridge exit" + offline).get("claimed").asText())
                .isEqualTo("40");
        assertThat(terminal.ok("bridge exit" + offline).get("refunded").asText())
                .isEqualTo("100");
        assertThat(terminal.ok("bridge exit" + offline).get("refunded").asText())
                .isEqualTo("0");
        assertThat(network.funds.held()).as("alice's balance and stake").isEqualTo(Amount.ofTokens(14_000));
    }

    @Test
    void bridge15InvestmentsReachTheEscrowUpToTheAdvance() {
        var terms = new ProjectTerms(
                "funded",
                new Recipe("mlp", 8, 8, 10, 1, 100, 32, 10_000, 32),
                network.session.await(network.session.client().putBlob(BOB, new byte[5_000])),
                10,
                Amount.ofTokens(50),
                2,
                3,
                3,
                List.of(),
                1,
                PhaseTimes.each(600_000),
                false,
                0,
                666_666,
                0,
                Optional.empty(),
                Optional.empty());
        ProcessId project = network.session
                .submit(BOB, new AccountCommand.Create(new ProjectCommand.Found(BOB.identity(), terms)))
                .created()
                .get(0);
        String invest = "bridge invest 200 --project " + project + " --contract "
                + terminal.ok("carol", "bridge offer --project " + project)
                        .get("contract")
                        .asText();
        assertThat(terminal.ok(invest).get("forwarded").asText()).isEqualTo("50");
        terminal.passDays(8);
        assertThat(terminal.ok(invest).get("forwarded").asText()).isEqualTo("0");
        network.until(state -> state.deposits().size() == 2);
        assertThat(network.balance(project.hash())).isEqualTo(Amount.ofTokens(50));
        assertThat(terminal.error("bridge record --project " + project)).startsWith("NOT_FINAL");

        var invented = new Attestation.FinalRounds(List.of(new FinalRound(
                project.hash(), 1, terms.initialModel(), terms.initialModel(), terms.reward(), Amount.ZERO)));
        LocalBridge.SIGNERS.forEach(name -> network.voter(name).vote(network.log.read(), invented));
        network.certify();
        assertThatThrownBy(network::turn).hasMessage("leaf 0 is not a final round");

        // Unchallenged, the invented round stands in for a trained one.
        Hash leaves = MerkleTree.of(network.log.read().leaves()).root();
        network.forge(new AnchorRoots(1, network.chain.checkpointAt(0), FORGED, FORGED, leaves, FORGED));
        terminal.passDays(8);
        String record = "bridge record --project " + project;
        assertThat(terminal.ok("carol", record).toString())
                .contains("\"roundsRecorded\":1", "\"mature\":true", "\"forwarded\":\"50\"");
        assertThat(terminal.ok("carol", record).toString())
                .contains("\"roundsRecorded\":0", "\"mature\":true", "\"forwarded\":\"0\"");
    }
}
