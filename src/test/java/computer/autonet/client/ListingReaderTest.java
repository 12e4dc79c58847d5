package computer.autonet.client;

import static org.assertj.core.api.Assertions.assertThat;

import computer.autonet.base.Bytes;
import computer.autonet.base.Changes;
import computer.autonet.base.Hash;
import computer.autonet.base.Kind;
import computer.autonet.base.ProcessId;
import computer.autonet.codec.Ids;
import computer.autonet.testkit.Local;
import computer.autonet.testkit.TestSystems;
import computer.autonet.v1.GatewayService;
import computer.autonet.v1.ListProcessesResponse;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.stream.Materializer;
import org.apache.pekko.stream.javadsl.Source;
import org.junit.jupiter.api.Test;

class ListingReaderTest {
    @Test
    void gate40TheClientFiltersAListingThatHasEverything() {
        var project = new ProcessId(Kind.PROJECT, Hash.digest("project"));
        var task = new ProcessId(Kind.TASK, Hash.digest("task"));
        var careless = (GatewayService) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GatewayService.class},
                (proxy, method, arguments) -> Source.from(List.of(project, task))
                        .map(id -> ListProcessesResponse.newBuilder()
                                .setProcess(Ids.toProto(id))
                                .setRevision(7)
                                .build()));
        ActorSystem system = TestSystems.classic("careless");
        try {
            var client = new NetworkClient(new NodeGateway(careless, Materializer.matFromSystem(system)));
            assertThat(Local.await(client.changes(Bytes.ofHex("01"), Kind.TASK), 60))
                    .isEqualTo(new Changes(Map.of(task, 7L), Bytes.EMPTY, true));
            assertThat(Local.await(client.openProjects(List.of()), 60)).containsExactly(project);
            assertThat(Local.await(client.processes(task.hash().brief()), 60)).containsExactly(task);
        } finally {
            system.terminate();
        }
    }
}
