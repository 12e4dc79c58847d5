package computer.autonet.protocol.sim;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.audit.Recount;
import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.RollBook;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.HolderKind;
import computer.autonet.protocol.autoid.KeyConsent;
import computer.autonet.protocol.charter.Alternative;
import computer.autonet.protocol.charter.Charter;
import computer.autonet.protocol.charter.Electorate;
import computer.autonet.protocol.charter.Procedure;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.dao.DaoCommand;
import computer.autonet.protocol.dao.DaoState;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Outcome;
import computer.autonet.protocol.proposal.ProposalCommand;
import computer.autonet.protocol.proposal.ProposalState;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A revocation reaches an organisation and its open proposal while hosts crash and messages are lost. */
class RevocationSimulationTest {
    private static final List<Ed25519Key> KEYS = IntStream.range(0, 4)
            .mapToObj(index -> Ed25519Key.ofSeed(Hash.digest("key " + index).toArray()))
            .toList();
    private static final List<Identity> PEOPLE =
            KEYS.stream().map(Ed25519Key::identity).toList();
    private static final long VOTING_MILLIS = 600_000;

    /** Key 0 is the root and the registrar, 1 is /ann, 2 is /ann/bot and 3 is /bob. All but the root vote, and then /ann is revoked. */
    private static final class Run {
        final World world;
        final List<Party> parties;
        final ProcessId tree;
        final ProcessId dao;
        final ProcessId proposal;

        Run(long seed, World.Faults faults) {
            Law law = Law.FIRST.with(Parameter.RULES_VERSION, 3);
            world = new World(
                    seed, PEOPLE, Amount.ofTokens(1_000), PEOPLE.subList(0, 1), World.Faults.NONE, law, false);
            parties = PEOPLE.stream()
                    .map(who -> new Party(world, who, Party.Vices.NONE))
                    .toList();
            ProcessId account = world.account(PEOPLE.get(0));
            var root = new AutoidCommand.Found(KEYS.get(0).owner(), "acme", HolderKind.ORGANISATION, Optional.empty());
            tree = send(0, account, new AccountCommand.Create(root))
                    .created(account)
                    .get(0);
            var charter = new Charter(
                    new Electorate.People(PEOPLE.subList(0, 1)),
                    new Procedure.Vote(0, VOTING_MILLIS, 1_000, 200_000, 500_001, false, false),
                    0,
                    0,
                    Tables.empty(),
                    1,
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    Optional.empty());
            var club = new DaoCommand.Found(PEOPLE.get(0), "club", "", charter, List.of());
            dao = send(0, account, new AccountCommand.Create(club))
                    .created(account)
                    .get(0);
            certify(0, "", 0);
            send(0, dao, new DaoCommand.Register(PEOPLE.get(0), Optional.empty()));
            admit(0, "", "ann", 1);
            admit(1, "/ann", "bot", 2);
            admit(0, "", "bob", 3);
            var motion = new DaoCommand.Propose("poll", "", "", List.of(new Alternative("", List.of())));
            proposal = send(3, dao, motion).created(dao).get(0);
            RollBook book = RollBook.of(
                    world.read(proposal, ProposalState.Voting.class)
                            .orElseThrow()
                            .motion(),
                    log(dao));
            for (int key = 1; key <= 3; key++) {
                var row = book.entry(PEOPLE.get(key)).orElseThrow();
                send(key, proposal, new ProposalCommand.Vote(List.of(key == 3 ? 0 : 1), row));
            }
            assertThat(parties.get(0).act(tree, new AutoidCommand.Revoke("/ann")))
                    .containsInstanceOf(Outcome.Record.class);
            world.disturb(faults);
            pass(60_000);
            world.calm();
            pass(4 * VOTING_MILLIS);
        }

        void admit(int issuer, String parent, String label, int key) {
            var id = new AutoId(tree, parent + "/" + label);
            var consent = KeyConsent.of(KEYS.get(key), id);
            send(issuer, tree, new AutoidCommand.Issue(parent, label, HolderKind.HUMAN, true, consent));
            certify(issuer, id.path(), key);
            send(0, dao, new DaoCommand.Register(PEOPLE.get(key), Optional.empty()));
            send(key, dao, new DaoCommand.Link(PEOPLE.get(key), tree));
        }

        void certify(int issuer, String path, int key) {
            send(
                    issuer,
                    tree,
                    new AutoidCommand.Certify(path, KEYS.get(key).owner(), Bytes.ofHex("01"), Long.MAX_VALUE));
        }

        Draft send(int key, ProcessId target, Command command) {
            var outcome = (Outcome.Record) parties.get(key).act(target, command).orElseThrow();
            pass(500);
            return outcome.draft();
        }

        void pass(long millis) {
            long until = world.nowMillis() + millis;
            world.after(millis, () -> {});
            while (world.step(until)) {
                // every step checks its invariants
            }
        }

        List<Draft> log(ProcessId process) {
            return world.host(process).journal.stream().map(row -> row.draft()).toList();
        }
    }

    /** A network whose logs have the commands of a revocation. */
    static World played() {
        return new Run(1, World.Faults.NONE).world;
    }

    @Test
    void noFaultKeepsARevokedKeysBallot() {
        for (long seed = 1; seed <= 10; seed++) {
            var run = new Run(seed, World.Faults.MANY);
            var closed =
                    run.world.read(run.proposal, ProposalState.Closed.class).orElseThrow();
            assertThat(closed.count().support()).as("seed %s", seed).isEqualTo(Amount.ZERO);
            assertThat(closed.ending()).isEqualTo(ProposalState.Ending.REJECTED);
            assertThat(run.world
                            .read(run.dao, DaoState.Founded.class)
                            .orElseThrow()
                            .members())
                    .containsOnlyKeys(PEOPLE.get(0), PEOPLE.get(3));
            assertThat(run.world.read(run.tree, AutoidState.class).orElseThrow().sweep())
                    .isEmpty();
            assertThat(Recount.of(run.log(run.proposal), run.dao, run.log(run.dao))
                            .orElseThrow())
                    .matches(Recount.Result::agrees);
            run.world.all().forEach(host -> host.verify());
        }
    }
}
