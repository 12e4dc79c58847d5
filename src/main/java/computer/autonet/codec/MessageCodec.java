package computer.autonet.codec;

import computer.autonet.base.Bytes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.protocol.message.DataItem;
import computer.autonet.protocol.message.DecodedItem;
import computer.autonet.protocol.message.Flaw;
import computer.autonet.protocol.message.Malformed;
import computer.autonet.protocol.message.Message;
import computer.autonet.protocol.message.ReadMessage;
import computer.autonet.protocol.process.Admission;
import computer.autonet.protocol.process.Code;
import computer.autonet.protocol.process.Command;
import computer.autonet.protocol.process.Existence;
import computer.autonet.protocol.process.Input;
import computer.autonet.protocol.process.Refusal;
import computer.autonet.protocol.process.Turn;
import java.util.Optional;

/** Signed messages and the commands that they carry. */
public final class MessageCodec {
    /** The action of a message that only shows who asks (GATE-22): no process knows it. */
    public static final String FIND_IDENTITY = "FindIdentity";

    /** More than the largest signature, key and tags take together. */
    private static final int MAX_ENVELOPE_BYTES = 8 * 1024;

    private MessageCodec() {}

    /** What the bytes of a message are. */
    public sealed interface Parsed {}

    /**
     * A message for a process of this kind, whose signature is still to be checked.
     *
     * @param named the process's hash; absent if the item founds it
     * @param network absent where the target alone says it: the id of a process follows from its network's
     */
    public record Accepted(Input.Signed input, Kind kind, Optional<Hash> named, Optional<Hash> network, DataItem item)
            implements Parsed {
        /** The process that it is for, in that network. */
        public ProcessId target(Hash within) {
            return named.map(hash -> new ProcessId(kind, hash))
                    .orElseGet(() -> ProcessId.owned(kind, within, item.id()));
        }

        public boolean isFor(Hash other) {
            return network.isEmpty() || network.get().equals(other);
        }
    }

    /** No message that any process could answer. */
    public record Refused(Refusal refusal) implements Parsed {}

    /** Reads a message for one network. The signature is not checked; {@link #verify} does that. */
    public static Parsed parse(Bytes raw, Hash network) {
        Parsed parsed = parse(raw);
        if (parsed instanceof Accepted accepted && !accepted.isFor(network)) {
            return refused(
                    Code.WRONG_NETWORK,
                    "the message is for network "
                            + accepted.network().orElseThrow().brief() + ", this is " + network.brief(),
                    "sign it with Network=" + network);
        }
        return parsed;
    }

    /** Reads a message for whatever network. */
    public static Parsed parse(Bytes raw) {
        DecodedItem decoded = DataItem.decode(raw.toArray());
        if (decoded instanceof DataItem item) {
            Optional<KindCodec<?, ?, ?>> kind = Message.protocol(item).flatMap(KindCodec::ofProtocol);
            if (kind.isPresent() && kind.get().admission() instanceof Admission.ByItem items) {
                return ofProtocol(item, kind.get(), items);
            }
        }
        ReadMessage read = decoded instanceof DataItem item ? Message.read(item) : (Malformed) decoded;
        if (read instanceof Malformed malformed) {
            Code code = malformed.flaw() == Flaw.ITEM_TOO_LARGE ? Code.TOO_LARGE : Code.MALFORMED;
            return refused(code, malformed.flaw() + ": " + malformed.found(), malformed.remedy());
        }
        Message message = (Message) read;
        try {
            Optional<? extends Command> command =
                    KindCodec.of(message.target().kind()).command(message.action(), message.body());
            if (command.isEmpty()) {
                return refused(
                        Code.UNKNOWN_ACTION,
                        "no " + message.target().kind().label() + " knows the action " + message.action(),
                        "use one of the messages in autonet/v1/"
                                + message.target().kind().label() + ".proto");
            }
            return new Accepted(
                    new Input.Signed(
                            message.id(),
                            message.sender(),
                            Optional.of(new Turn(message.nonce(), message.expiresMillis())),
                            command.get(),
                            message.raw()),
                    message.target().kind(),
                    Optional.of(message.target().hash()),
                    Optional.of(message.network()),
                    message.item());
        } catch (UnknownActionException e) {
            return refused(
                    Code.UNKNOWN_ACTION,
                    String.valueOf(e.getMessage()),
                    "use a kind and an action that docs/spec lists, or install a release of Autonet that has them");
        } catch (CodecException e) {
            return refused(
                    Code.MALFORMED,
                    String.valueOf(e.getMessage()),
                    "encode the body as the protobuf message that the action names");
        }
    }

    /** MSG-27: an item that is no message of Autonet's own, for a kind that takes those of its protocol. */
    private static Parsed ofProtocol(DataItem item, KindCodec<?, ?, ?> kind, Admission.ByItem items) {
        if (item.target().isEmpty() && !(kind.existence() instanceof Existence.PerItem)) {
            return refused(
                    Code.MALFORMED,
                    Flaw.TARGET_MISSING + ": the item names no target",
                    "put the 32 bytes of the process id into the target field");
        }
        try {
            Command command = kind.command(items.action(), item.raw()).orElseThrow();
            return new Accepted(
                    new Input.Signed(item.id(), item.signer(), Optional.empty(), command, item.raw()),
                    kind.kind(),
                    item.target(),
                    Optional.empty(),
                    item);
        } catch (CodecException e) {
            return refused(
                    Code.MALFORMED,
                    String.valueOf(e.getMessage()),
                    "send an item of protocol '" + items.protocol() + "' as a " + kind.kind() + " takes it");
        }
    }

    /** Whether the bytes are a message that its sender signed. Costs a tenth of a millisecond or more. */
    public static boolean verify(Bytes raw) {
        return DataItem.decode(raw.toArray()) instanceof DataItem item
                && parse(raw) instanceof Accepted
                && item.signatureValid();
    }

    /** Signs a command. */
    public static Message sign(
            SigningKey key, Hash network, ProcessId target, Command command, long nonce, long expiresMillis) {
        return sign(key, network, target, command, nonce, expiresMillis, Optional.empty());
    }

    /** @param anchor 32 bytes that tell otherwise equal messages apart; left out if the command may need the room */
    public static Message sign(
            SigningKey key,
            Hash network,
            ProcessId target,
            Command command,
            long nonce,
            long expiresMillis,
            Optional<Bytes> anchor) {
        Command act = command instanceof BoundCommand bound ? bound.act() : command;
        KindCodec<?, ?, ?> codec = KindCodec.ofCommand(act, target.kind());
        Bytes body = codec.bodyOf(act);
        return Message.sign(
                key,
                network,
                target,
                codec.actionOf(act),
                nonce,
                expiresMillis,
                body,
                body.size() <= maxSize() - MAX_ENVELOPE_BYTES ? anchor : Optional.empty(),
                command instanceof BoundCommand bound ? Optional.of(bound.digest()) : Optional.empty());
    }

    /** Signs a message that only shows who asks. */
    public static Bytes signFindIdentity(SigningKey key, Hash network, long expiresMillis) {
        return Statement.sign(key, network, FIND_IDENTITY, Bytes.EMPTY, expiresMillis);
    }

    /** The most bytes that a message may have. */
    public static int maxSize() {
        return DataItem.DEFAULT_MAX_SIZE;
    }

    private static Parsed refused(Code code, String detail, String remedy) {
        return new Refused(new Refusal(code, detail, remedy));
    }
}
