package computer.autonet.protocol.autoid;

import computer.autonet.base.Bytes;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One Auto ID in its tree.
 *
 * @param issuer whether it may issue ids
 * @param revokedBy the highest {@link IdLineage#rank} that revoked it; 0 if it is not revoked
 * @param recoveredSlot of its last recovery; 0 if there was none
 * @param watchers the organisations in which its current key is a member
 */
public record IdRow(
        String path,
        String label,
        HolderKind kind,
        boolean issuer,
        IdCredential credential,
        int revokedBy,
        long recoveredSlot,
        Optional<IdAllowance> allowance,
        List<PeerAuthorization> authorizations,
        List<IdWatcher> watchers) {
    public IdRow {
        authorizations = List.copyOf(authorizations);
        watchers = List.copyOf(watchers);
    }

    /** A row without a certificate. */
    public static IdRow of(String path, String label, HolderKind kind, boolean issuer, Bytes key) {
        return new IdRow(
                path,
                label,
                kind,
                issuer,
                new IdCredential(key, Bytes.EMPTY, List.of(), 0, 0),
                0,
                0,
                Optional.empty(),
                List.of(),
                List.of());
    }

    /** The identity of the current key. */
    public Identity holder() {
        return Identity.ofOwner(credential.key().toArray());
    }

    /** Such as {@code agent buyer}. */
    public String description() {
        return kind.name().toLowerCase(Locale.ROOT) + " " + label;
    }

    IdRow withCredential(IdCredential next) {
        return new IdRow(
                path, label, kind, issuer, next, revokedBy, recoveredSlot, allowance, authorizations, watchers);
    }

    /** AUTOID-10: whether the organisation is told when the key ends, or can still ask for that. */
    public boolean canReportTo(ProcessId organisation) {
        return watchers.size() < AutoidRules.MAX_WATCHERS
                || watchers.stream().anyMatch(watcher -> watcher.organisation().equals(organisation));
    }

    IdRow revoked(int rank) {
        return new IdRow(
                path, label, kind, issuer, credential, rank, recoveredSlot, allowance, authorizations, watchers);
    }

    IdRow recovered(long slot) {
        return new IdRow(path, label, kind, issuer, credential, 0, slot, allowance, List.of(), watchers);
    }

    IdRow withAllowance(IdAllowance next) {
        return new IdRow(
                path,
                label,
                kind,
                issuer,
                credential,
                revokedBy,
                recoveredSlot,
                Optional.of(next),
                authorizations,
                watchers);
    }

    IdRow withWatchers(List<IdWatcher> next) {
        return new IdRow(
                path, label, kind, issuer, credential, revokedBy, recoveredSlot, allowance, authorizations, next);
    }

    /** Replaces the authorisation of the same peer and scope, and drops those that have ended. */
    IdRow withAuthorization(PeerAuthorization next, long nowMillis) {
        List<PeerAuthorization> kept = Stream.concat(
                        authorizations.stream().filter(old -> !old.concerns(next.peer(), next.scope())),
                        Stream.of(next))
                .filter(each -> each.untilMillis() > nowMillis)
                .toList();
        return new IdRow(path, label, kind, issuer, credential, revokedBy, recoveredSlot, allowance, kept, watchers);
    }
}
