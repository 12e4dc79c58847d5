package computer.autonet.gateway.http;

import java.time.Duration;
import org.apache.pekko.http.javadsl.model.HttpRequest;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;

/**
 * The requests of one connection, which takes no more of them when the next has not come in time (HTTP-04). The server's own
 * idle timeout begins anew at every byte, so that whoever sends a header byte by byte would keep a connection for ever. An
 * answer that is still being sent goes on to its end.
 */
public final class PromptRequests extends GraphStage<FlowShape<HttpRequest, HttpRequest>> {
    private static final String TIMER = "next";

    private final Inlet<HttpRequest> in = Inlet.create("PromptRequests.in");
    private final Outlet<HttpRequest> out = Outlet.create("PromptRequests.out");
    private final Duration patience;

    public PromptRequests(Duration patience) {
        this.patience = patience;
    }

    @Override
    public FlowShape<HttpRequest, HttpRequest> shape() {
        return FlowShape.of(in, out);
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        Logic() {
            super(shape());
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    cancelTimer(TIMER);
                    push(out, grab(in));
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    scheduleOnce(TIMER, patience);
                    pull(in);
                }
            });
        }

        @Override
        public void onTimer(Object timer) {
            completeStage();
        }
    }
}
