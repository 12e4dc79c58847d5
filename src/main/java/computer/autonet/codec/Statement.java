package computer.autonet.codec;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Identity;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.Malformed;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.message.ReadMessage;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Refusal;
import java.util.Optional;

/** A signed message that no process applies (MSG-28): it shows to a node who asks for what. */
public sealed interface Statement {
    /** @param body what the action needs, as protobuf */
    record Signed(Identity signer, long expiresMillis, Bytes body, Bytes raw) implements Statement {
        /** Why it counts no more, if that is so. */
        public Optional<Refusal> unlessFresh(long nowMillis) {
            return nowMillis < expiresMillis
                    ? Optional.empty()
                    : Optional.of(
                            new Refusal(Code.EXPIRED, "the message has expired", "sign it again with a later Expires"));
        }
    }

    /** Not what was asked for, or not signed by whom it names. */
    record Refused(Refusal refusal) implements Statement {}

    static Bytes sign(SigningKey key, Hash network, String action, Bytes body, long expiresMillis) {
        ProcessId own = ProcessId.owned(Kind.ACCOUNT, network, key.identity().address());
        return Message.sign(key, network, own, action, 0, expiresMillis, body, Optional.empty())
                .raw();
    }

    /** Reads one for a network and an action, and checks its signature. */
    static Statement read(Bytes raw, Hash network, String action) {
        ReadMessage read = Message.read(raw.toArray());
        if (read instanceof Malformed malformed) {
            return refused(Code.MALFORMED, malformed.flaw() + ": " + malformed.found(), malformed.remedy());
        }
        var message = (Message) read;
        if (!message.network().equals(network) || !message.action().equals(action)) {
            return refused(
                    Code.INVALID_ARGUMENT,
                    "the message is a " + message.action() + " for network "
                            + message.network().brief(),
                    "sign a " + action + " for network " + network);
        }
        if (!message.signatureValid()) {
            return refused(
                    Code.BAD_SIGNATURE,
                    "the signature does not match the owner and content",
                    "sign with the key of the identity that asks");
        }
        return new Signed(message.sender(), message.expiresMillis(), message.body(), message.raw());
    }

    private static Refused refused(Code code, String detail, String remedy) {
        return new Refused(new Refusal(code, detail, remedy));
    }
}
