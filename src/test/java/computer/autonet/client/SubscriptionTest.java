package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.v1.WatchResponse;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Flow;
import org.junit.jupiter.api.Test;

class SubscriptionTest {
    @Test
    void work13AWatchThatIsClosedBeforeItsStreamBeginsCancelsThatStream() {
        List<Flow.Subscriber<? super WatchResponse>> waiting = new ArrayList<>();
        Flow.Publisher<WatchResponse> slow = waiting::add;
        var gateway = (GatewayApi) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {GatewayApi.class}, (self, method, arguments) -> slow);
        var process = new ProcessId(Kind.ACCOUNT, Hash.digest("account"));
        var watch = new Subscription(gateway, Timer.MACHINE, process, 0, entry -> {}, () -> {});
        watch.connect();
        watch.close();

        List<String> calls = new ArrayList<>();
        waiting.get(0).onSubscribe(new Flow.Subscription() {
            @Override
            public void request(long count) {
                calls.add("request");
            }

            @Override
            public void cancel() {
                calls.add("cancel");
            }
        });

        assertThat(calls).containsExactly("cancel");
    }
}
