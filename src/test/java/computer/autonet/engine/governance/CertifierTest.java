package computer.autonet.engine.governance;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.typesafe.config.ConfigFactory;
import computer.autonet.audit.CertifiedLogs;
import computer.autonet.audit.TimeMarks;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.BlobId;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.NodeGateway;
import computer.autonet.codec.BatchCodec;
import computer.autonet.codec.EntryCodec;
import computer.autonet.codec.Ids;
import computer.autonet.codec.SealedEntry;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.KeyUse;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.Ed25519Key;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.genesis.Genesis;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.law.Parameter;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Event;
import computer.autonet.testkit.InMemoryNetwork;
import computer.autonet.testkit.Patience;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.WatchRequest;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.AsPublisher;
import org.apache.pekko.stream.javadsl.JavaFlowSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three members on machines of their own, over the real rules and logs. */
class CertifierTest {
    private static final long TOO_LONG = CertifiedPast.HEARTBEATS * Law.FIRST.get(Parameter.HEARTBEAT);

    private final ActorSystem system = ActorSystem.create(
            "certifier",
            ConfigFactory.parseString("pekko.fail-mixed-versions = off")
                    .withFallback(ConfigFactory.defaultReference()));
    private final Materializer materializer = Materializer.createMaterializer(system);
    private final List<SigningKey> members = List.of(key("a"), key("b"), key("c"));
    private final Genesis genesis = genesis();
    private final InMemoryNetwork network = new InMemoryNetwork(genesis, materializer);
    private final NetworkClient client = new NetworkClient(new NodeGateway(network, materializer));
    private final ProcessId committee = ProcessId.committee(genesis.networkId());
    private final List<Certifier> running = new ArrayList<>();
    private final List<CertifiedPast> outside = new ArrayList<>();

    private static SigningKey key(String name) {
        return Ed25519Key.ofSeed(Hash.digest(name).toArray());
    }

    private Genesis genesis() {
        var allocations = new TreeMap<Identity, Amount>();
        members.forEach(member -> allocations.put(member.identity(), Amount.ofTokens(1_000)));
        return new Genesis(
                "certified",
                Law.FIRST
                        .with(Parameter.CERTIFICATE_PAUSE, 1_000)
                        .with(Parameter.CERTIFICATE_TIME, 2_000)
                        .with(Parameter.CERTIFICATE_JUDGES, 1),
                1_000,
                Tables.copyOf(allocations),
                Tables.empty(),
                key("treasury").identity(),
                List.of());
    }

    private static <T> T get(CompletionStage<T> stage) {
        try {
            return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private ProcessId account(SigningKey who) {
        return ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), who.identity().address());
    }

    @BeforeEach
    void enrolAll() {
        members.forEach(this::enrol);
    }

    private void enrol(SigningKey member) {
        for (KeyUse use : List.of(KeyUse.VRF, KeyUse.CHAIN)) {
            var register = AccountCommand.RegisterKey.derived(use, member, genesis.networkId(), 0);
            get(client.submit(member, account(member), register));
        }
        long now = get(client.network()).nowMillis();
        get(client.submit(member, account(member), CommitteeCommand.Enrol.stake(committee, Amount.ofTokens(500), now)));
    }

    private void certify(SigningKey... some) {
        for (SigningKey member : some) {
            running.add(new Certifier(client, () -> List.of(member), () -> true).start());
        }
    }

    @AfterEach
    void stop() {
        running.forEach(Certifier::close);
        outside.forEach(CertifiedPast::close);
        system.terminate();
    }

    private CommitteeState state() {
        return (CommitteeState) network.state(committee);
    }

    /** Polls, as the test has no part in what it waits for. */
    private CommitteeState await(Predicate<CommitteeState> until) throws InterruptedException {
        long end = Patience.until(60);
        while (!until.test(state())) {
            assertThat(System.nanoTime())
                    .as("the committee stands at %s", state())
                    .isLessThan(end);
            Thread.sleep(20);
        }
        return state();
    }

    private SignedCertificate certificate(long number) throws InterruptedException {
        return await(state -> state.certification()
                        .last()
                        .filter(last -> last.certificate().number() >= number)
                        .isPresent())
                .certification()
                .last()
                .orElseThrow();
    }

    @Test
    void cert10EachCertificateCoversWhatHasHappenedSinceTheLast() throws InterruptedException {
        certify(members.get(0), members.get(1), members.get(2));
        Certificate first = certificate(1).certificate();
        Batch batch = BatchCodec.decode(get(client.getBlob(first.batch())));
        assertThat(CertifiedHeads.next(CertifiedHeads.NONE, batch, Certificate.NO_PARENT, first.batch()))
                .isEqualTo(first);
        var outsider = new CertifiedLogs(genesis, new NetworkLogs(client), new TimeMarks(), 1);
        outsider.follow(batch);

        get(client.submit(
                members.get(0),
                account(members.get(0)),
                new AccountCommand.Transfer(Hash.digest("x"), Amount.ofTokens(1))));
        Certificate second = certificate(2).certificate();
        assertThat(second.parent()).isEqualTo(first.id());
        Batch more = BatchCodec.decode(get(client.getBlob(second.batch())));
        assertThat(more.logs()).containsKey(account(members.get(0)));
        outsider.follow(more);
        assertThat(CertifiedHeads.next(CertifiedHeads.NONE.with(batch), more, second.parent(), second.batch()))
                .isEqualTo(second);
    }

    /** Two of three hold two thirds of the stake; the third one reads on when it comes. */
    @Test
    void cert06AMemberThatIsAwayIsWaitedForOnceAndCatchesUp() throws InterruptedException {
        certify(members.get(0), members.get(1));
        await(state -> state.certification()
                .open()
                .filter(open -> open.opinions().size() == 2)
                .isPresent());
        assertThat(network.tickNext()).as("the time to check it passes").isTrue();
        certificate(1);
        certify(members.get(2));
        get(client.submit(
                members.get(0),
                account(members.get(0)),
                new AccountCommand.Transfer(Hash.digest("x"), Amount.ofTokens(1))));
        assertThat(certificate(2).signatures()).hasSizeGreaterThanOrEqualTo(2);
        await(state -> running.get(2).last().isPresent());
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

    /** A node that shows each entry of one log with other events, or at another time. */
    private GatewayApi lying(ProcessId log, UnaryOperator<Draft> lie) {
        var node = new NodeGateway(network, materializer);
        UnaryOperator<ByteString> forged = stored -> {
            SealedEntry entry = EntryCodec.read(log, Ids.bytes(stored));
            return Ids.bytes(EntryCodec.seal(log, lie.apply(entry.draft()), entry.previous())
                    .stored());
        };
        return (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    Object asked = arguments == null ? "" : arguments[0];
                    if (asked instanceof WatchRequest request
                            && Ids.fromProto(request.getProcess()).equals(log)) {
                        return mapped(
                                node.watch(request),
                                shown -> shown.toBuilder()
                                        .setEntry(forged.apply(shown.getEntry()))
                                        .build());
                    }
                    if (asked instanceof ReadEntriesRequest request
                            && Ids.fromProto(request.getProcess()).equals(log)) {
                        return mapped(
                                node.readEntries(request),
                                shown -> shown.toBuilder()
                                        .setEntry(forged.apply(shown.getEntry()))
                                        .build());
                    }
                    return method.invoke(node, arguments);
                });
    }

    private <T> Flow.Publisher<T> mapped(Flow.Publisher<T> answers, UnaryOperator<T> change) {
        return JavaFlowSupport.Source.fromPublisher(answers)
                .map(change::apply)
                .runWith(JavaFlowSupport.Sink.asPublisher(AsPublisher.WITHOUT_FANOUT), materializer);
    }

    private static Draft changed(Draft draft, long timestampMillis, List<Event> events) {
        return new Draft(
                draft.slot(),
                draft.epoch(),
                timestampMillis,
                draft.law(),
                draft.input(),
                events,
                draft.bounced(),
                draft.extendedMillis(),
                draft.outbox(),
                draft.mark());
    }

    private void pay() {
        get(client.submit(
                members.get(0),
                account(members.get(0)),
                new AccountCommand.Transfer(Hash.digest("x"), Amount.ofTokens(1))));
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
        assertThat(stranger.findsAfter(0)).singleElement().asString().contains("lost track", "known from before");
        assertThat(liar.findsAfter(0)).singleElement().asString().contains("another one than was certified");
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
        assertThat(worker.findsAfter(1)).containsExactly("unconfirmed: it shows no certificate for that");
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
                .containsExactly("unconfirmed: it does not give the batch of certificate 3");
        get(client.putBlob(members.get(0), batch));
        assertThat(worker.findsAfter(0))
                .containsExactlyInAnyOrder("knows " + third.id(), "knows " + fourth, "confirmed");
    }

    /** What a member proposes that goes by no engine. */
    private Hash propose(SigningKey member, CertifiedHeads before, Batch batch) {
        return propose(
                member,
                CertifiedHeads.next(
                        before,
                        batch,
                        state().certification().parent(),
                        get(client.putBlob(member, BatchCodec.encode(batch)))),
                batch.atMillis());
    }

    private Hash propose(SigningKey member, Certificate certificate, long atMillis) {
        get(client.submit(member, committee, new CommitteeCommand.Propose(certificate, atMillis)));
        return certificate.id();
    }

    private Batch everything(NetworkClient through) {
        return new CertifiedLogs(genesis, new NetworkLogs(through), new TimeMarks(), 1)
                .next(1, now(), state().beacon(), any -> false)
                .batch();
    }

    private Batch nothing(long number, long atMillis) {
        return new Batch(genesis.networkId(), number, atMillis, state().beacon(), genesis.law(), Tables.empty());
    }

    private Optional<Candidate.Opinion> opinionOf(SigningKey member) {
        return state().certification().open().map(open -> open.opinions().get(member.identity()));
    }

    /** A machine that acts only when the test has it take a turn. */
    private Certifier byHand(NetworkClient through, SigningKey... mine) {
        var certifier = new Certifier(through, () -> List.of(mine), () -> true);
        running.add(certifier);
        return certifier;
    }

    private void turns(Certifier certifier, String until, BooleanSupplier reached) {
        Patience.await(until, 15, () -> {
            // So it acts on what stands now, and proposes nothing of its own where a test is about to.
            Patience.await("it has the committee's log", 15, network::allCaughtUp);
            certifier.turn();
            return reached.getAsBoolean();
        });
    }

    /** Attack: a host credits a million, and proposes that; most members only follow this log. */
    @Test
    void cert05WhoOnlyFollowedALogJudgesItAfterAnObjection() {
        pay();
        ProcessId payee = ProcessId.owned(Kind.ACCOUNT, genesis.networkId(), Hash.digest("x"));
        List<Event> million = List.of(new AccountEvent.Credited(Amount.ofTokens(1_000_000), Asset.ATN));
        var forging = new NetworkClient(lying(payee, draft -> changed(draft, draft.timestampMillis(), million)));
        Identity drawn = state().judges(payee, 1).get(0);
        List<SigningKey> judgeLast = members.stream()
                .sorted(Comparator.comparing(member -> member.identity().equals(drawn)))
                .toList();
        Hash id = propose(judgeLast.get(0), CertifiedHeads.NONE, everything(forging));
        SigningKey follower = judgeLast.get(1);
        Certifier machine = byHand(forging, follower);
        turns(machine, "an opinion", () -> opinionOf(follower).isPresent());
        assertThat(opinionOf(follower).orElseThrow().broken()).isEmpty();

        get(client.submit(judgeLast.get(2), committee, new CommitteeCommand.Reject(id, payee)));
        turns(machine, "another opinion", () -> opinionOf(follower).isPresent());
        assertThat(opinionOf(follower).orElseThrow().broken()).contains(payee);
    }

    /** The network's clock stands still unless it is moved, and a client's does not. */
    private long now() {
        client.forgetClock();
        return get(client.network()).nowMillis();
    }

    /** Attack: a member is always the first to propose, and names no log. */
    @Test
    void cert08WhatWasSeenToBeLeftOutIsNotLeftOutAgain() {
        Certifier machine = byHand(client, members.get(1), members.get(2));
        for (int number = 1; number <= 2; number++) {
            Hash empty = propose(members.get(0), CertifiedHeads.NONE, nothing(number, now()));
            turns(
                    machine,
                    "certificate " + number,
                    () -> state().certification().parent().equals(empty));
            network.pass(3_600_000);
        }
        propose(members.get(0), CertifiedHeads.NONE, nothing(3, now()));
        for (int i = 0; i < 5; i++) {
            Patience.await("all have the proposal", 15, network::allCaughtUp);
            machine.turn();
        }
        assertThat(state().certification().open().orElseThrow().opinions())
                .containsOnlyKeys(members.get(0).identity());

        network.tickNext();
        Batch all = new CertifiedLogs(genesis, new NetworkLogs(client), new TimeMarks(), 1)
                .next(3, now(), state().beacon(), any -> false)
                .batch();
        Hash complete = propose(members.get(1), CertifiedHeads.NONE, all);
        get(client.submit(members.get(0), committee, new CommitteeCommand.Approve(complete, 0)));
        turns(machine, "certificate 3", () -> state().certification().parent().equals(complete));
    }

    /** Attack: the proposer takes the batch back when it is agreed to, so that no member can be started again. */
    @Test
    void cert09WhoApprovesStoresTheBatchAndSignsAfterARestartWithoutIt() {
        Hash id = propose(members.get(0), CertifiedHeads.NONE, everything(client));
        Hash batch = state().certification()
                .open()
                .orElseThrow()
                .certificate()
                .batch()
                .hash();
        byte[] proposed = network.blob(batch);
        turns(
                byHand(client, members.get(1)),
                "an opinion",
                () -> opinionOf(members.get(1)).isPresent());
        Patience.await("it stores the batch", 15, () -> network.blob(batch) != proposed);

        get(client.submit(members.get(2), committee, new CommitteeCommand.Approve(id, 0)));
        network.forget(batch);
        turns(
                byHand(client, members.get(1), members.get(2)),
                "signatures",
                () -> state().certification().last().isPresent());
    }

    /** Attack: each two of these bytes are one object when they are decoded. */
    @Test
    void cert09ABatchThatIsLargerThanOneOfAllLogsIsNotRead() {
        byte[] bomb = new byte[8 << 20];
        for (int i = 0; i < bomb.length; i += 2) {
            bomb[i] = 0x32;
        }
        BlobId blob = get(client.putBlob(members.get(0), bomb));
        long now = now();
        propose(
                members.get(0),
                CertifiedHeads.next(CertifiedHeads.NONE, nothing(1, now), Certificate.NO_PARENT, blob),
                now);
        turns(byHand(client, members.get(1)), "it looks at the batch", () -> network.sent() > 0);
        assertThat(network.sent()).isLessThan(bomb.length / 2);
        assertThat(opinionOf(members.get(1))).isEmpty();
    }
}
