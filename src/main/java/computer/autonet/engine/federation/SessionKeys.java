package computer.autonet.engine.federation;

import computer.autonet.base.Bytes;
import computer.autonet.base.Commitment;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Tables;
import computer.autonet.protocol.crypto.Hkdf;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.SaltShares;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.federation.FederationCommand;
import computer.autonet.protocol.federation.StopCause;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * A member's symmetric keys (FED-04): one that all members have, and one for each direction between two members. They travel by X-Wing
 * (Barbosa et al., "X-Wing: The Hybrid KEM You've Been Looking For", 2024). HKDF (Krawczyk, 2010) derives a key for each message from
 * them, because {@link Sealing} has a fixed nonce.
 */
final class SessionKeys {
    private static final byte[] ENCAPSULATION = "autonet/federation/pair/1".getBytes(StandardCharsets.UTF_8);

    private final Hash session;
    private final int self;
    private final Salt group;
    private final List<Salt> outgoing;
    private final List<Salt> incoming;

    private SessionKeys(Hash session, int self, Salt group, List<Salt> outgoing, List<Salt> incoming) {
        this.session = session;
        this.self = self;
        this.group = group;
        this.outgoing = outgoing;
        this.incoming = incoming;
    }

    /** The keys that a member sends. The same secret and session always give the same message. */
    static FederationCommand.ShareKeys offer(MemberContext member, Hash session, Salt secret) {
        Salt group = secret.bound(
                Commitment.tagged("autonet/federation/group/1").with(session).hash());
        return new FederationCommand.ShareKeys(
                session,
                encapsulations(member, session, secret).stream()
                        .map(HybridKey.Encapsulated::ciphertext)
                        .toList(),
                member.position(member.self()) == 0 ? Bytes.of(SaltShares.of(group, publicKeys(member))) : Bytes.EMPTY);
    }

    /** Reads the keys of all members from the log. Without its secret, a member can read sums but not deal. */
    static SessionKeys receive(MemberContext member, Hash session, Optional<Salt> secret, HybridKey own) {
        int self = member.position(member.self());
        SortedMap<Identity, FederationCommand.ShareKeys> offers = member.log().keys;
        offers.forEach((sender, offer) -> {
            if (!offer.fits(member.terms(), sender)) {
                throw FederationException.invalidLog("the keys of member " + sender.brief() + " have wrong sizes");
            }
        });
        List<Hash> holders = publicKeys(member).stream()
                .map(key -> Hash.digest(key.toArray()))
                .toList();
        Identity first = offers.firstKey();
        Salt group = SaltShares.open(
                        own, holders, Tables.at(offers, first).groupKey().toArray())
                .orElseThrow(() -> new FederationException(
                        StopCause.DAMAGED_SHARE.name(),
                        "the group key from member " + first.brief() + " is damaged",
                        "find the fault with that member, then start a study with a new name"));
        return new SessionKeys(
                session,
                self,
                group,
                secret.stream()
                        .flatMap(known -> encapsulations(member, session, known).stream())
                        .map(sent -> Salt.of(sent.secret().toArray()))
                        .toList(),
                offers.values().stream()
                        .map(offer -> own.decapsulate(offer.encapsulations().get(self)))
                        .map(shared -> Salt.of(shared.toArray()))
                        .toList());
    }

    private static List<Bytes> publicKeys(MemberContext member) {
        return member.log().joins.values().stream()
                .map(FederationCommand.Join::key)
                .toList();
    }

    private static List<HybridKey.Encapsulated> encapsulations(MemberContext member, Hash session, Salt secret) {
        List<HybridKey.Encapsulated> all = new ArrayList<>();
        member.log().joins.forEach((recipient, join) -> {
            byte[] info =
                    Bytes.join(session.bytes(), recipient.address().bytes()).toArray();
            all.add(HybridKey.encapsulate(
                            join.key(), Hkdf.derive(secret.toArray(), ENCAPSULATION, info, HybridKey.ENTROPY_SIZE))
                    .orElseThrow(() ->
                            FederationException.invalidLog("member " + recipient.brief() + " has an invalid key")));
        });
        return all;
    }

    Hash session() {
        return session;
    }

    /** A hash of the content that only members can compute, so that nodes cannot test guesses. */
    Hash keyedHash(Hash content) {
        return groupKey(Commitment.tagged("autonet/federation/hash/1").with(content))
                .hash();
    }

    Salt columnsKey(Hash digest) {
        return groupKey(Commitment.tagged("autonet/federation/columns/1").with(digest));
    }

    Salt openingKey(Hash dealerSet, int opener) {
        return groupKey(Commitment.tagged("autonet/federation/opening/1")
                .with(dealerSet)
                .with(opener));
    }

    /** The seed of a share, or the key of one that is sent. This member must be its dealer or its holder. */
    Salt shareKey(int dealer, int holder, Hash step, Hash nonce) {
        return (dealer == self ? outgoing.get(holder) : incoming.get(dealer))
                .bound(Commitment.tagged("autonet/federation/share/1")
                        .with(session)
                        .with(dealer)
                        .with(holder)
                        .with(step)
                        .with(nonce)
                        .hash());
    }

    private Salt groupKey(Commitment purpose) {
        return group.bound(purpose.with(session).hash());
    }

    /** Empty if the ciphertext is damaged. */
    static Optional<byte[]> decrypt(Salt key, byte[] ciphertext) {
        return Sealing.open(key, ciphertext) instanceof Sealing.Opened.Plaintext plain
                ? Optional.of(plain.bytes())
                : Optional.empty();
    }
}
