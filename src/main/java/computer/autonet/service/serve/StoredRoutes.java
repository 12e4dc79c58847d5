package computer.autonet.service.serve;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.stream.Materializer;

/** The routes for what a server keeps on disk. They take no place in its queue. */
public interface StoredRoutes {
    /** For error messages. */
    List<String> paths();

    /**
     * Empty for a path that is not one of these. The caller has been admitted.
     *
     * @throws ApiError only before it has read any of the body
     */
    Optional<CompletionStage<HttpResponse>> answer(String path, HttpRequest request, Materializer materializer);

    /** Stops its work, and returns whether that has let go of the models. */
    boolean stop();
}
