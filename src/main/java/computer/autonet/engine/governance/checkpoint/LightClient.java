package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.client.CheckpointVerifier;
import computer.autonet.protocol.committee.Batch;
import computer.autonet.protocol.committee.Certificate;
import computer.autonet.protocol.committee.CommitteeState;
import computer.autonet.protocol.committee.CommitteeState.Member;
import computer.autonet.protocol.committee.LogHead;
import computer.autonet.protocol.committee.SignedCertificate;
import computer.autonet.protocol.committee.ValidatorStakes;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which checkpoints from an untrusted node are genuine (CERT-12, CERT-15).
 *
 * <p>This is the skipping verification of Braithwaite et al., "A Tendermint Light Client" (2020), with a trust level of one third.
 * The node can write any members and signatures into the committee's log, but not before the head that a trusted certificate's
 * batch names. So the committee is taken from there. More than a third of it includes an honest member, whose signature vouches
 * for a later certificate, and through the parents for all in between.
 */
final class LightClient {
    /** Entries of the committee's log between the head that a batch names and its certificate: two weeks of a halt. */
    private static final int REMEMBERED = 65_536;

    /** What a certificate is good for. */
    enum Standing {
        /** Nothing: it is older than the connection and tells nothing new about the committee, or there is a problem. */
        USELESS,
        /** Its batch must agree with what the node shows, but may be the node's invention. */
        UNPROVEN,
        TRUSTED
    }

    /**
     * Why the node cannot be followed any further.
     *
     * @param honest an honest node may show this, too
     */
    record Problem(String why, boolean honest) {}

    /** The committee after an entry of its log. */
    private record Seen(Hash entry, SortedMap<Identity, Member> members, long epoch) {}

    private final Optional<Hash> known;
    private final TreeMap<Long, Seen> log = new TreeMap<>();
    private Hash last = Certificate.NO_PARENT;
    private long lastNumber;
    private @Nullable Certificate newestTrusted;
    private @Nullable ValidatorStakes trusted;
    private SortedMap<Identity, Member> validators = new TreeMap<>();
    private Optional<Problem> problem = Optional.empty();

    /** @param known is trusted; without one, the first recent certificate is */
    LightClient(Optional<Hash> known) {
        this.known = known;
    }

    /** SYNC-06: skips everything before a checkpoint. Its entries are to be shown from the head that it covers. */
    void skipTo(Certificate next) {
        log.clear();
        last = next.parent();
    }

    /** Whether more than a third of the trusted validators' stake has signed it. */
    boolean vouchesFor(SignedCertificate made) {
        return trusted != null && trusted.vouchFor(made);
    }

    /** The validator set that the trusted checkpoints fix; empty before the first. */
    SortedMap<Identity, Member> validators() {
        return validators;
    }

    /** The validators that it has just learnt from this batch. */
    CheckpointVerifier.Validators validatorsAt(Batch batch) {
        return new CheckpointVerifier.Validators(
                batch.number(), batch.atMillis(), chainKeys(validators), Objects.requireNonNull(trusted));
    }

    boolean knowsValidators() {
        return trusted != null;
    }

    /** Tests whether validators have joined or left since the checkpoint that is trusted now. Absences and stakes do not count. */
    Predicate<CommitteeState> validatorsDiffer() {
        Set<Bytes> now = chainKeys(validators);
        return state -> !now.equals(chainKeys(state.members()));
    }

    private static Set<Bytes> chainKeys(SortedMap<Identity, Member> members) {
        return members.values().stream().map(Member::chain).collect(Collectors.toSet());
    }

    /** Takes the next entry of the committee's log, which follows the one before, with the state after it. */
    void shown(long slot, Hash entry, CommitteeState state) {
        log.put(slot, new Seen(entry, state.members(), state.epoch()));
        if (log.size() > REMEMBERED) {
            log.pollFirstEntry();
        }
    }

    /**
     * Judges the next certificate. After a trusted one, {@link #learn} comes before the next.
     *
     * @param state as the node shows it, with this certificate as its last
     * @param recent whether it was made since the connection began
     */
    Standing judge(CommitteeState state, boolean recent) {
        SignedCertificate made = state.certification().last().orElseThrow();
        String name = "checkpoint " + made.certificate().number();
        if (!made.certificate().parent().equals(last)) {
            return fail(name + " does not follow the one before", false);
        }
        last = made.certificate().id();
        lastNumber = made.certificate().number();
        if (made.signatures().isEmpty() || !state.isSigned(made)) {
            return fail(name + " lacks the signatures of two thirds of the validators' stake", false);
        }
        ValidatorStakes before = trusted;
        if (before == null) {
            if (known.map(last::equals).orElse(recent)) {
                return trust(made);
            }
            return recent
                    ? fail("its history lacks checkpoint " + known.orElseThrow() + ", which was seen earlier", true)
                    : Standing.USELESS;
        }
        if (!recent && before.equals(ValidatorStakes.of(state.members(), state.epoch()))) {
            return Standing.USELESS;
        }
        if (before.vouchFor(made)) {
            return trust(made);
        }
        // Also where nobody is left of the known committee: a forger would keep them listed, so a stop would hit only
        // the honest.
        return recent ? Standing.UNPROVEN : Standing.USELESS;
    }

    private Standing trust(SignedCertificate made) {
        newestTrusted = made.certificate();
        return Standing.TRUSTED;
    }

    TrustAnchor anchor() {
        if (newestTrusted == null) {
            return known.isEmpty() ? TrustAnchor.ANY : TrustAnchor.NONE;
        }
        ValidatorStakes stakes = trusted;
        return new TrustAnchor(
                newestTrusted.number(),
                newestTrusted.id(),
                made -> stakes != null && stakes.vouchFor(made),
                lastNumber);
    }

    /**
     * Goes on to the committee that the trusted certificate fixes.
     *
     * @param head of the committee's log, if the certificate's batch names it
     * @return false if it fixes none, so that a later start could not begin with it
     */
    boolean learn(Optional<LogHead> head) {
        long slot = head.map(LogHead::entries).orElse(0L) - 1;
        if (head.isPresent() && slot >= log.firstKey()) {
            Seen seen = log.get(slot);
            if (seen == null || !seen.entry().equals(head.get().head())) {
                fail("its entry " + slot + " of the validators' log differs from the checkpoint", false);
                return false;
            }
            log.headMap(slot).clear();
            var stakes = ValidatorStakes.of(seen.members(), seen.epoch());
            if (!stakes.coming().isEmpty()) {
                trusted = stakes;
                validators = seen.members();
                return true;
            }
        }
        if (trusted == null && known.isPresent()) {
            fail("checkpoint " + last + " does not identify the validator set", true);
        }
        return false;
    }

    /** The committee's log goes on from another entry than the one that was shown, as it does after a restore. */
    void forked(long slot) {
        fail("entry " + slot + " of the validators' log does not follow the entry that it returned earlier", true);
    }

    /** Whether the network is known to have had a certificate. */
    boolean hasBegun() {
        return known.isPresent() || !last.equals(Certificate.NO_PARENT);
    }

    private Standing fail(String why, boolean honest) {
        if (problem.isEmpty()) {
            problem = Optional.of(new Problem(why, honest));
        }
        return Standing.USELESS;
    }

    /** The first thing that was not as it should be. */
    Optional<Problem> problem() {
        return problem;
    }
}
