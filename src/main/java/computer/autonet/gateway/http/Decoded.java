package computer.autonet.gateway.http;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import computer.autonet.base.Kind;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.Ids;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.MessageCodec;
import computer.autonet.codec.ProtoParser;
import computer.autonet.codec.StateCodec;
import computer.autonet.codec.Vocabulary;
import computer.autonet.protocol.process.Input;
import computer.autonet.v1.AnyCommand;
import computer.autonet.v1.AnyEvent;
import computer.autonet.v1.DoneCommand;
import computer.autonet.v1.Entry;
import computer.autonet.v1.EntryEvents;
import computer.autonet.v1.EntryInput;
import computer.autonet.v1.EntryOutbox;
import computer.autonet.v1.GetProcessResponse;
import computer.autonet.v1.ReadEntriesResponse;
import computer.autonet.v1.WatchResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Answers whose bytes are messages themselves: entries and states stand beside their bytes as the messages that they are, and so
 * does what is within them, whatever kind it is of (HTTP-09).
 */
final class Decoded {
    static final String FIELD = "decoded";

    private static final Set<Descriptor> TYPES = Set.of(
            WatchResponse.getDescriptor(), ReadEntriesResponse.getDescriptor(), GetProcessResponse.getDescriptor());

    private Decoded() {}

    /** Whether answers of this type have the field. */
    static boolean has(Descriptor answer) {
        return TYPES.contains(answer);
    }

    /** An answer in JSON, with what its bytes mean if this program knows it. */
    static String write(Message answer) {
        String text = HttpJson.write(answer);
        if (!has(answer.getDescriptorForType())) {
            return text;
        }
        try {
            ObjectNode whole = (ObjectNode) JSON.readTree(text);
            whole.set(FIELD, content(answer));
            return whole.toString();
        } catch (CodecException
                | IllegalArgumentException
                | JsonProcessingException
                | InvalidProtocolBufferException e) {
            return text;
        }
    }

    private static JsonNode content(Message answer) throws JsonProcessingException, InvalidProtocolBufferException {
        if (answer instanceof GetProcessResponse process) {
            Kind kind = Ids.fromProto(process.getHead().getProcess()).kind();
            return tree(StateCodec.domain(kind, Ids.bytes(process.getState())), kind);
        }
        Entry entry = ProtoParser.parse(
                Entry.parser(),
                answer instanceof WatchResponse watched
                        ? watched.getEntry()
                        : ((ReadEntriesResponse) answer).getEntry());
        return tree(entry, Ids.fromProto(entry.getProcess()).kind());
    }

    /** @param kind whose events stand in it */
    private static JsonNode tree(Message message, Kind kind)
            throws JsonProcessingException, InvalidProtocolBufferException {
        JsonNode node = JSON.readTree(HttpJson.write(message));
        if (node instanceof ObjectNode object) {
            replace(object, message, kind);
        }
        return node;
    }

    private static void replace(ObjectNode node, Message message, Kind kind)
            throws JsonProcessingException, InvalidProtocolBufferException {
        if (message instanceof Entry entry) {
            node.set("input", tree(ProtoParser.parse(EntryInput.parser(), entry.getInput()), kind));
            node.set("events", tree(ProtoParser.parse(EntryEvents.parser(), entry.getEvents()), kind));
            node.set("outbox", tree(ProtoParser.parse(EntryOutbox.parser(), entry.getOutbox()), kind));
        } else if (message instanceof AnyCommand command) {
            Optional<Kind> own = Kind.ofNumber(command.getKind());
            if (own.isPresent()) {
                replaceBody(
                        node, KindCodec.of(own.get()).commands(), command.getAction(), command.getBody(), own.get());
            }
        } else if (message instanceof AnyEvent event) {
            replaceBody(node, KindCodec.of(kind).events(), event.getName(), event.getBody(), kind);
        } else {
            if (message instanceof EntryInput input && input.getVariantCase() == EntryInput.VariantCase.SIGNED) {
                node.set("signed", signed(input.getSigned()));
            }
            // Whoever accepted a command recorded events of the command's kind.
            Kind inner = message instanceof DoneCommand done
                    ? Kind.ofNumber(done.getCommand().getKind()).orElse(kind)
                    : kind;
            for (Map.Entry<FieldDescriptor, Object> field :
                    message.getAllFields().entrySet()) {
                JsonNode child = node.get(field.getKey().getJsonName());
                if (field.getValue() instanceof Message one && child instanceof ObjectNode object) {
                    replace(object, one, inner);
                } else if (field.getValue() instanceof List<?> many) {
                    for (int i = 0; i < many.size(); i++) {
                        if (many.get(i) instanceof Message one && child.get(i) instanceof ObjectNode object) {
                            replace(object, one, inner);
                        }
                    }
                }
            }
        }
    }

    /** A body that is no protobuf stays bytes. */
    private static void replaceBody(ObjectNode node, Vocabulary<?> vocabulary, String name, ByteString body, Kind kind)
            throws JsonProcessingException, InvalidProtocolBufferException {
        Optional<Message> prototype = vocabulary.prototype(name);
        if (prototype.isPresent()) {
            node.set("body", tree(ProtoParser.parse(prototype.get().getParserForType(), body), kind));
        }
    }

    /** The signed content, without the envelope. */
    private static JsonNode signed(ByteString item) throws JsonProcessingException, InvalidProtocolBufferException {
        if (!(MessageCodec.parse(Ids.bytes(item)) instanceof MessageCodec.Accepted accepted)) {
            throw new CodecException("the signed input is no message");
        }
        Input.Signed input = accepted.input();
        Kind kind = accepted.kind();
        ObjectNode node = JSON.createObjectNode()
                .put("id", input.id().toArray())
                .put("sender", input.sender().address().toArray());
        input.turn()
                .ifPresent(turn -> node.put("nonce", Long.toString(turn.nonce()))
                        .put("expiresMillis", Long.toString(turn.expiresMillis())));
        return node.set(
                "command",
                tree(
                        AnyCommand.newBuilder()
                                .setKind(kind.number())
                                .setAction(KindCodec.action(input.command()))
                                .setBody(Ids.bytes(KindCodec.body(input.command())))
                                .build(),
                        kind));
    }
}
