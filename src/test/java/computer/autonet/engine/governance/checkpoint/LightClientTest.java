package computer.autonet.engine.governance.checkpoint;

import static computer.autonet.engine.governance.checkpoint.LightClient.Standing.TRUSTED;
import static computer.autonet.engine.governance.checkpoint.LightClient.Standing.UNPROVEN;
import static computer.autonet.engine.governance.checkpoint.LightClient.Standing.USELESS;
import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Amount;
import computer.autonet.base.BlobId;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.engine.governance.checkpoint.LightClient.Standing;
import computer.autonet.protocol.committee.Beacon;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.Certification;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.CommitteeState.Member;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.crypto.Secp256k1Key;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** CERT-15: a committee's log as a node shows it. Members are letters; the node has the keys of x, y and z. */
class LightClientTest {
    private static final Hash ANY = Hash.digest("any");
    private static final long EPOCH = 1;
    private static final long NEVER = Long.MAX_VALUE;
    private static final Certificate FIRST = certificate(1, Certificate.NO_PARENT);

    private final TreeMap<Identity, Member> members = new TreeMap<>();
    private LightClient worker = new LightClient(Optional.of(FIRST.id()));
    private Certificate next = FIRST;
    private boolean recent = true;
    private long entries;

    private static Certificate certificate(long number, Hash parent) {
        return new Certificate(number, parent, ANY, ANY, Certificate.NO_WITHDRAWALS, 1, new BlobId(ANY));
    }

    private static Secp256k1Key key(int name) {
        return Secp256k1Key.ofSeed(Hash.digest("key " + name).toArray());
    }

    private static Identity identity(int name) {
        return new Identity(Hash.digest("member " + name));
    }

    private void seat(String names, long tokens, long from, long to) {
        names.chars()
                .forEach(name -> members.put(
                        identity(name),
                        new Member(
                                ANY,
                                Bytes.EMPTY,
                                key(name).ethereumAddress(),
                                0,
                                Amount.ofTokens(tokens),
                                0,
                                NEVER,
                                from,
                                to,
                                false)));
    }

    private void count(String names) {
        seat(names, 500, EPOCH, NEVER);
    }

    private void away(String names) {
        seat(names, 500, EPOCH, EPOCH);
    }

    private void leave(String names) {
        names.chars().forEach(name -> members.remove(identity(name)));
    }

    private CommitteeState state(Optional<SignedCertificate> last) {
        return new CommitteeState(
                members,
                new Beacon(0, ANY),
                Tables.empty(),
                Optional.empty(),
                new Certification(last, Optional.empty(), List.of(), 0, 0),
                Optional.empty());
    }

    /** Shows an entry with the members as they are now, and returns the head that it makes. */
    private Optional<LogHead> entry() {
        Hash hash = Hash.digest("entry " + entries + members);
        worker.shown(entries++, hash, state(Optional.empty()));
        return Optional.of(new LogHead(entries, hash, ANY));
    }

    private Standing show(String signers, Optional<LogHead> head) {
        var signatures = new TreeMap<Identity, Bytes>();
        signers.chars()
                .forEach(name -> signatures.put(
                        identity(name), Bytes.of(key(name).signDigest(next.id().toArray()))));
        entry();
        Standing standing = worker.judge(state(Optional.of(new SignedCertificate(next, 0, signatures))), recent);
        if (standing == TRUSTED) {
            worker.learn(head);
        }
        next = certificate(next.number() + 1, next.id());
        return standing;
    }

    /** A certificate that covers the committee's log up to now. */
    private Standing certify(String signers) {
        return show(signers, entry());
    }

    private void begin(String names) {
        count(names);
        assertThat(certify(names)).isEqualTo(TRUSTED);
    }

    private void assertStops(String why, boolean honest) {
        assertThat(worker.problem()).hasValueSatisfying(problem -> {
            assertThat(problem.why()).contains(why);
            assertThat(problem.honest()).isEqualTo(honest);
        });
    }

    @Test
    void cert15ACommitteeThatChangesStepByStepIsFollowedAlsoThroughThePast() {
        recent = false;
        begin("abc");
        assertThat(certify("ab")).as("nothing to learn").isEqualTo(USELESS);
        for (String now : List.of("bcd", "cde", "def")) {
            members.clear();
            begin(now);
        }
        recent = true;
        assertThat(certify("ef")).isEqualTo(TRUSTED);
        assertThat(worker.problem()).isEmpty();
    }

    @Test
    void cert15ACommitteeOfTheNodesOwnKeysIsNeverTrusted() {
        begin("abc");
        leave("abc");
        count("xyz");
        assertThat(certify("xyz")).isEqualTo(UNPROVEN);
        assertThat(certify("xyz")).isEqualTo(UNPROVEN);
        assertThat(worker.problem()).as("honest committees change so, too").isEmpty();
    }

    @Test
    void cert15InventedStakesAreNeverTrustedEvenWithAThirdOfTheRealOnes() {
        begin("abx");
        seat("xy", 1_000_000, EPOCH, NEVER);
        assertThat(certify("xy")).isEqualTo(UNPROVEN);
        assertThat(certify("xy")).as("one does not vouch for the next").isEqualTo(UNPROVEN);
    }

    @Test
    void cert15MembersAndSignaturesAddedAroundTheKnownCertificateCountForNothing() {
        count("abc");
        Optional<LogHead> real = entry();
        seat("xyz", 1_000_000, EPOCH, NEVER);
        show("abcxyz", real);
        assertThat(certify("xyz")).isEqualTo(UNPROVEN);
    }

    @Test
    void cert15MembersAddedBeforeTheCertifiedHeadAreFound() {
        count("abcxyz");
        entry();
        show("abcxyz", Optional.of(new LogHead(1, Hash.digest("the real entry"), ANY)));
        assertStops("differs from the checkpoint", false);
    }

    /** The same for members that say that they are away and for those that a beacon has found silent (COMM-09). */
    @Test
    void cert15AMinorityThatGoesOnAloneStopsNobodyAndIsTrustedWhenOthersAreBack() {
        begin("abcdef");
        away("abcd");
        assertThat(certify("ef")).isEqualTo(UNPROVEN);
        count("a");
        assertThat(certify("aef")).isEqualTo(TRUSTED);
        assertThat(certify("ef")).as("who is away does not count any more").isEqualTo(TRUSTED);
        assertThat(worker.problem()).isEmpty();
    }

    @Test
    void cert15ALargeStakeThatIsAboutToCountNeedNotSignAndMaySignAlone() {
        seat("d", 100_000, EPOCH + 2, NEVER);
        begin("abc");
        assertThat(certify("ab")).isEqualTo(TRUSTED);
        Optional<LogHead> before = entry();
        seat("d", 100_000, EPOCH, NEVER);
        assertThat(show("d", before)).isEqualTo(TRUSTED);
    }

    @Test
    void cert15ABatchWithoutTheCommitteesLogKeepsTheKnownCommittee() {
        begin("abc");
        seat("x", 1_000_000, EPOCH, NEVER);
        assertThat(show("abx", Optional.empty())).isEqualTo(TRUSTED);
        assertThat(certify("x")).isEqualTo(UNPROVEN);
    }

    @Test
    void cert15AKnownCertificateThatFixesNoCommitteeIsNoFirstContact() {
        count("xyz");
        show("xyz", Optional.empty());
        assertStops("does not identify the validator set", true);
    }

    @Test
    void cert15AtFirstContactTrustBeginsWithTheFirstRecentCertificate() {
        worker = new LightClient(Optional.empty());
        recent = false;
        count("abc");
        assertThat(certify("abc")).isEqualTo(USELESS);
        recent = true;
        leave("abc");
        begin("def");
        away("def");
        count("xy");
        assertThat(certify("xy")).isEqualTo(UNPROVEN);
    }

    @Test
    void cert12ACertificateThatIsLeftOutIsFound() {
        begin("abc");
        next = certificate(3, next.id());
        certify("abc");
        assertStops("does not follow", false);
    }

    @Test
    void cert12ACertificateNeedsTwoThirdsOfTheCommitteeThatIsShown() {
        begin("abcd");
        certify("ab");
        assertStops("lacks the signatures", false);
    }
}
