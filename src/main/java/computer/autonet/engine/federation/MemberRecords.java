package computer.autonet.engine.federation;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.port.federation.StudyProtocol;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.Salt;
import computer.autonet.protocol.crypto.Sealing;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.federation.FederationRules;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;

/**
 * What a member must not forget in a crash (FED-14). Each record is written once, before anything that depends on it is sent. A
 * complete sum leaves one small record, so that a study fits a store that keeps 1,024.
 */
final class MemberRecords {
    private static final String READER = "reads-only";
    private static final String SESSION = "session";
    private static final String PROTOCOL = "protocol";
    private static final String SECRET = "secret";
    private static final String DEAL = "deal-";

    /** Holds the nonce of the member's join, once its secret is erased. */
    private static final String ENDED = "ended";

    /** Marks an encrypted record. Release d98cdfe3 wrote the same records unencrypted, without this suffix. */
    private static final String SEALED = "-sealed";

    private final WorkStore store;
    private final Salt recordKey;
    private final StudyProtocol protocol;
    private final SecureRandom random = new SecureRandom();
    private boolean readsOnly;
    private boolean ended;

    MemberRecords(WorkStore store, SigningKey key, Study study) {
        this.store = store;
        // Like the store, this key does not depend on the network.
        this.recordKey = key.salt(new ProcessId(FederationRules.KIND, study.nameHash()), 0, "federation-records");
        this.protocol = study.settings().protocol();
        this.readsOnly = store.load(READER).isPresent();
        this.ended = store.load(ENDED).isPresent();
        if (ended) {
            // A kill may have interrupted the erasure.
            removeSealed(SECRET);
        }
    }

    /** A session without a recorded protocol has protocol 1. */
    static StudyHistory history(WorkStore store) {
        if (store.load(SESSION).isEmpty()) {
            return StudyHistory.NONE;
        }
        int number = store.load(PROTOCOL)
                .map(saved -> saved.length == 1 ? (int) saved[0] : 0)
                .orElse(1);
        return new StudyHistory(
                true,
                StudyProtocol.numbered(number)
                        .orElseThrow(() -> new FederationException(
                                "STUDY_DIFFERS",
                                "this study has begun with protocol " + number + ", which this release lacks",
                                "use the release that you began it with")));
    }

    /** The random secret from which the member's outgoing keys follow. It is created on first use, and empty once erased. */
    Optional<Salt> secret() {
        if (!ended && loadSealed(SECRET).isEmpty()) {
            saveSealed(SECRET, randomBytes());
        }
        return ended ? Optional.empty() : loadSealed(SECRET).map(Salt::of);
    }

    /** Tells this store's join from any other by the same member. */
    Hash nonce() {
        return secret().map(Salt::hash).or(() -> hash(ENDED)).orElseThrow();
    }

    /** FED-18: with the nodes' ciphertexts, the secret could give this member's own vector in every sum. */
    void eraseSecret() {
        store.save(ENDED, nonce().toArray());
        ended = true;
        removeSealed(SECRET);
    }

    boolean maySend() {
        return !readsOnly && !ended;
    }

    boolean readsOnly() {
        return readsOnly;
    }

    /** FED-15: a member that has lost records could deal or open a sum twice, so it sends nothing any more. */
    void restrictToReading(FederationListener listener) {
        if (!readsOnly) {
            store.save(READER, new byte[] {1});
            readsOnly = true;
            listener.note("this work folder lacks what you sent earlier, so you can only read: you get the model"
                    + " if the others can finish without you");
        }
    }

    /** Fixes the session and its protocol. Returns false if the member has been in another session. */
    boolean pinSession(Hash session) {
        if (hash(SESSION).isEmpty()) {
            store.remove(PROTOCOL);
            store.save(PROTOCOL, new byte[] {(byte) protocol.number()});
        }
        boolean same = pin(SESSION, session);
        store.load(SECRET).ifPresent(unencrypted -> {
            saveSealed(SECRET, unencrypted);
            store.remove(SECRET);
        });
        return same;
    }

    /** Whether this is the data that the member has dealt from, or it has dealt nothing. */
    boolean acceptsData(Hash fingerprint) {
        return hash("data").orElse(fingerprint).equals(fingerprint);
    }

    void pinData(Hash fingerprint) {
        store.save("data", fingerprint.toArray());
    }

    Optional<byte[]> deal(int sum) {
        return loadSealed(DEAL + sum);
    }

    void saveDeal(int sum, byte[] deal) {
        saveSealed(DEAL + sum, deal);
    }

    /** Whether this is the first set of dealers that the member accepts for the sum, or the same again. */
    boolean pinDealers(int sum, Hash dealerSet) {
        return pin("dealers-" + sum, dealerSet);
    }

    boolean hasRead(int sum) {
        return hash("total-" + sum).isPresent();
    }

    /** Ends the member's part in a sum. Returns false if it read another total before. */
    boolean pinTotal(int sum, Hash total) {
        boolean same = pin("total-" + sum, total);
        removeSealed(DEAL + sum);
        store.remove("dealers-" + sum);
        return same;
    }

    private byte[] randomBytes() {
        byte[] bytes = new byte[Salt.SIZE];
        random.nextBytes(bytes);
        return bytes;
    }

    /** FED-18. A random prefix gives each record its own key, because {@link Sealing} has a fixed nonce. */
    private void saveSealed(String key, byte[] content) {
        byte[] prefix = randomBytes();
        byte[] sealed = Sealing.seal(recordKey.bound(Hash.of(prefix)), content);
        store.save(
                key + SEALED,
                ByteBuffer.allocate(prefix.length + sealed.length)
                        .put(prefix)
                        .put(sealed)
                        .array());
    }

    private Optional<byte[]> loadSealed(String key) {
        return store.load(key + SEALED)
                .map(saved -> unseal(saved)
                        .orElseThrow(() -> new FederationException(
                                "WORK_DAMAGED",
                                "the record " + key + SEALED
                                        + " in the work folder is damaged, or belongs to another key",
                                "move the folder away, and run again; a study that has begun can then only be read")))
                .or(() -> store.load(key));
    }

    private Optional<byte[]> unseal(byte[] saved) {
        return saved.length < Salt.SIZE
                ? Optional.empty()
                : SessionKeys.decrypt(
                        recordKey.bound(Hash.of(Arrays.copyOf(saved, Salt.SIZE))),
                        Arrays.copyOfRange(saved, Salt.SIZE, saved.length));
    }

    private void removeSealed(String key) {
        store.remove(key + SEALED);
        store.remove(key);
    }

    private boolean pin(String key, Hash value) {
        store.save(key, value.toArray());
        return hash(key).equals(Optional.of(value));
    }

    private Optional<Hash> hash(String key) {
        return store.load(key).map(Hash::of);
    }
}
