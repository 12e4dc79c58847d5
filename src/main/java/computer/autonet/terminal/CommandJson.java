package computer.autonet.terminal;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import computer.autonet.base.Bytes;
import computer.autonet.base.Kind;
import computer.autonet.codec.CodecException;
import computer.autonet.codec.Json;
import computer.autonet.codec.KindCodec;
import computer.autonet.codec.StrictJson;
import computer.autonet.codec.Vocabulary;
import computer.autonet.port.file.IoFailure;
import computer.autonet.protocol.process.Command;
import computer.autonet.v1.AnyCommand;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Parses a signed command's body from JSON. Bytes may be hexadecimal with 0x, and a nested command gives its kind by
 * name and its body as JSON.
 */
public final class CommandJson {

    private CommandJson() {}

    public static Command command(Kind kind, String action, String text) {
        Vocabulary<? extends Command> commands = known(kind, action);
        try {
            Optional<? extends Command> command = commands.read(
                    action,
                    commands.prototype(action).isPresent()
                            ? body(commands, action, strict(text))
                            : Bytes.ofHex(text.startsWith("0x") ? text.substring(2) : text));
            if (command.isPresent()) {
                return command.get();
            }
        } catch (CodecException | IllegalArgumentException | JsonProcessingException e) {
            throw CliException.users(
                    "ACT_INVALID",
                    "'" + text + "' is not a valid " + action + ": "
                            + IoFailure.withoutJavaNames(String.valueOf(e.getMessage()))
                                    .lines()
                                    .findFirst()
                                    .orElse(""),
                    "write the JSON of the message that autonet/v1/" + kind + ".proto gives it");
        }
        throw unknown(kind, action, commands);
    }

    /** A name that stands there twice would otherwise mean the last, and what follows the object would be left out. */
    private static JsonNode strict(String text) throws JsonProcessingException {
        StrictJson.read(text).object();
        return JSON.readTree(text);
    }

    /** The vocabulary of a kind, which has such an action. */
    private static Vocabulary<? extends Command> known(Kind kind, String action) {
        Vocabulary<? extends Command> commands = KindCodec.of(kind).commands();
        if (!commands.names().contains(action)) {
            throw unknown(kind, action, commands);
        }
        return commands;
    }

    private static CliException unknown(Kind kind, String action, Vocabulary<?> commands) {
        return CliException.users(
                "UNKNOWN_ACTION",
                kind + " has no action '" + action + "'",
                "it has " + String.join(", ", new TreeSet<>(commands.names())));
    }

    private static Bytes body(Vocabulary<?> commands, String action, JsonNode json) {
        Message form = commands.prototype(action)
                .orElseThrow(() -> new IllegalArgumentException("no JSON is known for '" + action + "'"));
        return Json.body(
                commands, action, digits(json, form.getDescriptorForType()).toString());
    }

    /** {@code {"kind": "project", "action": "Found", "body": {...}}} as its message has it. */
    private static void carried(ObjectNode command) {
        if (command.path("kind").isTextual() && command.path("body").isObject()) {
            Kind kind = Kind.ofLabel(command.get("kind").asText());
            String action = command.path("action").asText();
            Bytes body = body(known(kind, action), action, command.get("body"));
            command.put("kind", kind.number());
            command.put("body", Base64.getEncoder().encodeToString(body.toArray()));
        }
    }

    private static JsonNode digits(JsonNode json, Descriptor type) {
        if (json instanceof ObjectNode object) {
            if (type.getFullName().equals(AnyCommand.getDescriptor().getFullName())) {
                carried(object);
            }
            for (Map.Entry<String, JsonNode> field : object.properties()) {
                type.getFields().stream()
                        .filter(known -> known.getJsonName().equals(field.getKey())
                                || known.getName().equals(field.getKey()))
                        .findFirst()
                        .ifPresent(known -> field.setValue(digits(field.getValue(), known)));
            }
        }
        return json;
    }

    private static JsonNode digits(JsonNode value, FieldDescriptor field) {
        if (value instanceof ArrayNode all) {
            for (int i = 0; i < all.size(); i++) {
                all.set(i, digits(all.get(i), field));
            }
            return all;
        }
        if (field.getType() == FieldDescriptor.Type.BYTES && value.asText().startsWith("0x")) {
            return TextNode.valueOf(Base64.getEncoder()
                    .encodeToString(Bytes.ofHex(value.asText().substring(2)).toArray()));
        }
        return field.getType() == FieldDescriptor.Type.MESSAGE ? digits(value, field.getMessageType()) : value;
    }
}
