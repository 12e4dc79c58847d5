package computer.autonet.gateway.http;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.gateway.ModelDownloads;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.apache.pekko.http.javadsl.model.ContentTypes;
import org.apache.pekko.http.javadsl.model.HttpEntities;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.MediaTypes;
import org.apache.pekko.http.javadsl.model.headers.RawHeader;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;

/** {@code /v1/models/HEX}: the result of the project with that hash, as a zip archive (HTTP-16). */
final class ModelRoutes extends AllDirectives {
    static final String PATH = "models";

    static final Pattern ID = Pattern.compile("[0-9a-f]{" + 2 * Hash.SIZE + "}");

    private final Function<ProcessId, CompletionStage<ModelDownloads.Archive>> download;

    ModelRoutes(Function<ProcessId, CompletionStage<ModelDownloads.Archive>> download) {
        this.download = download;
    }

    Route route() {
        return path(
                PathMatchers.segment("v1").slash(PATH).slash(PathMatchers.segment(ID)),
                hex -> get(() -> onSuccess(
                        download.apply(new ProcessId(Kind.PROJECT, Hash.ofHex(hex))),
                        archive -> complete(HttpResponse.create()
                                .addHeader(RawHeader.create(
                                        "Content-Disposition", "attachment; filename=\"" + archive.fileName() + "\""))
                                .addHeader(RawHeader.create("Cache-Control", "no-store"))
                                .withEntity(HttpEntities.createChunked(
                                        ContentTypes.create(MediaTypes.APPLICATION_ZIP), archive.bytes()))))));
    }
}
