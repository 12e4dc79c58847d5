package computer.autonet.engine.governance.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.testkit.Patience;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A worker outside the cluster compares what its node shows with what the committee certifies. */
class CertifiedPastTest extends ThreeMembers {
    private static final long TOO_LONG = CertifiedPast.HEARTBEATS * Law.FIRST.get(Parameter.HEARTBEAT);

    private final List<CertifiedPast> outside = new ArrayList<>();

    @AfterEach
    void stopOutsiders() {
        outside.forEach(CertifiedPast::close);
    }

    /** A worker outside the cluster, with a clock of its own, that follows the first member's account. */
    private final class Outsider implements CertifiedPast.Findings {
        private final List<String> found = new ArrayList<>();
        private final AtomicLong nowMillis = new AtomicLong();
        private final AtomicLong shown = new AtomicLong();
        private final ProcessId log = account(members.get(0));
        private final Runnable look;

        Outsider(Optional<Hash> known, GatewayApi node) {
            var past = new CertifiedPast(known, nowMillis::get, this);
            outside.add(past);
            var through = new NetworkClient(node, past.witness());
            look = past.begin(through);
            through.watch(log, 0, entry -> shown.incrementAndGet());
        }

        /** What it finds at one look, so much later than the node has shown all entries. */
        List<String> findsAfter(long millis) {
            Patience.await(
                    "the entries are shown",
                    15,
                    () -> shown.get() == network.log(log).size());
            nowMillis.addAndGet(millis);
            found.clear();
            look.run();
            return List.copyOf(found);
        }

        @Override
        public void certified(Hash certificate) {
            found.add("knows " + certificate);
        }

        @Override
        public void differs(String why) {
            found.add("differs: " + why);
        }

        @Override
        public void lostTrack(String why) {
            found.add("lost track: " + why);
        }

        @Override
        public void unconfirmed(long sinceMillis, String why) {
            found.add("unconfirmed: " + why);
        }

        @Override
        public void stale(String why, String remedy, boolean fatal) {
            found.add("stale: " + why);
        }

        @Override
        public void confirmed() {
            found.add("confirmed");
        }
    }

    private Outsider outsider(Optional<Hash> known) {
        return new Outsider(known, new NodeGateway(network, materializer));
    }

    /** Those who count certify all that has happened; then time passes, so that nothing later is covered. */
    private Certificate certifyByHand(SigningKey... all) {
        long number = state().certification().number();
        Certifier machine = byHand(client, all);
        turns(machine, "certificate " + number, () -> state().certification().number() > number);
        machine.close();
        later();
        return state().certification().last().orElseThrow().certificate();
    }

    private Certificate certifyByAll() {
        return certifyByHand(members.toArray(SigningKey[]::new));
    }

    /** Longer than a test takes, whose clients' clocks run on meanwhile. */
    private void later() {
        network.pass(300_000);
        client.forgetClock();
    }

    @Test
    void cert12AnOutsiderFindsOutThatItsNodeShowsAnotherPast() {
        Optional<Hash> first = Optional.of(certifyByAll().id());
        var honest = outsider(first);
        var stranger = outsider(Optional.of(Hash.digest("another network's")));
        var liar = new Outsider(
                first,
                lying(account(members.get(0)), draft -> changed(draft, draft.timestampMillis() + 1, draft.events())));
        later();
        pay();
        Hash second = certifyByAll().id();
        assertThat(honest.findsAfter(0)).containsExactly("knows " + second);
        assertThat(stranger.findsAfter(0)).singleElement().asString().contains("lost track", "which was seen earlier");
        assertThat(liar.findsAfter(0)).singleElement().asString().contains("differs from the checkpoint");
    }

    @Test
    void cert15AnOutsiderStopsWhereTheCommitteesLogForks() {
        var worker = new Outsider(
                Optional.empty(),
                lying(committee, draft -> changed(draft, draft.timestampMillis() + 1, draft.events())));
        assertThat(worker.findsAfter(0)).singleElement().asString().contains("lost track", "does not follow");
    }

    /** A node with two of the three members restarts, and then these two go on without the third. */
    @Test
    void cert15AnOutsiderFollowsMembersThatAreAwayAndBack() {
        var worker = outsider(Optional.of(certifyByAll().id()));
        assertThat(worker.findsAfter(0)).isEmpty();
        for (boolean present : List.of(false, true)) {
            members.subList(0, 2).forEach(member -> attend(member, present));
        }
        attend(members.get(2), false);
        later();
        pay();
        Hash second = certifyByAll().id();
        assertThat(worker.findsAfter(TOO_LONG)).containsExactly("knows " + second);
    }

    private void attend(SigningKey member, boolean present) {
        get(client.submit(member, committee, new CommitteeCommand.Attend(present)));
    }

    @Test
    void cert15AnOutsiderWarnsOfACommitteeOfStrangersUnlessItKnowsANewerCertificate() {
        Hash first = certifyByAll().id();
        members.forEach(member -> get(client.submit(member, committee, new CommitteeCommand.Leave())));
        SigningKey[] strangers = {key("x"), key("y")};
        for (int i = 0; i < strangers.length; i++) {
            var funds = new AccountCommand.Transfer(strangers[i].identity().address(), Amount.ofTokens(500));
            get(client.submit(members.get(i + 1), account(members.get(i + 1)), funds));
            enrol(strangers[i]);
        }
        Hash second = certifyByHand(strangers).id();
        var behind = outsider(Optional.of(first));
        var told = outsider(Optional.of(second));
        later();
        pay();
        Hash third = certifyByHand(strangers).id();
        assertThat(behind.findsAfter(0)).isEmpty();
        assertThat(behind.findsAfter(TOO_LONG)).singleElement().asString().contains("unconfirmed", "signed by too few");
        assertThat(told.findsAfter(0)).containsExactly("knows " + third);
        assertThat(told.findsAfter(TOO_LONG)).isEmpty();
    }

    @Test
    void cert16AnOutsiderSaysOnceThatCertificatesOrBatchesAreMissingAndWhenThatIsOver() {
        var worker = outsider(Optional.empty());
        later();
        pay();
        assertThat(worker.findsAfter(TOO_LONG))
                .as("before the first certificate")
                .isEmpty();
        Hash first = certifyByAll().id();
        assertThat(worker.findsAfter(TOO_LONG)).containsExactly("knows " + first);

        pay();
        assertThat(worker.findsAfter(TOO_LONG - 1)).isEmpty();
        assertThat(worker.findsAfter(1)).containsExactly("unconfirmed: it shows no checkpoint for that");
        assertThat(worker.findsAfter(TOO_LONG)).isEmpty();
        Certificate second = certifyByAll();
        assertThat(worker.findsAfter(0)).containsExactly("knows " + second.id(), "confirmed");

        pay();
        Certificate third = certifyByAll();
        pay();
        Hash fourth = certifyByAll().id();
        byte[] batch = network.blob(third.batch().hash());
        network.forget(third.batch().hash());
        assertThat(worker.findsAfter(TOO_LONG))
                .containsExactly("unconfirmed: it does not return the batch of checkpoint 3");
        get(client.putBlob(members.get(0), batch));
        assertThat(worker.findsAfter(0))
                .containsExactlyInAnyOrder("knows " + third.id(), "knows " + fourth, "confirmed");
    }
}
