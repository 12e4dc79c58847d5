package computer.autonet.engine.governance.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import computer.autonet.audit.LogSource;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.base.Tables;
import computer.autonet.client.GatewayApi;
import computer.autonet.client.NetworkClient;
import computer.autonet.codec.Ids;
import computer.autonet.v1.ReadEntriesRequest;
import computer.autonet.v1.ReadEntriesResponse;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NetworkLogsTest {
    private static final int ENTRY_SIZE = 50_000;

    private final TreeMap<ProcessId, Integer> lengths = new TreeMap<>();
    private final List<ReadEntriesRequest> asked = Collections.synchronizedList(new ArrayList<>());
    private final NetworkLogs logs = new NetworkLogs(new NetworkClient((GatewayApi) Proxy.newProxyInstance(
            GatewayApi.class.getClassLoader(),
            new Class<?>[] {GatewayApi.class},
            (proxy, method, arguments) -> answer((ReadEntriesRequest) arguments[0]))));

    /** As a gateway does: up to so many entries, and no more after the one that makes it so many bytes. */
    private Flow.Publisher<ReadEntriesResponse> answer(ReadEntriesRequest request) {
        asked.add(request);
        int length = Tables.at(lengths, Ids.fromProto(request.getProcess()));
        long from = request.getFromSlot();
        long byBytes = (request.getMaxBytes() + ENTRY_SIZE - 1) / ENTRY_SIZE;
        long count = Math.max(0, Math.min(length - from, Math.min(request.getMaxEntries(), byBytes)));
        var response = ReadEntriesResponse.newBuilder()
                .setEntry(ByteString.copyFrom(new byte[ENTRY_SIZE]))
                .build();
        return subscriber -> subscriber.onSubscribe(new Flow.Subscription() {
            private long left = count;
            private boolean over;

            @Override
            public void request(long more) {
                for (long i = 0; i < more && left > 0; i++) {
                    left--;
                    subscriber.onNext(response);
                }
                if (left == 0 && !over) {
                    over = true;
                    subscriber.onComplete();
                }
            }

            @Override
            public void cancel() {
                left = 0;
            }
        });
    }

    private ProcessId log(String name, int length) {
        var process = new ProcessId(Kind.ACCOUNT, Hash.digest(name));
        lengths.put(process, length);
        return process;
    }

    @Test
    void logsAreAskedForAheadOfTheirTurnAndComeWhole() {
        List<ProcessId> all =
                IntStream.range(0, 100).mapToObj(i -> log("log " + i, i % 10)).toList();
        logs.expect(all.stream().map(log -> new LogSource.Place(log, 1)).toList());
        assertThat(asked).as("not all at once").hasSize(32);
        for (int i = 0; i < all.size(); i++) {
            assertThat(logs.entries(all.get(i), 1)).hasSize(Math.max(0, i % 10 - 1));
        }
        assertThat(asked)
                .extracting(ReadEntriesRequest::getProcess)
                .containsAll(all.stream().map(Ids::toProto).toList());
        assertThat(asked).as("and again only where an answer was cut short").hasSize(100 + 6 * 10);
    }

    @Test
    void whatNobodyExpectedIsReadAllTheSame() {
        ProcessId log = log("log", 9);
        logs.expect(List.of(new LogSource.Place(log, 3)));
        assertThat(logs.entries(log, 5)).hasSize(4);
        assertThat(logs.entries(log, 3)).hasSize(6);
    }
}
