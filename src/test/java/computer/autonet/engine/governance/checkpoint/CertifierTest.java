package computer.autonet.engine.governance.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.adapter.journal.SnapshotDatabase;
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
import computer.autonet.codec.Ids;
import computer.autonet.port.journal.SnapshotStore;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Candidate;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CertifiedHeads;
import computer.autonet.protocol.committee.CommitteeCommand;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Event;
import computer.autonet.testkit.MemorySnapshot;
import computer.autonet.testkit.Patience;
import computer.autonet.v1.ListProcessesRequest;
import computer.autonet.v1.ReadEntriesRequest;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Three members on machines of their own, over the real rules and logs. */
class CertifierTest extends ThreeMembers {
    private void certify(SigningKey... some) {
        for (SigningKey member : some) {
            running.add(new Certifier(client, () -> List.of(member), () -> true, new MemorySnapshot()).start());
        }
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

    /** Nobody examines it. */
    private void dropped(SigningKey member, long entries) {
        Certificate none = certificateOfNothing(member);
        propose(
                member,
                new Certificate(
                        state().certification().number(),
                        state().certification().parent(),
                        none.logRoot(),
                        none.stateRoot(),
                        none.withdrawalRoot(),
                        entries,
                        none.batch()),
                now());
        assertThat(network.tickNext()).isTrue();
        assertThat(state().certification().dropped()).contains(member.identity());
    }

    private Certificate certificateOfNothing(SigningKey member) {
        Batch batch = nothing(1, now());
        return CertifiedHeads.next(
                CertifiedHeads.NONE,
                batch,
                Certificate.NO_PARENT,
                get(client.putBlob(member, BatchCodec.encode(batch))));
    }

    @Test
    void cert04TheLastMemberWhoseProposalWasNotDroppedProposes() {
        dropped(members.get(0), 0);
        dropped(members.get(1), 0);
        turns(
                byHand(client, members.get(2)),
                "its proposal",
                () -> state().certification().open().isPresent());
    }

    @Test
    void cert04WhoCertifiedAfterALongRestCertifiesWhatFollowsAtOnce() {
        certifiedByTwo(10_000L, 3_600_000L, 10_000L);
    }

    /** A payment and its certificate after each pause. */
    private void certifiedByTwo(long... pauses) {
        // The third never signs: a signature that comes too late is refused, after which a machine looks again anyway.
        Certifier machine = byHand(client, members.get(0), members.get(1));
        for (long pause : pauses) {
            long number = state().certification().number();
            network.pass(pause);
            client.forgetClock();
            pay();
            turns(
                    machine,
                    "two opinions",
                    () -> state().certification()
                            .open()
                            .filter(open -> open.opinions().size() == 2)
                            .isPresent());
            assertThat(network.tickNext()).isTrue();
            turns(
                    machine,
                    "certificate " + number,
                    () -> state().certification().number() > number);
        }
    }

    /** Starts a machine, lets it catch up, and says how many such requests it has made. */
    private int requestsAfterAStart(SigningKey member, Predicate<Object> counted) {
        return requestsAfterAStart(member, new MemorySnapshot(), counted);
    }

    private int requestsAfterAStart(SigningKey member, SnapshotStore disk, Predicate<Object> counted) {
        var requests = new AtomicInteger();
        var node = new NodeGateway(network, materializer);
        var counting = (GatewayApi) Proxy.newProxyInstance(
                GatewayApi.class.getClassLoader(), new Class<?>[] {GatewayApi.class}, (proxy, method, arguments) -> {
                    if (arguments != null && counted.test(arguments[0])) {
                        requests.incrementAndGet();
                        // Else certificates could arrive one by one, as fast as it reads.
                        Patience.await("it has the committee's log", 15, network::allCaughtUp);
                    }
                    return method.invoke(node, arguments);
                });
        Certifier machine = byHand(new NetworkClient(counting), disk, member);
        machine.turn();
        Patience.await("it has the committee's log", 15, network::allCaughtUp);
        machine.turn();
        machine.turn();
        return requests.get();
    }

    @Test
    void cert10AMachineThatStartsDoesNotReadALogAgainForEachCertificate() {
        certifiedByTwo(LongStream.generate(() -> 10_000).limit(12).toArray());
        var payer = Ids.toProto(account(members.get(0)));
        assertThat(requestsAfterAStart(
                        members.get(2),
                        request -> request instanceof ReadEntriesRequest read
                                && read.getProcess().equals(payer)))
                .as("for all certificates, for the omission scan, and for proposals")
                .isBetween(1, 6);

        certifiedByAll(new MemorySnapshot());
    }

    private void certifiedByAll(SnapshotStore disk) {
        pay();
        long number = state().certification().number();
        turns(
                byHand(client, disk, members.toArray(SigningKey[]::new)),
                "the next certificate",
                () -> state().certification().number() > number);
    }

    /** How often a machine that starts reads the payer's log from its first entry. Its key has no seat, so it proposes nothing. */
    private int wholeReadings(SnapshotStore disk) {
        var payer = Ids.toProto(account(members.get(0)));
        return requestsAfterAStart(
                key("guest"),
                disk,
                request -> request instanceof ReadEntriesRequest read
                        && read.getProcess().equals(payer)
                        && read.getFromSlot() == 0);
    }

    @Test
    void cert19AMachineThatStartsAgainReadsOnFromItsSnapshot(@TempDir Path folder) {
        var disk = new SnapshotDatabase(folder.resolve("snapshot"));
        certifiedByTwo(10_000, 10_000);
        assertThat(wholeReadings(disk)).isOne();

        certifiedByTwo(10_000);
        assertThat(wholeReadings(disk)).isZero();
        certifiedByAll(disk);
        assertThat(wholeReadings(disk))
                .as("the snapshot of a machine that began with one")
                .isZero();
    }

    @Test
    void cert19AMachineThatCanNeitherReadNorWriteItsSnapshotCertifies(@TempDir Path folder) throws IOException {
        Path inTheWay = Files.createFile(folder.resolve("snapshot"));
        certifiedByTwo(10_000);
        certifiedByAll(new SnapshotDatabase(inTheWay));
    }

    /** Its member may not propose, so it reads for no other reason. */
    @ParameterizedTest
    @CsvSource({"1999, 0", "2000, 1"})
    void cert18AfterALargeProposalAMemberReadsTheLogsOnceBeforeTheNext(long entries, int readings) {
        certifiedByTwo(10_000);
        client.forgetClock();
        dropped(members.get(0), entries);
        int ofOmissionScan = 2;
        assertThat(requestsAfterAStart(members.get(0), ListProcessesRequest.class::isInstance))
                .isEqualTo(ofOmissionScan + readings);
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
        var disk = new MemorySnapshot();
        turns(
                byHand(client, disk, members.get(1)),
                "an opinion",
                () -> opinionOf(members.get(1)).isPresent());
        Patience.await("it stores the batch", 15, () -> network.blob(batch) != proposed);

        get(client.submit(members.get(2), committee, new CommitteeCommand.Approve(id, 0)));
        network.forget(batch);
        turns(
                byHand(client, disk, members.get(1), members.get(2)),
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
