package computer.autonet.cli.node;

import computer.autonet.adapter.keystore.Pkcs12KeyFiles;
import computer.autonet.adapter.sandbox.Bubblewrap;
import computer.autonet.base.ProcessId;
import computer.autonet.cli.progress.Stopping;
import computer.autonet.client.NetworkClient;
import computer.autonet.client.RefusedException;
import computer.autonet.client.Timer;
import computer.autonet.client.UnreachableException;
import computer.autonet.client.Witness;
import computer.autonet.engine.governance.checkpoint.CertifiedPast;
import computer.autonet.port.file.OwnedFile;
import computer.autonet.port.workload.Sandbox;
import computer.autonet.protocol.crypto.SigningKey;
import computer.autonet.service.cloud.CheckpointFindings;
import computer.autonet.service.cloud.CloudClient;
import computer.autonet.service.cloud.ComputeProvider;
import computer.autonet.service.cloud.PinnedCircle;
import computer.autonet.service.cloud.ReplicaIngress;
import computer.autonet.terminal.CliException;
import computer.autonet.terminal.GatewayAddress;
import computer.autonet.terminal.SignerOptions;
import computer.autonet.terminal.output.OutputOptions;
import computer.autonet.terminal.output.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Runs {@code provider run --compute} until Ctrl-C, or until the gateway contradicts a checkpoint. */
record ComputeRun(ComputeOptions options, GatewayAddress gateway, SignerOptions signer, OutputOptions output) {
    void run() throws IOException, InterruptedException {
        options.requireUnprivileged(Bubblewrap.runsAsRoot());
        Sandbox sandbox = Bubblewrap.detect();
        SigningKey key = signer.key(new Pkcs12KeyFiles());
        Path folder =
                Files.createDirectories(options.workDir.resolve(key.identity().brief()));
        options.requireHidden(signer.keystore.keystore);
        Path password = output.command.findOption("--password-file").getValue();
        if (password != null && Files.isRegularFile(password)) {
            options.requireHidden(password);
        }
        options.requireHidden(folder);
        if (options.tls != null) {
            options.requireHidden(options.tls.resolve("tls.key"));
        }
        OwnedFile lock = OwnedFile.take(folder, "lock")
                .orElseThrow(() -> CliException.users(
                        "DATA_DIR_IN_USE", "another provider uses " + folder, "stop it, or use another key"));
        var seen = new KnownCertificate(folder);
        var unreliable = new LinkedBlockingQueue<String>();
        try (lock;
                var past = new CertifiedPast(
                        seen.trusted(options.certificate, gateway),
                        Timer.MACHINE::millis,
                        new CheckpointFindings(
                                new ProfileCheckpoint(gateway).andThen(seen::write), unreliable::add, this::say));
                var node = RemoteNode.connect(
                        gateway,
                        options.trustGateway ? Witness.NONE : past.witness(),
                        options.certificate == null ? Optional.empty() : seen.trusted(options.certificate, gateway));
                var ingress = new ReplicaIngress(options.listen(), Optional.ofNullable(options.tls))) {
            if (!options.trustGateway) {
                seen.trusted(options.certificate, gateway).ifPresent(node.client()::trustCheckpoint);
                past.follow(node.client());
            }
            if (!unreliable.isEmpty()) {
                throw unreliable(unreliable.remove());
            }
            serve(
                    new ComputeProvider.Setup(
                            new CloudClient(node.client()),
                            key,
                            sandbox,
                            ingress,
                            options.address(ingress.port()),
                            options.offer(gateway),
                            folder,
                            options.trustGateway ? Optional.empty() : Optional.of(past::certifiedEntries),
                            pinnedCircles(node.client(), folder),
                            this::say),
                    unreliable);
        }
    }

    private Map<ProcessId, PinnedCircle> pinnedCircles(NetworkClient network, Path folder) throws IOException {
        Map<ProcessId, PinnedCircle> pinned = new HashMap<>();
        for (var pin : options.pins().entrySet()) {
            var circle = new PinnedCircle(network, pin.getKey(), pin.getValue(), folder, this::say);
            circle.catchUp();
            pinned.put(pin.getKey(), circle);
        }
        return pinned;
    }

    private CliException unreliable(String why) {
        return CliException.users(
                "NODE_UNRELIABLE",
                "the node at " + gateway.address() + " does not match the validators' checkpoints: " + why,
                "use another gateway, or pass a trusted --certificate");
    }

    private void serve(ComputeProvider.Setup setup, BlockingQueue<String> unreliable) throws InterruptedException {
        say("provider " + setup.key().identity().brief() + " at " + setup.address() + "; limits by "
                + setup.endpoint().limits());
        if (options.circles.isEmpty()) {
            output.progress("warning: this runs the code of any circle; choose with --circle");
        }
        if (!options.trustGateway && !setup.cloud().hasValidators()) {
            output.progress(
                    "warning: the network has no validators, so nothing can start; with a node of your own, use --trust-gateway");
        }
        var provider = new ComputeProvider(setup).start();
        var stopping = new Stopping(System.err, () -> leave(provider));
        try (provider;
                stopping) {
            throw unreliable(unreliable.take());
        }
    }

    private static String leave(ComputeProvider provider) {
        try {
            provider.leave();
            return "stopped; the leases have ended";
        } catch (UnreachableException | RefusedException e) {
            return "stopped; the leases end after three silent periods";
        }
    }

    private void say(String line) {
        output.line(line, new Report().with("event", line));
    }
}
