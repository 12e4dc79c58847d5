package computer.autonet.app.bench;

import static computer.autonet.support.JsonMappers.JSON;

import com.fasterxml.jackson.core.type.TypeReference;
import computer.autonet.base.Hash;
import computer.autonet.base.HostPort;
import computer.autonet.client.RemoteGateway;
import computer.autonet.service.node.SiblingJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.SortedMap;
import java.util.TreeMap;

/** {@link Senders} in a process of their own, as clients of a node are. */
final class SendersProcess {
    private static final Duration ANSWER = Duration.ofMinutes(1);

    private SendersProcess() {}

    /** Starts them and waits for their figures. */
    static SortedMap<String, Object> measure(HostPort gateway, Hash network, int seconds) throws IOException {
        Process process = SiblingJvm.of(
                        SendersProcess.class, gateway.toString(), network.toHex(), Integer.toString(seconds))
                .start();
        try (BufferedReader said = process.inputReader(StandardCharsets.UTF_8)) {
            String figures = said.readLine();
            if (figures == null) {
                throw new IllegalStateException("the clients ended without a result");
            }
            return JSON.readValue(figures, new TypeReference<TreeMap<String, Object>>() {});
        } finally {
            process.destroyForcibly();
        }
    }

    /** Run by the process of the node. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        System.setProperty("autonet.terminal.level", "ERROR");
        ProcessHandle node = ProcessHandle.current().parent().orElseThrow();
        try (RemoteGateway gateway = RemoteGateway.at(HostPort.parse(arguments[0]), ANSWER)) {
            SortedMap<String, Object> figures = Senders.measure(
                    gateway,
                    Hash.ofHex(arguments[1]),
                    Integer.parseInt(arguments[2]),
                    () -> Senders.cpuNanos(node) + Senders.cpuNanos(ProcessHandle.current()));
            System.out.println(JSON.writeValueAsString(figures));
        }
    }
}
