package computer.autonet.cli.identity;

import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.ProcessId;
import computer.autonet.client.NetworkInfo;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Risk;
import computer.autonet.client.identity.IdChainVerifier;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.Report;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Formats Auto IDs for display. */
public final class IdReport {
    private IdReport() {}

    static Report summary(Hash network, AutoId id, IdLineage lineage, long nowMillis) {
        return new Report()
                .with("id", id)
                .with("holder", lineage.description())
                .with("status", lineage.status(nowMillis))
                .with("uri", id.spiffeUri(network))
                .with("key", lineage.row().holder())
                .with("until", Instant.ofEpochMilli(lineage.row().credential().untilMillis()));
    }

    /** The summary, with the allowance and the authorisations that are in force. */
    static Report of(Session session, AutoId id) {
        var ids = new IdLookup(session);
        IdLineage lineage = ids.lineage(id);
        IdRow row = lineage.row();
        long now = session.nowMillis();
        Report report = summary(session.await(session.client().network()).id(), id, lineage, now);
        if (row.credential().certificate().isEmpty()) {
            report.with("next", "its issuer certifies the key: id renew " + id + " --key " + row.holder());
        }
        row.allowance()
                .ifPresent(allowance -> ids.grant(allowance)
                        .ifPresent(grant -> report.with(
                                        "allowance left", grant.mandate().cap().minus(grant.spent()))
                                .with("allowance spent", grant.spent())
                                .with(
                                        "allowance until",
                                        Instant.ofEpochMilli(grant.mandate().untilMillis()))
                                .with(
                                        "allowance scope",
                                        Optional.of(allowance.scope()).filter(scope -> !scope.isEmpty()))
                                .with("payer", allowance.payer())
                                .with("mandate", allowance.mandate())));
        return report.with(
                "authorizations",
                row.authorizations().stream()
                        .filter(each -> lineage.authorizes(each.peer(), each.scope(), now))
                        .map(each -> new Report()
                                .with("peer", each.peer())
                                .with("scope", each.scope())
                                .with("until", Instant.ofEpochMilli(each.untilMillis()))
                                .with(
                                        "mutual",
                                        ids.directory()
                                                .lineage(each.peer())
                                                .filter(peer -> peer.authorizes(id, each.scope(), now))
                                                .isPresent()))
                        .toList());
    }

    /** The same with its latest payments, unless it is a root, which has no allowance. */
    public static Report withSpending(Session session, AutoId id) {
        Report report = of(session, id);
        return id.path().isEmpty()
                ? report
                : IdSpending.addTo(report, session.live().accept(Risk.DISPLAY), id);
    }

    /** The holder of a valid chain. */
    public static Report verified(Session session, List<X509Certificate> chain) {
        NetworkInfo network = session.await(session.client().network());
        var verified = new IdLookup(session).directory().verify(chain);
        return summary(network.id(), verified.id(), verified.lineage(), network.nowMillis());
    }

    /** An Auto ID, or the ids of an address, by their recorded chains. Fails unless at least one is valid. */
    public static List<Report> verified(Session session, String peer) {
        var ids = new IdLookup(session);
        List<Report> valid = new ArrayList<>();
        RefusedException refusal =
                new RefusedException("NOT_IN_LOG", peer + " is the key of no Auto ID", "treat it as anonymous");
        for (AutoId id :
                IdLookup.isAddress(peer) ? ids.heldBy(new Identity(Hash.ofHex(peer))) : List.of(ids.exact(peer))) {
            try {
                valid.add(verified(
                        session,
                        id,
                        ids.directory()
                                .verify(List.of(
                                        IdChainVerifier.recorded(ids.lineage(id).row())))));
            } catch (RefusedException e) {
                refusal = e;
            }
        }
        if (valid.isEmpty()) {
            throw refusal;
        }
        return valid;
    }

    /** Recorded certificates are opaque (AUTOID-04), so an issuer can record somebody else's. */
    private static Report verified(Session session, AutoId id, IdChainVerifier.Verified chain) {
        if (!chain.id().equals(id)) {
            throw new RefusedException(
                    "CHAIN_INVALID", id + " has recorded the certificate of another id", "do not trust it");
        }
        return summary(session.await(session.client().network()).id(), id, chain.lineage(), session.nowMillis());
    }

    static Report line(ProcessId tree, IdLineage lineage, long nowMillis) {
        IdRow row = lineage.row();
        return new Report()
                .with("tree", tree)
                .with("name", lineage.rows().get(0).label() + row.path())
                .with("kind", row.kind().name().toLowerCase(Locale.ROOT))
                .with("status", lineage.status(nowMillis))
                .with("key", row.holder());
    }
}
