package computer.autonet.protocol.dao;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.ExportFolder;
import computer.autonet.audit.Exporter;
import computer.autonet.audit.KernelNetwork;
import computer.autonet.audit.Recount;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.AutoidEvent;
import computer.autonet.protocol.autoid.AutoidRules;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.HolderKind;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.protocol.autoid.KeyConsent;
import computer.autonet.protocol.charter.Delegation;
import computer.autonet.protocol.charter.Deposit;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.constitution.ConstitutionCommand;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.proposal.Chain;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import computer.autonet.protocol.proposal.Remark;
import computer.autonet.testkit.Recounted;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Person 0 is the registrar and the root of a tree, 1 is /ann, 2 is /ann/bot and 3 is /bob. The others have no id at first. */
class RevokedVotersTest {
    private static final List<Identity> REGISTRARS =
            List.of(KernelNetwork.key("person 0").identity());
    private static final Electorate PEOPLE = new Electorate.People(REGISTRARS);

    private static final class Club {
        final Assembly assembly;
        final ProcessId dao;
        final ProcessId tree;

        Club(int version, Electorate electorate, Procedure procedure, int size) {
            assembly = new Assembly(
                    Assembly.charter(electorate, procedure), size, Law.FIRST.with(Parameter.RULES_VERSION, version));
            dao = assembly.dao;
            var found = new AutoidCommand.Found(key(0), "acme", HolderKind.ORGANISATION, Optional.empty());
            tree = assembly.submit(0, assembly.account(0), new AccountCommand.Create(found))
                    .draft()
                    .created(assembly.account(0))
                    .get(0);
            assembly.network.settle();
            certify(0, "", 0);
            issue(0, "", "ann", 1);
            issue(1, "/ann", "bot", 2);
            issue(0, "", "bob", 3);
        }

        /** People 1 to 3 are registered with their ids if the rules allow it, and 4 and 5 by address. */
        Club(int version) {
            this(version, PEOPLE, Assembly.VOTE, 8);
            for (int person = 1; person <= 5; person++) {
                register(person, version == 3 && person <= 3);
            }
        }

        Bytes key(int person) {
            return assembly.people.get(person).owner();
        }

        void send(int person, ProcessId target, Command command) {
            assembly.submit(person, target, command);
            assembly.network.elapse(10);
        }

        void certify(int issuer, String path, int person) {
            long until = assembly.network.nowMillis + 100 * Assembly.DAY;
            send(issuer, tree, new AutoidCommand.Certify(path, key(person), Bytes.ofHex("01"), until));
        }

        KeyConsent consent(int person, String path) {
            return KeyConsent.of(assembly.people.get(person), new AutoId(tree, path));
        }

        void issue(int issuer, String parent, String label, int person) {
            String path = parent + "/" + label;
            send(issuer, tree, new AutoidCommand.Issue(parent, label, HolderKind.HUMAN, true, consent(person, path)));
            certify(issuer, path, person);
        }

        void register(int person, boolean withId) {
            send(0, dao, new DaoCommand.Register(assembly.who(person), withId ? Optional.of(tree) : Optional.empty()));
        }

        DaoCommand link(int person) {
            return new DaoCommand.Link(assembly.who(person), tree);
        }

        void revoke(String path) {
            send(0, tree, new AutoidCommand.Revoke(path));
        }

        void delegate(int from, int to) {
            var delegation = new Delegation(assembly.who(to), Law.WHOLE, Long.MAX_VALUE, 2);
            send(from, dao, new DaoCommand.Delegate("", Optional.of(delegation)));
        }

        void appoint(int from, int agent) {
            send(
                    from,
                    dao,
                    new DaoCommand.Delegate(
                            "", Optional.of(new Delegation(assembly.who(agent), Law.WHOLE, Long.MAX_VALUE, 0))));
        }

        ProcessId propose(int author) {
            return assembly.propose(author, Assembly.doing());
        }

        void cannotVote(int person, ProcessId proposal) {
            var vote = new ProposalCommand.Vote(List.of(1), assembly.entry(person, proposal));
            assembly.refused(person, proposal, vote, Code.NOT_A_MEMBER);
        }

        long support(ProcessId proposal) {
            return ((ProposalState.Voting) assembly.state(proposal))
                    .count()
                    .support()
                    .units()
                    .longValueExact();
        }

        List<Integer> members() {
            return IntStream.range(0, assembly.people.size())
                    .filter(person -> assembly.state().members().containsKey(assembly.who(person)))
                    .boxed()
                    .toList();
        }

        /** Both recounts find this support and result for the only proposal. */
        void recounts(Path folder, String line) throws Exception {
            new Exporter(assembly.network, progress -> {}).write(folder);
            assertThat(Recount.of(new ExportFolder(folder))).singleElement().matches(Recount.Result::agrees);
            assertThat(Recounted.of(List.of(folder))).endsWith(line + "\n");
        }
    }

    @Test
    void underVersion2ARevokedKeyVotesAndAfterTheUpgradeOneLinkEndsThat() {
        var club = new Club(2);
        club.assembly.refused(1, club.dao, club.link(1), Code.WRONG_PHASE);
        club.assembly.refused(
                0, club.dao, new DaoCommand.Register(club.assembly.who(6), Optional.of(club.tree)), Code.WRONG_PHASE);
        club.revoke("/bob");
        ProcessId proposal = club.propose(4);
        club.assembly.vote(3, proposal, 1);
        assertThat(club.support(proposal)).isOne();

        var upgrade = new ConstitutionCommand.ProposeAmendment(
                "Upgrade",
                "links",
                "",
                Tables.with(Tables.<String, Long>empty(), "rules-version", 3L),
                Optional.empty(),
                Optional.empty());
        club.send(0, club.assembly.constitution(), upgrade);
        club.send(0, club.assembly.constitution(), new ConstitutionCommand.GiveOpinion(1, true, ""));
        club.assembly.network.elapse(2 * Assembly.HOUR);
        club.send(1, club.dao, club.link(1));
        club.send(0, club.dao, club.link(3));
        assertThat(club.members()).containsExactly(1, 2, 4, 5);
        assertThat(club.support(proposal)).isZero();
        club.revoke("/ann");
        assertThat(club.members()).as("2 was never linked").containsExactly(2, 4, 5);
    }

    @Test
    void vote16ARevokedAncestorEndsMembershipsAndBallotsButNoSiblings(@TempDir Path folder) throws Exception {
        var club = new Club(3);
        ProcessId proposal = club.propose(4);
        club.assembly.vote(2, proposal, 1);
        assertThat(club.support(proposal)).isOne();

        club.revoke("/ann");

        assertThat(club.members()).containsExactly(3, 4, 5);
        assertThat(club.support(proposal)).isZero();
        club.cannotVote(1, proposal);
        club.cannotVote(2, proposal);
        club.assembly.refused(
                2,
                proposal,
                new ProposalCommand.Post("hear me", 0, club.assembly.entry(2, proposal), Remark.Side.NEITHER),
                Code.NOT_A_MEMBER);
        club.assembly.vote(3, proposal);
        assertThat(club.assembly.closed(proposal).ending()).isEqualTo(ProposalState.Ending.REJECTED);
        club.recounts(folder, " 1 0 0 1 no");
    }

    @Test
    void autoid10RotationEndsOnlyTheOldKeyAndRecoveryAlsoThoseBelow() {
        var club = new Club(3);
        club.send(1, club.tree, new AutoidCommand.Rotate("/ann", club.consent(6, "/ann")));
        assertThat(club.members()).containsExactly(2, 3, 4, 5);
        club.register(6, true);
        club.send(0, club.tree, new AutoidCommand.Recover("/ann", club.consent(7, "/ann")));
        assertThat(club.members()).containsExactly(3, 4, 5);

        club.certify(7, "/ann/bot", 2);
        club.register(2, true);
        club.revoke("/bob");
        assertThat(club.members())
                .as("an earlier recovery does not count again")
                .containsExactly(2, 4, 5);
    }

    @Test
    void leavingDuringTheDiscussionDoesNotSaveARevokedKeysVote() {
        var club = new Club(3);
        ProcessId proposal = club.assembly
                .submit(4, club.dao, Assembly.proposal(Assembly.doing()))
                .draft()
                .created(club.dao)
                .get(0);
        club.send(3, club.dao, new DaoCommand.Leave());
        club.revoke("/bob");
        club.assembly.network.elapse(Assembly.DAY);
        club.cannotVote(3, proposal);
    }

    @Test
    void aKeyThatLeftBeforeItWasLinkedStillLosesItsBallot() {
        var club = new Club(3, PEOPLE, Assembly.VOTE, 5);
        club.register(3, false);
        club.register(4, false);
        ProcessId proposal = club.propose(4);
        club.assembly.vote(3, proposal, 1);
        club.send(3, club.dao, new DaoCommand.Leave());
        club.revoke("/bob");
        assertThat(club.support(proposal)).isOne();

        club.send(0, club.dao, club.link(3));

        assertThat(club.support(proposal)).isZero();
        club.cannotVote(3, proposal);
    }

    @Test
    void weightDelegatedByOrToARevokedKeyStopsCounting(@TempDir Path folder) throws Exception {
        var club = new Club(3);
        club.delegate(2, 4);
        club.delegate(5, 3);
        ProcessId proposal = club.propose(4);
        List<Chain> stale = club.assembly.book(proposal).chains(club.assembly.who(4));
        for (int delegate : List.of(3, 4)) {
            club.assembly.vote(delegate, proposal, 1);
            club.assembly.represent(delegate, proposal);
        }
        assertThat(club.support(proposal)).isEqualTo(4);

        club.revoke("/ann/bot");
        club.revoke("/bob");

        assertThat(club.support(proposal)).isOne();
        assertThat(club.assembly.book(proposal).chains(club.assembly.who(4))).isEmpty();
        club.assembly.refused(4, proposal, new ProposalCommand.Represent(stale), Code.NOT_A_MEMBER);
        club.assembly.vote(5, proposal, 1);
        assertThat(club.assembly.closed(proposal).ending()).isEqualTo(ProposalState.Ending.DONE);
        club.recounts(folder, " 1 2 0 0 yes");
        assertThat(club.assembly.book(club.propose(4)).ballot(club.assembly.who(3)))
                .as("the revoked delegate is no agent on later proposals")
                .isEmpty();
    }

    @Test
    void aRevokedStakersApprovalEndsAndItsLockIsReleased(@TempDir Path folder) throws Exception {
        var electorate = new Electorate.StakingPeople(REGISTRARS, new Deposit(Asset.ATN, Amount.ofTokens(1)));
        var club = new Club(3, electorate, new Procedure.Approval(7 * Assembly.DAY, 100_000), 4);
        for (int person : List.of(1, 3)) {
            club.register(person, true);
            club.assembly.join(person, 100);
        }
        club.send(1, club.dao, Assembly.proposal(Assembly.doing()));
        club.send(1, club.dao, new DaoCommand.Approve(List.of(1L)));
        club.send(3, club.dao, new DaoCommand.Approve(List.of(1L)));
        Amount whileLocked = club.assembly.balance(3);

        club.revoke("/bob");

        Amount weight = electorate.weight(Amount.ofTokens(100));
        assertThat(club.assembly.state().standing().of(1)).isEqualTo(weight);
        assertThat(club.assembly.balance(3)).isEqualTo(whileLocked.plus(Amount.ofTokens(100)));
        club.assembly.network.elapse(2 * Assembly.DAY);
        club.recounts(folder, " 1 " + weight.units() + " 0 0 yes");
    }

    @Test
    void dao13NeitherAThiefNorAStrangerNorAFalseLinkChangesAVote() {
        var club = new Club(3);
        ProcessId proposal = club.propose(4);
        club.assembly.vote(4, proposal, 1);
        var elsewhere = new ProcessId(AutoidRules.KIND, club.dao.hash());
        club.assembly.refused(3, club.dao, new DaoCommand.Link(club.assembly.who(3), elsewhere), Code.NOT_AUTHORISED);
        club.assembly.refused(5, club.dao, club.link(4), Code.NOT_AUTHORISED);
        club.assembly.refused(6, club.dao, club.link(6), Code.NOT_A_MEMBER);
        club.assembly.refused(0, club.dao, new DaoCommand.Link(club.assembly.who(4), club.dao), Code.INVALID_ARGUMENT);
        assertThat(club.assembly.bounced(elsewhere, new DaoCommand.EndKey(club.assembly.who(3))))
                .isEqualTo(Code.NOT_AUTHORISED);
        assertThat(club.assembly.network.bounced(
                        club.tree, proposal, new ProposalCommand.Exclude(club.assembly.who(4))))
                .isEqualTo(Code.NOT_AUTHORISED);

        club.send(0, club.dao, club.link(4));

        assertThat(club.assembly.state().linkedTrees()).hasSize(3).doesNotContainKey(club.assembly.who(4));
        assertThat(club.members()).contains(4);
        assertThat(club.support(proposal)).isOne();
    }

    @Test
    void anIdWithTooManyWatchersIsCheckedAtAnybodysRequest() {
        var club = new Club(3, PEOPLE, Assembly.VOTE, 5);
        for (int index = 0; index < 64; index++) {
            var other = new Assembly(club.assembly, Assembly.charter(PEOPLE, Assembly.VOTE));
            club.send(0, other.dao, new DaoCommand.Register(club.assembly.who(3), Optional.of(club.tree)));
        }
        club.register(3, true);
        club.revoke("/bob");
        assertThat(club.members()).containsExactly(3);
        club.send(4, club.dao, club.link(3));
        assertThat(club.members()).isEmpty();
    }

    @Test
    void aLargeSubtreeIsReportedInStepsAndARevocationMeanwhileIsNotMissed() {
        var club = new Club(3, PEOPLE, Assembly.VOTE, 80);
        for (int person = 4; person < 80; person++) {
            club.issue(person < 72 ? 1 : 3, person < 72 ? "/ann" : "/bob", "p" + person, person);
            club.register(person, true);
        }
        club.assembly.submit(0, club.tree, new AutoidCommand.Revoke("/ann"));
        club.assembly.network.elapse(1);
        assertThat(club.members()).hasSize(76 - 64);

        club.revoke("/bob");

        assertThat(club.members()).isEmpty();
        assertThat(club.assembly.network.state(club.tree, AutoidState.class).sweep())
                .isEmpty();
        assertThat(club.assembly.network.log(club.tree))
                .allMatch(entry -> entry.draft().events().stream()
                                .filter(AutoidEvent.WatchersChanged.class::isInstance)
                                .count()
                        <= 64);
    }

    @Test
    void autoid10AnIdWithAFullListReportsOnlyToTheOrganisationsInIt() {
        var club = new Club(3);
        IdRow row = club.assembly
                .network
                .state(club.tree, AutoidState.class)
                .lineage("/bob")
                .orElseThrow()
                .row();
        assertThat(row.canReportTo(club.tree)).isTrue();
        var full = new IdRow(
                row.path(),
                row.label(),
                row.kind(),
                row.issuer(),
                row.credential(),
                row.revokedBy(),
                row.recoveredSlot(),
                row.allowance(),
                row.authorizations(),
                Collections.nCopies(64, row.watchers().get(0)));
        assertThat(full.canReportTo(club.dao)).isTrue();
        assertThat(full.canReportTo(club.tree)).isFalse();
    }

    private static Club withAgent(int version) {
        var club = new Club(version, PEOPLE, Assembly.VOTE, 8);
        IntStream.range(4, 8).forEach(person -> club.register(person, false));
        club.appoint(4, 2);
        return club;
    }

    @Test
    void dao13ARevokedAgentLosesItsDelegationAndItsOpenBallot() {
        Club club = withAgent(4);
        club.send(4, club.dao, club.link(2));
        ProcessId proposal = club.propose(5);
        var row = club.assembly.entry(4, proposal);
        var vote = new ProposalCommand.Vote(List.of(1), row);
        club.send(2, proposal, vote);
        club.send(2, proposal, new ProposalCommand.Represent(List.of(new Chain(List.of(row)))));
        assertThat(club.support(proposal)).isOne();

        club.revoke("/ann");

        assertThat(club.support(proposal)).isZero();
        club.assembly.refused(2, proposal, vote, Code.NOT_A_MEMBER);
        assertThat(club.assembly.state().members().values())
                .allMatch(voter -> voter.delegations().isEmpty());
        club.assembly.vote(4, proposal, 1);
        assertThat(club.support(proposal)).isOne();
    }

    @Test
    void dao13ARevokedAgentThatHasStakedStaysAMember() {
        var club = new Club(4, Assembly.STAKERS, Assembly.VOTE, 8);
        club.assembly.join(4, 10);
        club.appoint(4, 2);
        club.send(4, club.dao, club.link(2));
        club.assembly.join(2, 10);

        club.revoke("/ann");

        assertThat(club.members()).containsExactly(2, 4);
        assertThat(club.assembly.state().members().values())
                .allMatch(voter -> voter.delegations().isEmpty());
    }

    @Test
    void dao13OnlyItsDelegatorLinksAnAgentOnceAndFromVersion4() {
        Club old = withAgent(3);
        old.assembly.refused(4, old.dao, old.link(2), Code.NOT_A_MEMBER);

        Club club = withAgent(4);
        club.assembly.refused(5, club.dao, club.link(2), Code.NOT_A_MEMBER);
        club.assembly.refused(2, club.dao, club.link(2), Code.NOT_A_MEMBER);
        club.delegate(5, 6);
        club.assembly.refused(5, club.dao, club.link(6), Code.NOT_AUTHORISED);
        club.send(4, club.dao, club.link(2));
        var elsewhere = new DaoCommand.Link(club.assembly.who(2), ProcessId.created(AutoidRules.KIND, club.dao, 0, 0));
        club.assembly.refused(4, club.dao, elsewhere, Code.NOT_A_MEMBER);
    }
}
