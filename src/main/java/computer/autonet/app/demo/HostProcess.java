package computer.autonet.app.demo;

import computer.autonet.base.HostPort;
import computer.autonet.cli.progress.Screen;
import computer.autonet.client.RemoteGateway;
import computer.autonet.ml.training.cpu1.PyTorchTrainer;
import computer.autonet.service.node.Node;
import computer.autonet.service.node.SiblingJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;

/** The node of {@link ProgramsDemo} in a process of its own, so that it can be killed. */
final class HostProcess implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final Process process;
    private final RemoteGateway gateway;

    private HostProcess(Process process, RemoteGateway gateway) {
        this.process = process;
        this.gateway = gateway;
    }

    /** Starts it and waits until it can be asked. */
    static HostProcess start(Path folder, long seed) throws IOException {
        Process process = SiblingJvm.of(HostProcess.class, folder.toString(), Long.toString(seed))
                .start();
        BufferedReader said = process.inputReader(StandardCharsets.UTF_8);
        String address = said.readLine();
        if (address == null) {
            throw new IllegalStateException("the node exited during startup: see node.log in " + folder);
        }
        return new HostProcess(process, RemoteGateway.at(HostPort.parse(address), PATIENCE));
    }

    RemoteGateway gateway() {
        return gateway;
    }

    /** As {@code kill -9} does: it is told nothing, and saves nothing. */
    @Override
    public void close() {
        gateway.close();
        process.destroyForcibly().onExit().join();
    }

    /** Runs the node until it is killed, or until there is nobody who could do that. */
    public static void main(String[] arguments) throws IOException {
        System.setProperty("autonet.terminal.level", "ERROR");
        var demo = new ProgramsDemo(
                Long.parseLong(arguments[1]),
                Path.of(arguments[0]),
                new PyTorchTrainer(PyTorchTrainer.defaultCache()),
                new Screen(System.err, false, () -> {}));
        try (Node node = demo.start()) {
            InetSocketAddress at = node.gateway().orElseThrow();
            System.out.println(new HostPort(at.getHostString(), at.getPort()));
            while (System.in.read() >= 0) {
                // Whoever has started it says nothing, and closes this stream by ending.
            }
            // Nobody goes on with its journal, so nobody shall wait for its proper end.
            Runtime.getRuntime().halt(0);
        }
    }
}
