package computer.autonet.engine.federation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.port.federation.SecureSums;
import computer.autonet.port.federation.StudyOptions;
import computer.autonet.port.federation.StudyProtocol;
import computer.autonet.port.federation.StudySettings;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.FederationEvent;
import computer.autonet.protocol.federation.FederationPhase;
import computer.autonet.protocol.process.Draft;
import computer.autonet.protocol.process.Input;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Members against the real rules, on one thread and virtual time. */
class FederationMemberTest {
    private static final int SUMS = 3;

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private ScriptedNode node = new ScriptedNode(5, 1, false);
    private List<Runner> members = runners();

    private List<Runner> runners() {
        return IntStream.range(0, node.keys.size()).mapToObj(Runner::new).toList();
    }

    /** One member's program. Each contribution has fresh noise, so that a second deal would differ. */
    private final class Runner implements FederationListener {
        final int index;
        final List<long[]> totals = new ArrayList<>();
        final Map<Integer, long[]> contributed = new HashMap<>();
        final Set<FederationCommand> sent = new HashSet<>();
        final List<String> notes = new ArrayList<>();
        final Random noise;
        ScriptedNode.MemoryStore store = new ScriptedNode.MemoryStore();
        Study study = node.study;
        List<Draft> shown = node.log;
        List<String> columns = List.of("age", "weight");
        Hash data = Hash.digest("rows");
        Runnable aroundSend = () -> {};
        UnaryOperator<FederationCommand> tamper = command -> command;
        int length = 3;
        int stopAfter = SUMS;
        String status = "";
        Optional<FederationException> failure = Optional.empty();
        private Optional<FederationMember> running = Optional.empty();

        private boolean joined;

        Runner(int index) {
            this.index = index;
            this.noise = new Random(index);
        }

        @Override
        public void note(String line) {
            notes.add(line);
        }

        @Override
        public void status(String line) {
            status = line;
        }

        void restart() {
            running = Optional.empty();
            failure = Optional.empty();
            joined = false;
            totals.clear();
        }

        private void send(FederationCommand command) {
            aroundSend.run();
            sent.add(command);
            node.submit(index, tamper.apply(command));
            aroundSend.run();
        }

        void run() throws InterruptedException {
            while (failure.isEmpty() && totals.size() < stopAfter) {
                try {
                    step();
                } catch (ScriptedNode.Waiting waiting) {
                    return;
                } catch (Crash crash) {
                    restart();
                } catch (FederationException e) {
                    failure = Optional.of(e);
                }
            }
        }

        private void step() throws InterruptedException {
            FederationMember member = running.orElseGet(() -> new FederationMember(
                    node.network, node.link(shown, this::send), node.keys.get(index), study, store, this));
            running = Optional.of(member);
            if (!joined) {
                member.join(columns, data);
                joined = true;
            }
            int sum = totals.size();
            totals.add(member.sum(new SecureSums.Request(sum, "sum " + sum, length, sum == 0, sum == SUMS - 1), () -> {
                long[] values = Arrays.copyOf(
                        new long[] {noise.nextInt(), SecureSums.MAX_MAGNITUDE, -SecureSums.MAX_MAGNITUDE}, length);
                contributed.put(sum, values);
                return values;
            }));
        }

        MemberRecords records() {
            return new MemberRecords(store, node.keys.get(index), study);
        }

        /** With protocol 1, it stands for a member of the release that had no other. */
        void restartWith(StudyProtocol protocol) {
            study = new StudyHistory(false, protocol).applyTo(node.study);
            restart();
        }

        void restartFromItsFolder() {
            restartWith(StudyHistory.of(store).protocol());
        }

        long count(Class<?> type) {
            return sent.stream().filter(type::isInstance).count();
        }

        String failure() {
            return String.valueOf(failure.orElseThrow().getMessage());
        }
    }

    /** Runs until every member waits or has ended. Deadlines pass only then. */
    private void settle() throws InterruptedException {
        int entries;
        do {
            entries = node.log.size();
            for (Runner member : members) {
                member.run();
            }
        } while (node.log.size() > entries || node.passDeadline());
    }

    private void settleAfter(int sums) throws InterruptedException {
        members.forEach(member -> member.stopAfter = sums);
        settle();
        members.forEach(member -> member.stopAfter = SUMS);
    }

    private void assertExactTotals(List<Runner> readers) {
        for (int sum = 0; sum < SUMS; sum++) {
            long[] expected = new long[3];
            for (Runner member : members) {
                long[] values = member.contributed.getOrDefault(sum, new long[3]);
                Arrays.setAll(expected, i -> expected[i] + values[i]);
            }
            for (Runner reader : readers) {
                assertThat(reader.failure).isEmpty();
                assertThat(reader.totals.get(sum)).isEqualTo(expected);
            }
        }
    }

    @Test
    void fed14AMemberThatCrashesAtEveryWriteAndMessageDealsAndOpensOnce() throws InterruptedException {
        Runner member = members.get(0);
        Set<String> visited = new HashSet<>();
        Consumer<String> crashOnce = effect -> {
            if (visited.add(effect + new TreeSet<>(member.store.records.keySet()) + member.sent.size())) {
                throw new Crash();
            }
        };
        member.store.aroundWrite = () -> crashOnce.accept("write");
        member.aroundSend = () -> crashOnce.accept("send");
        settle();

        assertThat(visited).hasSizeGreaterThan(30);
        assertExactTotals(members);
        assertThat(member.count(FederationCommand.Join.class)).isOne();
        assertThat(member.count(FederationCommand.ShareKeys.class)).isOne();
        assertThat(member.count(FederationCommand.Deal.class)).isEqualTo(SUMS);
        assertThat(member.count(FederationCommand.Open.class)).isEqualTo(SUMS);
        assertThat(member.store.records.keySet()).noneMatch(key -> key.startsWith("deal"));
    }

    @Test
    void oneAbsenceIsToleratedAndTheMemberCatchesUpWithoutComputing() throws InterruptedException {
        members.get(4).stopAfter = 1;
        settle();
        assertThat(members.get(0).notes)
                .contains("sum 1 went ahead without " + node.identity(4).brief());

        members.get(4).stopAfter = SUMS;
        members.get(4).restart();
        settle();
        assertExactTotals(members);
        assertThat(members.get(4).contributed).containsOnlyKeys(0);
    }

    @Test
    void aReturningMemberIsAwaitedAndDealsAgain() throws InterruptedException {
        members.forEach(member -> member.stopAfter = member.index == 4 ? 1 : 2);
        settle();
        members.get(4).stopAfter = 2;
        members.get(4).run();
        assertThat(node.state().sum().awaited()).hasSize(5);
        settleAfter(SUMS);
        assertExactTotals(members);
        assertThat(members.get(4).contributed).containsOnlyKeys(0, 2);
    }

    @Test
    void twoAbsencesPauseTheRunUntilOneReturns() throws InterruptedException {
        members.get(3).stopAfter = 1;
        members.get(4).stopAfter = 1;
        settle();
        assertThat(members.get(0).totals).hasSize(1);
        assertThat(members.get(0).status)
                .contains(node.identity(3).brief(), node.identity(4).brief(), "3 have dealt, 4 must");

        members.get(3).stopAfter = SUMS;
        settle();
        assertExactTotals(members.subList(0, 4));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5})
    void withQuorumAllOneAbsencePausesTheRun(int size) throws InterruptedException {
        node = new ScriptedNode(size, 1, true);
        members = runners();
        members.get(1).stopAfter = 1;
        settle();
        assertThat(members.get(0).totals).hasSize(1);
        settleAfter(SUMS);
        assertExactTotals(members);
    }

    @Test
    void fed14ChangedDataIsRefusedOnceTheMemberHasDealt() throws InterruptedException {
        settleAfter(1);
        members.get(2).data = Hash.digest("other rows");
        members.get(2).restart();
        members.get(2).run();
        assertThat(members.get(2).failure()).startsWith("DATA_CHANGED");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void fed15AMemberWithALostOrOutdatedFolderOnlyReads(boolean restoresBackup) throws InterruptedException {
        Runner member = members.get(1);
        settleAfter(1);
        var replacement = new ScriptedNode.MemoryStore();
        if (restoresBackup) {
            replacement.records.putAll(member.store.records);
        }
        settleAfter(2);
        member.store = replacement;
        member.sent.clear();
        member.restart();
        settle();

        assertExactTotals(members);
        assertThat(member.sent).isEmpty();
        assertThat(member.notes).anyMatch(note -> note.contains("you can only read"));
    }

    @Test
    void fed03ADifferingStudyIsNamedToItsMemberWhoCanCorrectIt() throws InterruptedException {
        Runner member = members.get(0);
        member.study = new Study(
                StudySettings.ofTable("test", "y", List.of("no", "yes"), Optional.of(3.0)),
                node.study.members(),
                1,
                false,
                node.study.patience());
        settle();
        assertThat(member.failure()).startsWith("STUDY_DIFFERS").contains(" in epsilon;");
        assertThat(members.get(4).status)
                .contains("4 of 5", "waiting for " + node.identity(0).brief());

        member.study = node.study;
        member.restart();
        settle();
        assertExactTotals(members);
    }

    @Test
    void fed05MissingAndExtraColumnsAreNamedToTheirMembersBeforeAnySum() throws InterruptedException {
        members.get(0).columns = List.of("age");
        members.get(1).columns = List.of("weight", "patient", "age");
        settle();
        assertThat(members.get(0).failure()).startsWith("COLUMN_MISSING").contains("lacks 'weight'");
        assertThat(members.get(1).failure()).startsWith("COLUMN_EXTRA").contains("has 'patient'");
        assertThat(members.get(2).status).contains(node.identity(0).brief() + ", whose data lacks 'weight'");
        assertThat(members).allMatch(member -> member.contributed.isEmpty());

        for (Runner member : members.subList(0, 2)) {
            member.columns = List.of("weight", "age");
            member.data = Hash.digest("corrected rows");
            member.restart();
        }
        settle();
        assertExactTotals(members);
    }

    @Test
    void fed13ASubstitutedKeyIsRefused() throws InterruptedException {
        for (Runner member : members) {
            member.run();
        }
        var genuine = (Input.Signed) node.log.get(1).input();
        var join = (FederationCommand.Join) genuine.command();
        Bytes nodesKey = HybridKey.ofSeed(new byte[32]).publicKey();
        String forged = genuine.raw().toHex().replace(join.key().toHex(), nodesKey.toHex());
        var substitute = new FederationCommand.Join(join.name(), join.terms(), nodesKey, join.nonce());
        Draft underOldSignature = ScriptedNode.entry(
                new Input.Signed(genuine.id(), genuine.sender(), genuine.turn(), substitute, Bytes.ofHex(forged)),
                List.of());
        Draft onlyInAnEvent = ScriptedNode.entry(
                new Input.Tick(1), List.of(new FederationEvent.Joined(genuine.sender(), substitute)));

        for (Draft replacement : List.of(underOldSignature, onlyInAnEvent)) {
            Runner victim = members.get(0);
            victim.shown = new ArrayList<>(node.log);
            victim.shown.set(1, replacement);
            victim.restart();
            victim.run();
            assertThat(victim.failure()).startsWith("LOG_INVALID");
            assertThat(victim.count(FederationCommand.ShareKeys.class)).isZero();
        }
    }

    @Test
    void fed07ASecondSetOfDealersIsRefusedAlsoAfterARestart() throws InterruptedException {
        settleAfter(1);
        for (Runner member : members) {
            member.run();
        }
        Runner victim = members.get(4);
        assertThat(node.state().sum().confirmed()).containsExactly(node.identity(4));
        var smaller = new FederationEvent.Closed(1, node.study.members().subList(1, 5));
        victim.shown = node.log.stream()
                .map(entry -> entry.events().contains(new FederationEvent.Closed(1, node.study.members()))
                        ? ScriptedNode.entry(entry.input(), List.of(smaller))
                        : entry)
                .toList();
        victim.restart();
        victim.run();
        assertThat(victim.failure()).startsWith("LOG_INVALID").contains("second set of dealers for sum 1");
    }

    @Test
    void fed18TheSecretAndTheDealsCannotBeReadWithoutTheSigningKey() throws InterruptedException {
        settleAfter(1);
        Runner member = members.get(0);
        member.run();
        String secret =
                Bytes.of(member.records().secret().orElseThrow().toArray()).toHex();
        String deal = Bytes.of(member.records().deal(1).orElseThrow()).toHex();
        assertThat(member.store.records.values())
                .allSatisfy(saved -> assertThat(Bytes.of(saved).toHex()).doesNotContain(secret, deal));
        assertThatThrownBy(new MemberRecords(member.store, node.keys.get(1), node.study)::secret)
                .hasMessageStartingWith("WORK_DAMAGED");
    }

    @ParameterizedTest
    @EnumSource(StudyProtocol.class)
    void fed18AFinishedStudyHasNoSecretAndKeepsItsProtocolAndTotals(StudyProtocol protocol)
            throws InterruptedException {
        members.forEach(member -> member.restartWith(protocol));
        settle();
        Runner member = members.get(0);
        member.sent.clear();
        member.restartFromItsFolder();
        settle();
        assertExactTotals(members);
        assertThat(member.sent).isEmpty();
        assertThat(member.records().readsOnly()).isFalse();
        assertThat(member.store.records.keySet()).noneMatch(key -> key.startsWith("secret"));
    }

    @Test
    void fed18AnInterruptedErasureIsCompletedAtTheNextStart() throws InterruptedException {
        settleAfter(1);
        Runner member = members.get(0);
        member.store.save("ended", member.records().nonce().toArray());
        assertThat(member.store.records).containsKey("secret-sealed");
        member.restart();
        member.stopAfter = 1;
        member.run();
        assertThat(member.store.records).doesNotContainKey("secret-sealed");
    }

    @Test
    void fed19AFolderOfTheFirstReleaseContinuesInTheMiddleOfASum() throws InterruptedException {
        members.forEach(member -> member.restartWith(StudyProtocol.V1));
        settleAfter(1);
        Runner member = members.get(0);
        member.run();
        member.store.save("secret", member.records().secret().orElseThrow().toArray());
        member.store.save("deal-1", member.records().deal(1).orElseThrow());
        List.of("secret-sealed", "deal-1-sealed", "protocol").forEach(member.store::remove);

        assertThat(StudyHistory.of(member.store)).isEqualTo(new StudyHistory(true, StudyProtocol.V1));
        member.restartFromItsFolder();
        member.run();
        assertThat(member.store.records).doesNotContainKey("secret");
        settle();
        assertExactTotals(members);
        assertThat(member.count(FederationCommand.Deal.class)).isEqualTo(SUMS);
    }

    @Test
    void fed19NoSumStartsUntilMembersOfAnOlderProtocolHaveUpgraded() throws InterruptedException {
        members.subList(1, 5).forEach(member -> member.restartWith(StudyProtocol.V1));
        settle();
        assertThat(members.get(0).failure()).startsWith("STUDY_DIFFERS").contains("have them upgrade");
        assertThat(members).allMatch(member -> member.contributed.isEmpty());

        members.forEach(Runner::restartFromItsFolder);
        settle();
        // The first to return were still outvoted by the others' earlier joins.
        members.stream().filter(member -> member.failure.isPresent()).forEach(Runner::restartFromItsFolder);
        settle();
        assertExactTotals(members);
    }

    @Test
    void everyOptionIsComparedByNameAndRefusedUnderTheFirstProtocol() {
        StudyOptions none = StudyOptions.NONE;
        var range = new StudyOptions.Range(0, 1);
        Map.of(
                        "person",
                        none.withPerson("id"),
                        "ranges",
                        none.withRanges(Map.of("x", range)),
                        "categories",
                        none.withCategories(Map.of("x", List.of("a", "b"))),
                        "identifiers",
                        none.withIdentifiers(List.of("id")),
                        "training",
                        none.withTraining(StudyOptions.Training.GRADIENTS),
                        "sample-range",
                        none.withSampleRange(range),
                        "evaluate",
                        none.withEvaluate(Hash.digest("model")))
                .forEach((key, options) -> {
                    var other = new Study(
                            node.study.settings().withOptions(options),
                            node.study.members(),
                            1,
                            false,
                            node.study.patience());
                    assertThat(node.study.differences(other.terms())).containsExactly(key);
                    assertThatThrownBy(() -> new StudyHistory(true, StudyProtocol.V1).applyTo(other))
                            .hasMessageContaining(key);
                });
    }

    private BlobId damaged(BlobId id) {
        byte[] blob = Tables.at(node.blobs, id).clone();
        blob[0] ^= 1;
        node.blobs.put(BlobId.of(blob), blob);
        return BlobId.of(blob);
    }

    private void assertAllStopWith(String code, String cause) {
        assertThat(members)
                .allSatisfy(
                        member -> assertThat(member.failure()).startsWith(code).contains(cause));
        assertThat(node.state().phase()).isEqualTo(FederationPhase.STOPPED);
        assertThat(members).allMatch(member -> member.records().secret().isEmpty());
    }

    @Test
    void fed10ADamagedShareStopsEveryMemberAndNamesItsDealer() throws InterruptedException {
        members.get(2).tamper = command -> command instanceof FederationCommand.Deal deal
                ? new FederationCommand.Deal(
                        deal.session(),
                        deal.sum(),
                        deal.step(),
                        deal.everyone(),
                        deal.last(),
                        deal.nonce(),
                        List.of(damaged(deal.shares().get(0))))
                : command;
        settle();
        assertAllStopWith(
                "DAMAGED_SHARE", "share from member " + node.identity(2).brief());
        assertThat(members)
                .allSatisfy(member -> assertThat(member.store.records).doesNotContainKey("secret-sealed"));
    }

    @Test
    void fed10ADamagedOpeningStopsEveryMemberAndNamesItsSender() throws InterruptedException {
        members.get(0).tamper = command -> command instanceof FederationCommand.Open open
                ? new FederationCommand.Open(open.session(), open.sum(), open.dealerSet(), damaged(open.opening()))
                : command;
        settle();
        assertAllStopWith(
                "DAMAGED_OPENING", "opening from member " + node.identity(0).brief());
    }

    @Test
    void fed10ASpareOpeningThatDisagreesStopsEveryMember() throws InterruptedException {
        settleAfter(1);
        Runner faulty = members.get(4);
        faulty.run();
        byte[] deal = faulty.records().deal(1).orElseThrow();
        deal[2 * Hash.SIZE] ^= 1;
        faulty.store.remove("deal-1-sealed");
        faulty.records().saveDeal(1, deal);
        faulty.restart();
        settle();
        assertAllStopWith("OPENINGS_DISAGREE", "openings that disagree");
    }

    @Test
    void aMemberWithAnotherVectorLengthIsNamedAndNobodyOpens() throws InterruptedException {
        members.get(3).length = 4;
        settle();
        assertThat(members.get(0).failure())
                .startsWith("MEMBERS_DIVERGED: " + node.identity(3).brief() + " dealt");
        assertThat(members).allMatch(member -> member.count(FederationCommand.Open.class) == 0);
    }

    @Test
    void fed16AVectorPastTheLimitIsRefusedBeforeItIsComputed() throws InterruptedException {
        members.forEach(member -> member.length = Integer.MAX_VALUE);
        settle();
        assertThat(members).allSatisfy(member -> {
            assertThat(member.failure()).startsWith("TOO_LARGE");
            assertThat(member.contributed).isEmpty();
        });
    }
}
