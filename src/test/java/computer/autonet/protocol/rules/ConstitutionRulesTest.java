package computer.autonet.protocol.rules;

import static computer.autonet.protocol.rules.Bench.ALICE;
import static computer.autonet.protocol.rules.Bench.BOB;
import static computer.autonet.protocol.rules.Bench.GOLD;
import static computer.autonet.protocol.rules.Bench.SILVER;
import static computer.autonet.protocol.rules.Bench.accepted;
import static computer.autonet.protocol.rules.Bench.identity;
import static computer.autonet.protocol.rules.Bench.refused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Payment;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.constitution.ConstitutionEvent;
import computer.autonet.protocol.constitution.ConstitutionGuard;
import computer.autonet.protocol.constitution.ConstitutionRules;
import computer.autonet.protocol.constitution.ConstitutionState;
import computer.autonet.protocol.constitution.ConstitutionState.Verdict;
import computer.autonet.protocol.constitution.ConstitutionalText;
import computer.autonet.protocol.court.CourtRules;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import computer.autonet.protocol.process.Origin;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.project.ProjectCommand;
import computer.autonet.protocol.project.ProjectTerms;
import computer.autonet.protocol.solver.SolverCommand;
import computer.autonet.testkit.FirstGenesis;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ConstitutionRulesTest {
    private final Bench<ConstitutionState, ConstitutionCommand, ConstitutionEvent> constitution =
            new Bench<>(new ConstitutionRules(), Bench.owned(Kind.CONSTITUTION, Bench.GENESIS.networkId()));

    private static ConstitutionCommand.ProposeAmendment amendment(String text, String amends) {
        return new ConstitutionCommand.ProposeAmendment(
                "title", text, amends, Tables.empty(), Optional.empty(), Optional.empty());
    }

    private static Backing fee(Identity author, Amount amount, long untilMillis) {
        return new Backing(
                author.address(),
                0,
                ConstitutionCommand.ProposeAmendment.PURPOSE,
                Asset.ATN,
                amount,
                untilMillis,
                Tables.empty());
    }

    /** As the account of somebody who is no guardian sends it. */
    private Decision<ConstitutionEvent> propose(Identity author, ConstitutionCommand.ProposeAmendment amendment) {
        Backing fee = fee(author, Amount.ofTokens(10), constitution.nowMillis + 86_400_000);
        return constitution.ask(Bench.account(author), amendment.with(fee));
    }

    private static ConstitutionCommand.GiveOpinion opinion(boolean support) {
        return new ConstitutionCommand.GiveOpinion(1, support, "because");
    }

    @Test
    void const01AnyoneProposesOneTextAtATime() {
        accepted(propose(ALICE, amendment("text", "")));
        refused(propose(ALICE, amendment("more", "")), Code.FULL);
        accepted(propose(BOB, amendment("text", "")));
        assertThat(constitution.state.amendments()).hasSize(2);
        assertThat(constitution.state.principles()).isEqualTo(Genesis.PRINCIPLES);
    }

    @Test
    void const02OnlyGuardiansJudgeAndOnce() {
        propose(ALICE, amendment("text", ""));
        refused(constitution.ask(ALICE, opinion(true)), Code.NOT_AUTHORISED);
        refused(
                constitution.ask(identity("g1"), new ConstitutionCommand.GiveOpinion(7, true, "")),
                Code.NO_SUCH_AMENDMENT);
        accepted(constitution.ask(identity("g1"), opinion(true)));
        refused(constitution.ask(identity("g1"), opinion(false)), Code.ALREADY_DONE);
    }

    @Test
    void const03AdoptedByNinetyFivePercentAndRejectedAsSoonAsThatIsOutOfReach() {
        propose(ALICE, change(Map.of("solver-stake", 60_000_000L)));
        for (String guardian : List.of("g1", "g2", "g3")) {
            assertThat(constitution.state.amendments().get(1L).verdict()).isEqualTo(Verdict.OPEN);
            constitution.ask(identity(guardian), opinion(true));
        }
        assertThat(constitution.state.amendments().get(1L).verdict()).isEqualTo(Verdict.ADOPTED);
        propose(BOB, amendment("text", ""));
        constitution.ask(identity("g1"), new ConstitutionCommand.GiveOpinion(2, false, ""));
        assertThat(constitution.state.amendments().get(2L).verdict()).isEqualTo(Verdict.REJECTED);
    }

    /** Attack: one guardian says nothing, and keeps an author from ever proposing anything else. */
    @Test
    void const03Const01ASilentGuardianDoesNotKeepAnAmendmentOpenForEver() {
        propose(ALICE, amendment("text", ""));
        constitution.nowMillis += 1_000;
        propose(BOB, amendment("text", ""));
        for (String guardian : List.of("g1", "g2")) {
            accepted(constitution.ask(identity(guardian), opinion(true)));
        }
        refused(propose(ALICE, amendment("more", "")), Code.FULL);
        constitution.deadline();
        assertThat(verdict(1)).isEqualTo(Verdict.REJECTED);
        refused(constitution.ask(identity("g3"), opinion(true)), Code.ALREADY_DONE);
        accepted(propose(ALICE, amendment("more", "")));
        assertThat(verdict(2)).as("each has its own time").isEqualTo(Verdict.OPEN);
        constitution.deadline();
        assertThat(verdict(2)).isEqualTo(Verdict.REJECTED);
    }

    private static ConstitutionCommand.ProposeAmendment change(Map<String, Long> changes) {
        return new ConstitutionCommand.ProposeAmendment(
                "title", "text", "", Tables.copyOf(changes), Optional.empty(), Optional.empty());
    }

    private void adopt(long amendment) {
        for (String guardian : List.of("g1", "g2", "g3")) {
            accepted(constitution.ask(identity(guardian), new ConstitutionCommand.GiveOpinion(amendment, true, "")));
        }
    }

    private static final ProcessId COURT = Bench.process(CourtRules.KIND, "the network's");
    private static final ProcessId FRIENDS = Bench.process(CourtRules.KIND, "of friends");

    private void name(ProcessId court) {
        long number = constitution.state.amendments().size() + 1L;
        accepted(propose(
                identity("founder" + number),
                new ConstitutionCommand.ProposeAmendment(
                        "court", "it judges", "", Tables.empty(), Optional.empty(), Optional.of(court))));
        adopt(number);
    }

    private Verdict verdict(long amendment) {
        return Tables.at(constitution.state.amendments(), amendment).verdict();
    }

    private ConstitutionCommand.Pronounce ruling(long amendment, boolean fits) {
        var text = ConstitutionalText.of(amendment, Tables.at(constitution.state.amendments(), amendment));
        return new ConstitutionCommand.Pronounce(text.hash(), fits);
    }

    @Test
    void const10ATextNeedsPeopleAndTheCourtThatTheConstitutionNames() {
        propose(ALICE, amendment("text", ""));
        adopt(1);
        assertThat(verdict(1)).as("no court is named").isEqualTo(Verdict.WAITING);
        refused(constitution.ask(FRIENDS, ruling(1, true)), Code.NOT_AUTHORISED);
        name(COURT);
        assertThat(constitution.state.court()).contains(COURT);
        assertThat(verdict(2)).as("a court is named without one").isEqualTo(Verdict.ADOPTED);
        refused(constitution.ask(FRIENDS, ruling(1, true)), Code.NOT_AUTHORISED);
        assertThat(verdict(1)).isEqualTo(Verdict.WAITING);
        accepted(constitution.ask(COURT, ruling(1, true)));
        assertThat(verdict(1)).isEqualTo(Verdict.ADOPTED);
        refused(constitution.ask(COURT, ruling(1, false)), Code.NO_SUCH_AMENDMENT);
        assertThat(verdict(1)).as("a verdict is final").isEqualTo(Verdict.ADOPTED);
    }

    @Test
    void const10AVerdictServesNoOtherText() {
        name(COURT);
        propose(ALICE, amendment("Be kind.", ""));
        propose(BOB, amendment("Be unkind.", ""));
        refused(constitution.ask(COURT, ruling(2, true)), Code.NO_SUCH_AMENDMENT);
        assertThat(verdict(2)).as("people come first").isEqualTo(Verdict.OPEN);
        adopt(3);
        refused(constitution.ask(COURT, ruling(2, true)), Code.NO_SUCH_AMENDMENT);
        var reworded = new ConstitutionalText(3, BOB, "title", "Be kind.");
        refused(
                constitution.ask(COURT, new ConstitutionCommand.Pronounce(reworded.hash(), true)),
                Code.NO_SUCH_AMENDMENT);
        accepted(constitution.ask(COURT, ruling(3, false)));
        assertThat(verdict(3)).isEqualTo(Verdict.REJECTED);

        propose(BOB, amendment("Be unkind.", ""));
        adopt(4);
        refused(constitution.ask(COURT, ruling(3, true)), Code.NO_SUCH_AMENDMENT);
        assertThat(verdict(4)).as("the same words are judged anew").isEqualTo(Verdict.WAITING);
    }

    @Test
    void const10ACourtThatWasReplacedJudgesNoMore() {
        name(COURT);
        propose(ALICE, amendment("text", ""));
        adopt(2);
        name(FRIENDS);
        refused(constitution.ask(COURT, ruling(2, true)), Code.NOT_AUTHORISED);
        name(constitution.id);
        assertThat(constitution.state.court()).isEmpty();
        refused(constitution.ask(FRIENDS, ruling(2, true)), Code.NOT_AUTHORISED);
        refused(constitution.ask(constitution.id, ruling(2, true)), Code.NOT_AUTHORISED);
        assertThat(verdict(2)).isEqualTo(Verdict.WAITING);
    }

    /** Judged before, a text could be adopted by a later opinion in spite of a "no"; and jurors could come for its sake. */
    @Test
    void const10TheCourtIsToldSinceWhenATextIsKnownAndOnlyWhenItWaits() {
        name(COURT);
        constitution.nowMillis += 1_000;
        long proposed = constitution.nowMillis;
        propose(ALICE, amendment("text", ""));
        var text = ConstitutionalText.of(2, Tables.at(constitution.state.amendments(), 2L));
        var refer = new ConstitutionCommand.Refer(text, fee(BOB, Amount.ofTokens(10), proposed));
        refused(constitution.ask(COURT, refer), Code.NO_SUCH_AMENDMENT);
        constitution.nowMillis += 1_000;
        adopt(2);
        refused(constitution.ask(FRIENDS, refer), Code.NOT_AUTHORISED);
        assertThat(constitution.ask(COURT, refer))
                .isEqualTo(new Decision.Accepted<>(List.of(new ConstitutionEvent.Referred(proposed, "")), List.of()));
        constitution.nowMillis += 1_000;
        name(FRIENDS);
        assertThat(constitution.ask(FRIENDS, refer))
                .as("people have named a court with these jurors")
                .isEqualTo(new Decision.Accepted<>(
                        List.of(new ConstitutionEvent.Referred(constitution.nowMillis, "")), List.of()));
        accepted(constitution.ask(FRIENDS, ruling(2, false)));
        refused(constitution.ask(FRIENDS, refer), Code.NO_SUCH_AMENDMENT);
    }

    /** Otherwise a change that means nothing would carry any text past the judges. */
    @Test
    void const10WhatComesWithAChangeIsNoText() {
        propose(ALICE, change(Map.of("solver-stake", 60_000_000L)));
        adopt(1);
        assertThat(verdict(1)).isEqualTo(Verdict.ADOPTED);
        assertThat(Tables.at(constitution.state.amendments(), 1L).isText()).isFalse();
    }

    @Test
    void law03AnAdoptedChangeIsInForceOneNoticeLater() {
        refused(propose(ALICE, change(Map.of("solver-stake", 0L))), Code.INVALID_ARGUMENT);
        refused(propose(ALICE, change(Map.of("no-such-thing", 1L))), Code.INVALID_ARGUMENT);
        refused(propose(ALICE, change(Map.of("rules-version", 3L))), Code.INVALID_ARGUMENT);
        accepted(propose(ALICE, change(Map.of("solver-pay", 500_000L, "coordinator-pay", 350_000L))));
        accepted(propose(BOB, change(Map.of("proposer-pay", 150_000L, "coordinator-pay", 200_000L))));
        accepted(propose(identity("carol"), change(Map.of("aggregator-pay", 100_000L, "coordinator-pay", 200_000L))));
        adopt(1);
        long notice = Law.FIRST.get(Parameter.ENACTMENT_NOTICE);
        var laws = constitution.state.laws();
        assertThat(laws.at(constitution.nowMillis + notice - 1)).isEqualTo(Law.FIRST);
        assertThat(laws.at(constitution.nowMillis + notice).get(Parameter.SOLVER_PAY))
                .isEqualTo(500_000);
        adopt(2);
        assertThat(constitution.state.laws().latest().get(Parameter.SOLVER_PAY))
                .as("a later change acts upon what is enacted")
                .isEqualTo(500_000);
        assertThat(constitution.state.enacted()).as("each at a time of its own").hasSize(2);
        accepted(propose(ALICE, change(Map.of("proposer-pay", 250_000L))));
        adopt(3);
        adopt(4);
        assertThat(constitution.state.amendments().get(4L).verdict()).isEqualTo(Verdict.OUTDATED);
        assertThat(constitution.state.enacted()).hasSize(3);
    }

    private static Optional<Refusal> judge(Command command) {
        var context =
                new Context(Bench.account(ALICE), new Origin.Signer(ALICE), 0, 0, Bench.GENESIS, Law.FIRST, Set.of());
        return new ConstitutionGuard().judge(command, context);
    }

    private static void unconstitutional(Command command, int principle) {
        Refusal refusal = judge(command).orElseThrow();
        assertThat(refusal.code()).isEqualTo(Code.UNCONSTITUTIONAL);
        assertThat(refusal.detail()).endsWith(" (" + Genesis.PRINCIPLES.get(principle - 1) + ")");
        assertThat(refusal.remedy()).isNotBlank();
    }

    private static ProjectTerms terms(int coordinators, Amount reward) {
        ProjectTerms fit = Bench.terms();
        return new ProjectTerms(
                fit.name(),
                fit.recipe(),
                fit.initialModel(),
                fit.rounds(),
                reward,
                fit.solvers(),
                coordinators,
                fit.truths(),
                fit.proposers(),
                fit.attempts(),
                fit.phases(),
                false);
    }

    @Test
    void const04TheGuardNamesThePrinciple() {
        for (int principle = 1; principle <= 6; principle++) {
            unconstitutional(amendment("t", " p" + principle + " "), 2);
        }
        unconstitutional(new SolverCommand.Declare(-1, List.of()), 3);
        Amount one = new Amount(BigInteger.ONE);
        for (int coordinators = 0; coordinators < 3; coordinators++) {
            unconstitutional(new AccountCommand.Create(new ProjectCommand.Found(ALICE, terms(coordinators, one))), 5);
            unconstitutional(
                    new AccountCommand.CreateUnder(
                            1, new ProjectCommand.Found(ALICE, terms(coordinators, one)), Amount.ZERO, Asset.ATN),
                    5);
        }
        unconstitutional(new AccountCommand.Create(new ProjectCommand.Found(ALICE, terms(3, Amount.ZERO))), 6);
        unconstitutional(
                new AccountCommand.CreateUnder(
                        1, new ProjectCommand.Found(ALICE, terms(3, Amount.ZERO)), Amount.ZERO, Asset.ATN),
                6);
        assertThat(judge(new SolverCommand.Declare(0, List.of()))).isEmpty();
        assertThat(judge(new AccountCommand.Create(new ProjectCommand.Found(ALICE, terms(3, one)))))
                .isEmpty();
        assertThat(judge(new AccountCommand.CreateUnder(
                        1, new ProjectCommand.Found(ALICE, terms(3, one)), Amount.ZERO, Asset.ATN)))
                .isEmpty();
        refused(propose(ALICE, amendment("t", "principle two")), Code.INVALID_ARGUMENT);
    }

    /** Attack: a governor lowers the share of ATN by which its members take the guardians' place, and has them take it. */
    @Test
    void const08AGovernorDoesNotDecideWhoMayChangeTheConstitution() {
        for (Parameter reserved : List.of(
                Parameter.RULES_VERSION,
                Parameter.CONSTITUTION_VERSION,
                Parameter.ADOPTION,
                Parameter.MEMBERS_STAKE,
                Parameter.ENACTMENT_NOTICE)) {
            unconstitutional(
                    new ConstitutionCommand.Enact(Tables.copyOf(Map.of(reserved.label(), reserved.most()))), 2);
        }
        assertThat(judge(new ConstitutionCommand.Enact(Tables.copyOf(Map.of("solver-stake", 60_000_000L)))))
                .isEmpty();
    }

    @Test
    void const05TextsAndTheirNumberAreBounded() {
        refused(propose(ALICE, amendment("x".repeat(4_000), "")), Code.INVALID_ARGUMENT);
        refused(propose(ALICE, amendment(" ", "")), Code.INVALID_ARGUMENT);
        for (int i = 0; i < ConstitutionRules.MAX_AMENDMENTS; i++) {
            accepted(propose(identity("author" + i), amendment("t", "")));
        }
        refused(propose(ALICE, amendment("t", "")), Code.FULL);
        accepted(constitution.ask(identity("g1"), amendment("t", "")));
        assertThat(constitution.state.amendments()).hasSize(ConstitutionRules.MAX_AMENDMENTS + 1);
    }

    /** Attack: a thousand keys that own nothing fill the constitution with twelve megabytes. */
    @Test
    void const11WhoeverIsNoGuardianPaysForWhatAllMustKeep() {
        refused(constitution.ask(ALICE, amendment("text", "")), Code.NOT_AUTHORISED);
        long day = constitution.nowMillis + 86_400_000;
        var paid = amendment("text", "").with(fee(ALICE, Amount.ofTokens(10), day));
        refused(constitution.ask(ALICE, paid), Code.NOT_AUTHORISED);
        refused(constitution.ask(Bench.account(BOB), paid), Code.NOT_AUTHORISED);
        var poor = amendment("text", "").with(fee(ALICE, Amount.ofTokens(9), day));
        refused(constitution.ask(Bench.account(ALICE), poor), Code.STAKE_TOO_LOW);
        var fleeting = amendment("text", "").with(fee(ALICE, Amount.ofTokens(10), constitution.nowMillis + 1));
        refused(constitution.ask(Bench.account(ALICE), fleeting), Code.STAKE_TOO_LOW);
        accepted(constitution.ask(Bench.account(ALICE), paid));
        var treasury = new Payment(Bench.GENESIS.treasury().address(), Amount.ofTokens(10));
        assertThat(constitution.sent())
                .containsExactly(new AccountCommand.Pay(0, List.of(treasury)), new AccountCommand.Release(0, 0));
        assertThat(Tables.at(constitution.state.amendments(), 1L).author()).isEqualTo(ALICE);
        accepted(constitution.ask(identity("g1"), amendment("text", "")));
        assertThat(constitution.sent()).as("guardians propose for nothing").isEmpty();
    }

    @Test
    void const06ANetworkHasOneConstitution() {
        var other = new Bench<>(new ConstitutionRules(), Bench.process(Kind.CONSTITUTION, "made up"));
        refused(other.ask(ALICE, amendment("text", "")), Code.NO_SUCH_PROCESS);
        refused(other.ask(identity("g1"), opinion(true)), Code.NO_SUCH_PROCESS);
        assertThat(other.state.amendments()).isEmpty();
    }

    @Test
    void gen01EveryPartOfGenesisIsInTheNetworkId() {
        var grants = new TreeMap<Identity, Amount>();
        grants.put(ALICE, Amount.ofTokens(1));
        var some = FirstGenesis.of("n", 1, grants, ALICE, List.of());
        assertThat(FirstGenesis.of("n", 1, grants, ALICE, List.of()).networkId())
                .isEqualTo(some.networkId());
        assertThat(List.of(
                        FirstGenesis.of("m", 1, grants, ALICE, List.of()).networkId(),
                        FirstGenesis.of("n", 2, grants, ALICE, List.of()).networkId(),
                        FirstGenesis.of("n", 1, new TreeMap<>(), ALICE, List.of())
                                .networkId(),
                        under(Law.FIRST.with(Parameter.RULES_VERSION, 2), grants)
                                .networkId(),
                        under(Law.FIRST.with(Parameter.CONSTITUTION_VERSION, 2), grants)
                                .networkId(),
                        FirstGenesis.of("n", 1, grants, BOB, List.of()).networkId(),
                        FirstGenesis.of("n", 1, grants, ALICE, List.of(BOB)).networkId()))
                .doesNotContain(some.networkId())
                .doesNotHaveDuplicates();
    }

    private static Genesis under(Law versions, SortedMap<Identity, Amount> grants) {
        return new Genesis("n", versions, 1, grants, new TreeMap<>(), ALICE, List.of());
    }

    private static SortedMap<Asset, SortedMap<Identity, Amount>> assets(Asset asset, Identity holder, Amount amount) {
        return new TreeMap<>(Map.of(asset, new TreeMap<>(Map.of(holder, amount))));
    }

    @Test
    void gen01ANetworkWithoutOtherAssetsHasTheIdThatItHadBeforeThereWereAny() {
        var grants = new TreeMap<>(Map.of(ALICE, Amount.ofTokens(1)));
        assertThat(FirstGenesis.of("n", 1, grants, ALICE, List.of(BOB)).networkId())
                .isEqualTo(Hash.ofHex("e091bb7fb2ab40e64e946101625d05858977b54a38b8d52848d328fd8643a352"))
                .isEqualTo(FirstGenesis.of("n", 1, grants, new TreeMap<>(), ALICE, List.of(BOB))
                        .networkId());
    }

    @Test
    void gen01EveryPartOfAnotherAssetsAllocationIsInTheNetworkId() {
        var ids = new HashSet<Hash>();
        ids.add(FirstGenesis.of("n", 1, new TreeMap<>(), ALICE, List.of()).networkId());
        for (Asset asset : List.of(GOLD, SILVER)) {
            for (Identity holder : List.of(ALICE, BOB)) {
                for (int units = 1; units <= 2; units++) {
                    var allocated = assets(asset, holder, new Amount(BigInteger.valueOf(units)));
                    ids.add(FirstGenesis.of("n", 1, new TreeMap<>(), allocated, ALICE, List.of())
                            .networkId());
                }
            }
        }
        assertThat(ids).hasSize(9);
    }

    private static void unfit(SortedMap<Asset, SortedMap<Identity, Amount>> assets) {
        assertThatThrownBy(() -> FirstGenesis.of("n", 1, new TreeMap<>(), assets, ALICE, List.of()))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void gen03Gen04OtherAssetsAreBoundedInSumEachAndInNumber() {
        var most = new Amount(BigInteger.ONE.shiftLeft(112).subtract(BigInteger.ONE));
        var full = assets(GOLD, ALICE, most);
        full.putAll(assets(SILVER, ALICE, most));
        assertThat(FirstGenesis.of("n", 1, new TreeMap<>(), full, ALICE, List.of())
                        .issued())
                .as("each asset by itself")
                .containsExactlyInAnyOrderEntriesOf(Map.of(Asset.ATN, Amount.ZERO, GOLD, most, SILVER, most));
        full.get(GOLD).put(BOB, new Amount(BigInteger.ONE));
        unfit(full);
        unfit(assets(Asset.ATN, ALICE, most));
        unfit(assets(GOLD, ALICE, Amount.ZERO));
        unfit(new TreeMap<>(Map.of(GOLD, new TreeMap<>())));

        var many = new TreeMap<Asset, SortedMap<Identity, Amount>>();
        for (int i = 0; i < Genesis.MAX_ASSETS; i++) {
            many.putAll(assets(new Asset(Hash.digest("asset " + i)), ALICE, most));
        }
        assertThat(FirstGenesis.of("n", 1, new TreeMap<>(), many, ALICE, List.of())
                        .assetsOf(ALICE))
                .hasSize(256);
        many.putAll(assets(GOLD, ALICE, most));
        unfit(many);
    }

    @Test
    void gen02ThePrinciplesAreSixAndInOrder() {
        assertThat(Genesis.PRINCIPLES).hasSize(6);
        for (int i = 0; i < 6; i++) {
            assertThat(Genesis.PRINCIPLES.get(i)).startsWith("P" + (i + 1) + " ");
        }
    }

    @Test
    void gen03NoMoreIsIssuedThanSumsCanHold() {
        var grants = new TreeMap<Identity, Amount>();
        grants.put(ALICE, new Amount(BigInteger.ONE.shiftLeft(112).subtract(BigInteger.ONE)));
        assertThat(FirstGenesis.of("n", 1, grants, ALICE, List.of()).issued())
                .containsExactly(Map.entry(Asset.ATN, grants.get(ALICE)));
        grants.put(BOB, Amount.ofTokens(1));
        assertThatThrownBy(() -> FirstGenesis.of("n", 1, grants, ALICE, List.of()))
                .isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> FirstGenesis.of("n", 0, new TreeMap<>(), ALICE, List.of()))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
