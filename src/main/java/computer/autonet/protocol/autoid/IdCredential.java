package computer.autonet.protocol.autoid;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import java.util.List;
import java.util.stream.Stream;

/**
 * The current key of an Auto ID, and its certificates.
 *
 * @param certificate the newest, in DER; empty until the key is certified
 * @param accepted SHA-256 of the key's latest certificates, so that a renewal does not invalidate those in use
 * @param slot of the last certification; 0 if there was none
 */
public record IdCredential(Bytes key, Bytes certificate, List<Hash> accepted, long untilMillis, long slot) {
    public IdCredential {
        accepted = List.copyOf(accepted);
    }

    IdCredential withKey(Bytes next) {
        return new IdCredential(next, Bytes.EMPTY, List.of(), untilMillis, slot);
    }

    IdCredential certified(AutoidEvent.Certified event) {
        List<Hash> hashes = Stream.concat(
                        Stream.of(Hash.digest(event.certificate().toArray())), accepted.stream())
                .limit(AutoidRules.MAX_CERTIFICATES)
                .toList();
        return new IdCredential(key, event.certificate(), hashes, event.untilMillis(), event.slot());
    }
}
