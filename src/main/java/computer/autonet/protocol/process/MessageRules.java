package computer.autonet.protocol.process;

import computer.autonet.base.Hash;
import computer.autonet.protocol.crypto.SignatureScheme;
import computer.autonet.protocol.law.Law;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.Message;
import java.util.Optional;
import java.util.function.Supplier;

/** The checks of a signed message's own bytes that depend on the rules version. */
final class MessageRules {
    private MessageRules() {}

    /** MSG-16: earlier programs cannot read a log that holds a hybrid signature. */
    static Optional<Refusal> unlessSchemeEnacted(Input.Signed signed, Law law) {
        return DataItem.hasScheme(signed.raw(), SignatureScheme.HYBRID)
                ? RulesFeature.HYBRID_SIGNATURES.unlessEnacted(law)
                : Optional.empty();
    }

    /**
     * MSG-30.
     *
     * @param actual the digest of the content that the command would vote on
     */
    static Optional<Refusal> unlessDigestMatches(Input.Signed signed, Law law, Supplier<Optional<Hash>> actual) {
        if (signed.command() instanceof BindableAct
                && RulesFeature.BOUND_VOTES.isEnacted(law)
                && Message.read(signed.raw().toArray()) instanceof Message message
                && message.isBound()
                && actual.get().filter(message::isBoundTo).isEmpty()) {
            return Optional.of(new Refusal(
                    Code.COMMITMENT_MISMATCH,
                    "the vote names the digest of other content than was proposed",
                    "read the proposal through another gateway before you vote again"));
        }
        return Optional.empty();
    }
}
