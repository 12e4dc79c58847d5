package computer.autonet.protocol.autoid;

import computer.autonet.base.Hash;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Decision;
import java.util.List;
import java.util.Optional;

/** Decides a command about one existing Auto ID. */
record AutoidHandler(AutoidState state, IdLineage lineage, Context context) {
    Decision<AutoidEvent> decide(AutoidCommand command) {
        var payments = new IdPaymentHandler(state, context);
        var watches = new IdWatchHandler(state, context);
        if (command instanceof AutoidCommand.Watch watch) {
            return watches.watch(watch.member());
        } else if (command instanceof AutoidCommand.Confirm confirm) {
            return payments.confirm(lineage, confirm);
        } else if (command instanceof AutoidCommand.Certify certify) {
            return certify(certify);
        } else if (command instanceof AutoidCommand.Rotate rotate) {
            return watches.ending(rotate(rotate), lineage.row(), false);
        } else if (command instanceof AutoidCommand.Revoke) {
            return watches.ending(revoke(), lineage.row(), true);
        } else if (command instanceof AutoidCommand.Recover recover) {
            return watches.ending(recover(recover), lineage.row(), true);
        } else if (command instanceof AutoidCommand.Allow allow) {
            return allow(allow);
        } else if (command instanceof AutoidCommand.Authorize authorize) {
            return authorize(authorize);
        } else if (rank() != 1) {
            return denied("its current key");
        } else if (command instanceof AutoidCommand.Issue issue) {
            return issue(issue);
        } else if (command instanceof AutoidCommand.Pay pay) {
            return payments.pay(lineage, pay);
        }
        return payments.payPeer(lineage, (AutoidCommand.PayPeer) command);
    }

    /** AUTOID-02. */
    private Decision<AutoidEvent> issue(AutoidCommand.Issue command) {
        IdRow parent = lineage.row();
        if (!parent.issuer()) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED,
                    parent.description() + " is a leaf",
                    "issue from an issuer; a tree has at most " + AutoidRules.MAX_DEPTH + " levels");
        }
        if (parent.kind() == HolderKind.AGENT && command.holder() != HolderKind.AGENT) {
            return Decision.refuse(
                    Code.NOT_AUTHORISED, "an agent issues only agents", "issue from a human or an organisation");
        }
        if (!AutoId.isLabel(command.label())) {
            return invalid("label");
        }
        String child = path() + "/" + command.label();
        if (state.rows().containsKey(Hash.digest(child))) {
            return Decision.refuse(
                    Code.ALREADY_DONE,
                    child + " exists, and ids are never reused",
                    "renew it, or choose another label");
        }
        boolean issuer = command.issuer() && lineage.rows().size() + 1 < AutoidRules.MAX_DEPTH;
        return withNewKey(
                child,
                command.key(),
                false,
                new AutoidEvent.Issued(IdRow.of(
                        child,
                        command.label(),
                        command.holder(),
                        issuer,
                        command.key().key())));
    }

    /** AUTOID-04. */
    private Decision<AutoidEvent> certify(AutoidCommand.Certify command) {
        boolean byIssuer = path().isEmpty() ? context.signedBy(lineage.row().holder()) : rank() == 2;
        if (!byIssuer || lineage.row().revokedBy() > 0) {
            return denied("its issuer's key");
        }
        if (!command.key().equals(lineage.row().credential().key())) {
            return Decision.refuse(Code.COMMITMENT_MISMATCH, "the id has another key by now", "check who rotated it");
        }
        if (command.certificate().isEmpty()
                || command.certificate().size() > AutoidRules.MAX_CERTIFICATE_BYTES
                || command.untilMillis() <= context.timestampMillis()) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT,
                    "the certificate is empty, too large or expired",
                    "send at most " + AutoidRules.MAX_CERTIFICATE_BYTES + " bytes, with an end in the future");
        }
        return accept(new AutoidEvent.Certified(path(), command.certificate(), command.untilMillis(), context.slot()));
    }

    /** AUTOID-05. */
    private Decision<AutoidEvent> rotate(AutoidCommand.Rotate command) {
        return rank() == 0 || lineage.row().revokedBy() > 0
                ? denied("its current key or an ancestor's")
                : withNewKey(
                        path(),
                        command.key(),
                        false,
                        new AutoidEvent.Rotated(path(), command.key().key()));
    }

    /** AUTOID-03. */
    private Decision<AutoidEvent> revoke() {
        int rank = rankWithRecovery();
        if (rank == 0) {
            return denied("its current key, an ancestor's or the recovery key");
        }
        return rank <= lineage.row().revokedBy()
                ? Decision.refuse(Code.ALREADY_DONE, "the id is revoked", "nothing is left to do")
                : accept(new AutoidEvent.Revoked(path(), rank));
    }

    /** AUTOID-06. A thief who fills the tree cannot block the root or the recovery key. */
    private Decision<AutoidEvent> recover(AutoidCommand.Recover command) {
        int rank = rankWithRecovery();
        if (rank < Math.max(2, lineage.row().revokedBy())) {
            return denied("the recovery key, or an ancestor's that is not below its revoker");
        }
        return withNewKey(
                path(),
                command.key(),
                rank >= lineage.rows().size(),
                new AutoidEvent.Rotated(path(), command.key().key()),
                new AutoidEvent.Recovered(path(), context.slot()));
    }

    /** AUTOID-07. The payer is the signer, so nobody can bind another account's mandate. */
    private Decision<AutoidEvent> allow(AutoidCommand.Allow command) {
        if (rank() < 2 || lineage.row().revokedBy() > 0) {
            return denied("an ancestor's key");
        }
        return command.scope().isEmpty() || AutoId.isLabel(command.scope())
                ? accept(new AutoidEvent.Allowed(
                        path(), new IdAllowance(context.signer(), command.mandate(), command.scope())))
                : invalid("scope");
    }

    /** AUTOID-08. */
    private Decision<AutoidEvent> authorize(AutoidCommand.Authorize command) {
        if (rank() == 0) {
            return denied("its current key or an ancestor's");
        }
        if (!AutoId.isLabel(command.scope())) {
            return invalid("scope");
        }
        if (!command.peer().isWellFormed() || command.peer().equals(new AutoId(context.self(), path()))) {
            return Decision.refuse(
                    Code.INVALID_ARGUMENT, "the peer is not another Auto ID", "name the other side's id");
        }
        var authorization =
                new PeerAuthorization(command.peer(), command.scope(), command.untilMillis(), context.slot());
        long now = context.timestampMillis();
        if (command.untilMillis() <= now
                && lineage.row().authorizations().stream()
                        .noneMatch(each -> each.concerns(command.peer(), command.scope()))) {
            return Decision.refuse(
                    Code.ALREADY_DONE,
                    "there is no such authorisation to withdraw",
                    "check peer and scope with id show");
        }
        return lineage.row()
                                .withAuthorization(authorization, now)
                                .authorizations()
                                .size()
                        > AutoidRules.MAX_AUTHORIZATIONS
                ? Decision.refuse(
                        Code.FULL, "the id has " + AutoidRules.MAX_AUTHORIZATIONS + " authorisations", "withdraw one")
                : accept(new AutoidEvent.Authorized(path(), authorization, now));
    }

    private Decision<AutoidEvent> withNewKey(String path, KeyConsent key, boolean evenIfFull, AutoidEvent... events) {
        if (!key.isFor(new AutoId(context.self(), path))) {
            return Decision.refuse(
                    Code.BAD_SIGNATURE,
                    "the new key has not signed for this id",
                    "have its holder run id request with an Ed25519 key");
        }
        if (state.keys().containsKey(key.identity()) || state.recovery().equals(Optional.of(key.identity()))) {
            return Decision.refuse(Code.ALREADY_JOINED, "the key has been used in this tree", "create a new key");
        }
        return evenIfFull || state.keys().size() < AutoidRules.MAX_KEYS
                ? accept(events)
                : Decision.refuse(
                        Code.FULL, "the tree has had " + AutoidRules.MAX_KEYS + " keys", "create another tree");
    }

    private String path() {
        return lineage.row().path();
    }

    private int rank() {
        return lineage.rank(context.signer(), context.timestampMillis());
    }

    private int rankWithRecovery() {
        return state.recovery().filter(context::signedBy).isPresent() ? AutoidRules.MAX_DEPTH + 1 : rank();
    }

    private Decision<AutoidEvent> denied(String needed) {
        IdStatus status = lineage.status(context.timestampMillis());
        String subject = lineage.row().description();
        return status == IdStatus.ACTIVE
                ? Decision.refuse(
                        Code.NOT_AUTHORISED,
                        context.signer().brief() + " may not do this for " + subject,
                        "sign with " + needed)
                : Decision.refuse(
                        Code.NOT_AUTHORISED,
                        subject + " " + status.cause() + ", and this needs " + needed,
                        status.remedy());
    }

    private static Decision<AutoidEvent> invalid(String what) {
        return Decision.refuse(Code.INVALID_ARGUMENT, "the " + what + " is invalid", AutoId.LABEL_SYNTAX);
    }

    private static Decision<AutoidEvent> accept(AutoidEvent... events) {
        return new Decision.Accepted<>(List.of(events), List.of());
    }
}
