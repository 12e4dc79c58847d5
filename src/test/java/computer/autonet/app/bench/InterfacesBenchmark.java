package computer.autonet.app.bench;

import computer.autonet.support.UserError;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Each feature through the command, Python, Java and HTTP, with one row and with many, beside a peer.
 *
 * @param checkout the one to measure instead of this
 */
record InterfacesBenchmark(Optional<Path> checkout, List<String> parts) implements Benchmark {
    @Override
    public String name() {
        return "interfaces";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Path measured = checkout.orElse(CheckoutScript.home()).toAbsolutePath();
        if (!Files.isDirectory(measured.resolve("sdk/python"))) {
            throw new UserError("FLAG_INVALID", "--checkout " + measured + " has no Python SDK", "name a checkout");
        }
        URI classes = URI.create(InterfaceCalls.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString());
        var arguments = new ArrayList<>(List.of(
                measured.toString(),
                scratch.toString(),
                CheckoutScript.home().resolve("target/bench-interfaces").toString(),
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                Path.of(classes).toString(),
                Integer.toString(seconds)));
        arguments.addAll(parts);
        return CheckoutScript.figures(
                PyTorchPeer.interpreter(),
                "interfaces/benchmark.py",
                arguments,
                "it needs Linux, and in AUTONET_PYTHON the packages of src/test/python/requirements.txt");
    }
}
