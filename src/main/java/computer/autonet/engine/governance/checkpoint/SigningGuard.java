package computer.autonet.engine.governance.checkpoint;

import computer.autonet.base.Hash;
import computer.autonet.port.journal.SigningStore;
import computer.autonet.protocol.committee.Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Saves what this machine's validators approve and sign before they send it, and refuses a conflicting signature (CERT-20). */
final class SigningGuard {
    /** A failover adds one to a log's epoch, and a restore raises it to the time in milliseconds (LEASE-11). */
    private static final long RESTORE_EPOCH_JUMP = 1_000;

    private static final Hash NONE = Certificate.NO_PARENT;

    private static final Pattern FORMAT =
            Pattern.compile("approved ID parent ID\nsigned ID number N epoch N confirmed ID\n"
                    .replace("ID", "([0-9a-f]{64})")
                    .replace("N", "([0-9]{1,19})"));

    /**
     * The last signature.
     *
     * @param epoch of the committee's log at that time
     * @param confirmed the checkpoint that the user had named then
     */
    private record Signed(Hash id, long number, long epoch, Hash confirmed) {}

    /** The last proposal that was found valid, its parent, and the last signature. */
    private record Saved(Hash approved, Hash parent, Signed signed) {
        String format() {
            return "approved " + approved.toHex() + " parent " + parent.toHex()
                    + "\nsigned " + signed.id().toHex() + " number " + signed.number()
                    + " epoch " + Math.max(0, signed.epoch()) + " confirmed "
                    + signed.confirmed().toHex() + "\n";
        }
    }

    private final SigningStore store;
    private final Hash network;
    private final GatewayTrust gateway;

    /** Spares a second write for each further validator on this machine. */
    private Hash lastApproved = NONE;

    private Hash lastSigned = NONE;

    SigningGuard(SigningStore store, Hash network, GatewayTrust gateway) {
        this.store = store;
        this.network = network;
        this.gateway = gateway;
    }

    boolean hasApproved(Hash id) {
        return parse(store.read(network)).approved().equals(id);
    }

    /** The ids of the checkpoints that this machine last found valid or built on. */
    List<Hash> trustedIds() {
        Saved saved = parse(store.read(network));
        return List.of(saved.approved(), saved.parent());
    }

    void saveApproval(Certificate checkpoint) {
        Hash id = checkpoint.id();
        if (!id.equals(lastApproved)) {
            update(saved -> new Saved(id, checkpoint.parent(), saved.signed()));
            lastApproved = id;
        }
    }

    void withdrawApproval(Hash id) {
        if (hasApproved(id)) {
            lastApproved = NONE;
            update(saved -> new Saved(NONE, saved.parent(), saved.signed()));
        }
    }

    /**
     * Must return before the checkpoint is signed.
     *
     * @param epoch of the committee's log
     * @throws IllegalStateException if the signature could conflict with an earlier one
     */
    void saveSignature(Certificate checkpoint, long epoch) {
        Hash id = checkpoint.id();
        if (id.equals(lastSigned)) {
            return;
        }
        var next =
                new Signed(id, checkpoint.number(), epoch, gateway.confirmed().orElse(NONE));
        update(saved -> {
            requireNoConflict(saved.signed(), next);
            return new Saved(id, checkpoint.parent(), next);
        });
        lastApproved = id;
        lastSigned = id;
    }

    private void requireNoConflict(Signed last, Signed next) {
        boolean restored =
                next.epoch() - last.epoch() >= RESTORE_EPOCH_JUMP && gateway.believesRestore(last.confirmed());
        if (next.number() <= last.number() && !next.id().equals(last.id()) && !restored) {
            throw new IllegalStateException("ALREADY_SIGNED: this machine has signed checkpoint " + last.number()
                    + ", and its gateway asks for a different one with number " + next.number()
                    + "; use another gateway, or delete " + store.location(network)
                    + " if you know that the network went back to a backup");
        }
    }

    private void update(UnaryOperator<Saved> change) {
        store.update(network, text -> change.apply(parse(text)).format());
    }

    private Saved parse(Optional<String> text) {
        if (text.isEmpty()) {
            return new Saved(NONE, NONE, new Signed(NONE, 0, 0, NONE));
        }
        Matcher fields = FORMAT.matcher(text.get());
        if (!fields.matches()) {
            throw new IllegalStateException("SIGNING_RECORD_UNUSABLE: " + store.location(network)
                    + " is damaged; connect to a gateway that you trust, and delete the file");
        }
        return new Saved(
                Hash.ofHex(fields.group(1)),
                Hash.ofHex(fields.group(2)),
                new Signed(
                        Hash.ofHex(fields.group(3)),
                        Long.parseLong(fields.group(4)),
                        Long.parseLong(fields.group(5)),
                        Hash.ofHex(fields.group(6))));
    }
}
