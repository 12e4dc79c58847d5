package computer.autonet.protocol.account;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.protocol.crypto.HybridKey;
import computer.autonet.protocol.crypto.Secp256k1Key;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Context;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.RulesFeature;
import java.util.Optional;

/** Which further keys an identity may register (docs/spec/key.md). */
record KeyRules(AccountState state, Context context) {
    /** KEY-05: registrations for one use. Revoking is always possible, once after each of them. */
    static final int MAX_REGISTRATIONS = 64;

    private static Optional<Refusal> refuse(Code code, String detail, String remedy) {
        return Optional.of(new Refusal(code, detail, remedy));
    }

    /** KEY-01, KEY-02, KEY-03, KEY-05: why this key may not be registered; absent if it may. */
    Optional<Refusal> againstRegistering(AccountCommand.RegisterKey command) {
        KeyUse use = command.use();
        Bytes key = command.key();
        KeyHistory history = state.keys(use);
        long registrations = history.changes().stream()
                .filter(change -> !change.key().isEmpty())
                .count();
        if (registrations >= MAX_REGISTRATIONS) {
            return refuse(
                    Code.FULL,
                    "this identity has had " + registrations + " keys for " + use.label(),
                    "use another identity");
        }
        if (history.now().equals(Optional.of(key))) {
            return refuse(Code.ALREADY_DONE, "that key is registered", "nothing is left to do");
        }
        if (use == KeyUse.ENCRYPTION) {
            return HybridKey.isPublicKey(key) && command.proof().isEmpty()
                    ? Optional.empty()
                    : refuse(
                            Code.INVALID_ARGUMENT,
                            "that is no X-Wing public key, or comes with a proof",
                            "register its 1,216 bytes alone");
        }
        Identity identity = context.signer();
        Hash message = KeyProof.message(
                context.genesis().networkId(),
                identity,
                use,
                key,
                history.changes().size());
        return command.proof()
                        .filter(proof -> names(use, proof, key) && proof.signed(message))
                        .isPresent()
                ? Optional.empty()
                : refuse(
                        Code.BAD_SIGNATURE,
                        "the key for " + use.label() + " has not signed for " + identity.brief(),
                        "let it sign " + message + " (change "
                                + history.changes().size() + ")");
    }

    /** Whether the signer of a proof is the key that is registered. */
    private boolean names(KeyUse use, KeyProof proof, Bytes key) {
        return switch (use) {
            case VRF -> proof.scheme() == KeyProof.VRF && proof.signer().equals(key);
            case CHAIN ->
                proof.scheme() == SignatureScheme.ETHEREUM.type()
                        && proof.signer().size() == SignatureScheme.ETHEREUM.ownerSize()
                        && Secp256k1Key.ethereumAddress(proof.signer()).equals(key);
            case OWNER -> {
                Identity root = Identity.ofOwner(proof.signer().toArray());
                yield proof.scheme() != KeyProof.VRF
                        && (proof.scheme() != SignatureScheme.HYBRID.type()
                                || RulesFeature.HYBRID_SIGNATURES.isEnacted(context.law()))
                        && !context.signedBy(root)
                        && Bytes.of(root.address().toArray()).equals(key);
            }
            case ENCRYPTION -> false;
        };
    }

    /** KEY-04: why there is nothing to revoke; absent if there is. */
    Optional<Refusal> againstRevoking(KeyUse use) {
        return state.keys(use).now().isPresent()
                ? Optional.empty()
                : refuse(Code.ALREADY_DONE, "no key for " + use.label() + " is registered", "nothing is left to do");
    }
}
