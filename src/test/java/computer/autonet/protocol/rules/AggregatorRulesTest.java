package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.blob;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.process;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.aggregator.AggregationTerms;
import computer.autonet.protocol.aggregator.AggregatorCommand;
import computer.autonet.protocol.aggregator.AggregatorEvent;
import computer.autonet.protocol.aggregator.AggregatorRules;
import computer.autonet.protocol.aggregator.AggregatorState;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.project.MemberKey;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.role.Role;
import computer.autonet.protocol.task.Commitments;
import computer.autonet.protocol.task.Seat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AggregatorRulesTest {
    private static final ProcessId PROJECT = process(Kind.PROJECT, "project");
    private static final Hash ROUND = Hash.digest("round");
    private static final Hash SALT = Hash.digest("salt");
    private static final List<Identity> AGGREGATORS = List.of(identity("a2"), identity("a1"));
    private static final List<Identity> COMMITTEE = List.of(identity("c1"), identity("c2"), identity("c3"));

    private static final List<Identity> RESERVES = List.of(identity("r1"), identity("r2"));

    private final Bench<AggregatorState, AggregatorCommand, AggregatorEvent> aggregator =
            new Bench<>(new AggregatorRules(), Bench.owned(Kind.AGGREGATOR, PROJECT.hash()));

    private static AggregatorCommand.Aggregate job(List<Identity> aggregators) {
        return job(COMMITTEE, aggregators);
    }

    private static AggregatorCommand.Aggregate job(List<Identity> committee, List<Identity> aggregators) {
        return job(committee, List.of(), aggregators);
    }

    private static AggregatorCommand.Aggregate job(
            List<Identity> committee, List<Identity> reserves, List<Identity> aggregators) {
        return job(committee, reserves, Tables.empty(), aggregators);
    }

    private static AggregatorCommand.Aggregate job(
            List<Identity> committee,
            List<Identity> reserves,
            SortedMap<Identity, Amount> weights,
            List<Identity> aggregators) {
        var seats = committee.stream().map(who -> new Seat(who, Tables.empty())).toList();
        return new AggregatorCommand.Aggregate(new AggregationTerms(
                PROJECT,
                process(Kind.TASK, "task"),
                ROUND,
                1,
                Bench.terms().recipe(),
                List.of(),
                seats,
                reserves,
                weights,
                aggregators,
                1_000,
                1_000,
                false,
                Optional.empty()));
    }

    private Decision<AggregatorEvent> seal(Identity who, String model) {
        return aggregator.ask(
                who, new AggregatorCommand.SealModel(ROUND, Commitments.model(ROUND, who, blob(model), SALT)));
    }

    private Decision<AggregatorEvent> open(Identity who, String model) {
        return aggregator.ask(who, new AggregatorCommand.OpenModel(ROUND, blob(model), SALT));
    }

    private void start() {
        accepted(aggregator.ask(PROJECT, job(AGGREGATORS)));
    }

    private static MemberKey member(Role role, String name) {
        return new MemberKey(role, identity(name));
    }

    @Test
    void agg01OneJobAtATimeFromItsProject() {
        refused(aggregator.ask(process(Kind.PROJECT, "other"), job(AGGREGATORS)), Code.NOT_AUTHORISED);
        refused(seal(identity("c1"), "m"), Code.WRONG_PHASE);
        start();
        refused(aggregator.ask(PROJECT, job(AGGREGATORS)), Code.WRONG_PHASE);
    }

    @Test
    void agg02NobodySeesAModelBeforeAllHaveSealedTheirs() {
        start();
        refused(seal(BOB, "m"), Code.NOT_AUTHORISED);
        accepted(seal(identity("c1"), "m"));
        refused(seal(identity("c1"), "n"), Code.ALREADY_DONE);
        refused(open(identity("c1"), "m"), Code.WRONG_PHASE);
        refused(open(identity("c2"), "m"), Code.NOT_AUTHORISED);
        for (String who : List.of("c2", "c3", "a1", "a2")) {
            accepted(seal(identity(who), "m"));
        }
        refused(open(identity("c1"), "n"), Code.COMMITMENT_MISMATCH);
        accepted(open(identity("c1"), "m"));
        refused(open(identity("c1"), "m"), Code.ALREADY_DONE);
    }

    @Test
    void agg02WhoIsLateSealsNothing() {
        start();
        accepted(seal(identity("c1"), "m"));
        aggregator.deadline();
        refused(seal(identity("c2"), "m"), Code.WRONG_PHASE);
    }

    @Test
    void agg03Agg05WhatMostOfTheCommitteeComputedIsPublishedAndTheFirstDrawnThatDeliveredIsNamed() {
        start();
        var models = Map.of("c1", "m", "c2", "m", "c3", "rubbish", "a1", "m", "a2", "rubbish");
        models.forEach((who, model) -> accepted(seal(identity(who), model)));
        models.forEach((who, model) -> accepted(open(identity(who), model)));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND,
                        blob("m"),
                        Optional.of(identity("a1")),
                        List.of(),
                        Stream.of(member(Role.COORDINATOR, "c3"), member(Role.AGGREGATOR, "a2"))
                                .sorted()
                                .toList(),
                        List.of()));
        assertThat(aggregator.state.job()).isEmpty();
    }

    @Test
    void agg04Agg05AModelIsPublishedWithoutAnyAggregatorAndSilenceIsNamed() {
        start();
        accepted(seal(identity("c1"), "m"));
        accepted(seal(identity("c2"), "m"));
        aggregator.deadline();
        accepted(open(identity("c1"), "m"));
        accepted(open(identity("c2"), "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND,
                        blob("m"),
                        Optional.empty(),
                        Stream.of(
                                        member(Role.COORDINATOR, "c3"),
                                        member(Role.AGGREGATOR, "a1"),
                                        member(Role.AGGREGATOR, "a2"))
                                .sorted()
                                .toList(),
                        List.of(),
                        List.of()));
    }

    @Test
    void agg04WithoutAMajorityNothingIsPublishedAndNobodyIsWrong() {
        start();
        accepted(seal(identity("c1"), "m"));
        accepted(seal(identity("c2"), "n"));
        accepted(seal(identity("a1"), "m"));
        aggregator.deadline();
        accepted(open(identity("c1"), "m"));
        accepted(open(identity("a1"), "m"));
        aggregator.deadline();
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Unpublished(
                        ROUND,
                        Stream.of(
                                        member(Role.COORDINATOR, "c2"),
                                        member(Role.COORDINATOR, "c3"),
                                        member(Role.AGGREGATOR, "a2"))
                                .sorted()
                                .toList()));
    }

    /** Aggregators do not decide between them: whoever has one seat and most aggregators could publish anything. */
    @Test
    void agg04WhereTwoCertifiersDisagreeNothingIsPublishedAndNobodyIsSlashed() {
        accepted(aggregator.ask(PROJECT, job(COMMITTEE.subList(0, 2), AGGREGATORS)));
        var models = Map.of("c1", "m", "c2", "rubbish", "a1", "rubbish", "a2", "rubbish");
        models.forEach((who, model) -> accepted(seal(identity(who), model)));
        models.forEach((who, model) -> accepted(open(identity(who), model)));
        assertThat(aggregator.sent()).containsExactly(new ProjectCommand.Unpublished(ROUND, List.of()));
    }

    private void sealAndOpen(Map<String, String> models) {
        models.forEach((who, model) -> accepted(seal(identity(who), model)));
        models.forEach((who, model) -> accepted(open(identity(who), model)));
    }

    private static List<MemberKey> coordinators(String... names) {
        return Stream.of(names)
                .map(name -> member(Role.COORDINATOR, name))
                .sorted()
                .toList();
    }

    /** Attack: two of three seats certify rubbish, so that it is published and all who are right are slashed. */
    @Test
    void agg07MostOfACommitteeThatCertifiesRubbishIsOutvotedByTheReservesAndSlashed() {
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, RESERVES, AGGREGATORS)));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "rubbish", "c3", "m", "a1", "m", "a2", "m"));
        assertThat(aggregator.sent()).as("nothing is published yet").isEmpty();
        sealAndOpen(Map.of("r1", "m", "r2", "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND, blob("m"), Optional.of(identity("a2")), List.of(), coordinators("c1", "c2"), List.of()));
    }

    @Test
    void agg07AnAggregatorDisputesWhatAllSeatsCertify() {
        var four = List.of(identity("r1"), identity("r2"), identity("r3"), identity("r4"));
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, four, List.of(identity("a1")))));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "rubbish", "c3", "rubbish", "a1", "m"));
        sealAndOpen(Map.of("r1", "m", "r2", "m", "r3", "m", "r4", "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND,
                        blob("m"),
                        Optional.of(identity("a1")),
                        List.of(),
                        coordinators("c1", "c2", "c3"),
                        List.of()));
    }

    /** Attack: one seat disputes, because its owner has most of the reserves, or hopes that they are silent. */
    @Test
    void agg07ADisputeInVainBlocksNothingAndCostsAllWhoWereWrongOrSilent() {
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, RESERVES, AGGREGATORS)));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "m", "c3", "m", "a1", "m", "a2", "m"));
        accepted(seal(identity("r1"), "m"));
        aggregator.deadline();
        accepted(open(identity("r1"), "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND,
                        blob("m"),
                        Optional.of(identity("a2")),
                        coordinators("r2"),
                        coordinators("c1"),
                        List.of()));
    }

    @Test
    void agg07WhatTheReservesDoNotConfirmIsNotPublishedAndNobodyIsSlashed() {
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, RESERVES, AGGREGATORS)));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "rubbish", "c3", "m", "a1", "m", "a2", "m"));
        aggregator.deadline();
        assertThat(aggregator.sent()).containsExactly(new ProjectCommand.Unpublished(ROUND, coordinators("r1", "r2")));
    }

    /** The committee and these reserves, with stakes in ATN. */
    private void start(List<Identity> reserves, Map<String, Integer> stakes) {
        var weights = new TreeMap<Identity, Amount>();
        stakes.forEach((who, atn) -> weights.put(identity(who), Amount.ofTokens(atn)));
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, reserves, weights, AGGREGATORS)));
    }

    /** Attack: a party divides its stake, so that it has four of five places. */
    @Test
    void agg07InADisputeStakeDecidesAndNotTheNumberOfIdentities() {
        start(RESERVES, Map.of("c1", 500, "c2", 500, "c3", 500, "r1", 500, "r2", 2_001));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "rubbish", "c3", "rubbish", "a1", "m", "a2", "m"));
        sealAndOpen(Map.of("r1", "rubbish", "r2", "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND,
                        blob("m"),
                        Optional.of(identity("a2")),
                        List.of(),
                        coordinators("c1", "c2", "c3", "r1"),
                        List.of()));
    }

    @Test
    void agg07WhereAllCoordinatorsHaveASeatTheirStakeDecidesAtOnce() {
        start(List.of(), Map.of("c1", 500, "c2", 500, "c3", 2_000));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "rubbish", "c3", "m", "a1", "m", "a2", "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND, blob("m"), Optional.of(identity("a2")), List.of(), coordinators("c1", "c2"), List.of()));
    }

    /** Attack: two seats open two false models, so that none has a majority and the attempt is void for nothing. */
    @Test
    void agg07SeatsThatAllDisagreeVoidNothingAndThoseWhoWereWrongAreSlashed() {
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, RESERVES, AGGREGATORS)));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "other rubbish", "c3", "m", "a1", "m", "a2", "m"));
        sealAndOpen(Map.of("r1", "m", "r2", "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND, blob("m"), Optional.of(identity("a2")), List.of(), coordinators("c1", "c2"), List.of()));
    }

    /** Attack: a party with half of the stake keeps honest coordinators from answering, and has most of what is left. */
    @Test
    void agg07SilentStakeCountsAgainstEveryModelAndHalfOfTheStakeIsNotEnough() {
        start(RESERVES, Map.of("c1", 1_000, "c2", 1_000, "c3", 500, "r1", 750, "r2", 750));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "rubbish", "c3", "m", "a1", "m", "a2", "m"));
        aggregator.deadline();
        assertThat(aggregator.sent()).containsExactly(new ProjectCommand.Unpublished(ROUND, coordinators("r1", "r2")));
    }

    @Test
    void agg07WithoutADisputeReservesDoNothingAndAreNotSilent() {
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, RESERVES, AGGREGATORS)));
        refused(seal(identity("r1"), "m"), Code.NOT_AUTHORISED);
        assertThat(aggregator.state.job().orElseThrow().needs(identity("r1")))
                .as("but none stops before it knows that")
                .isTrue();
        sealAndOpen(Map.of("c1", "m", "c2", "m", "c3", "m", "a1", "m", "a2", "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND, blob("m"), Optional.of(identity("a2")), List.of(), List.of(), List.of()));
    }

    @Test
    void work15WhoHasSealedIsNeededUntilItHasOpened() {
        start();
        accepted(seal(identity("c1"), "m"));
        assertThat(aggregator.state.job().orElseThrow().needs(identity("c1"))).isTrue();
        accepted(seal(identity("c2"), "m"));
        aggregator.deadline();
        accepted(open(identity("c1"), "m"));
        assertThat(aggregator.state.job().orElseThrow().needs(identity("c1"))).isFalse();
    }

    @Test
    void agg07AReserveThatIsAnAggregatorTooHasSpokenAlready() {
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, AGGREGATORS, AGGREGATORS)));
        sealAndOpen(Map.of("c1", "rubbish", "c2", "rubbish", "c3", "m", "a1", "m", "a2", "m"));
        assertThat(aggregator.sent())
                .containsExactly(new ProjectCommand.Published(
                        ROUND, blob("m"), Optional.of(identity("a2")), List.of(), coordinators("c1", "c2"), List.of()));
    }

    /** Attack: an aggregator waits for a dispute, copies what was opened, and is paid. */
    @Test
    void agg07WhoWasSilentBeforeADisputeCannotJoinIt() {
        accepted(aggregator.ask(PROJECT, job(COMMITTEE, RESERVES, AGGREGATORS)));
        var models = Map.of("c1", "m", "c2", "m", "a1", "rubbish");
        models.forEach((who, model) -> accepted(seal(identity(who), model)));
        accepted(seal(identity("c3"), "m"));
        aggregator.deadline();
        models.forEach((who, model) -> accepted(open(identity(who), model)));
        aggregator.deadline();
        refused(seal(identity("a2"), "m"), Code.NOT_AUTHORISED);
        RESERVES.forEach(who -> accepted(seal(who, "m")));
        refused(open(identity("c3"), "m"), Code.NOT_AUTHORISED);
    }

    @Test
    void agg04IfNobodySealsTheAttemptEndsAtOnce() {
        start();
        aggregator.deadline();
        assertThat(aggregator.sent(ProjectCommand.Unpublished.class).get(0).silent())
                .hasSize(5);
        assertThat(aggregator.state.job()).isEmpty();
    }
}
