package computer.autonet.adapter.wasm;

import computer.autonet.base.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The modules that run Lua programs. A program names its module by hash, so every released module stays (PROG-23). */
final class Lua {
    /** The module of new programs; src/main/lua/build makes it. */
    static final Bytes MODULE = read("lua-2.wasm");

    /** Built from src/main/lua of commit a7c07034. */
    static final Bytes FIRST_MODULE = read("lua.wasm");

    static final Map<String, Bytes> BY_NAME = Map.of("lua", MODULE, "lua-1", FIRST_MODULE);

    private Lua() {}

    /** A script that sets {@code source} to a user's text, followed by the resource that loads it. */
    static byte[] script(String source, String resource) {
        var script = new StringBuilder("local source = '");
        for (byte b : source.getBytes(StandardCharsets.UTF_8)) {
            if (b < ' ' || b == '\'' || b == '\\') {
                script.append(String.format(Locale.ROOT, "\\%03d", Byte.toUnsignedInt(b)));
            } else {
                script.append((char) b);
            }
        }
        try (InputStream handlers = Objects.requireNonNull(Lua.class.getResourceAsStream(resource))) {
            script.append("'\n").append(new String(handlers.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return script.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static Bytes read(String name) {
        try (InputStream module = Lua.class.getResourceAsStream(name)) {
            if (module == null) {
                throw new IllegalStateException("this build lacks " + name + ": build it again");
            }
            return Bytes.of(module.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
