package computer.autonet.audit;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.SealedEntry;
import computer.autonet.port.Evaluators;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountState;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.earnings.PayOrder;
import computer.autonet.protocol.earnings.Reason;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Tag;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.process.Payload;
import computer.autonet.protocol.process.RulesFeature;
import computer.autonet.protocol.program.Answer;
import computer.autonet.protocol.program.BondTerms;
import computer.autonet.protocol.program.Claim;
import computer.autonet.protocol.program.ProgramCommand;
import computer.autonet.protocol.program.ProgramRequest;
import computer.autonet.protocol.program.ProgramState;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs whose answers count once two of three people have computed the same (PROG-17), or nobody contests them (PROG-20). */
class AttestedProgramsTest {
    private static final SigningKey ALICE = KernelNetwork.key("alice");
    private static final SigningKey BOB = KernelNetwork.key("bob");
    private static final SigningKey CAROL = KernelNetwork.key("carol");
    private static final SigningKey MALLORY = KernelNetwork.key("mallory");

    private static final SigningKey EVE = KernelNetwork.key("eve");
    private static final SigningKey FRED = KernelNetwork.key("fred");
    private static final long HOUR = 3_600_000;

    private KernelNetwork network = new KernelNetwork(List.of(ALICE, EVE, FRED));
    private int sent;

    @TempDir
    private Path temp;

    private static String id(Hash hash) {
        return ProgramState.text(hash);
    }

    private DataItem item(Optional<ProcessId> target, String data, String... own) {
        List<Tag> tags = new ArrayList<>(List.of(new Tag("Data-Protocol", "ao")));
        for (int i = 0; i < own.length; i += 2) {
            tags.add(new Tag(own[i], own[i + 1]));
        }
        Bytes anchor = Bytes.of(String.format("%032d", ++sent).getBytes(StandardCharsets.US_ASCII));
        return DataItem.sign(
                ALICE,
                target.map(ProcessId::hash),
                Optional.of(anchor),
                tags,
                Bytes.of(data.getBytes(StandardCharsets.UTF_8)));
    }

    private Outcome found(String source, String attesters, String needed, String... more) {
        String lua = id(Evaluators.library("lua").orElseThrow().hash());
        List<String> tags = new ArrayList<>(List.of("Type", "Process", "On-Boot", "Data", "Module", lua));
        tags.addAll(List.of("Attesters", attesters, "Attestations", needed));
        tags.addAll(List.of(more));
        return network.offer(
                item(Optional.empty(), source, tags.toArray(String[]::new)).raw());
    }

    private static String three() {
        return Stream.of(ALICE, BOB, CAROL)
                .map(key -> id(key.identity().address()))
                .collect(Collectors.joining(", "));
    }

    private ProcessId spawn(String source) {
        ProcessId program = program(found(source, three(), "2"));
        network.settle();
        return program;
    }

    private ProcessId program(Outcome founded) {
        Bytes founding = ((ProgramCommand.Take)
                        ((Input.Signed) ((Outcome.Record) founded).draft().input()).command())
                .item()
                .raw();
        return ((MessageCodec.Accepted) MessageCodec.parse(founding)).target(network.genesis.networkId());
    }

    private ProgramState state(ProcessId program) {
        return network.state(program, ProgramState.class);
    }

    private Outcome attest(SigningKey key, ProcessId program, Hash result) {
        long slot = state(program).claim().map(Claim::slot).orElse(0L);
        Outcome outcome =
                network.offer(Claim.attest(key, program.hash(), slot, result).raw());
        network.settle();
        return outcome;
    }

    /** As an attester does who has the log, and nothing else. */
    private Hash computed(ProcessId program) {
        return new ClaimedResults(network, program)
                .next(state -> true)
                .orElseThrow()
                .digest();
    }

    private void attestByTwo(ProcessId program) {
        Hash result = computed(program);
        assertThat(attest(BOB, program, result)).isInstanceOf(Outcome.Record.class);
        assertThat(attest(CAROL, program, result)).isInstanceOf(Outcome.Record.class);
    }

    private Optional<Finding> problem() {
        Path folder = temp.resolve("export" + ++sent);
        new Exporter(network, line -> {}).write(folder);
        return new Verifier(new ExportFolder(folder)).verify().problem();
    }

    @Test
    void prog17WhatAProgramSaysCountsOnceEnoughHaveComputedIt() {
        ProcessId program = spawn("n = 0 Handlers.add('a', 'Add', function(m) n = n + 1 Spawn('"
                + id(Evaluators.library("lua").orElseThrow().hash()) + "', {}) end)");
        assertThat(state(program).answered()).isZero();
        attestByTwo(program);
        assertThat(state(program).answered()).isEqualTo(1);

        network.offer(item(Optional.of(program), "", "Action", "Add").raw());
        network.settle();
        int processes = network.processes().size();
        Hash result = computed(program);
        attest(BOB, program, result);
        assertThat(((Outcome.Refused) attest(BOB, program, Hash.digest("another")))
                        .refusal()
                        .code())
                .as("each says it once")
                .isEqualTo(Code.ALREADY_DONE);
        // Whoever is not named sends a message like any other.
        attest(MALLORY, program, result);
        assertThat(state(program).answered()).isEqualTo(1);
        assertThat(network.processes()).as("nothing has left the program").hasSize(processes);
        attest(ALICE, program, result);
        assertThat(state(program).answered()).isEqualTo(2);
        assertThat(network.processes()).hasSize(processes + 1);
        assertThat(problem()).isEmpty();
    }

    @Test
    void prog17AFalseResultNeverCountsAndMakesRoomForTheRightOne() {
        ProcessId program = spawn("n = 0 Handlers.add('a', 'Add', function(m) n = n + 1 print(n) end)");
        attestByTwo(program);
        network.offer(item(Optional.of(program), "", "Action", "Add").raw());
        var gift = new Answer(1, "", Bytes.of(new byte[] {'{', '}'}), false, List.of(), List.of());
        var forged = new Input.Computed(
                new ProgramRequest.Computed(1, List.of(gift), state(program).root(), Optional.empty()));
        assertThat(network.handle(program, forged)).isInstanceOf(Outcome.Record.class);
        ClaimedResults.Checked checked =
                new ClaimedResults(network, program).next(state -> true).orElseThrow();
        assertThat(checked.agrees()).isFalse();
        assertThat(network.offer(Claim.attest(BOB, program.hash(), checked.slot(), checked.digest())
                        .raw()))
                .isInstanceOf(Outcome.Record.class);
        assertThat(network.offer(Claim.attest(CAROL, program.hash(), checked.slot(), checked.digest())
                        .raw()))
                .isInstanceOf(Outcome.Record.class);
        assertThat(network.handle(program, forged)).as("the same once more").isInstanceOf(Outcome.Stale.class);
        // An honest host takes over.
        network.settle();
        assertThat(state(program).answered()).isEqualTo(1);
        assertThat(computed(program)).isEqualTo(checked.digest());
        attestByTwo(program);
        assertThat(state(program).answered()).isEqualTo(2);
        assertThat(problem()).as("a claim that never counted harms nobody").isEmpty();
    }

    @Test
    void prog17AuditsFindWhatAttestersHaveAgreedToWrongly() {
        ProcessId program = spawn("n = 0");
        attestByTwo(program);
        network.offer(item(Optional.of(program), "", "Action", "Add").raw());
        var gift = new Answer(1, "", Bytes.of(new byte[] {'{', '}'}), false, List.of(), List.of());
        var forged =
                new ProgramRequest.Computed(1, List.of(gift), state(program).root(), Optional.empty());
        network.handle(program, new Input.Computed(forged));
        attest(BOB, program, forged.digest());
        attest(CAROL, program, forged.digest());
        assertThat(state(program).answered()).isEqualTo(2);
        assertThat(problem().orElseThrow().what()).contains("the computed result is wrong");
    }

    @Test
    void prog17AttestersAreNamedSoThatEnoughCanAgree() {
        String alice = id(ALICE.identity().address());
        for (String[] wrong : new String[][] {{"bob", "1"}, {alice, "2"}, {alice, "0"}, {alice + "," + alice, "1"}}) {
            assertThat(((Outcome.Refused) found("", wrong[0], wrong[1]))
                            .refusal()
                            .code())
                    .as("%s of %s", wrong[1], wrong[0])
                    .isEqualTo(Code.INVALID_ARGUMENT);
        }
    }

    // With bonds

    private ProcessId bonded() {
        return bonded("2");
    }

    private ProcessId bonded(String needed) {
        return program(found("n = 0", three(), needed, "Bond", "100", "Challenge-Window", "1-hour"));
    }

    /** What a host records who wants another answer than the program gives. */
    private void lie(ProcessId program) {
        var gift = new Answer(1, "", Bytes.of(new byte[] {'{', '}'}), false, List.of(), List.of());
        var forged = new ProgramRequest.Computed(0, List.of(gift), Hash.digest("gift"), Optional.empty());
        assertThat(network.handle(program, new Input.Computed(forged))).isInstanceOf(Outcome.Record.class);
    }

    private Hash claimed(ProcessId program) {
        return state(program).claim().orElseThrow().digest();
    }

    private void vouch(SigningKey key, ProcessId program, Hash result) {
        ProgramState now = state(program);
        long slot = now.claim().orElseThrow().slot();
        network.submit(
                key,
                network.account(key),
                ProgramRequest.Vouch.of(program, now.bondTerms().orElseThrow(), slot, result, network.nowMillis));
        network.settle();
    }

    /** HTTP-20. */
    private List<Reason> penalties(ProcessId program) {
        List<Reason> reasons = new ArrayList<>();
        for (SealedEntry entry : network.log(program)) {
            for (int at = 0; at < entry.draft().outbox().size(); at++) {
                if (entry.draft().outbox().get(at).payload() instanceof Payload.Ask ask
                        && ask.command() instanceof AccountCommand.Pay) {
                    new PayOrder(network.genesis, program, entry.draft(), at)
                            .penalty()
                            .ifPresent(cause -> reasons.add(cause.reason()));
                }
            }
        }
        return reasons;
    }

    private int worth(SigningKey key) {
        AccountState account = network.state(network.account(key), AccountState.class);
        assertThat(account.locks()).isEmpty();
        return new BigDecimal(account.balance().toString()).intValueExact();
    }

    @Test
    void prog20AnAnswerCountsOnceSomebodyHasVouchedForItAndNobodyContestsIt() {
        ProcessId program = bonded();
        network.elapse(2 * HOUR);
        assertThat(state(program).answered()).as("nobody has vouched for it").isZero();
        vouch(EVE, program, claimed(program));
        network.elapse(HOUR - 1);
        assertThat(state(program).answered()).isZero();
        network.elapse(1);
        assertThat(state(program).answered()).isEqualTo(1);
        assertThat(worth(EVE)).isEqualTo(100_000);
        assertThat(problem()).isEmpty();
    }

    /** Who has a lie counted, who delays a true answer, and who does both with two keys of one purse. */
    @ParameterizedTest
    @CsvSource({
        "true, true, true, -100, 50",
        "false, true, true, 50, -100",
        "true, false, true, 0, 0",
        "false, false, true, 0, -100",
    })
    void prog20WhoIsWrongAboutAnAnswerPaysAndAGroupThatPlaysBothSidesPaysToo(
            boolean lie, boolean vouched, boolean contested, int eve, int fred) {
        ProcessId program = bonded();
        if (lie) {
            lie(program);
        } else {
            network.settle();
        }
        Hash truth = computed(program);
        if (vouched) {
            vouch(EVE, program, claimed(program));
        }
        if (contested) {
            vouch(FRED, program, lie ? truth : Hash.digest("another"));
        }
        network.elapse(2 * HOUR);
        assertThat(state(program).answered()).as("attesters decide now").isZero();
        attest(BOB, program, truth);
        attest(CAROL, program, truth);
        assertThat(worth(EVE) - 100_000).isEqualTo(eve);
        assertThat(worth(FRED) - 100_000).isEqualTo(fred);
        assertThat(penalties(program)).isEqualTo(eve + fred < 0 ? List.of(Reason.LOST_BOND) : List.of());
        assertThat(eve + fred).as("what a group of both has gained").isLessThan(vouched ? 0 : 1);
        assertThat(state(program).answered()).isEqualTo(lie ? 0 : 1);
        if (lie) {
            assertThat(claimed(program)).as("an honest host takes over").isEqualTo(truth);
        }
        assertThat(problem()).isEmpty();
    }

    /** Attack: where all have to agree, an attester contests a true answer under another name, and refutes it alone. */
    @Test
    void prog17Prog20OneAttesterAloneTakesNoBondAndDoesNotStopTheProgramForGood() {
        ProcessId program = bonded("3");
        network.settle();
        Hash truth = claimed(program);
        vouch(EVE, program, truth);
        vouch(FRED, program, Hash.digest("another"));
        attest(CAROL, program, Hash.digest("another"));
        attest(BOB, program, truth);
        assertThat(worth(EVE)).isEqualTo(100_000);
        assertThat(worth(FRED)).isEqualTo(100_000);
        assertThat(state(program).answered()).isZero();
        assertThat(claimed(program)).as("it waits once more").isEqualTo(truth);
        for (SigningKey attester : List.of(ALICE, BOB, CAROL)) {
            assertThat(attest(attester, program, truth)).isInstanceOf(Outcome.Record.class);
        }
        assertThat(state(program).answered()).isEqualTo(1);
        assertThat(problem()).isEmpty();
    }

    @Test
    void prog20WhoVouchesForALiePaysAlsoWhereAllHaveToAgree() {
        ProcessId program = bonded("3");
        lie(program);
        Hash truth = computed(program);
        vouch(EVE, program, claimed(program));
        vouch(FRED, program, truth);
        for (SigningKey attester : List.of(ALICE, BOB, CAROL)) {
            attest(attester, program, truth);
        }
        assertThat(worth(EVE)).isEqualTo(99_900);
        assertThat(worth(FRED)).isEqualTo(100_050);
        assertThat(claimed(program)).as("an honest host takes over").isEqualTo(truth);
    }

    @Test
    void prog20NoTimeToContestIsLostWhileNobodyHostsTheProgram() {
        ProcessId program = bonded();
        lie(program);
        vouch(EVE, program, claimed(program));
        network.pass(3 * HOUR);
        assertThat(state(program).answered()).isZero();
        assertThat(state(program).standsAtMillis().orElseThrow()).isGreaterThan(network.nowMillis + HOUR / 2);
    }

    /** Eve is always right. Fred sometimes contests her, and hosts fail for longer than the window. */
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void prog20EveryBondReturnsOnlyTheWrongPayAndTheStateStaysSmall(long seed) {
        network = new KernelNetwork(
                List.of(ALICE, EVE, FRED), Law.FIRST.with(Parameter.RULES_VERSION, RulesFeature.LATEST_VERSION));
        var random = new Random(seed);
        ProcessId program = bonded();
        int contests = 0;
        List<Integer> stateBytes = new ArrayList<>();
        for (int answer = 1; answer <= 20; answer++) {
            network.settle();
            Hash truth = claimed(program);
            vouch(EVE, program, truth);
            if (random.nextInt(3) == 0) {
                network.pass(3 * HOUR);
            }
            if (random.nextBoolean()) {
                contests++;
                vouch(FRED, program, Hash.digest("another"));
                attest(BOB, program, truth);
                attest(CAROL, program, truth);
            }
            network.elapse(2 * HOUR);
            assertThat(state(program).answered()).isEqualTo(answer);
            assertThat(worth(EVE)).isEqualTo(100_000 + 50 * contests);
            assertThat(worth(FRED)).isEqualTo(100_000 - 100 * contests);
            // Snapshots empty the inbox (PROG-12).
            var encoded = KindCodec.of(program.kind()).stateToProto(state(program));
            stateBytes.add(encoded.toBuilder()
                    .clearField(encoded.getDescriptorForType().findFieldByName("inbox"))
                    .build()
                    .getSerializedSize());
            network.offer(item(Optional.of(program), "", "Action", "Add").raw());
        }
        assertThat(contests).isPositive();
        assertThat(stateBytes.get(19) - stateBytes.get(9))
                .as("ten answers add only their rows in the index of answers")
                .isLessThanOrEqualTo(10 * 16);
        assertThat(network.log(program))
                .allSatisfy(entry -> assertThat(entry.draft().events().size()
                                + entry.draft().outbox().size())
                        .isLessThanOrEqualTo(10));
    }

    @Test
    void prog20AuditsFindALieThatNobodyHasContested() {
        ProcessId program = bonded();
        lie(program);
        vouch(EVE, program, claimed(program));
        network.elapse(HOUR);
        assertThat(state(program).answered()).isEqualTo(1);
        assertThat(problem().orElseThrow().what()).contains("the computed result is wrong");
    }

    @Test
    void prog20ABondIsWhatTheProgramAsksForAndIsThereWhenAttestersDecide() {
        ProcessId program = bonded();
        network.settle();
        Claim claim = state(program).claim().orElseThrow();
        BondTerms terms = state(program).bondTerms().orElseThrow();
        var cheap = new BondTerms(Amount.ofTokens(99), terms.windowMillis());
        for (AccountCommand.Lock wrong : List.of(
                ProgramRequest.Vouch.of(program, cheap, claim.slot(), claim.digest(), network.nowMillis),
                ProgramRequest.Vouch.of(program, terms, claim.slot(), claim.digest(), network.nowMillis - 48 * HOUR),
                ProgramRequest.Vouch.of(program, terms, claim.slot() + 1, claim.digest(), network.nowMillis))) {
            network.submit(EVE, network.account(EVE), wrong);
            network.settle();
            assertThat(state(program).claim()).contains(claim);
            assertThat(worth(EVE)).isEqualTo(100_000);
        }
        for (String[] wrong : new String[][] {{"Bond", "100"}, {"Bond", "0", "Challenge-Window", "1-hour"}}) {
            assertThat(((Outcome.Refused) found("", three(), "2", wrong))
                            .refusal()
                            .code())
                    .isEqualTo(Code.INVALID_ARGUMENT);
        }
    }
}
