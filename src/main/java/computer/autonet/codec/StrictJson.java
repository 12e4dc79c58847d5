package computer.autonet.codec;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.MalformedJsonException;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * A value of unambiguous JSON (RFC 8259) that a person wrote: no repeated name, no null, nothing after it. Other parsers take the last of
 * two equal names, read null as absent, and stop at the end of the value. It knows where it stands, so that an error can say so.
 */
public final class StrictJson {
    private final JsonToken type;

    /** Of a string, a number, true or false. */
    private final String text;

    private final Map<String, StrictJson> fields;
    private final List<StrictJson> items;
    private final String where;

    private StrictJson(
            JsonToken type, String text, Map<String, StrictJson> fields, List<StrictJson> items, String where) {
        this.type = type;
        this.text = text;
        this.fields = fields;
        this.items = items;
        this.where = where;
    }

    /** @throws IllegalArgumentException with what is wrong and the line in which it stands, as from all methods here */
    public static StrictJson read(String json) {
        var reader = new JsonReader(new StringReader(json));
        reader.setStrictness(Strictness.STRICT);
        try {
            StrictJson value = value(reader);
            requireEnd(reader);
            return value;
        } catch (EOFException e) {
            throw new IllegalArgumentException("the JSON ends too early" + where(reader), e);
        } catch (MalformedJsonException e) {
            throw new IllegalArgumentException("the JSON is malformed" + where(reader), e);
        } catch (IOException e) {
            throw new IllegalStateException("text is read without I/O", e);
        }
    }

    private static void requireEnd(JsonReader reader) throws IOException {
        try {
            if (reader.peek() == JsonToken.END_DOCUMENT) {
                return;
            }
        } catch (MalformedJsonException e) {
            // Said below, as for a second value of good form.
        }
        throw at(reader, "unexpected content after the JSON value");
    }

    private static StrictJson value(JsonReader reader) throws IOException {
        JsonToken type = reader.peek();
        String where = where(reader);
        var fields = new LinkedHashMap<String, StrictJson>();
        var items = new ArrayList<StrictJson>();
        String text = "";
        switch (type) {
            case BEGIN_OBJECT -> {
                reader.beginObject();
                while (reader.hasNext()) {
                    String name = reader.nextName();
                    if (fields.containsKey(name)) {
                        throw at(reader, "'" + name + "' occurs twice");
                    }
                    fields.put(name, value(reader));
                }
                reader.endObject();
            }
            case BEGIN_ARRAY -> {
                reader.beginArray();
                while (reader.hasNext()) {
                    items.add(value(reader));
                }
                reader.endArray();
            }
            case NULL -> throw at(reader, "null is not allowed");
            case BOOLEAN -> text = String.valueOf(reader.nextBoolean());
            default -> text = reader.nextString();
        }
        return new StrictJson(type, text, fields, items, where);
    }

    private static IllegalArgumentException at(JsonReader reader, String what) {
        return new IllegalArgumentException(what + where(reader));
    }

    /** The reader reports its position as {@code ... at line 3 column 7 path $.name}. */
    private static String where(JsonReader reader) {
        String told = reader.toString();
        return " ("
                + told.substring(told.indexOf("line "))
                        .replaceFirst(" path \\$\\.?", ", ")
                        .replaceFirst(", $", "") + ")";
    }

    /** What is to be thrown if this is not what it should be. */
    public IllegalArgumentException wrong(String what) {
        return new IllegalArgumentException(what + where);
    }

    /** This, if it is an object. */
    public StrictJson object() {
        if (type != JsonToken.BEGIN_OBJECT) {
            throw wrong("expected an object");
        }
        return this;
    }

    /** This, if it is an object that has no other fields than these. */
    public StrictJson object(Set<String> known) {
        object().fields.forEach((name, value) -> {
            if (!known.contains(name)) {
                throw value.wrong("there is no field '" + name + "', only " + new TreeSet<>(known));
            }
        });
        return this;
    }

    /** This object, in which some fields have other values, which were told elsewhere. */
    public StrictJson with(Map<String, String> changed, String source) {
        var all = new LinkedHashMap<>(object().fields);
        changed.forEach((name, value) -> all.put(
                name, new StrictJson(JsonToken.STRING, value, Map.of(), List.of(), " (" + source + " " + name + ")")));
        return new StrictJson(type, text, all, items, where);
    }

    public Map<String, StrictJson> fields() {
        return Map.copyOf(object().fields);
    }

    public Optional<StrictJson> field(String name) {
        return Optional.ofNullable(object().fields.get(name));
    }

    /** What a field means, which may be written with or without quotes. */
    public <T> T field(String name, String otherwise, Function<String, T> meaning) {
        return field(name).map(value -> value.as(meaning)).orElseGet(() -> meaning.apply(otherwise));
    }

    /** What a list in a field holds; nothing if there is no such field. */
    public List<StrictJson> items(String name) {
        return field(name).map(StrictJson::items).orElse(List.of());
    }

    public List<StrictJson> items() {
        if (type != JsonToken.BEGIN_ARRAY) {
            throw wrong("expected a list");
        }
        return List.copyOf(items);
    }

    public boolean isString() {
        return type == JsonToken.STRING;
    }

    /** What a string means. */
    public String string() {
        if (!isString()) {
            throw wrong("expected a string");
        }
        return text;
    }

    /**
     * What a string, a number, true or false means.
     *
     * @param meaning throws an IllegalArgumentException if it is none
     */
    public <T> T as(Function<String, T> meaning) {
        if (type == JsonToken.BEGIN_OBJECT || type == JsonToken.BEGIN_ARRAY) {
            throw wrong("expected a single value");
        }
        try {
            return meaning.apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(e.getMessage() + where, e);
        }
    }
}
