package computer.autonet.gateway.grpc;

import java.time.Duration;
import org.apache.pekko.stream.Attributes;
import org.apache.pekko.stream.FlowShape;
import org.apache.pekko.stream.Inlet;
import org.apache.pekko.stream.Outlet;
import org.apache.pekko.stream.StreamTcpException;
import org.apache.pekko.stream.stage.AbstractInHandler;
import org.apache.pekko.stream.stage.AbstractOutHandler;
import org.apache.pekko.stream.stage.GraphStage;
import org.apache.pekko.stream.stage.GraphStageLogic;
import org.apache.pekko.stream.stage.TimerGraphStageLogic;
import org.apache.pekko.util.ByteString;

/**
 * Fails a connection whose input is not read for about eight seconds. It counts ticks instead of time, unlike Pekko's
 * {@code backpressureTimeout}, so that a pause of the JVM ends no connection.
 */
final class UnreadInput extends GraphStage<FlowShape<ByteString, ByteString>> {
    private static final Duration TICK = Duration.ofSeconds(2);
    private static final int MAX_TICKS = 4;

    private final Inlet<ByteString> in = Inlet.create("UnreadInput.in");
    private final Outlet<ByteString> out = Outlet.create("UnreadInput.out");

    @Override
    public FlowShape<ByteString, ByteString> shape() {
        return FlowShape.of(in, out);
    }

    @Override
    public GraphStageLogic createLogic(Attributes attributes) {
        return new Logic();
    }

    private final class Logic extends TimerGraphStageLogic {
        private int unreadTicks;

        Logic() {
            super(shape());
            setHandler(in, new AbstractInHandler() {
                @Override
                public void onPush() {
                    push(out, grab(in));
                }
            });
            setHandler(out, new AbstractOutHandler() {
                @Override
                public void onPull() {
                    unreadTicks = 0;
                    pull(in);
                }
            });
        }

        @Override
        public void preStart() {
            scheduleWithFixedDelay(TICK, TICK, TICK);
        }

        @Override
        public void onTimer(Object timer) {
            if (!isAvailable(out) && ++unreadTicks >= MAX_TICKS) {
                failStage(new StreamTcpException("the server no longer reads from this connection"));
            }
        }
    }
}
