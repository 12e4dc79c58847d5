package computer.autonet.gateway.grpc;

import computer.autonet.process.pekko.PekkoInternals;
import org.apache.pekko.NotUsed;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.http.scaladsl.model.HttpRequest;
import org.apache.pekko.http.scaladsl.model.HttpResponse;
import org.apache.pekko.stream.OverflowStrategy;
import org.apache.pekko.stream.scaladsl.BidiFlow;
import org.apache.pekko.stream.scaladsl.Flow;
import org.apache.pekko.stream.scaladsl.Tcp.IncomingConnection;

/**
 * Closes an HTTP/2 connection after a malformed frame or oversized headers, as section 5.4.1 of RFC 9113 requires. Pekko HTTP 1.4 only sends GOAWAY and
 * stops reading, so a client that is still sending blocks. Its telemetry interface is the only access to such a connection's bytes;
 * cluster.conf names this class for it.
 */
public final class RefusedConnections implements PekkoInternals.Http2Telemetry {
    /** Pekko looks for a constructor with this parameter. */
    public RefusedConnections(ActorSystem unused) {}

    /** The buffer spares a connection whose client has sent nothing more, and notices a client that has gone. */
    @Override
    public Flow<IncomingConnection, IncomingConnection, NotUsed> serverBinding() {
        return Flow.fromFunction(connection -> new IncomingConnection(
                connection.localAddress(),
                connection.remoteAddress(),
                org.apache.pekko.stream.javadsl.Flow.fromGraph(connection.flow())
                        .via(new UnreadInput())
                        .buffer(1, OverflowStrategy.backpressure())
                        .asScala()));
    }

    @Override
    public BidiFlow<HttpResponse, HttpResponse, HttpRequest, HttpRequest, NotUsed> serverConnection() {
        return BidiFlow.identity();
    }

    @Override
    public BidiFlow<HttpRequest, HttpRequest, HttpResponse, HttpResponse, NotUsed> client() {
        return BidiFlow.identity();
    }
}
