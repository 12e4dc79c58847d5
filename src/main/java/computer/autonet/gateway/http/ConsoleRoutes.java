package computer.autonet.gateway.http;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import computer.autonet.base.Hash;
import computer.autonet.base.Tables;
import computer.autonet.protocol.law.Parameter;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentType;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpCharsets;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpHeader;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.model.Uri;
import org.apache.pekko.http.javadsl.model.headers.EntityTag;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /console/}: pages that show the network to people, over the same API as everybody's (HTTP-10). */
final class ConsoleRoutes extends AllDirectives {
    /** The first script of a node's console. */
    static final String READ_ONLY = "console.js";

    private static final String INDEX = "index.html";
    private static final ContentType SCRIPT =
            ContentTypes.create(MediaTypes.APPLICATION_JAVASCRIPT, HttpCharsets.UTF_8);

    /** The page has what it needs from here, and no other page may frame it. */
    private static final List<HttpHeader> HEADERS = List.of(
            RawHeader.create(
                    "Content-Security-Policy",
                    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                            + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'"),
            RawHeader.create("X-Content-Type-Options", "nosniff"),
            RawHeader.create("Referrer-Policy", "no-referrer"),
            RawHeader.create("Cache-Control", "no-cache"));

    private record Page(ContentType type, byte[] content, EntityTag tag) {}

    private static final Pattern SCRIPT_NAME = Pattern.compile("[a-z-]{1,40}[.]js");

    /** Scripts are added on their first request. */
    private final Map<String, Page> pages = new ConcurrentHashMap<>();

    /** @param script the one that the page starts with */
    ConsoleRoutes(String script) {
        String index = new String(resource("console/" + INDEX), StandardCharsets.UTF_8).replace(READ_ONLY, script);
        add(INDEX, index.getBytes(StandardCharsets.UTF_8), ContentTypes.TEXT_HTML_UTF8);
        add(
                "console.css",
                resource("console/console.css"),
                ContentTypes.create(MediaTypes.TEXT_CSS, HttpCharsets.UTF_8));
        add("icon.svg", resource("console/icon.svg"), ContentTypes.create(MediaTypes.IMAGE_SVG_XML));
        add("digits.gz", resource("/data/optdigits-1797.u8.gz"), ContentTypes.APPLICATION_OCTET_STREAM);
    }

    private void add(String name, byte[] content, ContentType type) {
        pages.put(
                name,
                new Page(type, content, EntityTag.create(Hash.digest(content).toHex(), false)));
    }

    private static byte[] resource(String resource) {
        try (InputStream in = ConsoleRoutes.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IllegalStateException("this build lacks " + resource + ": build it again");
            }
            return in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Route route() {
        return concat(
                pathSingleSlash(() -> get(() -> redirect(Uri.create("/console/"), StatusCodes.SEE_OTHER))),
                path("console", () -> get(() -> redirect(Uri.create("/console/"), StatusCodes.SEE_OTHER))),
                pathPrefix(
                        "console",
                        () -> concat(
                                pathSingleSlash(() -> get(() -> page(INDEX))),
                                path("parameters", () -> get(() -> parameterMap(this::withUnits))),
                                path(PathMatchers.segment(), name -> has(name) ? get(() -> page(name)) : reject()))));
    }

    /** Writes protocol parameters as {@code law show} does, so that the pages need no table of units. */
    private Route withUnits(Map<String, String> values) {
        var written = JsonNodeFactory.instance.objectNode();
        values.forEach((label, value) -> written.put(
                label,
                Parameter.ofLabel(label)
                        .filter(any -> value.matches("[0-9]{1,18}"))
                        .map(parameter -> parameter.write(Long.parseLong(value)))
                        .orElse(value)));
        return complete(HttpResponse.create()
                .withEntity(ContentTypes.APPLICATION_JSON, written.toString())
                .addHeaders(HEADERS));
    }

    private boolean has(String name) {
        if (!pages.containsKey(name)
                && SCRIPT_NAME.matcher(name).matches()
                && ConsoleRoutes.class.getResource("console/" + name) != null) {
            add(name, resource("console/" + name), SCRIPT);
        }
        return pages.containsKey(name);
    }

    private Route page(String name) {
        Page page = Tables.at(pages, name);
        return conditional(
                page.tag(),
                () -> complete(HttpResponse.create()
                        .withEntity(HttpEntities.create(page.type(), page.content()))
                        .addHeaders(HEADERS)));
    }
}
