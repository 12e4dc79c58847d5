package computer.autonet.cli.network;

import computer.autonet.service.proxy.VerifyingProxy;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayOptions;
import computer.autonet.terminal.GrpcConnector;
import computer.autonet.terminal.Session;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code autonet network proxy}: gives the SDKs a profile's pins and proofs. */
@Command(
        name = "proxy",
        mixinStandardHelpOptions = true,
        description = "Serve a gateway's answers on 127.0.0.1 after verifying them, for the SDKs, until Ctrl-C.",
        footer = "Example: autonet network proxy --profile bob --port 9190")
public final class ProxyCommand implements Callable<Integer> {
    private static final int MAX_PORT = 65_535;

    @Mixin
    OutputOptions output = new OutputOptions();

    @Mixin
    GatewayOptions gateway = new GatewayOptions();

    @Option(names = "--port", paramLabel = "PORT", description = "0 chooses a free one (default: ${DEFAULT-VALUE}).")
    int port = 9190;

    @Override
    public Integer call() throws InterruptedException {
        if (port < 0 || port > MAX_PORT) {
            throw CliException.users("FLAG_INVALID", "--port is " + port, "give 0 to " + MAX_PORT);
        }
        try (Session session = gateway.open(new GrpcConnector())) {
            if (!session.client().verifies()) {
                throw CliException.users(
                        "PROOF_UNAVAILABLE",
                        "the answers of " + session.address() + " are unverified, so a proxy would protect nothing",
                        "use a profile of a network with validators; status says what is missing");
            }
            var network = session.await(session.client().network()).id();
            try (var proxy = new VerifyingProxy(session.client(), port)) {
                output.print(new Report()
                        .with("proxy", proxy.address())
                        .with("gateway", session.address())
                        .with("network", network));
                proxy.awaitEnd();
            } catch (IOException e) {
                throw CliException.users(
                        "PORT_IN_USE", "port " + port + " cannot be opened", "choose another with --port");
            }
        }
        return 0;
    }
}
