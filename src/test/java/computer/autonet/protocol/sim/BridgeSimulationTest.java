package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.MerkleTree;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.bridge.AnchorRoots;
import computer.autonet.protocol.bridge.AnchorStatus;
import computer.autonet.protocol.bridge.Attestation;
import computer.autonet.protocol.bridge.BridgeCommand;
import computer.autonet.protocol.bridge.BridgeContracts;
import computer.autonet.protocol.bridge.BridgeMembers;
import computer.autonet.protocol.bridge.BridgeRules;
import computer.autonet.protocol.bridge.BridgeState;
import computer.autonet.protocol.bridge.BridgeTerms;
import computer.autonet.protocol.bridge.ChainEvent;
import computer.autonet.protocol.bridge.FinalRound;
import computer.autonet.protocol.bridge.SignerSet;
import computer.autonet.protocol.bridge.WithdrawalFrontier;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.market.ChainBeneficiary;
import computer.autonet.protocol.market.MarketCommand;
import computer.autonet.protocol.market.MarketRules;
import computer.autonet.protocol.market.MarketTerms;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Outcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bridge's rules on virtual time, with a list of events in place of the chain. */
class BridgeSimulationTest {
    private static final Amount FUNDS = Amount.ofTokens(1_000);
    private static final Amount OUTSIDE = Amount.ofTokens(300);
    private static final Hash ROOT = Hash.digest("root");
    private static final List<Secp256k1Key> KEYS = IntStream.range(0, 6)
            .mapToObj(i -> Secp256k1Key.ofSeed(Hash.digest("key " + i).toArray()))
            .toList();
    private static final Bytes ADDRESS = KEYS.get(5).ethereumAddress();
    private static final List<Identity> PEOPLE = IntStream.range(0, 6)
            .mapToObj(i -> new Identity(Hash.digest("person " + i)))
            .toList();
    private static final BridgeTerms TERMS = new BridgeTerms(
            new BridgeContracts(1, 0, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS, ADDRESS),
            ROOT,
            OUTSIDE,
            Amount.ofTokens(5),
            4,
            1_000,
            1,
            PEOPLE.get(0).address());

    private static List<Bytes> addresses(int from, int to) {
        return KEYS.subList(from, to).stream()
                .map(Secp256k1Key::ethereumAddress)
                .sorted()
                .toList();
    }

    private static BridgeMembers members(long number, int firstKey) {
        return new BridgeMembers(
                SignerSet.of(number, addresses(firstKey, firstKey + 4), TERMS.bond()),
                addresses(0, 5),
                List.of(ADDRESS));
    }

    private static final class Run {
        final World world;
        final List<Party> parties;
        final ProcessId bridge;

        Run(long seed, World.Faults faults, int version) {
            world = new World(
                    seed,
                    PEOPLE,
                    FUNDS,
                    PEOPLE.subList(0, 1),
                    faults,
                    Law.FIRST.with(Parameter.RULES_VERSION, version).with(Parameter.ENACTMENT_NOTICE, 20_000),
                    false);
            parties = PEOPLE.stream()
                    .map(who -> new Party(world, who, Party.Vices.NONE))
                    .toList();
            bridge = ProcessId.created(BridgeRules.KIND, world.account(PEOPLE.get(0)), 0, 0);
        }

        static Run active() {
            return active(2);
        }

        static Run active(int version) {
            var run = new Run(1, World.Faults.NONE, version);
            run.found();
            assertThat(run.report(run.supply())).isEmpty();
            run.pass(2_000);
            return run;
        }

        void pass(long millis) {
            long until = world.nowMillis() + millis;
            world.after(millis, () -> {});
            while (world.step(until)) {
                // every step checks its invariants
            }
        }

        /** Returns the refusal, or an empty text. */
        String send(int party, ProcessId target, Command command) {
            Optional<Outcome> outcome;
            do {
                outcome = parties.get(party).act(target, command);
                pass(200);
            } while (outcome.isEmpty());
            return outcome.get() instanceof Outcome.Refused refused
                    ? refused.refusal().toString()
                    : "";
        }

        String send(int party, AccountCommand command) {
            return send(party, world.account(PEOPLE.get(party)), command);
        }

        String found() {
            return send(0, BridgeCommand.Found.create(PEOPLE.get(0), TERMS, members(0, 0)));
        }

        ChainEvent supply() {
            return new ChainEvent.Deposited(0, bridge.hash(), Amount.ofTokens(5_700));
        }

        BridgeState state() {
            return world.read(bridge, BridgeState.class).orElse(BridgeState.NONE);
        }

        Amount balance(Hash owner) {
            return ((AccountState) world.host(world.owned(Kind.ACCOUNT, owner)).domain()).balance();
        }

        String vote(int key, Attestation statement) {
            return send(
                    key,
                    bridge,
                    BridgeCommand.Attest.signed(bridge, state(), statement, KEYS.get(key), PEOPLE.get(key)));
        }

        String quorum(Attestation statement) {
            return vote(1, statement) + vote(2, statement) + vote(3, statement);
        }

        String report(ChainEvent... events) {
            return quorum(new Attestation.Events(state().nextEvent(), List.of(events)));
        }

        Attestation.Checkpoint checkpoint(Hash withdrawalRoot) {
            return new Attestation.Checkpoint(
                    new AnchorRoots(
                            state().lastEpoch() + 1, state().lastCheckpoint(), ROOT, ROOT, withdrawalRoot, ROOT),
                    state().leafCount());
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6})
    void bridge04EachDepositIsCreditedOnceDespiteCrashesAndALyingSigner(long seed) {
        var run = new Run(seed, World.Faults.MANY, 2 + (int) seed % 2);
        Hash user = PEOPLE.get(4).address();
        Hash liar = PEOPLE.get(3).address();
        List<ChainEvent> chain = new ArrayList<>(List.of(run.supply()));
        assertThat(run.found()).isEmpty();
        for (int step = 0; step < 500 && run.state().nextEvent() < 13; step++) {
            if (chain.size() < 13 && run.world.chance(25)) {
                chain.add(new ChainEvent.Deposited(chain.size(), user, Amount.ofTokens(7)));
                run.send(4, BridgeCommand.Withdraw.transfer(run.bridge, ADDRESS, Amount.ofTokens(3)));
            }
            int next = (int) run.state().nextEvent();
            int signer = run.world.random.nextInt(4);
            run.vote(
                    signer,
                    new Attestation.Events(
                            next,
                            signer == 3
                                    ? List.of(new ChainEvent.Deposited(next, liar, OUTSIDE))
                                    : chain.subList(next, chain.size())));
        }
        run.world.calm();
        run.pass(120_000);
        run.report(new ChainEvent.Claimed(0));

        Amount withdrawn = Amount.ofTokens(3L * run.state().withdrawals().size());
        assertThat(withdrawn.isZero()).isFalse();
        assertThat(run.balance(user)).isEqualTo(FUNDS.plus(Amount.ofTokens(84)).minus(withdrawn));
        assertThat(run.balance(liar)).isEqualTo(FUNDS);
        assertThat(run.balance(run.bridge.hash()))
                .isEqualTo(run.state().reserve())
                .isEqualTo(Amount.ofTokens(216).plus(withdrawn));
        var invariants = new MoneyInvariants(run.world);
        invariants.assertLocksEnd(held -> true);
        invariants.assertPaymentsCovered(run.bridge);
        invariants.assertBounded(run.bridge, 8_000, 2 * Attestation.MAX_ITEMS);
        run.world.all().forEach(Host::verify);
        run.parties.forEach(Party::checkReceipts);
    }

    @Test
    void bridge01ANetworkOfVersion1GetsABridgeAfterEnactingVersion2() {
        var run = new Run(1, World.Faults.NONE, 1);
        assertThat(run.found()).contains("needs version 2", "law propose");
        assertThat(run.send(1, BridgeCommand.Withdraw.transfer(run.bridge, ADDRESS, OUTSIDE)))
                .contains("needs version 2");

        ProcessId constitution = run.world.constitution();
        run.send(
                0,
                constitution,
                new ConstitutionCommand.ProposeAmendment(
                        "Upgrade",
                        "b",
                        "",
                        new TreeMap<>(Map.of("rules-version", 2L)),
                        Optional.empty(),
                        Optional.empty()));
        var amendment = run.world
                .read(constitution, ConstitutionState.class)
                .orElseThrow()
                .amendments()
                .firstKey();
        run.send(0, constitution, new ConstitutionCommand.GiveOpinion(amendment, true, ""));
        run.pass(60_000);

        assertThat(run.found()).isEmpty();
        assertThat(run.balance(run.bridge.hash())).isEqualTo(OUTSIDE);
        run.world.all().forEach(Host::verify);
    }

    @Test
    void bridge02AWithdrawalThatCannotBePaidCostsNothing() {
        Run run = Run.active();
        assertThat(run.send(4, BridgeCommand.Withdraw.transfer(run.bridge, Bytes.of(new byte[20]), OUTSIDE)))
                .startsWith("INVALID_ARGUMENT");
        run.send(4, BridgeCommand.Withdraw.transfer(new ProcessId(BridgeRules.KIND, ROOT), ADDRESS, OUTSIDE));
        run.report(new ChainEvent.Closed());
        run.send(4, BridgeCommand.Withdraw.transfer(run.bridge, ADDRESS, OUTSIDE));

        assertThat(run.state().withdrawals()).isEmpty();
        assertThat(run.balance(PEOPLE.get(4).address())).isEqualTo(FUNDS);
    }

    @Test
    void bridge03OnlySeatedKeysVoteAndNobodyCanReplayTheirVotes() {
        Run run = Run.active();
        var report = new Attestation.Events(1, List.of(new ChainEvent.Closed()));
        assertThat(run.vote(5, report)).startsWith("NOT_A_MEMBER");
        assertThat(run.vote(0, new Attestation.RefereeRuling(ROOT))).startsWith("NOT_A_MEMBER");
        assertThat(run.send(
                        5,
                        run.bridge,
                        BridgeCommand.Attest.signed(run.bridge, run.state(), report, KEYS.get(0), PEOPLE.get(0))))
                .startsWith("BAD_SIGNATURE");
        assertThat(run.send(5, run.bridge, new BridgeCommand.Attest(report, Bytes.EMPTY, Bytes.EMPTY)))
                .startsWith("BAD_SIGNATURE");
        assertThat(run.vote(0, report) + run.vote(1, report)).isEmpty();
        assertThat(run.vote(1, report)).startsWith("ALREADY_DONE");
        assertThat(run.state().closed()).isFalse();
    }

    @Test
    void bridge05AQuorumCannotRepeatADepositOrExceedTheReserve() {
        Run run = Run.active();
        var deposit = new ChainEvent.Deposited(1, ROOT, Amount.ofTokens(100));
        assertThat(run.report(deposit)).isEmpty();
        assertThat(run.report(deposit)).startsWith("INVALID_ARGUMENT");
        assertThat(run.report(new ChainEvent.Deposited(2, ROOT, Amount.ofTokens(201))))
                .startsWith("INVALID_ARGUMENT");
        assertThat(run.balance(ROOT)).isEqualTo(deposit.amount());
    }

    @Test
    void bridge05ADepositThatOvertakesTheFoundersPaymentIsCreditedLater() {
        var run = new Run(1, World.Faults.NONE, 2);
        ProcessId founder = run.world.account(PEOPLE.get(0));
        run.parties.get(0).act(founder, BridgeCommand.Found.create(PEOPLE.get(0), TERMS, members(0, 0)));
        run.world.host(founder).downUntilMillis = run.world.nowMillis() + 5_000;
        run.pass(200);
        assertThat(run.report(new ChainEvent.Deposited(0, ROOT, Amount.ofTokens(5_700))))
                .as("another bridge's contract")
                .startsWith("INVALID_ARGUMENT");
        run.report(run.supply(), new ChainEvent.Deposited(1, ROOT, OUTSIDE));
        assertThat(run.state().deferred()).containsEntry(ROOT, OUTSIDE);

        run.pass(10_000);
        run.report(new ChainEvent.Claimed(0));
        assertThat(run.balance(ROOT)).isEqualTo(OUTSIDE);
        assertThat(run.state().deferred()).isEmpty();
    }

    @Test
    void bridge06ARejectedEpochIsDueAgainWithItsOriginalTime() {
        Run run = Run.active();
        long due = run.state().dueMillis();
        assertThat(run.vote(0, run.checkpoint(ROOT))).startsWith("COMMITMENT_MISMATCH");
        Attestation.Checkpoint checkpoint =
                run.checkpoint(MerkleTree.of(List.of()).root());
        run.quorum(checkpoint);
        assertThat(run.state().signed()).contains(checkpoint);

        run.report(new ChainEvent.Anchored(1, ROOT, 9), new ChainEvent.StatusChanged(1, AnchorStatus.REJECTED));
        assertThat(run.vote(0, checkpoint)).startsWith("WRONG_PHASE");
        run.report(new ChainEvent.Seated(members(1, 1).signers()));
        assertThat(run.vote(4, checkpoint)).isEmpty();
        assertThat(run.state().dueMillis()).isEqualTo(due);
    }

    @Test
    void bridge07ARoundGetsOneLeaf() {
        Run run = Run.active();
        var round = new FinalRound(ROOT, 1, new BlobId(ROOT), new BlobId(ROOT), FUNDS, Amount.ZERO);
        assertThat(run.vote(0, new Attestation.FinalRounds(List.of(round, round))))
                .startsWith("WRONG_PHASE");
        assertThat(run.quorum(new Attestation.FinalRounds(List.of(round)))).isEmpty();
        assertThat(run.vote(0, new Attestation.FinalRounds(List.of(round)))).startsWith("WRONG_PHASE");
        assertThat(run.state().leaves()).containsExactly(round.leaf(0));
    }

    @Test
    void bridge08OnlyCandidatesAreRotatedIn() {
        Run run = Run.active();
        assertThat(run.vote(0, new Attestation.Rotation(members(1, 2).signers())))
                .startsWith("WRONG_PHASE");
        assertThat(run.vote(0, new Attestation.Rotation(members(1, 1).signers())))
                .isEmpty();
    }

    @Test
    void bridge09OnlyTheStewardReseatsAndOlderSeatingsDoNotUndoIt() {
        Run run = Run.active();
        run.send(4, BridgeCommand.Reseat.lock(run.bridge, members(2, 1)));
        assertThat(run.state().members()).isEqualTo(members(0, 0));

        run.send(0, BridgeCommand.Reseat.lock(run.bridge, members(2, 1)));
        assertThat(run.report(new ChainEvent.Seated(members(1, 0).signers()))).isEmpty();
        assertThat(run.state().members()).isEqualTo(members(2, 1));
        assertThat(run.balance(PEOPLE.get(0).address())).isEqualTo(FUNDS.minus(OUTSIDE));
    }

    /** A market of person 5 whose account holds royalties for an address behind this bridge. */
    private static ProcessId marketWithRoyalties(Run run, ProcessId bridge) {
        var terms = new MarketTerms(
                new ProcessId(Kind.PROJECT, ROOT),
                new ProcessId(Kind.COURT, ROOT),
                200_000,
                ROOT,
                Optional.of(new ChainBeneficiary(bridge, ADDRESS)),
                Amount.ZERO,
                60_000,
                60_000,
                Optional.empty(),
                false,
                List.of(),
                Optional.empty());
        run.send(5, new AccountCommand.Create(new MarketCommand.Found(PEOPLE.get(5), terms, Optional.empty())));
        ProcessId market = ProcessId.created(MarketRules.KIND, run.world.account(PEOPLE.get(5)), 0, 0);
        run.send(5, new AccountCommand.Transfer(market.hash(), OUTSIDE));
        return market;
    }

    private static void forward(Run run, ProcessId market, long tokens) {
        assertThat(run.send(4, market, new MarketCommand.ForwardRoyalty(Amount.ofTokens(tokens))))
                .isEmpty();
        run.pass(2_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void market09Bridge02RoyaltiesBehindAClosedBridgeGoToTheBeneficiaryFromRulesVersion3(int version) {
        Run run = Run.active(version);
        ProcessId market = marketWithRoyalties(run, run.bridge);
        forward(run, market, 100);
        assertThat(run.state().withdrawals()).hasSize(1);
        run.report(new ChainEvent.Closed());
        forward(run, market, 200);
        assertThat(run.balance(version == 2 ? market.hash() : ROOT)).hasToString("200");
        run.world.all().forEach(Host::verify);
    }

    @Test
    void market09Bridge02TheBeneficiaryGetsNothingUntilAnInactiveBridgeIsThirtyDaysOverdue() {
        Run run = Run.active(3);
        ProcessId market = marketWithRoyalties(run, run.bridge);
        run.report(new ChainEvent.Anchored(1, ROOT, 9), new ChainEvent.StatusChanged(1, AnchorStatus.REJECTED));
        run.pass(Duration.ofDays(29).toMillis());
        forward(run, market, 300);
        assertThat(run.balance(market.hash())).isEqualTo(OUTSIDE);
        run.pass(Duration.ofDays(1).toMillis());
        forward(run, market, 300);
        assertThat(run.balance(ROOT)).isEqualTo(OUTSIDE);
        new MoneyInvariants(run.world).assertReleasedBy(market);
    }

    @Test
    void market09Bridge02RoyaltiesDoNotEnterABridgeWhoseSignersHaveLeft() {
        Run run = Run.active(3);
        ProcessId market = marketWithRoyalties(run, run.bridge);
        run.pass(run.state().dueMillis()
                - run.world.nowMillis()
                + Duration.ofDays(31).toMillis());
        assertThat(run.state().isActive()).isTrue();
        forward(run, market, 300);
        assertThat(run.state().withdrawals()).isEmpty();
        assertThat(run.balance(ROOT)).isEqualTo(OUTSIDE);
    }

    @Test
    void market09RoyaltiesForABridgeThatDoesNotExistGoToTheBeneficiary() {
        var run = new Run(1, World.Faults.NONE, 3);
        forward(run, marketWithRoyalties(run, run.bridge), 300);
        assertThat(run.balance(ROOT)).isEqualTo(OUTSIDE);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void bridge06VotesStartFromTheLastSignedCheckpointFromRulesVersion3(int version) {
        Run run = Run.active(version);
        for (int epoch = 1; epoch <= 3; epoch++) {
            for (int i = 0; i < 3; i++) {
                run.send(4, BridgeCommand.Withdraw.transfer(run.bridge, ADDRESS, Amount.ofTokens(3)));
            }
            run.pass(2_000);
            assertThat(run.vote(0, run.checkpoint(ROOT))).startsWith("COMMITMENT_MISMATCH");
            Attestation.Checkpoint checkpoint =
                    run.checkpoint(MerkleTree.of(run.state().leaves()).root());
            assertThat(run.quorum(checkpoint)).isEmpty();
            run.report(new ChainEvent.Anchored(epoch, checkpoint.digest(run.state()), 9));
        }
        assertThat(run.state().frontier().map(WithdrawalFrontier::size))
                .isEqualTo(version == 2 ? Optional.empty() : Optional.of(9L));
        run.world.all().forEach(Host::verify);
    }
}
