package computer.autonet.app.bench;

import computer.autonet.support.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** What verifying a gateway's answers costs, beside another checkout. A script of the tests does the measuring. */
record ProofsBenchmark(Optional<Path> baseline) implements Benchmark {
    @Override
    public String name() {
        return "proofs";
    }

    @Override
    public SortedMap<String, Object> measure(Path scratch, int seconds) throws IOException, InterruptedException {
        Optional<Path> other =
                baseline.map(checkout -> checkout.toAbsolutePath().resolve("autonet"));
        if (other.isPresent() && !Files.isRegularFile(other.get())) {
            throw new UserError("FLAG_INVALID", "there is no " + other.get(), "name a checkout with --baseline");
        }
        var arguments = new ArrayList<>(List.of(scratch.toString(), Integer.toString(seconds)));
        other.ifPresent(launcher -> arguments.add(launcher.toString()));
        return CheckoutScript.figures(
                "python3", "proofs_benchmark.py", arguments, "it needs built checkouts and two idle cores");
    }
}
