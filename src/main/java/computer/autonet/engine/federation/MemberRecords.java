package computer.autonet.engine.federation;

import computer.autonet.base.Hash;
import computer.autonet.port.training.WorkStore;
import computer.autonet.protocol.crypto.Salt;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a member must not forget in a crash (FED-14). Each record is written once, before anything that depends on it is sent. A
 * complete sum leaves one small record, so that a study fits a store that keeps 1,024.
 */
final class MemberRecords {
    private static final String READER = "reads-only";

    private final WorkStore store;
    private boolean readsOnly;

    MemberRecords(WorkStore store) {
        this.store = store;
        this.readsOnly = store.load(READER).isPresent();
    }

    boolean hasSecret() {
        return store.load("secret").isPresent();
    }

    /** The random secret of this folder, from which the member's nonce and pairwise keys follow. */
    Salt secret(Supplier<Salt> fresh) {
        store.save("secret", fresh.get().toArray());
        return Salt.of(store.load("secret").orElseThrow());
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

    boolean pinSession(Hash session) {
        return pin("session", session);
    }

    /** Whether this is the data that the member has dealt from, or it has dealt nothing. */
    boolean acceptsData(Hash fingerprint) {
        return hash("data").orElse(fingerprint).equals(fingerprint);
    }

    void pinData(Hash fingerprint) {
        store.save("data", fingerprint.toArray());
    }

    Optional<byte[]> deal(int sum) {
        return store.load("deal-" + sum);
    }

    void saveDeal(int sum, byte[] deal) {
        store.save("deal-" + sum, deal);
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
        store.remove("deal-" + sum);
        store.remove("dealers-" + sum);
        return same;
    }

    private boolean pin(String key, Hash value) {
        store.save(key, value.toArray());
        return hash(key).equals(Optional.of(value));
    }

    private Optional<Hash> hash(String key) {
        return store.load(key).map(Hash::of);
    }
}
