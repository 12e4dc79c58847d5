package computer.autonet.cli.identity;

import computer.autonet.adapter.keystore.IdCertificates;
import computer.autonet.base.Amount;
import computer.autonet.base.Asset;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.client.RefusedException;
import computer.autonet.client.identity.IdChainVerifier;
import computer.autonet.protocol.account.AccountCommand;
import computer.autonet.protocol.account.AccountEvent;
import computer.autonet.protocol.account.Mandate;
import computer.autonet.protocol.account.Right;
import computer.autonet.protocol.autoid.AutoId;
import computer.autonet.protocol.autoid.AutoidCommand;
import computer.autonet.protocol.autoid.AutoidState;
import computer.autonet.protocol.autoid.IdAllowance;
import computer.autonet.protocol.autoid.IdLineage;
import computer.autonet.protocol.autoid.IdRow;
import computer.autonet.protocol.autoid.IdStatus;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.process.Receipt;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.IdLookup;
import computer.autonet.terminal.Session;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The operations on an Auto ID that take several messages. */
record IdOperations(Session session, IdLookup ids, AutoId id, SigningKey signer) {
    private static final Set<Integer> HOST_NAME_TYPES = Set.of(2, 7);

    IdLineage lineage() {
        return ids.lineage(id);
    }

    Receipt submit(AutoidCommand command) {
        return session.submit(signer, id.tree(), command);
    }

    Hash network() {
        return session.await(session.client().network()).id();
    }

    /** Signs and records a certificate for the key in this lineage. */
    void certify(IdLineage lineage, List<String> hosts, long untilMillis) {
        IdRow row = lineage.row();
        Bytes certificate = IdCertificates.sign(
                subject(row),
                subject(lineage.issuer().row()),
                signer,
                hosts,
                Instant.ofEpochMilli(session.nowMillis()),
                Instant.ofEpochMilli(untilMillis));
        submit(new AutoidCommand.Certify(row.path(), row.credential().key(), certificate, untilMillis));
    }

    /** Signs a leaf for an issuer's own key, since SPIFFE peers reject a CA certificate. It is not recorded (AUTOID-09). */
    Bytes leaf(IdRow row) {
        IdCertificates.Subject own = subject(row);
        return IdCertificates.sign(
                own.leaf(),
                own,
                signer,
                hosts(row),
                Instant.ofEpochMilli(session.nowMillis()),
                IdChainVerifier.recorded(row).getNotAfter().toInstant());
    }

    /** Certifies the id if it has the expected key. */
    void certify(Identity expected, IdCertificateOptions options) throws IOException {
        IdLineage lineage = lineage();
        if (!lineage.row().holder().equals(expected)) {
            throw CliException.users(
                    "KEY_UNCONFIRMED",
                    id + " has the key " + lineage.row().holder(),
                    "if that is not its holder's, run id recover");
        }
        certify(
                lineage,
                options.hosts.isEmpty() ? hosts(lineage.row()) : options.hosts,
                session.nowMillis() + options.lifetime(lineage.row().kind()).toMillis());
        if (options.out != null) {
            ChainFiles.write(options.out, exportable(session, id));
        }
    }

    /** The lineage of an id whose recorded chain is valid. */
    static IdLineage exportable(Session session, AutoId id) {
        var ids = new IdLookup(session);
        return ids.directory()
                .verify(List.of(IdChainVerifier.recorded(ids.lineage(id).row())))
                .lineage();
    }

    /** Signs the certificates of the active children again, with the same hosts and expiry. */
    void recertifyChildren() {
        AutoidState state = ids.wholeState(id.tree(), AutoidState.class);
        for (IdRow row : state.rows().values()) {
            if (!row.path().isEmpty()
                    && new AutoId(id.tree(), row.path()).issuer().equals(id)
                    && !row.credential().certificate().isEmpty()) {
                IdLineage child = state.lineage(row.path()).orElseThrow();
                if (child.status(session.nowMillis()) == IdStatus.ACTIVE) {
                    certify(child, hosts(row), row.credential().untilMillis());
                }
            }
        }
    }

    IdOperations signedBy(SigningKey key) {
        return new IdOperations(session, ids, id, key);
    }

    static List<String> hosts(IdRow row) {
        try {
            Collection<List<?>> names = IdChainVerifier.recorded(row).getSubjectAlternativeNames();
            return names == null
                    ? List.of()
                    : names.stream()
                            .filter(name -> HOST_NAME_TYPES.contains((Integer) name.get(0)))
                            .map(name -> String.valueOf(name.get(1)))
                            .toList();
        } catch (GeneralSecurityException | RefusedException withoutCertificate) {
            return List.of();
        }
    }

    private IdCertificates.Subject subject(IdRow row) {
        return new IdCertificates.Subject(
                new AutoId(id.tree(), row.path()).spiffeUri(network()),
                row.label(),
                row.credential().key(),
                row.issuer());
    }

    /** Grants the tree a mandate and binds it. An account has few places for mandates, so the one that is left unbound is revoked. */
    void allow(Amount cap, Duration time, String scope, Optional<Hash> receiver) {
        Optional<IdAllowance> previous = lineage().row().allowance();
        var mandate = new Mandate(
                new Identity(id.tree().hash()),
                List.of(Right.TRANSFER),
                receiver,
                cap,
                0,
                session.nowMillis() + time.toMillis(),
                0,
                Asset.ATN);
        Receipt granted = session.submit(signer, new AccountCommand.GrantMandate(mandate, 0));
        long number = ids.awaitEvent(
                        granted.process(), granted.slot(), AccountEvent.MandateGranted.class, event -> true)
                .number();
        try {
            submit(new AutoidCommand.Allow(id.path(), number, scope));
        } catch (RefusedException e) {
            session.submit(signer, new AccountCommand.RevokeMandate(number));
            throw e;
        }
        previous.filter(old ->
                        old.payer().equals(signer.identity()) && ids.grant(old).isPresent())
                .ifPresent(old -> session.submit(signer, new AccountCommand.RevokeMandate(old.mandate())));
    }

    /** Returns once the payer's account has sent the money. */
    Receipt pay(AutoidCommand command) {
        Receipt receipt = submit(command);
        ids.awaitPayment(id.tree(), receipt.slot()).ifPresent(refusal -> {
            throw refusal;
        });
        return receipt;
    }
}
