package computer.autonet.protocol.autoid;

import computer.autonet.base.Amount;
import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.protocol.account.Backing;
import computer.autonet.protocol.account.Founding;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.process.Act;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import java.util.Optional;

/** A request to a tree of Auto IDs. */
public sealed interface AutoidCommand extends Command {
    /** The existing id that the request is about. */
    String path();

    /** AUTOID-01: creates a tree whose root has the owner's key. */
    record Found(Bytes key, String label, HolderKind holder, Optional<Identity> recovery)
            implements AutoidCommand, Founding {
        @Override
        public String path() {
            return "";
        }

        @Override
        public Kind kind() {
            return AutoidRules.KIND;
        }

        @Override
        public Identity owner() {
            return Identity.ofOwner(key.toArray());
        }

        @Override
        public Optional<Backing> backing() {
            return Optional.empty();
        }

        @Override
        public Found with(Backing backing) {
            return this;
        }

        @Override
        public Optional<Refusal> unfit(Backing backing, Context context) {
            boolean valid = backing.amount().isZero()
                    && key.size() == SignatureScheme.ED25519.ownerSize()
                    && AutoId.isLabel(label)
                    && !recovery.equals(Optional.of(owner()));
            return RulesFeature.AUTO_IDS
                    .unlessEnacted(context.law())
                    .or(() -> valid
                            ? Optional.empty()
                            : Optional.of(new Refusal(
                                    Code.INVALID_ARGUMENT,
                                    "a root needs an Ed25519 key that is not its recovery key, a valid label and no money",
                                    "check the keys; for the label, " + AutoId.LABEL_SYNTAX)));
        }
    }

    /** Adds a child below the path. */
    record Issue(String path, String label, HolderKind holder, boolean issuer, KeyConsent key)
            implements AutoidCommand, Act {}

    /** Records a certificate. It names the key, so that a concurrent rotation is not certified unseen. */
    record Certify(String path, Bytes key, Bytes certificate, long untilMillis) implements AutoidCommand, Act {}

    record Rotate(String path, KeyConsent key) implements AutoidCommand, Act {}

    record Revoke(String path) implements AutoidCommand, Act {}

    record Recover(String path, KeyConsent key) implements AutoidCommand, Act {}

    /** Binds a mandate that the signer's account has granted to the tree. */
    record Allow(String path, long mandate, String scope) implements AutoidCommand, Act {}

    /** A time in the past withdraws the authorisation. */
    record Authorize(String path, AutoId peer, String scope, long untilMillis) implements AutoidCommand, Act {}

    record Pay(String path, Hash to, Amount amount) implements AutoidCommand, Act {}

    record PayPeer(String path, AutoId peer, String scope, Amount amount) implements AutoidCommand, Act {}

    /** From the payer's tree: asks whether the id at the path has authorised the payer. */
    record Confirm(String path, String payerPath, String scope, long payment) implements AutoidCommand {}

    /** From an organisation: asks to be told when this key's id ends, or at once if it has. */
    record Watch(Identity member) implements AutoidCommand {
        @Override
        public String path() {
            return "";
        }
    }
}
