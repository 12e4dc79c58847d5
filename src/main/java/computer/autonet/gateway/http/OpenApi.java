package computer.autonet.gateway.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import computer.autonet.v1.ProcessId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The OpenAPI 3.1 document of the edge, from the descriptors of the calls and their messages (HTTP-08). */
final class OpenApi {
    private static final String BYTES = "application/octet-stream";
    private static final String JSON = "application/json";
    private static final String SCHEMAS = "#/components/schemas/";
    private static final String PROBLEM = "Problem";

    private final ObjectNode document = object();
    private final Map<String, ObjectNode> schemas = new LinkedHashMap<>();

    private OpenApi() {}

    static String document(List<Call> calls) {
        return new OpenApi().written(calls);
    }

    private String written(List<Call> calls) {
        document.put("openapi", "3.1.0");
        document.putObject("info")
                .put("title", "Autonet")
                .put("version", "v1")
                .put("description", "A node's gateway as JSON: autonet/v1/gateway.proto says what each call means.");
        // The node that serves this document.
        document.putArray("servers").addObject().put("url", "/");
        ObjectNode paths = document.putObject("paths");
        for (Call call : calls) {
            ObjectNode path = paths.putObject("/v1/" + call.name());
            if (call.reads()) {
                asked(path.putObject("get"), call);
            }
            posted(path.putObject("post"), call);
        }
        blobs(paths);
        models(paths);
        schemas.put(PROBLEM, problem());
        ObjectNode components = document.putObject("components").putObject("schemas");
        schemas.forEach(components::set);
        return document.toString();
    }

    private static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    private static ObjectNode type(String type) {
        return object().put("type", type);
    }

    private void asked(ObjectNode operation, Call call) {
        operation.put("operationId", "get" + call.name());
        Descriptor request = call.request().getDescriptorForType();
        var parameters = operation.putArray("parameters");
        for (FieldDescriptor field : request.getFields()) {
            boolean fits = field.getJavaType() != FieldDescriptor.JavaType.MESSAGE || isProcessId(field);
            if (fits) {
                parameters
                        .addObject()
                        .put("name", field.getName())
                        .put("in", "query")
                        .set("schema", parameter(field));
            }
        }
        if (request.findFieldByName(Events.FROM) != null && call.streams()) {
            parameters
                    .addObject()
                    .put("name", "Last-Event-ID")
                    .put("in", "header")
                    .set("schema", type("string"));
        }
        answered(operation, call);
    }

    private static boolean isProcessId(FieldDescriptor field) {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                && field.getMessageType().equals(ProcessId.getDescriptor());
    }

    private ObjectNode parameter(FieldDescriptor field) {
        ObjectNode one = isProcessId(field)
                ? type("string").put("pattern", "^[a-z]+:[0-9a-f]{64}$")
                : field.getJavaType() == FieldDescriptor.JavaType.BYTE_STRING
                        ? type("string").put("description", "32 bytes in hex, or any in base64")
                        : single(field);
        return field.isRepeated() ? array(one) : one;
    }

    private void posted(ObjectNode operation, Call call) {
        operation.put("operationId", "post" + call.name());
        ObjectNode content = operation.putObject("requestBody").putObject("content");
        content.putObject(JSON).set("schema", reference(call.request().getDescriptorForType()));
        if (call.takesBytes()) {
            content.putObject(BYTES).set("schema", type("string").put("contentMediaType", BYTES));
        }
        answered(operation, call);
    }

    private void answered(ObjectNode operation, Call call) {
        ObjectNode responses = operation.putObject("responses");
        ObjectNode answer = responses.putObject("200");
        ObjectNode schema = reference(call.response());
        if (call.streams()) {
            answer.put("description", "Events whose data are " + call.response().getName() + " in JSON")
                    .putObject("content")
                    .putObject("text/event-stream")
                    .putObject("schema")
                    .put("type", "string");
        } else {
            answer.put("description", call.response().getName())
                    .putObject("content")
                    .putObject(JSON)
                    .set("schema", schema);
        }
        refused(responses);
    }

    private static void refused(ObjectNode responses) {
        responses
                .putObject("default")
                .put("description", "A refusal (RFC 9457)")
                .putObject("content")
                .putObject("application/problem+json")
                .putObject("schema")
                .put("$ref", SCHEMAS + PROBLEM);
    }

    private static void models(ObjectNode paths) {
        ObjectNode get = paths.putObject("/v1/" + ModelRoutes.PATH + "/{id}")
                .putObject("get")
                .put("operationId", "getModelArchive");
        hashParameter(get);
        ObjectNode responses = get.putObject("responses");
        responses
                .putObject("200")
                .put("description", "The model folder of the result of the project with this hash")
                .putObject("content")
                .putObject("application/zip");
        refused(responses);
    }

    private static void hashParameter(ObjectNode operation) {
        operation
                .putArray("parameters")
                .addObject()
                .put("name", "id")
                .put("in", "path")
                .put("required", true)
                .set("schema", type("string").put("pattern", "^[0-9a-f]{64}$"));
    }

    private void blobs(ObjectNode paths) {
        ObjectNode bytes = type("string").put("contentMediaType", BYTES);
        ObjectNode put =
                paths.putObject("/v1/" + BlobRoutes.PATH).putObject("post").put("operationId", "postBlob");
        put.putObject("requestBody").putObject("content").putObject(BYTES).set("schema", bytes);
        ObjectNode stored = put.putObject("responses");
        stored.putObject("201")
                .put("description", "The blob is stored; Location names it")
                .putObject("content")
                .putObject(JSON)
                .set("schema", reference(computer.autonet.v1.PutBlobResponse.getDescriptor()));
        refused(stored);
        ObjectNode one = paths.putObject("/v1/" + BlobRoutes.PATH + "/{id}")
                .putObject("get")
                .put("operationId", "getBlob");
        hashParameter(one);
        ObjectNode read = one.putObject("responses");
        for (String status : List.of("200", "206")) {
            read.putObject(status)
                    .put("description", status.equals("200") ? "The bytes" : "The range that the request names")
                    .putObject("content")
                    .putObject(BYTES)
                    .set("schema", bytes);
        }
        refused(read);
    }

    private static ObjectNode problem() {
        ObjectNode schema = type("object");
        ObjectNode properties = schema.putObject("properties");
        properties.set("title", type("string"));
        properties.set("status", type("integer"));
        properties.set("code", type("string"));
        properties.set("detail", type("string"));
        properties.set("remedy", type("string"));
        return schema;
    }

    /** Writes the message's schema, too, when it is first met. */
    private ObjectNode reference(Descriptor message) {
        String name =
                message.getFullName().substring(message.getFile().getPackage().length() + 1);
        if (!schemas.containsKey(name)) {
            ObjectNode schema = type("object");
            schemas.put(name, schema);
            ObjectNode properties = schema.putObject("properties");
            for (FieldDescriptor field : message.getFields()) {
                properties.set(field.getJsonName(), field(field));
            }
            if (Decoded.has(message)) {
                properties.set(Decoded.FIELD, object().put("description", "What the bytes are, in JSON"));
            }
        }
        return object().put("$ref", SCHEMAS + name);
    }

    private ObjectNode field(FieldDescriptor field) {
        if (field.isMapField()) {
            ObjectNode map = type("object");
            map.set("additionalProperties", single(field.getMessageType().findFieldByName("value")));
            return map;
        }
        return field.isRepeated() ? array(single(field)) : single(field);
    }

    private static ObjectNode array(ObjectNode items) {
        ObjectNode array = type("array");
        array.set("items", items);
        return array;
    }

    private ObjectNode single(FieldDescriptor field) {
        return switch (field.getJavaType()) {
            case INT -> type("integer").put("format", "int32");
            case LONG -> type("string").put("format", "int64");
            case FLOAT, DOUBLE -> type("number");
            case BOOLEAN -> type("boolean");
            case STRING -> type("string");
            case BYTE_STRING -> type("string").put("contentEncoding", "base64");
            case ENUM -> {
                ObjectNode schema = type("string");
                var values = schema.putArray("enum");
                field.getEnumType().getValues().stream()
                        .map(EnumValueDescriptor::getName)
                        .forEach(values::add);
                yield schema;
            }
            case MESSAGE -> reference(field.getMessageType());
        };
    }
}
