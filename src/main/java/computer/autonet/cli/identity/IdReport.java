package computer.autonet.cli.identity;

import computer.autonet.base.Hash;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.account.Grant;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.IdAllowance;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Report;
import computer.autonet.terminal.Session;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** Formats Auto IDs for display. */
final class IdReport {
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
                .ifPresent(allowance -> grant(session, allowance)
                        .ifPresent(grant -> report.with(
                                        "allowance left", grant.mandate().cap().minus(grant.spent()))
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

    static Optional<Grant> grant(Session session, IdAllowance allowance) {
        return Optional.ofNullable(
                session.await(session.client().account(allowance.payer().address()))
                        .state()
                        .mandates()
                        .get(allowance.mandate()));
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
